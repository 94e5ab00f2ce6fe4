/**
 * The keeper's decisions: from the plans and the situation to the next plans. Pure.
 *
 *   Adopting ─▶ Serving ─▶ Stopping ─▶ Founding ─▶ Serving
 *       └────────────────────▲
 *
 * Only `Founding` gives a plan another cluster, and only a proof that the old cluster can never have a majority again leads there. Time alone is
 * no such proof.
 */
import { equal } from '../../../src/store/equal.ts';
import type { NodeView, Wishes } from './nodes.ts';
import { type Place, sizeOf, wantedPlaces } from './placement.ts';
import { type Both, both, isFileOf, membersOf, type Plan, type Plans, type Seat } from './plan.ts';
import { idle, isBroken, nextSeats, retired, withPlaces } from './seats.ts';
import {
  hasLasted,
  hasStopped,
  isGone,
  mayHaveMajority,
  patience,
  recent,
  type Situation,
  servedOf,
  unaccounted,
} from './situation.ts';

/** The plans where there are none. @param suspects the nodes that may run a server of an earlier release, or of a lost plan */
export function firstPlans(suspects: readonly NodeView[], revision: number): Plans {
  const seats = sorted(suspects.map(({ name, address = '' }) => retired(idle({ node: name, address }))));
  return { size: seats.length > 1 ? 3 : 1, ...both((): Plan => ({ revision, phase: 'Adopting', seats })) };
}

/**
 * The next plans.
 * @param clock milliseconds since 1970. Revisions follow it, so that they differ from those that a restore of etcd has undone.
 */
export function decide(before: Plans, wishes: Wishes, situations: Both<Situation>, clock: number): Plans {
  const size = sizeOf(before, wishes, situations.northbound);
  const wanted = wantedPlaces({ ...before, size }, situations);
  const next = both((database) => {
    const plan = before[database];
    const revision = Math.max(plan.revision + 1, clock);
    const changed = phases[plan.phase](plan, situations[database], wanted, revision);
    const tidy = { ...changed, seats: sorted(changed.seats) };
    return equal(tidy, plan) ? plan : { ...tidy, revision };
  });
  return { size, ...next };
}

const sorted = (seats: readonly Seat[]): readonly Seat[] => seats.toSorted((a, b) => (a.node < b.node ? -1 : 1));

type Step = (plan: Plan, situation: Situation, wanted: readonly Place[], revision: number) => Plan;

const adopt: Step = (plan, situation) => {
  const served = servedOf(plan, situation);
  if (served === undefined) {
    const isNew = plan.seats.every(({ node }) => situation.reports.get(node)?.file === undefined);
    return hasLasted(situation, 'unserved', isNew ? 0 : patience.election) ? { ...plan, phase: 'Stopping' } : plan;
  }
  const members = [...situation.nodes.values()].flatMap(({ name }): Seat[] => {
    const { file } = situation.reports.get(name) ?? {};
    const listed = served.servers.filter(({ address }) => address === situation.nodes.get(name)?.address);
    const server = listed.find((each) => each.server === file?.server) ?? listed[0];
    return server ? [{ node: name, ...server, state: 'member' }] : [];
  });
  const others = plan.seats.filter(({ node }) => !members.some((member) => member.node === node));
  return { ...plan, phase: 'Serving', cluster: served.cluster, seats: [...members, ...others] };
};

const keep: Step = (plan, situation, wanted) => {
  const broken = plan.seats.filter((seat) => isBroken(plan, situation, seat));
  if (broken.length > 0)
    return { ...plan, seats: plan.seats.map((seat) => (broken.includes(seat) ? retired(seat) : seat)) };
  const served = servedOf(plan, situation);
  if (served === undefined) {
    const wait = hasLostMajority(plan, situation) ? patience.lostMajority : patience.election;
    return hasLasted(situation, 'unserved', wait) ? { ...plan, phase: 'Stopping' } : plan;
  }
  const { isFilling, ...filled } = plan;
  const isFilled = [...situation.reports.values()].some((each) => each.revision === plan.revision && each.isFilled);
  return { ...(isFilled ? filled : plan), seats: nextSeats(plan, situation, served, wanted) };
};

/** Whether too few servers are left to elect a leader. A retired server votes for as long as it runs with its file and its address. */
function hasLostMajority(plan: Plan, situation: Situation): boolean {
  const stillVotes = (seat: Seat): boolean => {
    const report = recent(situation, seat.node);
    const hasAddress = situation.nodes.get(seat.node)?.address === seat.address;
    return hasAddress && report?.isRunning === true && isFileOf(plan, seat, report.file) && report.file.hasRows;
  };
  const leaving = plan.seats.filter(({ state, server }) => state === 'retired' && server);
  const voters = leaving.filter(stillVotes).length;
  return membersOf(plan).length + voters <= leaving.length - voters;
}

/** The plan does not change in this phase, so each confirmation stays valid. */
const awaitStop: Step = (plan, situation, wanted) => {
  const late = unaccounted(plan, situation, (seat) => hasStopped(plan, situation, seat));
  return mayHaveMajority(plan, late)
    ? plan
    : { ...plan, phase: 'Founding', seats: withPlaces(plan.seats.map(idle), wanted) };
};

/** A new file does nothing until its id is in the plan, so another founder may be chosen at any time. */
const found: Step = ({ founder, isFilling: _, ...plan }, situation, wanted, revision) => {
  const hasCopy = (node: string): boolean => recent(situation, node)?.file?.hasRows === true;
  const isWanted = (node: string): boolean => wanted.some(({ name }) => name === node);
  const seats = withPlaces(
    plan.seats.filter((seat) => !isGone(situation, seat)),
    wanted,
  );
  const report = founder && recent(situation, founder.node);
  const stays = founder && report && !report.trouble && situation.nodes.get(founder.node)?.address === founder.address;
  if (stays) {
    const { node, address, since } = founder;
    if (report.founded !== since || !report.file) return { ...plan, founder, seats };
    const first: Seat = { node, address, state: 'member', server: report.file.server };
    return {
      ...plan,
      phase: 'Serving',
      cluster: report.file.cluster,
      ...(situation.hasNetwork ? { isFilling: true } : {}),
      seats: seats.map((seat) => (seat.node === node ? first : seat)),
    };
  }
  // A copy has the tunnel keys, so the nodes' flows stay as they are. That of the last cluster is the newest.
  const merit = (node: string): number => {
    const copy = !hasCopy(node) ? 0 : situation.reports.get(node)?.file?.cluster === plan.cluster ? 4 : 2;
    return copy + Number(isWanted(node));
  };
  const [best] = seats
    .flatMap(({ node }) => {
      const address = situation.nodes.get(node)?.address;
      const isAble = situation.heard.has(node) && !situation.reports.get(node)?.trouble;
      return address !== undefined && isAble && merit(node) > 0 ? [{ node, address }] : [];
    })
    .sort((a, b) => merit(b.node) - merit(a.node));
  return { ...plan, seats, ...(best ? { founder: { ...best, since: revision } } : {}) };
};

const phases: Readonly<Record<Plan['phase'], Step>> = {
  Adopting: adopt,
  Stopping: awaitStop,
  Founding: found,
  Serving: keep,
};
