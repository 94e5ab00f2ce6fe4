// Talks to the guests of tools/neighbours/kubevirt, migrates them, and measures how long their traffic pauses.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { run } from '../../../tools/command.ts';
import type { Cluster } from '../../support/bed/cluster.ts';
import { eventually } from '../../support/packets/traffic.ts';
import { guestPorts, namespace } from './machines.ts';

/** An address of a guest, and the network namespace of a client that reaches it. */
export interface Path {
  readonly path: string;
  readonly netns: string;
  readonly address: string;
}

export const send = async (netns: string, address: string, port: number, line: string) =>
  (await run('socat', ['-t', '30', '-', `TCP:${address}:${port},connect-timeout=3`], { netns, input: `${line}\n` }))
    .stdout;

export async function assertAnswers(paths: readonly Path[]): Promise<void> {
  for (const { path, netns, address } of paths)
    await eventually(
      `the guest answers by ${path}`,
      30,
      async () => (await send(netns, address, guestPorts.echo, 'x').catch(String)) === 'x\n',
    );
}

/** Returns the migration's name for kubectl. */
export async function startMigration(cluster: Cluster, vmiName: string): Promise<string> {
  const metadata = { name: `${vmiName}-${Date.now()}`, namespace };
  await cluster.apply({
    apiVersion: 'kubevirt.io/v1',
    kind: 'VirtualMachineInstanceMigration',
    metadata,
    spec: { vmiName },
  });
  return `vmim/${metadata.name}`;
}

/** Prints for how long libvirt has paused the guest that has arrived in a pod. */
export async function printDowntime(cluster: Cluster, machine: string, pod: string): Promise<void> {
  const virsh = ['virsh', 'domjobinfo', '--completed', `${namespace}_${machine}`];
  const job = await cluster.kubectl('exec', '-n', namespace, pod, '-c', 'compute', '--', ...virsh).catch(String);
  console.log(`        ${/Total downtime:.*/.exec(job)?.[0] ?? 'libvirt reports no downtime'}`);
}

/**
 * Prints the pauses of each path during an action. Asserts that an open connection on each path survives, and that no new one is refused.
 * @param paths the first one must lead to the guest's shell too
 */
export async function measurePauses(
  built: string,
  paths: readonly Path[],
  action: () => Promise<unknown>,
): Promise<void> {
  const inGuest = (line: string) => send(paths[0]!.netns, paths[0]!.address, guestPorts.shell, line);
  // An emulated guest is slow for a while after the move. Its own clock does not count the downtime.
  await inGuest('mkfifo /tmp/stop; (cat /tmp/stop | probe open 127.0.0.1:22) </dev/null >/tmp/pause 2>&1 &');
  const probes = paths.flatMap(({ path, netns, address }) =>
    ['new', 'open'].map((mode) => {
      const command = ['netns', 'exec', netns, join(built, 'bin/probe'), mode, `${address}:${guestPorts.echo}`];
      const running = promisify(execFile)('ip', command, { timeout: 600_000 });
      const result = running.then(
        ({ stdout }) => ({ path, mode, ...JSON.parse(stdout) }),
        ({ stderr }) => ({ path, mode, broken: stderr || 'no answer' }),
      );
      return { child: running.child, result };
    }),
  );
  await action().catch((error) => {
    for (const { child } of probes) child.kill();
    throw error;
  });
  for (const { child } of probes) child.stdin?.end();
  const results = await Promise.all(probes.map(({ result }) => result));
  const own = await inGuest(': >/tmp/stop; until grep . /tmp/pause; do sleep 1; done');
  const column = (wanted: string, figure: string) =>
    results.flatMap((each) => (each.mode === wanted ? `${each.path} ${each[figure]}` : [])).join(', ');
  console.log(`        seconds with unanswered SYNs: ${column('new', 'lost')}`);
  console.log(`        longest pause of new connections: ${column('new', 'pause')}`);
  console.log(
    `        longest pause of open connections: ${column('open', 'pause')}, inside the guest ${JSON.parse(own).pause}`,
  );
  assert.deepEqual(
    results.filter(({ broken, refused }) => broken || refused > 0),
    [],
  );
}
