/**
 * How seats change while the cluster serves. Pure.
 *
 *   idle ─▶ joining ─▶ member ─▶ retired ─▶ idle, or no seat
 *              └────────────────────▲
 *
 * A seat becomes idle only when its member has confirmed that it runs no server. So the plan knows every server that may run.
 */
import { equal } from '../../../src/store/equal.ts';
import type { Place } from './placement.ts';
import { belongs, isFileOf, isServerOf, type Plan, type Seat, strangers } from './plan.ts';
import {
  hasLasted,
  hasStopped,
  isConnected,
  isGone,
  patience,
  recent,
  type Served,
  type Situation,
} from './situation.ts';

/** Whether a seat's server can never take part again. */
export function isBroken(plan: Plan, situation: Situation, seat: Seat): boolean {
  if (!belongs(seat)) return false;
  const address = situation.nodes.get(seat.node)?.address ?? seat.address;
  if (isGone(situation, seat) || address !== seat.address) return true;
  if (hasLasted(situation, `astray ${seat.node}`, patience.astray)) return true;
  const report = recent(situation, seat.node);
  return report !== undefined && !isFileOf(plan, seat, report.file);
}

export const retired = (seat: Seat): Seat => ({ ...seat, state: 'retired' });

export const idle = ({ node, address }: Pick<Seat, 'node' | 'address'>): Seat => ({ node, address, state: 'idle' });

/** Adds an idle seat for each place that has no seat. */
export const withPlaces = (seats: readonly Seat[], places: readonly Place[]): readonly Seat[] => [
  ...seats,
  ...places
    .filter(({ name }) => !seats.some(({ node }) => node === name))
    .map(({ name, address }) => idle({ node: name, address })),
];

/** The seats after one step towards the wanted places. */
export function nextSeats(plan: Plan, situation: Situation, served: Served, wanted: readonly Place[]): readonly Seat[] {
  const placeOf = (seat: Seat): Place | undefined => wanted.find(({ name }) => name === seat.node);
  // Dead servers go first: each makes the majority larger, and a new server may have its address.
  const isClean = strangers(plan, served).length === 0;
  // A follower still calls itself connected for one election timer after its leader has left. A follower whose log lacks the last removal
  // can't win an election, so it could not take over from the next server that leaves.
  const isUpToDate = (node: string): boolean => {
    const raft = recent(situation, node)?.raft;
    return raft?.term === served.term && equal(raft.servers, served.servers);
  };
  const isWell = ({ name }: Place): boolean =>
    isUpToDate(name) &&
    plan.seats.some((seat) => seat.node === name && seat.state === 'member' && isConnected(plan, situation, seat));
  // One at a time, and only when all that should be there serve.
  const leaver =
    isClean && wanted.length > 0 && wanted.every(isWell)
      ? plan.seats.find((seat) => seat.state === 'member' && !placeOf(seat))
      : undefined;

  const fromIdle = (seat: Seat): Seat | undefined => {
    const place = placeOf(seat);
    const report = recent(situation, seat.node);
    // Its pod stays until it has deleted the rows.
    if (place === undefined) return report?.file?.hasRows ? seat : undefined;
    const { address } = place;
    const file = hasStopped(plan, situation, seat) ? report?.file : undefined;
    const isPrepared = file?.hasRows === false && file.cluster === plan.cluster && file.address === address;
    const isTaken = plan.seats.some((other) => other.server !== undefined && other.address === address);
    return isPrepared && isClean && !isTaken
      ? { node: seat.node, address, state: 'joining', server: file.server }
      : { ...seat, address };
  };

  const next = (seat: Seat): Seat | undefined => {
    switch (seat.state) {
      case 'idle':
        return fromIdle(seat);
      case 'joining':
        if (isConnected(plan, situation, seat)) return { ...seat, state: 'member' };
        return placeOf(seat) ? seat : retired(seat);
      case 'member':
        return seat === leaver ? retired(seat) : seat;
      case 'retired':
        if (served.servers.some((server) => isServerOf(seat, server))) return seat;
        if (seat.server !== undefined) return retired(idle(seat));
        if (isGone(situation, seat)) return undefined;
        return hasStopped(plan, situation, seat) ? idle(seat) : seat;
    }
  };
  return withPlaces(
    plan.seats.flatMap((seat) => next(seat) ?? []),
    wanted,
  );
}
