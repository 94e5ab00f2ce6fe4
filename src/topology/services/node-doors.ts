/**
 * Node ports and host ports as pods use them under the strict verdict. OVN translates them on the client's own switch, like a ClusterIP. So the
 * policies of both ends see the two pods, and no node hides one from the other.
 */
import { ipOfPod } from '../../model/addressing/pod-ip.ts';
import type { Inputs } from '../../model/facts.ts';
import { claimedAddresses, servicesByNodePort } from '../../model/indexes.ts';
import type { Protocol } from '../../model/kubernetes/kubernetes.ts';
import { byAge } from '../../model/precedence.ts';
import { type Family, familyOf, parseAddress } from '../../net/address.ts';
import type { Derivation, World } from '../../store/store.ts';
import { hasStrictDoors } from '../addressing/enforcement.ts';
import { nodePortsIn } from '../addressing/physical-nodes.ts';
import type { ServiceInVpc } from './service-vpcs.ts';
import { type Backend, isForwarded } from './services.ts';

/** A port at an address of a node, and where it leads. Without targets it refuses connections. */
export interface NodeDoor {
  readonly protocol: Protocol;
  readonly address: string;
  readonly port: number;
  readonly targets: readonly Backend[];
}

/** The most pairs of a node's address and a node port that OVN gets for a Vpc. Every node has flows for each pair. */
export const MAX_NODE_DOORS = 20_000;

interface NodeAddress {
  readonly node: string;
  readonly family: Family;
}

/** The addresses of the Nodes with a port in a Vpc. One that several have, as behind a NAT, is left out: the network decides where it leads. */
export const doorAddresses: Derivation<Inputs, ReadonlyMap<string, NodeAddress>> = {
  name: 'doorAddresses',
  compute(world, vpc) {
    const found = new Map<string, NodeAddress>();
    const shared: string[] = [];
    for (const { node } of hasStrictDoors(world, vpc) ? world.derive(nodePortsIn, vpc) : [])
      for (const address of world.get('Node', node)?.addresses ?? []) {
        const family = familyOf(address);
        if (found.has(address)) shared.push(address);
        if (family) found.set(address, { node, family });
      }
    for (const address of shared) found.delete(address);
    return found;
  },
};

/** A derivation of its own, so that a new node concerns no host port of another. */
const doorAddressesOfNode: Derivation<Inputs, readonly string[], [vpc: string, node: string]> = {
  name: 'doorAddressesOfNode',
  compute: (world, vpc, node) =>
    (world.get('Node', node)?.addresses ?? []).filter((address) => world.derive(doorAddresses, vpc).has(address)),
};

/** The Services whose node ports do not fit into {@link MAX_NODE_DOORS}. Older ones come first. */
const servicesPastLimit: Derivation<Inputs, ReadonlySet<string>> = {
  name: 'servicesPastDoorLimit',
  compute(world, vpc) {
    const addresses = { ipv4: 0, ipv6: 0 };
    for (const { family } of world.derive(doorAddresses, vpc).values()) addresses[family] += 1;
    const services = world.list(servicesByNodePort, '').map((key) => ({ key, service: world.get('Service', key)! }));
    const past = new Set<string>();
    let room = MAX_NODE_DOORS;
    for (const { key, service } of services.sort((a, b) => byAge(a.service, b.service))) {
      const perPort = service.clusterIPs.reduce((sum, address) => sum + addresses[familyOf(address) ?? 'ipv4'], 0);
      const needed = perPort * service.ports.filter(({ nodePort }) => nodePort !== undefined).length;
      if (needed > room) past.add(key);
      else room -= needed;
    }
    return past;
  },
};

/** Whether the node ports of a Service are left to the nodes, which hide pods as they hide clients outside. */
export const isPastDoorLimit: Derivation<Inputs, boolean, [service: string, vpc: string]> = {
  name: 'isPastDoorLimit',
  compute: (world, key, vpc) => hasStrictDoors(world, vpc) && world.derive(servicesPastLimit, vpc).has(key),
};

/** The node ports of a Service in a Vpc. With `Local`, a node without an endpoint has none: the packet then reaches that node, which drops it. */
export function nodePortDoors(world: World<Inputs>, key: string, { vpc, routes }: ServiceInVpc): readonly NodeDoor[] {
  return routes.flatMap(({ family, protocol, nodePort: port, cluster, local }) => {
    if (port === undefined || world.derive(isPastDoorLimit, key, vpc)) return [];
    const isLocal = world.get('Service', key)?.externalLocal === true && cluster.length > 0;
    return [...world.derive(doorAddresses, vpc)].flatMap(([address, at]) => {
      const targets = isLocal ? local.filter(({ node }) => node === at.node) : cluster;
      return at.family !== family || (isLocal && targets.length === 0) ? [] : [{ protocol, address, port, targets }];
    });
  });
}

/** The Service that has a node port in a family. */
export const serviceWithNodePort = (
  world: World<Inputs>,
  family: Family | undefined,
  protocol: string,
  port: number,
): string | undefined =>
  world.list(servicesByNodePort, `${protocol}/${port}`).find((key) => {
    const service = world.get('Service', key)!;
    return isForwarded(service) && service.clusterIPs.some((address) => familyOf(address) === family);
  });

/** The Vpc of a pod's main interface, and its addresses there; `undefined` while it has none. */
export function placeOfPod(
  world: World<Inputs>,
  pod: Inputs['Pod'],
): { readonly vpc: string; readonly addresses: readonly string[] } | undefined {
  const ip = world.get('IP', ipOfPod(world, pod.meta) ?? '');
  const vpc = ip && world.get('Subnet', ip.spec.subnet)?.spec.vpc;
  return ip && vpc !== undefined ? { vpc, addresses: claimedAddresses(ip) } : undefined;
}

/** The host ports of a pod at one address of its node. A node port with the same number comes first, as it does on the node. */
export function hostPortsAt(world: World<Inputs>, pod: Inputs['Pod'], address: string): readonly NodeDoor[] {
  const family = familyOf(address);
  const own = placeOfPod(world, pod)?.addresses.find((each) => familyOf(each) === family);
  return pod.ports.flatMap(({ protocol, port, hostPort, hostIP }) => {
    const isOnAll = hostIP === undefined || (familyOf(hostIP) === family && parseAddress(hostIP)?.value === 0n);
    if (own === undefined || hostPort === undefined || (!isOnAll && hostIP !== address)) return [];
    if (serviceWithNodePort(world, family, protocol, hostPort) !== undefined) return [];
    return [{ protocol, address, port: hostPort, targets: [{ address: own, port, node: pod.node }] }];
  });
}

/** The host ports of a pod in its Vpc. */
export const hostPortDoors = (world: World<Inputs>, pod: Inputs['Pod'], vpc: string): readonly NodeDoor[] =>
  world.derive(doorAddressesOfNode, vpc, pod.node).flatMap((address) => hostPortsAt(world, pod, address));
