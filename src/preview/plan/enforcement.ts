/** What a change of `policyEnforcement` closes or opens for a pod. */
import type { Inputs } from '../../model/facts.ts';
import type { Protocol } from '../../model/kubernetes/kubernetes.ts';
import { familyOf, formatAddress } from '../../net/address.ts';
import { formatCidr } from '../../net/cidr.ts';
import { kept } from '../../node/services/ways.ts';
import { getOrCreate } from '../../store/get-or-create.ts';
import type { Derivation, World } from '../../store/store.ts';
import { forwardedRanges, hasStrictDoors } from '../../topology/addressing/enforcement.ts';
import { blockOf, hasAny, hasNode, nodesInVpc } from '../../topology/policies/node-blocks.ts';
import { isExposed, isProtected } from '../../topology/policies/notices.ts';
import { isolatedBy, limits, setsOfPod } from '../../topology/policies/pod-set-members.ts';
import { gatewayServing } from '../../topology/services/gateway-services.ts';
import { placeOfPod } from '../../topology/services/node-doors.ts';
import { serviceRoutes } from '../../topology/services/services.ts';
import { policyVerdict } from '../policy-verdict.ts';
import type { InterfaceChange } from './interface-changes.ts';

/** A port of a pod to which nodes forward clients. */
interface Door {
  readonly name: string;
  readonly protocol: Protocol;
  readonly address: string;
  readonly port: number;
  /** Whether the node keeps the address of a client outside where it can. */
  readonly isLocal: boolean;
}

/** The doors of Services, by the key of the pod behind them. */
const serviceDoors: Derivation<Inputs, ReadonlyMap<string, readonly Door[]>> = {
  name: 'serviceDoorsOfPods',
  compute(world) {
    const doors = new Map<string, Door[]>();
    for (const key of world.all('Service')) {
      const service = world.get('Service', key)!;
      if (!isExposed(world, service)) continue;
      const isOnGateway = world.derive(gatewayServing, key).state === 'served';
      const name = `${isOnGateway ? 'the node ports of ' : ''}Service ${key}`;
      for (const { protocol, nodePort, cluster } of world.derive(serviceRoutes, key))
        for (const { pod, address, port } of isOnGateway && !nodePort ? [] : cluster) {
          const door = { name, protocol, address, port, isLocal: service.externalLocal };
          if (pod) getOrCreate(doors, `${pod.namespace}/${pod.name}`, () => []).push(door);
        }
    }
    return doors;
  },
};

/** What changes for one pod, by its key. */
export function enforcementChanges(
  before: World<Inputs>,
  after: World<Inputs>,
  key: string,
): readonly InterfaceChange[] {
  const pod = after.get('Pod', key);
  const place = pod && placeOfPod(after, pod);
  if (!place) return [];
  const { vpc, addresses } = place;
  const wasAttached = before.get('Vpc', vpc)?.spec.nodeAttachment !== undefined;
  if (!wasAttached || hasStrictDoors(before, vpc) === hasStrictDoors(after, vpc)) return [];
  const hostDoors = pod.ports.flatMap(({ protocol, port, hostPort }) =>
    (hostPort ? addresses : []).map((address) => ({
      name: `hostPort ${hostPort}`,
      protocol,
      address,
      port,
      isLocal: true,
    })),
  );
  const doors = isProtected(after, key) ? [...(after.derive(serviceDoors, '').get(key) ?? []), ...hostDoors] : [];
  const names = [...new Set(doors.map(({ name }) => name))];
  if (!hasStrictDoors(after, vpc))
    return names.map((name) => ({ effect: `accept every client that their node hides at ${name}`, loss: false }));
  const sendsLimited = after.derive(setsOfPod, key).some(({ set }) => limits(after, set, 'egress'));
  const effects = [
    ...doors.flatMap((door) => closedDoor(after, pod, vpc, door)),
    ...names.map((name) => `accept pods at ${name} only if their policies allow these pods`),
    ...(sendsLimited ? ['use node ports and host ports only if their egress rules allow the pods behind them'] : []),
    ...(['ingress', 'egress'] as const).flatMap((direction) =>
      isolatedBy(after, key, direction).flatMap(([kind, policy]) =>
        kind === 'NetworkPolicy' ? after.derive(lostNodes, policy, vpc, direction) : [],
      ),
    ),
  ];
  return [...new Set(effects)].map((effect) => ({ effect, loss: true }));
}

function closedDoor(world: World<Inputs>, pod: Inputs['Pod'], vpc: string, door: Door): readonly string[] {
  const { name, protocol, address, port, isLocal } = door;
  const way = isLocal && kept(world, protocol, [{ address, port }], false);
  const range = world.derive(forwardedRanges, vpc).find(({ family }) => family === familyOf(address));
  if (!range || (typeof way === 'object' && !way.hidden)) return [];
  const from = { address: formatAddress({ family: range.family, value: range.first + 2n }) };
  const to = { address, pod: { ...pod, namespace: pod.meta.namespace } };
  if (policyVerdict(world, 'ingress', { from, to, protocol, port }).isAllowed) return [];
  return [
    `no longer accept clients outside at ${name}: to keep them, allow ${formatCidr(range)} on ${protocol} ${port}`,
  ];
}

/** The nodes that a rule of a NetworkPolicy has by one address and excepts by another, as a sentence. */
const lostNodes: Derivation<Inputs, readonly string[], [policy: string, vpc: string, direction: 'ingress' | 'egress']> =
  {
    name: 'nodesLostByStrictness',
    compute(world, policy, vpc, direction) {
      const nodes = (['ipv4', 'ipv6'] as const).flatMap((family) => world.derive(nodesInVpc, vpc, family));
      const lost = (world.get('NetworkPolicy', policy)?.[direction] ?? []).flatMap(({ peers }) => {
        const blocks = peers.flatMap(({ ipBlock }) => (ipBlock ? blockOf(ipBlock.cidr, ipBlock.except) : []));
        return nodes.filter(
          (node) =>
            blocks.some(({ networks }) => hasAny(networks, node.known)) &&
            !blocks.some((block) => hasNode(block, node)),
        );
      });
      const names = [...new Set(lost.map(({ name }) => name))];
      const shown = `${names.slice(0, 3).join(', ')}${names.length > 3 ? ` and ${names.length - 3} more` : ''}`;
      const verb = direction === 'ingress' ? 'accept' : 'reach';
      return names.length === 0
        ? []
        : [`no longer ${verb} node ${shown} by NetworkPolicy ${policy}, which excepts an address of each`];
    },
  };
