/** A node's attachments in Open vSwitch: one internal port per attached Vpc, which OVN binds to the node's port in the join switch. */
import { nodePortName } from '../../model/port-names.ts';
import { nothing, type Translation } from '../../reconcile/output.ts';
import type { World } from '../../store/store.ts';
import { type AgentInputs, local } from '../facts.ts';
import { interfaceKeys } from '../ownership.ts';
import { portRows } from '../port.ts';
import { nodeAttachments } from './node-attachments.ts';

/** The first port number to request after a loss: far above those that ovs-vswitchd assigns, and below OpenFlow's reserved ones. */
const FIRST_REQUEST = 60_000;
const REQUESTS = 1_000;

/** The port number to request after so many losses; none before the first. */
export function requestedPort(losses: number): number | undefined {
  return losses === 0 ? undefined : FIRST_REQUEST + (losses % REQUESTS);
}

/** The number of losses that led to a requested port number, from which an agent continues after a restart. */
export function lossesOf(request: number | undefined): number {
  return request === undefined || request < FIRST_REQUEST ? 0 : request - FIRST_REQUEST;
}

/** The rows of a node's attachments. */
export function translateAttachments(world: World<AgentInputs>, node: string): Translation {
  const attachments = world.derive(nodeAttachments, node);
  const bridge = world.get('OpenVSwitch', local)?.bridge;
  if (!attachments || (bridge === undefined && attachments.length > 0)) return { resolved: false, output: nothing };
  const rows = attachments.flatMap((attachment) => {
    const request = requestedPort(world.get('Device', attachment.interface)?.losses ?? 0);
    return portRows(`NodeNetwork/${node}`, bridge, {
      name: attachment.interface,
      columns: {
        type: 'internal',
        mac: attachment.mac,
        mtu_request: attachment.mtu,
        ...(request === undefined ? {} : { ofport_request: request }),
        external_ids: new Map([[interfaceKeys.ifaceId, nodePortName(attachment.vpc, node)]]),
      },
    });
  });
  return { resolved: true, output: { rows, contributions: [] } };
}

/**
 * `mcast_resolicit` of interfaces in OVN: for so many more seconds the kernel goes on using a neighbour that does not answer. The kernel's
 * datapath forwards known connections while ovs-vswitchd is replaced, but nothing answers ARP then. That includes the time to pull its image.
 */
export const neighbourProbes = 120;
