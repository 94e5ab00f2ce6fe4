/** The `macAddress` of a VirtualMachineInstance without a VirtualMachine. The controller reads no instances, so the port would refuse that address. */
import { groupOf, placed } from '../../manifests/complete.ts';
import type { ManifestObject } from '../../manifests/documents.ts';
import { mainInterface } from '../../model/addressing/pod-ip.ts';
import type { Inputs } from '../../model/facts.ts';
import { ipsByTarget, targetKey } from '../../model/indexes.ts';
import { mainMacOf } from '../../model/kubernetes/virtual-machines.ts';
import { hasFeature } from '../../model/role.ts';
import { unicastMac } from '../../net/mac.ts';
import type { World } from '../../store/store.ts';
import type { ServingFinding } from './serving.ts';

export function instanceFindings(world: World<Inputs>, object: ManifestObject): readonly ServingFinding[] {
  const isInstance = object.kind === 'VirtualMachineInstance' && groupOf(object) === 'kubevirt.io';
  if (!isInstance || !hasFeature(world, 'mainInterface')) return [];
  const { name, namespace = 'default' } = placed(object).metadata;
  const mac = macOf(object);
  if (mac === undefined || world.get('VirtualMachine', `${namespace}/${name}`)) return [];
  const ips = world.list(ipsByTarget, targetKey('VirtualMachine', namespace, name, mainInterface));
  if (ips.some((key) => unicastMac(world.get('IP', key)!.spec.mac ?? '') === mac)) return [];
  const message = `has macAddress ${mac}, which Subnetes reads only from a VirtualMachine, so the guest's frames would be dropped. Use a VirtualMachine, or create an IP object with mac: "${mac}" and target: {kind: VirtualMachine, name: ${name}}.`;
  return [{ code: 'UnknownMAC', field: 'spec.domain.devices.interfaces', message }];
}

/** `lint` does not validate the fields of an instance, so they may have any type. */
function macOf({ spec = {} }: ManifestObject): string | undefined {
  try {
    return mainMacOf({ spec: { template: { spec } } });
  } catch (error) {
    if (error instanceof TypeError) return undefined;
    throw error;
  }
}
