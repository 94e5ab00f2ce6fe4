/** The annotations that the controller writes on a Node, so that the agents of foreign nodes send to it. */
import type { Inputs } from '../../model/facts.ts';
import { type Annotations, announcedAnnotation, writtenAnnotations } from '../../model/hybrid/hybrid-annotations.ts';
import { isForeign } from '../../model/own-nodes.ts';
import { formatCidr } from '../../net/cidr.ts';
import type { World } from '../../store/store.ts';
import { protocols } from './agents.ts';
import { hybridSpec, rangeOfNode } from './ranges.ts';

/** The annotations of a Node that must change; `null` removes one. */
export function annotationChanges(world: World<Inputs>, name: string): Readonly<Record<string, string | null>> {
  const present = world.get('Node', name)?.hybridAnnotations ?? {};
  const agent = world.derive(hybridSpec, '')?.agent;
  const isOthers = world.derive(isForeign, name);
  const written = writtenAnnotations(present);
  // On a node that has become foreign, the other agent takes them over with the MAC address.
  const stale = isOthers
    ? written.filter((each) => each === announcedAnnotation)
    : present[announcedAnnotation] === agent
      ? []
      : written;
  const all = { ...Object.fromEntries(stale.map((each) => [each, null])), ...wanted(world, name, isOthers) };
  return Object.fromEntries(Object.entries(all).filter(([each, value]) => value !== (present[each] ?? null)));
}

/** While a node reports no device, its annotations stay: the other side would not forget it anyway. */
function wanted(world: World<Inputs>, name: string, isOthers: boolean): Annotations {
  const agent = world.derive(hybridSpec, '')?.agent;
  const range = agent && world.derive(rangeOfNode, name);
  if (!agent || !range) return {};
  if (isOthers) return protocols[agent].ofForeignNode(formatCidr(range));
  const device = world.get('NodeNetwork', name)?.hybridOverlay;
  // A node's word does not get it the packets for another's range.
  if (device?.cidr !== formatCidr(range)) return {};
  return { ...protocols[agent].ofOwnNode(device), [announcedAnnotation]: agent };
}
