/** Lowers the MTU of the routes into the tunnels. Links keep theirs: a link drops larger packets, which other senders may still have on the way. */
import type { KernelObject, RouteMtu } from '../../kernel/objects.ts';
import { hasPhysicalPorts } from '../../model/addressing/physical.ts';
import type { World } from '../../store/store.ts';
import { encryptionState } from '../../topology/encryption/state.ts';
import type { AgentInputs } from '../facts.ts';
import { nodeAttachments } from '../join-network/node-attachments.ts';
import { ipOfSandbox } from '../pods/sandbox-ip.ts';

/** The objects, by the key of the sandbox or the node's interface. */
export function encryptedMtuKernel(
  world: World<AgentInputs>,
  node: string,
): ReadonlyMap<string, readonly KernelObject[]> {
  const { mtu, earlierMtus: earlier = [], phase } = world.derive(encryptionState, '') ?? {};
  const groups = new Map<string, readonly RouteMtu[]>();
  if (mtu === undefined) return groups;
  const least = Math.min(mtu, ...earlier);
  const limitOf = (ofLink: number) =>
    ({ kind: 'RouteMtu', mtu, earlier, isLifted: phase === 'Stopping' || ofLink <= mtu }) as const;
  for (const { interface: device, mtu: ofLink } of world.derive(nodeAttachments, node) ?? [])
    if (ofLink > least) groups.set(device, [{ ...limitOf(ofLink), device }]);
  for (const key of world.all('Sandbox')) {
    const sandbox = world.get('Sandbox', key)!;
    const subnet = world.get('Subnet', world.get('IP', ipOfSandbox(sandbox))?.spec.subnet ?? '');
    // On a physical network only the agent's own routes lead into the tunnels.
    if (!subnet || hasPhysicalPorts(subnet) || sandbox.vhostSocket !== undefined) continue;
    // A small link needs the object too: its routes may have a limit from before its MTU was lowered.
    const peer = sandbox.virtualFunction === undefined ? { peer: sandbox.hostInterface } : {};
    groups.set(key, [{ ...limitOf(sandbox.mtu), in: sandbox.netns, device: sandbox.ifname, ...peer }]);
  }
  return groups;
}
