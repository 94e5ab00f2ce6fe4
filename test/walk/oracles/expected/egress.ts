// Connections from a pod to a host outside the cluster.

import type { VpcSpec } from '../../../../src/api/index.ts';
import { pathTo, usesNodeGateway } from '../../../../src/testing/verdicts.ts';
import type { LivePod } from '../../stage/pods.ts';
import { type Family, farAway } from '../../steps/setting.ts';
import type { Cell, Path } from './cell.ts';
import type { How, View } from './view.ts';

const pathOf = {
  Subnet: 'egress through a Gateway',
  Egress: 'egress by an Egress',
  IP: 'egress by a floating IP',
} as const;

/** The kind of path, the router that gets the packets, and their source addresses. */
function route(view: View, client: LivePod, family: Family): readonly [Path, string?, (readonly string[])?] {
  const { objects, cluster } = view.stage;
  const path = pathTo(view.place(client), farAway[family]);
  const addressOf = (node: unknown): readonly string[] =>
    cluster.bed.nodes.filter(({ name }) => name === node).map(({ address }) => address[family]);
  if (path.through === 'node') return ['egress through the node', 'outside', addressOf(client.node)];
  if (path.through === 'physical') return ['egress on a physical network', 'office', [client[family]!]];
  if (!path.gateways.some(({ carries }) => carries)) return ['egress without a path'];
  const sources = path.gateways.flatMap((gateway) => gateway.sources);
  if (path.gateways.some(({ name }) => name.endsWith('-routed')))
    return ['egress through a routed Gateway', 'outside', sources];
  if (!usesNodeGateway(view.simulation.world, path)) return [pathOf[path.by.kind], 'campus', sources];
  const active = path.gateways.flatMap(({ name }) => addressOf(objects.get(`Gateway ${name}`)?.status?.activeNode));
  return ["egress through a Gateway with a node's address", 'outside', active];
}

export const hasDropRoute = (spec: VpcSpec | undefined) => spec?.policyRoutes?.some(({ action }) => action === 'Drop');

/** The evaluation does not follow a Vpc's own routes, and only these two of the steps' routes drop. */
function isDroppedByRoute(view: View, client: LivePod, family: Family, port: number): boolean {
  const { spec } = view.stage.objects.get(`Vpc ${view.place(client).vpc}`) ?? {};
  return Boolean((spec?.staticRoutes && family === 'ipv4') || (hasDropRoute(spec) && port === 9090));
}

export function toOutside(view: View, client: LivePod, family: Family): readonly Cell[] {
  const [path, router, sources] = route(view, client, family);
  const address = farAway[family];
  const cell = (how: How, port: number): Cell => {
    const isOpen = view.passes(view.end(client, family), { address }, how, port);
    const may = router !== undefined && isOpen && !isDroppedByRoute(view, client, family, port) ? [router] : [];
    return { path, question: [client.witness, how, address, port], may, must: may.length > 0, sources };
  };
  return [cell('FLOW', 8080), cell(view.how(), view.dice.pick([8080, 9090]))];
}
