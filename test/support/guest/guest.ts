// Starts a guest: a User-Mode Linux with one NIC, whose cable ends in a network namespace of a bed.
import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import { run } from '../../../tools/command.ts';
import type { GuestKernel } from '../../../tools/guest-kernel/build.ts';
import type { BedLedger } from '../bed/bed-ledger.ts';
import { Daemon } from '../bed/processes.ts';

/** How {@link startGuest} starts a guest. */
export interface GuestOptions {
  readonly manifest: BedLedger;
  readonly kernel: GuestKernel;
  /** Gets the file console.log. */
  readonly directory: string;
  /** From {@link layCable}. The guest calls its NIC vec0. */
  readonly cable: string;
  readonly mac: string;
  /** The guest stays on this core: each of its system calls is a switch between two processes, which is much slower across cores. */
  readonly core: number;
  readonly gigabytes: number;
  /** Further parameters of the kernel: its root, at least. */
  readonly parameters: readonly string[];
  /** A FIFO whose content arrives at the guest's /dev/tty1. */
  readonly input?: string;
}

/**
 * Makes the cable of a guest. Its far end is the interface `name` in `netns`, which is up.
 * @returns the network namespace of the near end
 */
export async function layCable(manifest: BedLedger, netns: string, name: string): Promise<string> {
  const cable = `${manifest.prefix}-${name}-cable`;
  manifest.recordNetns(cable);
  await run('ip', ['netns', 'add', cable]);
  await run('ip', ['-n', netns, 'link', 'add', name, 'up', 'type', 'veth', 'peer', 'name', 'nic', 'netns', cable]);
  await run('ip', ['-n', cable, '-batch', '-'], { input: 'link set nic addrgenmode none\nlink set nic up\n' });
  return cable;
}

/** Boots a guest. The daemon exits when the guest powers off, and killing it cuts the power. */
export async function startGuest(options: GuestOptions): Promise<Daemon> {
  const { manifest, kernel, directory, cable, mac, core, gigabytes, parameters, input = '/dev/null' } = options;
  await mkdir(join(directory, 'uml'), { recursive: true });
  return Daemon.start({
    name: 'console',
    manifest,
    netns: cable,
    logDirectory: directory,
    // The guest's memory is a file there.
    env: { TMPDIR: '/dev/shm' },
    command: [
      ...['sh', '-c', 'exec 3<>"$0" 4>/dev/null; exec "$@"', input],
      ...['taskset', '--cpu-list', String(core), kernel.program],
      ...[`mem=${gigabytes}G`, 'seccomp=on', `uml_dir=${join(directory, 'uml')}`, 'quiet'],
      ...['con=null', 'con0=null,fd:1', ...(options.input === undefined ? [] : ['con1=fd:3,fd:4'])],
      // The transport "tap" crashes Linux 7.2 when the NIC is set up.
      `vec0:transport=raw,ifname=nic,mac=${mac},gro=1`,
      // User-Mode Linux 7.2 damages its page tables when a process with an io_uring forks, as newer versions of Node.js do.
      'sysctl.kernel.io_uring_disabled=2',
      ...parameters,
    ],
  });
}
