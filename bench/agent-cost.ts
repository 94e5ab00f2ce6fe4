// Processor time and memory of an agent and of all that it starts, for new pods and at rest. Baseline: the agent of commit 08fcdc4, which has no
// reconciler, on the other node of the same cluster. Each runs with the Node.js of the image and the flags of its installation.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { agentEnvironment, agentMemory } from '../operator/install/programs.ts';
import { Cluster } from '../test/support/bed/cluster.ts';
import { builtRelease } from '../test/support/bed/release.ts';
import { endpointSlices, namespaceNamed, service, subnet, vpc } from '../test/support/expect/objects.ts';
import { ownArchitecture } from '../tools/debian-programs.ts';
import { nodeBinary } from '../tools/node-binary.ts';
import { type Finding, paired } from './measurement.ts';
import { size } from './runner.ts';
import { kubernetesVersions } from './versions.ts';

const [present, baseline] = ['n1', 'n2'] as const;
const nodes = [present, baseline] as const;

/** A figure of the present agent and that of the baseline. */
type Pair = readonly [ours: number, baseline: number];

/** This item. */
export async function agentCost(): Promise<readonly Finding[]> {
  const sizes = { VPCS: size('VPCS', 5), POD_ROUNDS: size('POD_ROUNDS', 7), IDLE_SECONDS: size('IDLE_SECONDS', 60) };
  const common = { item: 'agent-cost', versions: await kubernetesVersions("Debian's"), sizes } as const;
  const compared = (what: string, unit: string, rounds: readonly Pair[]): Finding => ({
    ...common,
    what,
    unit,
    ...paired('commit 08fcdc4', rounds),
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
    const ofBoth = (figure: (pid: number) => number): Pair => [
      figure(cluster.agents.get(present)!.daemon.pid),
      figure(cluster.agents.get(baseline)!.daemon.pid),
    ];
    const tenants = await createTenants(cluster, sizes.VPCS);
    /** CPU time for each of the `parts` of some work. */
    const spentOn = async (work: () => Promise<unknown>, parts: number): Promise<Pair> => {
      const before = ofBoth(milliseconds);
      await work();
      const after = ofBoth(milliseconds);
      return [(after[0] - before[0]) / parts, (after[1] - before[1]) / parts];
    };
    const podIn = (namespaces: readonly string[], pod: string): Promise<Pair> =>
      spentOn(async () => {
        for (const namespace of namespaces) {
          await Promise.all(nodes.map((name) => cluster.runPod(`${pod}-${name}`, { node: name, namespace })));
          // What the agent does after its answer counts too.
          await delay(1_000);
        }
      }, namespaces.length);
    const first: Pair[] = [];
    for (const tenant of tenants) first.push(await podIn([tenant], 'first'));
    // One further pod is too little for a round: a clock tick or a garbage collection would decide the ratio.
    const further: Pair[] = [];
    for (let round = 0; round < sizes.POD_ROUNDS; round++) further.push(await podIn(tenants, `further-${round}`));
    // V8 tidies up some seconds after the last work.
    await delay(30_000);
    const idle = await spentOn(() => delay(sizes.IDLE_SECONDS * 1000), sizes.IDLE_SECONDS / 60);
    const inMonitors = (pid: number): number => sum(childrenOf(pid).map(anonymousMiB));
    const memory = ofBoth((pid) => anonymousMiB(pid) + inMonitors(pid));
    const monitors = ofBoth(inMonitors).map((each) => each.toFixed(1));
    return [
      compared("CPU time for a Vpc's first pod on the node", 'ms', first),
      compared('CPU time for a further pod', 'ms', further),
      compared('CPU time in an idle minute', 'ms', [idle]),
      {
        ...compared('anonymous memory at rest', 'MiB', [memory]),
        note: `Of that in monitors: ${monitors.join(' and ')} MiB.`,
      },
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
