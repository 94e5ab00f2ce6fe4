/** The addresses of virtual machines: which survive a restart, and which a stopped machine keeps (`Subnet.spec.retain`). */

import type { Inputs } from '../../model/facts.ts';
import { ipsOfMachine, podsOfMachine } from '../../model/indexes.ts';
import type { Keeper } from '../../model/kubernetes/stateful-sets.ts';
import { byAge } from '../../model/precedence.ts';
import type { World } from '../../store/store.ts';

/** For whom the IP of a pod that runs a virtual machine is retained: the VirtualMachine, or its instance if it has none. */
export function machineOf(world: World<Inputs>, { meta, virtualMachine }: Inputs['Pod']): Keeper | undefined {
  if (!virtualMachine) return undefined;
  const { name, uid } = virtualMachine;
  const machine = world.get('VirtualMachine', `${meta.namespace}/${name}`);
  if (!machine || machine.meta.deleting) return { kind: 'VirtualMachineInstance', name, uid };
  return { kind: 'VirtualMachine', name, uid: machine.meta.uid };
}

/**
 * Whether a machine keeps its address while no pod runs it: as long as KubeVirt will start it again. A stopped one keeps it where the Subnet says
 * so, until its VirtualMachine is deleted.
 */
export function keepsMachineAddress(
  world: World<Inputs>,
  namespace: string,
  { kind, name, uid }: Keeper,
  subnet: string,
): boolean {
  if (kind === 'VirtualMachineInstance')
    return world
      .list(podsOfMachine, `${namespace}/${name}`)
      .some((key) => world.get('Pod', key)?.virtualMachine?.uid === uid);
  const machine = world.get('VirtualMachine', `${namespace}/${name}`);
  // Deleted without its IP, which will have no owner and then waits for a new one.
  if (!machine || machine.meta.uid !== uid || (machine.meta.deleting && !machine.orphans)) return false;
  return machine.runs || world.get('Subnet', subnet)?.spec.retain.includes('VirtualMachines') === true;
}

/** Of the pods of one machine, the one in which the guest runs or starts. */
export const guestPodAmong = (pods: readonly Inputs['Pod'][]): Inputs['Pod'] | undefined =>
  pods
    .filter(({ terminal, virtualMachine }) => !terminal && !virtualMachine?.exited)
    .filter(({ virtualMachine }) => !virtualMachine?.incoming || virtualMachine.arrived)
    .sort((a, b) => byAge(b, a))[0];

/** The warnings for a VirtualMachine whose addresses a stop would release, one for each Subnet. */
export function retentionNotices(
  world: World<Inputs>,
  key: string,
): readonly { readonly reason: string; readonly message: string }[] {
  const subnets = world
    .list(ipsOfMachine, key)
    .map((each) => world.get('IP', each)!)
    .filter(({ keptFor }) => keptFor?.kind === 'VirtualMachine')
    .map(({ spec }) => spec.subnet);
  return [...new Set(subnets)].flatMap((subnet) => {
    const retain = world.get('Subnet', subnet)?.spec.retain;
    if (retain === undefined || retain.includes('VirtualMachines')) return [];
    const wanted = retain === 'StatefulSets' ? 'StatefulSetsAndVirtualMachines' : 'VirtualMachines';
    const message = `This machine loses its addresses and MAC in Subnet ${subnet} when it is stopped. To keep them, ask the network admin to set retain: ${wanted} for that Subnet.`;
    return [{ reason: 'AddressNotRetained', message }];
  });
}
