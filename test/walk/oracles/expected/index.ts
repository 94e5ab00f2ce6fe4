// All connections that a check tries.
import type { BedNode } from '../../../support/bed/bed-node.ts';
import { families } from '../../steps/setting.ts';
import type { Cell } from './cell.ts';
import { fromNode, toClusterIP } from './cluster-ips.ts';
import { toOutside } from './egress.ts';
import { toFloatingIP, toHostPorts, toLoadBalancer, toNodePort, toNodePorts } from './entry-points.ts';
import { toAdditionalInterfaces, toNode, toPods } from './pods.ts';
import { acrossClusters } from './remote.ts';
import type { View } from './view.ts';

/** @param entry the node to which the router of the nodes sends the addresses of their pool */
export function expectedCells(view: View, entry: BedNode): readonly Cell[] {
  const cells = families.flatMap((family) => [
    ...view
      .pods(family)
      .flatMap((client) => [
        ...toPods(view, client, family),
        ...toAdditionalInterfaces(view, client, family),
        ...view.services(family).map((service) => toClusterIP(view, client, service, family)),
        ...acrossClusters(view, client, family),
        ...toOutside(view, client, family),
        toNode(view, client, family),
        toNodePort(view, client, family),
      ]),
    ...toNodePorts(view, family),
    ...toHostPorts(view, family),
    ...view
      .services(family)
      .flatMap((service) => [fromNode(view, service, family), ...toLoadBalancer(view, service, entry, family)]),
    ...view.stage.objects.all('IP').flatMap((ip) => toFloatingIP(view, ip, family)),
  ]);
  // Most pairs are strangers, and the traffic during the changes tries them too.
  return cells
    .filter(({ path }) => !path.endsWith('of an unrelated Vpc') || view.dice.chance(0.35))
    .map((cell) => (needsLostLink(view, cell, entry) ? { ...cell, must: false } : cell));
}

/** Each node reaches the pods on a physical network through its own link to that network, and not through a tunnel. */
function needsLostLink(view: View, { path, question: [from, , address], may }: Cell, entry: BedNode): boolean {
  const { nodes } = view.stage;
  const unplugged = nodes.running.find(({ name }) => nodes.stateOf(name) === 'unplugged');
  if (unplugged === undefined) return false;
  const pods = view.pods('ipv4').filter(({ witness }) => witness === from || may.includes(witness));
  const passesNode =
    [from, ...may, ...pods.map(({ node }) => node)].includes(unplugged.name) ||
    Object.values(unplugged.address).includes(address) ||
    path === 'load balancer by BGP' ||
    (path === 'load balancer on the nodes' && entry === unplugged);
  return passesNode && pods.some((pod) => view.isPhysical(pod));
}
