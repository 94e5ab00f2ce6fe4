/** What a node needs of its own firewall, and of a kube-proxy that was there before. */

import type { NodePortNeed } from '../../kernel/firewall/findings.ts';
import { cniVeths } from '../../kernel/firewall/openings.ts';
import { borderDevice, wireGuardPrefix } from '../../kernel/marks.ts';
import type { KernelObject } from '../../kernel/objects.ts';
import { hasFeature } from '../../model/role.ts';
import { familyOf, parseAddress } from '../../net/address.ts';
import { contains, parseCidr } from '../../net/cidr.ts';
import { hybridDevice } from '../../net/hybrid.ts';
import { tunnelPorts } from '../../net/tunnel.ts';
import { wireGuardPorts } from '../../net/wireguard.ts';
import type { World } from '../../store/store.ts';
import { encryptionState } from '../../topology/encryption/state.ts';
import { hostOfEndpoint } from '../../topology/host/host-networks.ts';
import { configOf } from '../../topology/join-network/join-network.ts';
import { encryptsLinks } from '../clusters/kernel.ts';
import { type AgentInputs, local } from '../facts.ts';
import type { NodeFeature } from '../feature.ts';
import { encapsulationOf, hasAddress, tunnelAddressOf } from '../host/chassis.ts';
import { hybridEnd } from '../hybrid/device.ts';
import { nodeAttachments } from '../join-network/node-attachments.ts';
import { gatewayLinks, nodeLinks } from '../node-links/node-links.ts';
import { routedDevices } from '../routed/uplinks.ts';
import { addressesOfNodes } from '../services/service-on-node.ts';

/** OVN's usual ports for its two databases and their Raft clusters. */
const databasePorts = [6641, 6645] as const;

/** Milliseconds for which kube-proxy must be gone before its rules are removed: an upgrade of it, or of k3s, takes less. */
const PROXY_GONE_MS = 120_000;

/** Our rules in the firewall, and the ports that it must have open. The ports are checked before the node has attachments, which needs them. */
export function firewallKernel(world: World<AgentInputs>, node: string): readonly KernelObject[] {
  const isEncrypted = world.derive(encryptionState, '') !== undefined;
  // Our own table lets only tunnel packets come out of WireGuard.
  const inner = isEncrypted ? [`${wireGuardPrefix}*`] : [];
  const interfaces = world
    .derive(nodeAttachments, node)
    ?.map((each) => each.interface)
    .concat(inner, encryptsLinks(world, node) ? [borderDevice] : [], routedDevices(world, node))
    .concat(world.derive(hybridEnd, node) ? [hybridDevice] : []);
  // Beside another plugin, the firewall stays untouched until the node has an interface that needs it.
  if (hasFeature(world, 'cniLinkNames') && interfaces && interfaces.length + linkCount(world, node) > 0)
    interfaces.push(cniVeths);
  const tunnels = tunnelNeeds(world, node);
  const ports = [
    ...(isEncrypted ? tunnels.flatMap(encryptionNeeds) : tunnels),
    ...databaseNeeds(world, node),
    ...hybridNeeds(world, node),
  ];
  return [{ kind: 'Firewall', ...(interfaces ? { interfaces } : {}), ports }];
}

const linkCount = (world: World<AgentInputs>, node: string): number =>
  world.derive(nodeLinks, node).length + world.derive(gatewayLinks, node).length;

const encryptionNeeds = (tunnel: NodePortNeed): readonly NodePortNeed[] =>
  wireGuardPorts.map((port) => ({ ...tunnel, purpose: 'encryption', port, range: wireGuardPorts }));

/** The rules of kube-proxy go only while ours are in place. */
export function kubeProxyKernel(world: World<AgentInputs>): readonly KernelObject[] {
  const services = world.get('Kernel', 'services');
  return services && services.problem === undefined ? [{ kind: 'NoKubeProxy', afterMs: PROXY_GONE_MS }] : [];
}

/** The node's tunnels, in both directions. Those of the userspace datapath do not pass the kernel's firewall. */
export function tunnelNeeds(world: World<AgentInputs>, node: string): readonly NodePortNeed[] {
  const address = tunnelAddressOf(world, node);
  if (address === undefined || world.get('Host', local)?.datapath !== 'System') return [];
  // In another network than that of the Nodes' addresses, this agent does not know the other ends.
  if (!world.get('Node', node)?.internalAddresses.includes(address)) return [];
  const peers = peersOf(world, node, address);
  const port = tunnelPorts[encapsulationOf(world, node)];
  return (['input', 'output'] as const).map((hook) => ({
    purpose: 'tunnels',
    hook,
    protocol: 'udp',
    port,
    address,
    peers,
  }));
}

/** VXLAN with the peers of the hybrid overlay, in both directions. */
function hybridNeeds(world: World<AgentInputs>, node: string): readonly NodePortNeed[] {
  const end = world.derive(hybridEnd, node);
  if (!end) return [];
  const { port, address } = end;
  const peers = end.peers.map((peer) => ({ address: peer.address, interface: interfaceTo(world, peer.address) }));
  return (['input', 'output'] as const).map((hook) => ({
    purpose: 'hybrid overlay',
    hook,
    protocol: 'udp',
    port,
    address,
    peers,
  }));
}

/** The port of OVN_Southbound, if it runs on this node. Every node needs it, unlike the other ports of the databases. */
function databaseNeeds(world: World<AgentInputs>, node: string): readonly NodePortNeed[] {
  const { northbound = [], southbound = [] } = configOf(world)?.spec.database ?? {};
  return southbound.flatMap((endpoint): readonly NodePortNeed[] => {
    const address = hostOfEndpoint(endpoint);
    const port = Number(/:(\d+)$/.exec(endpoint)?.[1]);
    if (address === undefined || !port || !hasAddress(world, address)) return [];
    const need = { hook: 'input', protocol: 'tcp', port, address, peers: peersOf(world, node, address) } as const;
    const hasBoth = port === 6642 && northbound.includes(endpoint.replace(/6642$/, '6641'));
    return [{ ...need, purpose: 'OVN_Southbound', ...(hasBoth ? { range: databasePorts } : {}) }];
  });
}

/** The other nodes, by their addresses in the family of one of this node's. */
function peersOf(world: World<AgentInputs>, node: string, own: string): NodePortNeed['peers'] {
  const ownAddresses = world.get('Node', node)?.internalAddresses ?? [];
  return world
    .derive(addressesOfNodes, '')
    .filter((address) => familyOf(address) === familyOf(own) && !ownAddresses.includes(address))
    .map((address) => ({ address, interface: interfaceTo(world, address) }));
}

/** The interface of the longest route to an address. */
function interfaceTo(world: World<AgentInputs>, text: string): string | undefined {
  const address = parseAddress(text);
  const lengthOf = (destination: string): number => Number(destination.split('/')[1]);
  const routes = (world.get('Host', local)?.routes ?? []).filter(({ destination }) => {
    const network = parseCidr(destination);
    return address && network && contains(network, address);
  });
  return routes.toSorted((a, b) => lengthOf(b.destination) - lengthOf(a.destination))[0]?.interface;
}

/** Says so if the node's own firewall drops what Subnetes needs. */
export const firewallHealth: NodeFeature = {
  *findings(world) {
    const message = world.get('Kernel', 'firewall')?.problem;
    if (message !== undefined) yield { reason: 'FirewallBlocks', message };
  },
};
