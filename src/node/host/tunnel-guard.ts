/** Whether a node's tunnels may carry clear packets. While that is not known, the node's last state stands. */
import { guardTable } from '../../kernel/marks.ts';
import { hasFeature } from '../../model/role.ts';
import { relayUdpPort, tunnelPorts } from '../../net/tunnel.ts';
import type { World } from '../../store/store.ts';
import { configOf } from '../../topology/addressing/join-network.ts';
import { encryptionState, isEncryptionWanted } from '../../topology/encryption/state.ts';
import { type AgentInputs, local } from '../facts.ts';
import { guardedPortsKey } from '../ownership.ts';
import { hardwareOffload } from '../uplinks/hardware-offload.ts';

/** The owner of the table that drops clear tunnel packets. */
export const guardOwner = `encryption-guard/${guardTable}`;

/** Whether the controller has yet to say how far encryption is. */
export const isPhaseUnknown = (world: World<AgentInputs>): boolean =>
  !configOf(world) || (isEncryptionWanted(world) && !world.derive(encryptionState, ''));

/** Whether devices and routes stay as they are. Without a NetworkConfig, only a node that enforces waits: its agent removes nothing meanwhile. */
export function keepsEncryption(world: World<AgentInputs>): boolean {
  if (configOf(world)) return isPhaseUnknown(world);
  const present = world.get('OpenVSwitch', local)?.present;
  return present === undefined || present[guardedPortsKey] !== undefined;
}

const isVxlanUsual = (world: World<AgentInputs>): boolean => configOf(world)?.spec.encapsulation !== 'Geneve';

/** Whether one of the UDP ports of tunnels is ours, so that the node may filter and reroute its packets. */
export function isOwnTunnelPort(world: World<AgentInputs>, encapsulation: 'Geneve' | 'VXLAN', port: number): boolean {
  if (hasFeature(world, 'allTunnelPorts')) return true;
  return [
    relayUdpPort,
    tunnelPorts[encapsulation],
    tunnelPorts[configOf(world)?.spec.encapsulation ?? encapsulation],
  ].includes(port);
}

/** Why tunnel packets from or to the node could pass the guards, as sentences; `undefined` if they cannot. */
export function bypassOf(world: World<AgentInputs>, node: string): string | undefined {
  if (world.get('OpenVSwitch', local)?.dpdk?.running !== undefined)
    return 'DPDK sends tunnel packets past WireGuard. Remove spec.dpdk from the NodeNetwork.';
  if (world.get('Host', local)?.datapath === 'Userspace')
    return "The userspace datapath sends tunnel packets past WireGuard. Use the kernel's datapath.";
  if (world.get('NodeNetwork', node)?.spec.tunnel?.encapsulation === 'VXLAN' && !isVxlanUsual(world))
    return 'Its tunnels use VXLAN, which the other nodes do not guard. Choose the encapsulation in the NetworkConfig.';
  if (
    world.get('NodeNetwork', node)?.spec.tunnel?.encapsulation === 'Geneve' &&
    isVxlanUsual(world) &&
    !hasFeature(world, 'allTunnelPorts')
  )
    return 'Its tunnels use Geneve, which the other nodes do not guard. Choose the encapsulation in the NetworkConfig.';
  const { setting, state } = hardwareOffload(world, node);
  return setting?.toLowerCase() === 'true' || state === 'RestartNeeded'
    ? 'Hardware offload sends tunnel packets past WireGuard. Switch it off, and restart ovs-vswitchd.'
    : undefined;
}

/** The UDP ports that must be closed to clear packets. That of VXLAN only where the tunnels use it: other programs of a node may, too. */
export function guardedPorts(world: World<AgentInputs>, encapsulation: 'Geneve' | 'VXLAN'): readonly number[] {
  const present = world.get('OpenVSwitch', local)?.present;
  if (isPhaseUnknown(world)) return (present?.[guardedPortsKey]?.match(/\d+/g) ?? []).map(Number);
  if (world.derive(encryptionState, '')?.phase !== 'Enforced') return [];
  const usesVxlan = encapsulation === 'VXLAN' || isVxlanUsual(world) || present?.['ovn-encap-type'] === 'vxlan';
  return [tunnelPorts.Geneve, relayUdpPort, ...(usesVxlan ? [tunnelPorts.VXLAN] : [])].filter((port) =>
    isOwnTunnelPort(world, encapsulation, port),
  );
}

/** Whether the kernel drops the node's clear tunnel packets. */
export function isGuarded(world: World<AgentInputs>, node: string): boolean {
  const guard = world.get('Kernel', guardOwner);
  return guard !== undefined && guard.problem === undefined && bypassOf(world, node) === undefined;
}

/** Whether ovn-controller may create tunnels: now, not before the guard is in place, or never. */
export function tunnelPermit(world: World<AgentInputs>, node: string): 'now' | 'later' | 'never' {
  const phase = world.derive(encryptionState, '')?.phase;
  if (phase !== 'Enforced') return phase === undefined && isEncryptionWanted(world) ? 'later' : 'now';
  if (bypassOf(world, node) !== undefined) return 'never';
  return isGuarded(world, node) ? 'now' : 'later';
}
