/** Leads the kubelet's connections to probed pods of private Vpcs to their node links. */
import { ourRoutingTables } from '../../kernel/marks.ts';
import { chain, ipOf, set } from '../../kernel/nft.ts';
import { type KernelObject, route, type Table, table } from '../../kernel/objects.ts';
import { bothFamilies, familyOf } from '../../net/address.ts';
import type { World } from '../../store/store.ts';
import { type AgentInputs, type KubeletGroup, local, type ProbeSteeringState } from '../facts.ts';
import type { NodeFeature } from '../feature.ts';
import { type NodeLink, nodeLinks, serviceLinks } from './node-links.ts';

/** The node links that probes use. */
export const probedLinks = (world: World<AgentInputs>, node: string): readonly NodeLink[] =>
  world.derive(nodeLinks, node).filter(({ probes }) => probes.length > 0);

/** A table of its own: a kernel that can't match sockets by control group refuses it, and everything else of the links works there too. */
export function probesKernel(
  world: World<AgentInputs>,
  node: string,
): ReadonlyMap<string, readonly KernelObject[]> | undefined {
  const links = probedLinks(world, node);
  if (links.length === 0) return new Map();
  const kubelet = world.get('Kubelet', local);
  const paths = [
    ...links.map(({ veth, probes }) => ({ veth, probes: probes.filter(({ isRemote }) => !isRemote) })),
    ...world.derive(serviceLinks, node),
  ];
  return kubelet && new Map(kubelet.group ? [['table', [probesTableOf(paths, kubelet.group)]]] : []);
}

/** The table for the probes of these links. */
function probesTableOf(links: readonly Pick<NodeLink, 'veth' | 'probes'>[], group: KubeletGroup): Table {
  const steered = bothFamilies.flatMap((family) => {
    const elements = links.flatMap(({ veth, probes }) =>
      probes
        .filter(({ address }) => familyOf(address) === family)
        .map(({ address, port, standIn }) => `${address} . ${port} : ${veth.link[family]} . ${standIn}`),
    );
    const ip = ipOf(family);
    const kubelet = `socket cgroupv2 level ${group.level} "${group.path}"`;
    return elements.length === 0 ? [] : [`${kubelet} dnat ${ip} to ${ip} daddr . tcp dport map ${set(elements)}`];
  });
  const lines = [
    // A group that was created again needs the same rules again.
    `  # ${group.inode}`,
    // Before the chains of Services.
    ...chain('output', 'type nat hook output priority -110; policy accept;', steered),
  ];
  return { ...table('subnetes-probes', lines), namesCgroups: true };
}

/**
 * The kernel looks for a route before nftables sees a connection. On a node without a default route, which is usual for IPv6, a probe would fail at
 * once. So a last default route leads into some link, whose table refuses everything else.
 */
export function fallbackKernel(world: World<AgentInputs>, node: string): readonly KernelObject[] {
  const [link] = probedLinks(world, node);
  return link ? fallbackObjects(link) : [];
}

/** The last default route, into this link. */
export function fallbackObjects({ veth, devices }: NodeLink): readonly KernelObject[] {
  const table = ourRoutingTables.fallback;
  return bothFamilies.flatMap((family) => [
    route({ to: family === 'ipv4' ? '0.0.0.0/0' : '::/0', via: veth.link[family], device: devices.veth, table }),
    // After the main table (32766) and the default one (32767).
    { kind: 'Rule', family, priority: 32_800, table },
  ]);
}

/** `NodeNetwork.status.privateProbes`; `undefined` while there are no such probes. */
function probeSteeringState(world: World<AgentInputs>): ProbeSteeringState | undefined {
  const kubelet = world.get('Kubelet', local);
  if (!kubelet) return undefined;
  return (
    kubelet.problem ?? (world.get('Kernel', 'probes/table')?.problem === undefined ? 'Supported' : 'SocketMatchMissing')
  );
}

/** Reports whether the kubelet's probes reach pods of private Vpcs. */
export const probeSteeringHealth: NodeFeature = { status: (world) => ({ privateProbes: probeSteeringState(world) }) };
