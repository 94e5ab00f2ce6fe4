/** The addresses of virtual machines: which survive a restart, and which a stopped machine keeps (`Subnet.spec.retain`). */

import { mainInterface } from '../../model/addressing/pod-ip.ts';
import type { Inputs } from '../../model/facts.ts';
import { podsOfMachine } from '../../model/indexes.ts';
import type { Keeper } from '../../model/kubernetes/stateful-sets.ts';
import type { World } from '../../store/store.ts';

/** For whom the IP of a pod that runs a virtual machine is retained: the VirtualMachine, or its instance if it has none. */
export function machineOf(world: World<Inputs>, { meta, virtualMachine }: Inputs['Pod']): Keeper | undefined {
  if (!virtualMachine) return undefined;
  const { name, uid } = virtualMachine;
  const machine = world.get('VirtualMachine', `${meta.namespace}/${name}`);
  if (!machine || machine.meta.deleting) return { kind: 'VirtualMachineInstance', name, uid };
  return { kind: 'VirtualMachine', name, uid: machine.meta.uid };
}

/** The MACs of which the guest in a pod sends with one through an interface; `undefined` if it may use the interface's own. */
export function guestMacs(
  world: World<Inputs>,
  pod: Inputs['Pod'],
  networkInterface: string,
): readonly string[] | undefined {
  const machine = pod.virtualMachine && world.get('VirtualMachine', `${pod.meta.namespace}/${pod.virtualMachine.name}`);
  if (networkInterface !== mainInterface) return machine?.otherMacs;
  return machine?.mac === undefined ? undefined : [machine.mac];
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
