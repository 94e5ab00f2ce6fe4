/**
 * The role `ovn-controller` lets only the chassis in `BFD.chassis_name` report a session's status. ovn-northd (24.03 to 26.03) leaves that column
 * empty for the port of a Gateway, so no next hop would ever be up. This names the chassis that has claimed the port.
 */
import type { Operation } from '../../../src/ovsdb/index.ts';
import type { BFDRow } from '../../../src/southbound/tables.ts';

/** A row of `BFD`, as far as it is read. */
export type Session = Pick<BFDRow, '_uuid' | 'logical_port' | 'chassis_name' | 'status' | 'src_port'>;

/** Source ports of BFD (RFC 5881, section 4). ovn-northd gives them out from the first. */
const lastSourcePort = 65_535;

/**
 * What gives each session to its chassis. The relays of all members may send the same.
 * @param claimant the chassis that carries a router's port
 */
export function ownerOperations(
  sessions: readonly Session[],
  claimant: (port: string) => string | undefined,
): readonly Operation[] {
  const taken = new Set(sessions.map(({ src_port }) => src_port));
  let free = lastSourcePort;
  return sessions.flatMap(({ _uuid, logical_port, chassis_name, status }): readonly Operation[] => {
    const owner = claimant(logical_port);
    if (owner === undefined || chassis_name === undefined || owner === chassis_name) return [];
    const where = [
      ['_uuid', '==', _uuid],
      ['chassis_name', '==', chassis_name],
      ['status', '==', status],
    ] as const;
    if (status === 'up') return [{ op: 'update', table: 'BFD', where, row: { chassis_name: owner } }];
    // The chassis may have been refused already, and it reports each state only once. With another source port it starts the session again.
    while (taken.has(free)) free--;
    return [{ op: 'update', table: 'BFD', where, row: { chassis_name: owner, src_port: free-- } }];
  });
}
