// The etcd behind a throw-away Kubernetes API server.
import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { run } from '../../../tools/command.ts';
import { onHost } from '../guest/on-host.ts';
import { eventually } from '../packets/traffic.ts';
import type { BedLedger } from './bed-ledger.ts';
import { Daemon } from './processes.ts';

/** How {@link startEtcd} starts it. */
export interface EtcdOptions {
  readonly manifest: BedLedger;
  readonly directory: string;
  /** The network namespace of a cluster of real nodes, and the program there. */
  readonly cluster: { readonly netns: string; readonly etcd: string } | undefined;
  readonly etcd: string | undefined;
  /** In a guest: it runs on the host. */
  readonly outside: boolean;
  readonly clientUrl: string;
  readonly peerUrl: string;
}

/** Does something while a program is suspended: the signal has reached each of its threads before, or one might still answer. */
export async function suspended<T>({ name, program: pid }: Daemon, work: () => Promise<T>): Promise<T> {
  process.kill(pid, 'SIGSTOP');
  try {
    // Only its parent's wait(2) would tell, which Node does not offer; it takes milliseconds. The state stands behind the name (proc(5)).
    const isStopped = async (): Promise<boolean> => {
      const threads = await readdir(`/proc/${pid}/task`);
      const states = await Promise.all(threads.map((id) => readFile(`/proc/${pid}/task/${id}/stat`, 'utf8')));
      return states.every((text) => /\) T /.test(text));
    };
    await eventually(`${name} is suspended`, 10, isStopped);
    return await work();
  } finally {
    process.kill(pid, 'SIGCONT');
  }
}

/** Starts etcd, alone or in the network of a cluster of real nodes. */
export function startEtcd(options: EtcdOptions): Promise<Daemon> {
  const { manifest, directory, cluster, etcd, outside, clientUrl, peerUrl } = options;
  const alone = cluster === undefined;
  const port = Number(new URL(clientUrl).port);
  const command = [
    ...[cluster?.etcd ?? etcd ?? 'etcd', '--name=test', `--data-dir=${join(directory, 'etcd')}`],
    // Of another namespace's server only its log can say that it is ready. Data that a crash of the machine would lose is not needed.
    ...(alone ? ['--log-level=warn', '--logger=zap'] : ['--log-level=info']),
    ...(alone && etcd === undefined ? [] : ['--unsafe-no-fsync']),
    ...[`--listen-client-urls=${clientUrl}`, `--advertise-client-urls=${clientUrl}`],
    ...[
      `--listen-peer-urls=${peerUrl}`,
      `--initial-advertise-peer-urls=${peerUrl}`,
      `--initial-cluster=test=${peerUrl}`,
    ],
  ];
  return Daemon.start({
    name: 'etcd',
    command: outside ? onHost(command, port) : command,
    manifest,
    logDirectory: directory,
    ...(alone || outside ? {} : { netns: cluster.netns }),
    ready: alone
      ? { kind: 'tcp', host: '127.0.0.1', port }
      : { kind: 'line', pattern: /ready to serve client requests/ },
  });
}

/** Copies a data folder of etcd: its log is mostly space set aside, which the copy does without. */
export async function copyData(from: string, to: string): Promise<void> {
  await run('cp', ['--recursive', '--sparse=always', from, to]);
}
