// Starts a guest with Debian's own kernel. QEMU emulates its processor, so the host needs no support for virtualization.
import { existsSync, writeFileSync } from 'node:fs';
import { getPriority } from 'node:os';
import type { DebianKernel } from '../../../tools/guest-kernel/debian.ts';
import type { BedLedger } from '../bed/bed-ledger.ts';
import { Daemon } from '../bed/processes.ts';

/** How {@link startEmulatedGuest} starts a guest. */
export interface EmulatedGuestOptions {
  readonly manifest: BedLedger;
  readonly kernel: DebianKernel;
  /** The network namespace and the name of the tap device at which the guest's NIC ends. */
  readonly netns: string;
  readonly tap: string;
  /** Folders that the guest may write. Their mount tags are shared0, shared1 and so on. */
  readonly shared: readonly string[];
  /** Further parameters of the kernel. */
  readonly parameters: readonly string[];
}

/** Wider vector instructions are slower to emulate than the code that they replace. */
const processor = 'qemu64,+ssse3,+sse4.1,+sse4.2,+popcnt,+aes,+pclmulqdq';

/** These spare the emulator work. None of them concerns the network. */
const forEmulation = ['mitigations=off', 'init_on_alloc=0', 'cryptomgr.notests'];

/**
 * While the guest computes, its clock counts a nanosecond for each instruction. Its programs then see the same machine however slow or busy
 * the host is. On the host's clock, their timers alone would use up the emulated processor.
 */
const instructionClock = ['-icount', 'shift=0'];

/** Controller and agents read no source maps and generate no machine code, which QEMU would have to translate again. */
export const emulatedEnvironment = {
  SUBNETES_NODE_FLAGS: '--no-enable-source-maps --no-opt --no-sparkplug --min-semi-space-size=16',
};

const share = (folder: string, options: string): readonly string[] => [
  '-virtfs',
  `local,path=${folder.replaceAll(',', ',,')},security_model=none,multidevs=remap,${options}`,
];

/** Boots a guest whose root is the host's, read-only. Killing the daemon cuts the power. */
export async function startEmulatedGuest(options: EmulatedGuestOptions): Promise<Daemon> {
  const { manifest, kernel, netns, tap, shared, parameters } = options;
  // QEMU finds translated code by its address. With random addresses, it would translate a program again at each start.
  const commandLine = [
    'console=ttyS0',
    'quiet',
    'panic=-1',
    'norandmaps',
    ...forEmulation,

    ...parameters,
  ];
  const guest = await Daemon.start({
    name: 'console',
    manifest,
    netns,
    command: [
      ...['qemu-system-x86_64', '-accel', 'tcg,tb-size=1024', '-cpu', processor, '-m', '4G', ...instructionClock],
      ...['-nodefaults', '-no-reboot', '-display', 'none', '-serial', 'stdio', '-device', 'virtio-rng-pci'],
      ...['-nic', `tap,ifname=${tap},script=no,downscript=no,model=virtio-net-pci`],
      ...['-kernel', kernel.program, '-initrd', kernel.initrd, '-append', commandLine.join(' ')],
      ...share('/', 'mount_tag=root,readonly=on'),
      ...shared.flatMap((folder, index) => share(folder, `mount_tag=shared${index}`)),
    ],
  });
  inheritPriority(guest);
  return guest;
}

/** A daemon has a session of its own. With autogroups, Linux weighs sessions equally whatever their processes' nice values are (sched(7)). */
function inheritPriority({ pid }: Daemon): void {
  const autogroup = `/proc/${pid}/autogroup`;
  if (getPriority() !== 0 && existsSync(autogroup)) writeFileSync(autogroup, String(getPriority()));
}
