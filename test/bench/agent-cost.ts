// Processor time and memory of an agent and of all that it starts, for new pods and at rest. Baseline: the agent of commit 08fcdc4, which has no
// reconciler, on the other node of the same cluster. Each runs with the Node.js of the image and the flags of its installation.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { agentEnvironment, agentMemory } from '../../operator/install/programs.ts';
import { ownArchitecture } from '../../tools/debian-programs.ts';
import { nodeBinary } from '../../tools/node-binary.ts';
import { Cluster } from '../bed/cluster.ts';
import { builtRelease } from '../bed/release.ts';
import { endpointSlices, namespaceNamed, service, subnet, vpc } from '../expect/objects.ts';
import { type Finding, median } from './measurement.ts';
import { size } from './runner.ts';
import { kubernetesVersions } from './versions.ts';

const [present, baseline] = ['n1', 'n2'] as const;
const nodes = [present, baseline] as const;

/** This item. */
export async function agentCost(): Promise<readonly Finding[]> {
  const sizes = { VPCS: size('VPCS', 5), IDLE_SECONDS: size('IDLE_SECONDS', 60) };
  const common = { item: 'agent-cost', versions: await kubernetesVersions("Debian's"), sizes } as const;
  const compared = (what: string, unit: string, [value = 0, earlier = 0]: readonly number[]): Finding => ({
    ...common,
    what,
    unit,
    value,
    ceiling: { what: 'commit 08fcdc4', value: earlier },
    goal: { of: 'ratio', atMost: 1 },
  });
  const cluster = await Cluster.up();
  try {
    const node = [await nodeBinary(ownArchitecture), '--enable-source-maps'];
    const args = ['--log-level', 'info'];
    const bundle = join(await builtRelease(2, console.log), 'dist', 'agent.js');
    // The test bed switches the probes between nodes off, and an installation does not.
    const probing = [...args, '--probe-interval', '15'];
    await cluster.restartAgent(present, { node: [...node, ...agentMemory], args: probing, env: agentEnvironment });
    await cluster.restartAgent(baseline, { node, args, bundle });
    const pids = nodes.map((name) => cluster.agents.get(name)!.daemon.pid);
    const tenants = await createTenants(cluster, sizes.VPCS);
    const spentOn = async (work: () => Promise<unknown>): Promise<readonly number[]> => {
      const before = pids.map(milliseconds);
      await work();
      return pids.map((pid, index) => milliseconds(pid) - before[index]!);
    };
    const findings: Finding[] = [];
    for (const [pod, what] of [
      ['first', "a Vpc's first pod on the node"],
      ['second', 'a further pod'],
    ] as const) {
      const samples: (readonly number[])[] = [];
      for (const namespace of tenants)
        samples.push(
          await spentOn(async () => {
            await Promise.all(nodes.map((name) => cluster.runPod(`${pod}-${name}`, { node: name, namespace })));
            // What the agent does after its answer counts too.
            await delay(1_000);
          }),
        );
      const medians = nodes.map((_, index) => median(samples.map((sample) => sample[index]!)));
      findings.push(compared(`CPU time for ${what}`, 'ms', medians));
    }
    // V8 tidies up some seconds after the last work.
    await delay(30_000);
    const idle = await spentOn(() => delay(sizes.IDLE_SECONDS * 1000));
    const perMinute = idle.map((each) => (each * 60) / sizes.IDLE_SECONDS);
    const monitors = pids.map((pid) => sum(childrenOf(pid).map(anonymousMiB)));
    const memory = pids.map((pid, index) => anonymousMiB(pid) + monitors[index]!);
    const note = `Of that in monitors: ${monitors.map((each) => each.toFixed(1)).join(' and ')} MiB.`;
    return [
      ...findings,
      compared('CPU time in an idle minute', 'ms', perMinute),
      { ...compared('anonymous memory at rest', 'MiB', memory), note },
    ];
  } finally {
    await cluster.down();
  }
}

/** Private Vpcs that use a Service of the cluster, so that each needs a node link. Returns their namespaces. */
async function createTenants(cluster: Cluster, count: number): Promise<readonly string[]> {
  const names = Array.from({ length: count }, (_, index) => `tenant-${index}`);
  const dns = [{ name: 'dns', protocol: 'UDP', port: 53 }];
  await cluster.namespaces(...names);
  const servers = await Promise.all(nodes.map((node) => cluster.runPod(`dns-${node}`, { node })));
  await cluster.apply(
    service('dns', 'default', dns),
    ...endpointSlices('dns', 'default', dns, servers),
    ...names.flatMap((name) => [
      vpc(name, { clusterServices: [{ namespace: 'default', name: 'dns' }] }),
      subnet(name, name, ['10.77.0.0/24', 'fd77::/64'], namespaceNamed(name)),
    ]),
  );
  for (const name of names) await cluster.wait(`subnets.subnetes.io/${name}`);
  return names;
}

const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);

const read = (pid: number, file: string): string => readFileSync(`/proc/${pid}/${file}`, 'utf8');

const childrenOf = (pid: number): readonly number[] =>
  read(pid, `task/${pid}/children`).split(' ').filter(Boolean).map(Number);

const anonymousMiB = (pid: number): number => Number(/Pss_Anon:\s+(\d+)/.exec(read(pid, 'smaps_rollup'))?.[1]) / 1024;

/** Processor time of a process and its children. Of those that have ended, proc(5) has it only in hundredths of a second. */
function milliseconds(pid: number): number {
  const running = (each: number): number => {
    try {
      const threads = readdirSync(`/proc/${each}/task`);
      return sum(threads.map((thread) => Number.parseInt(read(each, `task/${thread}/schedstat`), 10))) / 1e6;
    } catch {
      return 0; // it has just ended
    }
  };
  const ended = read(pid, 'stat').split(') ')[1]!.split(' ').slice(13, 15).map(Number);
  return sum([pid, ...childrenOf(pid)].map(running)) + 10 * sum(ended);
}
