/**
 * `externalTrafficPolicy: Local` on a node without an endpoint: its own pods get any endpoint at its node ports, as with kube-proxy. The pods of
 * other nodes must not, so the address of each entry is a template variable that only its node has. All Services share these variables.
 */
import type { Inputs } from '../../model/facts.ts';
import type { ServiceFacts } from '../../model/kubernetes/kubernetes.ts';
import { hostPort } from '../../net/text.ts';
import { inDoorGroup } from '../../northbound/balancers.ts';
import { groupName, type Northbound, row, uuidOf, variablesOf } from '../../northbound/rows.ts';
import { nothing, type Output } from '../../reconcile/output.ts';
import { getOrCreate } from '../../store/get-or-create.ts';
import type { World } from '../../store/store.ts';
import { doorAddresses, isPastDoorLimit } from '../../topology/services/node-doors.ts';
import type { ServiceInVpc } from '../../topology/services/service-vpcs.ts';
import type { ServiceRoute } from '../../topology/services/services.ts';
import { templateColumns } from './affinity.ts';

/** One load balancer for each protocol and family. Rows and variables stay when endpoints change, so ovn-northd does not compute everything. */
export function ownNodePortOutput(
  context: Northbound,
  world: World<Inputs>,
  key: string,
  service: ServiceFacts,
  { vpc, routes }: ServiceInVpc,
): Output {
  const exposed = service.externalLocal ? routes.filter(({ nodePort }) => nodePort !== undefined) : [];
  if (exposed.length === 0 || world.derive(isPastDoorLimit, key, vpc)) return nothing;
  const doors = [...world.derive(doorAddresses, vpc)].map(([address, at]) => ({
    ...at,
    address,
    variable: groupName(uuidOf(context, 'Chassis_Template_Var', `NodeAccess/${vpc}`, address)),
  }));
  if (doors.length === 0) return nothing;
  const entriesOf = ({ family, nodePort, cluster, local }: ServiceRoute): readonly [string, string][] => {
    const serving = new Set(local.map(({ node }) => node));
    const backends = cluster.map(({ address, port }) => hostPort(address, port)).join(',');
    return doors
      .filter((door) => backends !== '' && door.family === family && !serving.has(door.node))
      .map(({ variable }) => [`^${variable}:${nodePort}`, backends]);
  };
  const byRow = new Map<string, ServiceRoute[]>();
  for (const route of exposed)
    getOrCreate(byRow, `${vpc}/${route.protocol}/${route.family}/own-node`, () => []).push(route);
  const rows = [...byRow].map(([name, own]) =>
    row(context, 'Load_Balancer', `Service/${key}`, name, {
      name: `service/${key}/${name}`,
      protocol: own[0]!.protocol.toLowerCase(),
      vips: new Map(own.flatMap(entriesOf)),
      ...templateColumns(service, own[0]!.protocol, own[0]!.family),
    }),
  );
  const variables = doors.map(({ node, variable, address }) => ({
    table: 'Chassis_Template_Var',
    row: variablesOf(context, node),
    column: 'variables',
    element: variable,
    value: address,
  }));
  return { rows, contributions: [...inDoorGroup(context, vpc, rows), ...variables] };
}
