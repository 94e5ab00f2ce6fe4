/** The MACs that workloads choose themselves: `macAddress` in a VirtualMachine, and `mac` in a pod's annotation for Multus. */
import { mainInterface } from '../../model/addressing/pod-ip.ts';
import type { Inputs, IPFacts } from '../../model/facts.ts';
import { ipsByMac } from '../../model/indexes.ts';
import type { World } from '../../store/store.ts';
import { subnetNetwork } from '../subnets/subnets.ts';

/**
 * The MAC that a pod wants on an interface; `undefined` if any will do.
 * @param attachment the NetworkAttachment that gives an additional interface
 */
export function requestedMac(
  world: World<Inputs>,
  { meta, virtualMachine, macRequests = [] }: Inputs['Pod'],
  networkInterface: string,
  attachment: string | undefined,
): string | undefined {
  if (networkInterface === mainInterface)
    return virtualMachine && world.get('VirtualMachine', `${meta.namespace}/${virtualMachine.name}`)?.mac;
  if (attachment === undefined) return undefined;
  return macRequests.find(({ namespace, name }) => {
    const definition = world.get('NetworkAttachmentDefinition', `${namespace}/${name}`);
    // A definition that the controller has yet to write will have the NetworkAttachment's name.
    return (definition ? definition.attachment : name) === attachment;
  })?.mac;
}

/** Whether neither an IP nor the router of a Subnet has a MAC. */
export const isMacFree = (world: World<Inputs>, subnet: string, mac: string): boolean =>
  world.count(ipsByMac, subnet, mac) === 0 && mac !== world.derive(subnetNetwork, subnet)?.routerMac;

/** Whether a user has chosen the MAC in an IP's spec. The controller never changes such a MAC. */
export const hasFixedMac = ({ spec, keptFor }: IPFacts): boolean => spec.mac !== undefined && !keptFor;

/** The MAC to which the existing IP of a virtual machine must change for a pod; `undefined` if it stays as it is. */
export function macToAdopt(world: World<Inputs>, ip: IPFacts, pod: Inputs['Pod']): string | undefined {
  if (ip.spec.target?.kind !== 'VirtualMachine' || hasFixedMac(ip)) return undefined;
  const mac = requestedMac(world, pod, ip.spec.interface, ip.attachment?.name);
  return mac !== undefined && isMacFree(world, ip.spec.subnet, mac) ? mac : undefined;
}
