/**
 * A node as a VTEP of the fabric. ovn-controller sends and receives the traffic itself. It exchanges addresses with FRR through a bridge for each
 * VNI, which carries none.
 */
import { chain } from '../../kernel/nft.ts';
import { type KernelObject, link, sysctl, table } from '../../kernel/objects.ts';
import { remark } from '../../model/verdict.ts';
import { familyOf } from '../../net/address.ts';
import { evpnDevices } from '../../net/evpn.ts';
import { macOf } from '../../net/mac.ts';
import type { Derivation, World } from '../../store/store.ts';
import { entriesInForce } from '../../topology/bgp/announcements.ts';
import { peersOfNode } from '../../topology/bgp/peers.ts';
import { subnetFamily } from '../../topology/subnets/subnet-ranges.ts';
import type { AgentInputs } from '../facts.ts';
import type { NodeFeature } from '../feature.ts';

/** The VNIs that a node's sessions announce, each with its Subnet. */
const nodeVnis: Derivation<AgentInputs, ReadonlyMap<number, string>> = {
  name: 'nodeVnis',
  compute: (world, node) =>
    new Map(
      (world.derive(peersOfNode, node)?.sessions ?? [])
        .flatMap(({ peer }) => world.derive(entriesInForce, peer))
        .flatMap(({ vni, subnet }) => (vni === undefined || subnet === undefined ? [] : [[vni, subnet] as const])),
    ),
};

/** The node's address as a VTEP; `undefined` if it is none. FRR takes IPv4 only. */
export function vtepAddress(world: World<AgentInputs>, node: string): string | undefined {
  if (world.derive(nodeVnis, node).size === 0) return undefined;
  const own = world.get('NodeNetwork', node)?.spec.tunnel?.address ?? [];
  return [own, world.get('Node', node)?.internalAddresses ?? []].flat().find((each) => familyOf(each) === 'ipv4');
}

/** Says why a node is no VTEP although it has VNIs. */
export const evpnHealth: NodeFeature = {
  *findings(world, node) {
    if (world.derive(nodeVnis, node).size > 0 && vtepAddress(world, node) === undefined)
      yield remark(
        `EVPN needs an IPv4 address, and node ${node} has none as its InternalIP or in spec.tunnel.address.`,
      );
  },
};

/** The kernel's VXLAN devices need a port of their own, because Open vSwitch has the real one. */
const UNUSED_PORT = 14_789;

const closed = table('subnetes-evpn', [
  ...['input', 'output'].flatMap((hook) =>
    chain(hook, `type filter hook ${hook} priority filter; policy accept;`, [`udp dport ${UNUSED_PORT} drop`]),
  ),
]);

/** The objects of all VNIs, by their numbers. */
export function evpnKernel(world: World<AgentInputs>, node: string): ReadonlyMap<string, readonly KernelObject[]> {
  const address = vtepAddress(world, node);
  return new Map(
    [...world.derive(nodeVnis, node)].flatMap(([vni, subnet]) => {
      // Not from its accepted network: the rows of a Subnet whose edit is refused stay.
      const spec = world.get('Subnet', subnet)?.spec;
      if (address === undefined || !spec) return [];
      const routerMac = macOf(subnetFamily(spec, spec.cidrs[0]!).gateway);
      return [[String(vni), evpnObjects(vni, address, routerMac)] as const];
    }),
  );
}

/** The objects of one VNI. */
export function evpnObjects(vni: number, address: string, routerMac: string): readonly KernelObject[] {
  const devices = Object.values(evpnDevices(vni));
  return [
    { kind: 'EvpnBridge', vni, address, port: UNUSED_PORT, routerMac },
    closed,
    // 1: no link-local address. The bridge needs IPv6 for the neighbours that it holds.
    ...devices.map((name) => sysctl(`net/ipv6/conf/${name}/addr_gen_mode`, 1)),
    ...devices.map((name) => link({ name })),
  ];
}
