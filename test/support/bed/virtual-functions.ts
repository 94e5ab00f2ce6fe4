// Stands in for a NIC with virtual functions in switchdev mode. A veth pair plays each function and its representor, and a folder plays
// /sys, where the kernel says which interfaces belong together.
import { mkdir, symlink, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Runner } from '../packets/traffic.ts';

/** A virtual function. */
export interface StandInFunction {
  /** Its PCI address. */
  readonly address: string;
  /** Its interface on the node; absent: it has none, because another driver holds it. */
  readonly name?: string;
  /** The representor; absent: the NIC is not in switchdev mode. */
  readonly representor?: string;
}

const nic = '0000:03:00.0';

/**
 * Creates the functions of a NIC.
 * @param root takes the place of the node's own files
 * @param onNode runs programs where the interfaces belong
 */
export async function plugInNic(root: string, functions: readonly StandInFunction[], onNode: Runner): Promise<void> {
  const device = (...parts: readonly string[]) => join(root, 'sys/bus/pci/devices', ...parts);
  await mkdir(device(nic, 'net', 'uplink'), { recursive: true });
  await writeFile(device(nic, 'net', 'uplink', 'phys_port_name'), 'p0\n');
  for (const [index, { address, name, representor }] of functions.entries()) {
    await mkdir(device(address, 'net', name ?? ''), { recursive: true });
    await symlink(`../${nic}`, device(address, 'physfn'));
    await symlink(`../${address}`, device(nic, `virtfn${index}`));
    if (representor !== undefined) {
      await mkdir(device(nic, 'net', representor));
      await writeFile(device(nic, 'net', representor, 'phys_port_name'), `pf0vf${index}\n`);
    }
    if (name !== undefined && representor !== undefined)
      await onNode('ip', ['link', 'add', name, 'type', 'veth', 'peer', 'name', representor]);
  }
}
