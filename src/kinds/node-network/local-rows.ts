/** How far a node's own rows are in its Open_vSwitch database. */
import type { Verdict } from '../../api/index.ts';
import { type AgentInputs, local } from '../../node/facts.ts';
import { switchIsSilent } from '../../node/host/health.ts';
import { noAddressesYet } from '../../node/join-network/health.ts';
import { uplinkOwner } from '../../node/uplinks/uplink.ts';
import type { World } from '../../store/store.ts';

/** Who has rows or entries in the local database for the node itself. */
const owners = (node: string): readonly string[] => [`OpenVSwitch/${local}`, `NodeNetwork/${node}`];

/** Whether the line has been through a pass. */
export const areRowsChecked = (world: World<AgentInputs>, node: string): boolean =>
  owners(node).every((owner) => world.get('Programming', owner) !== undefined);

/** The condition Programmed. */
export function programmed(world: World<AgentInputs>, node: string): Verdict {
  const uplinks = world.all('Uplink').map(uplinkOwner);
  const failing = uplinks.filter((owner) => world.get('Programming', owner)?.state === 'failed');
  const states = [...owners(node), ...failing].map((owner) => world.get('Programming', owner));
  const failed = states.find((each) => each?.state === 'failed');
  if (failed)
    return {
      status: 'False',
      reason: (failed.reason ?? 'Internal') as Verdict['reason'],
      message: failed.message ?? '',
    };
  if (states.every((each) => each?.state === 'programmed'))
    return { status: 'True', reason: 'Programmed', message: '' };
  if (states.some((each) => each?.state === 'held'))
    return { status: 'True', reason: 'Held', message: 'The last working configuration is still in effect.' };
  if (!world.get('OpenVSwitch', local)?.connected)
    return { status: 'Unknown', reason: 'DatabaseUnreachable', message: switchIsSilent(node) };
  return {
    status: 'False',
    reason: 'Withheld',
    message:
      world.get('OpenVSwitch', local)?.bridge === undefined
        ? 'The bridge br-int does not exist yet. ovn-controller creates it when it runs and reaches Open vSwitch.'
        : noAddressesYet,
  };
}
