// Which datapath the switches of a bed use: the kernel's wherever it has the module openvswitch, as on users' nodes.
import { spawnSync } from 'node:child_process';
import { searchPath } from '../../../tools/command.ts';

/** Whether the kernel forwards. A node's addresses are then on its NIC, and all offloads stay on. DATAPATH=userspace or kernel chooses by hand. */
export const kernelDatapath = chooseKernel(process.env.DATAPATH || undefined);

/** `datapath_type` of every bridge. */
export const datapathType = kernelDatapath ? 'system' : 'netdev';

/** The interface that has a node's underlay addresses. */
export const underlayDevice = kernelDatapath ? 'eth0' : 'br-phy';

/** The bridges of a node without ProviderNetworks. */
export const nodeBridges: readonly string[] = kernelDatapath ? ['br-int'] : ['br-int', 'br-phy'];

function chooseKernel(wanted: string | undefined): boolean {
  if (wanted === 'kernel' || wanted === 'userspace') return wanted === 'kernel';
  if (wanted === undefined) return hasKernelModule();
  // This runs during an import, where no caller can catch an error.
  console.error(`DATAPATH=${wanted} is not valid. Write DATAPATH=kernel or DATAPATH=userspace.`);
  return process.exit(2);
}

/** The question loads the module if there is one. */
export function hasKernelModule(): boolean {
  return spawnSync('genl', ['ctrl', 'get', 'name', 'ovs_datapath'], { env: { PATH: searchPath } }).status === 0;
}
