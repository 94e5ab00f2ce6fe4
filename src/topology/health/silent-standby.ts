/** The standby node that the OVN group of a Gateway or of a link to another cluster leaves out. docs/decisions/gateways.md has the reasons. */
import type { Inputs } from '../../model/facts.ts';
import type { World } from '../../store/store.ts';

/** The member to leave out, if any. Another order or other members make the controller's finding void. */
export function silentStandby(
  world: World<Inputs>,
  port: string,
  members: readonly { readonly name: string }[],
): string | undefined {
  const found = members.length === 2 ? world.get('SilentStandby', port) : undefined;
  return found && members[0]?.name === found.active && members[1]?.name === found.standby ? found.standby : undefined;
}
