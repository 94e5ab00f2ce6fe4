/** What the keeper knows of one database when it decides, and what follows from it directly. Pure. */
import type { NodeView } from './nodes.ts';
import { belongs, isFileOf, membersOf, type Plan, type RaftState, type Report, type Seat } from './plan.ts';

/** What the keeper sees at one moment. */
export interface Sight {
  readonly nodes: ReadonlyMap<string, NodeView>;
  /** The last report of each member, however old. */
  readonly reports: ReadonlyMap<string, Report>;
  /** The members that have reported in the last seconds. */
  readonly heard: ReadonlySet<string>;
  /** Whether a controller has ever used the databases, so that nodes may have flows to lose. */
  readonly hasNetwork: boolean;
}

/** A state whose duration matters. */
export type Symptom = 'unserved' | 'few nodes' | `silent ${string}` | `astray ${string}`;

/** The same with the past. */
export interface Situation extends Sight {
  /** Milliseconds for which each present symptom has lasted. */
  readonly lasted: ReadonlyMap<Symptom, number>;
}

/** Milliseconds that the keeper waits. No safety depends on them. */
export const patience = {
  /** For a report. */
  report: 15_000,
  /** For a leader, when too few servers are left to elect one. */
  lostMajority: 10_000,
  /** For a leader, when enough members are there. */
  election: 120_000,
  /** For a member that reports and does not reach a cluster that serves. */
  astray: 180_000,
  /** For a member that does not report. A reboot must not move the databases. */
  silent: 600_000,
  /** For a third eligible node, before three members become one. */
  fewNodes: 600_000,
} as const;

export const hasLasted = ({ lasted }: Situation, symptom: Symptom, ms: number): boolean =>
  (lasted.get(symptom) ?? -1) >= ms;

/** A member's report, if it is recent. */
export const recent = ({ reports, heard }: Sight, node: string): Report | undefined =>
  heard.has(node) ? reports.get(node) : undefined;

/** Whether the machine is known to be off: Kubernetes says so, and its member does not contradict. */
export const isGone = ({ nodes, heard }: Sight, { node }: Seat): boolean => !nodes.has(node) && !heard.has(node);

/** Whether the member has this very plan on its disk, and has run no server since. */
export function hasStopped(plan: Plan, { reports }: Sight, { node }: Seat): boolean {
  const report = reports.get(node);
  return report?.revision === plan.revision && !report.isRunning;
}

/** Whether the seat's own server is in touch with the leader. */
export function isConnected(plan: Plan, sight: Sight, seat: Seat): boolean {
  const report = recent(sight, seat.node);
  return report?.raft?.isConnected === true && isFileOf(plan, seat, report.file);
}

/** A cluster that serves. */
export interface Served extends RaftState {
  readonly cluster: string;
  /** Who says so. */
  readonly node: string;
}

/** The best witness that the plan's cluster serves: the leader of the latest term, else a follower. Any cluster counts while there is none. */
export function servedOf(plan: Plan, sight: Sight): Served | undefined {
  const witnesses =
    plan.phase === 'Adopting'
      ? [...sight.heard]
      : plan.seats.filter((seat) => belongs(seat) && isConnected(plan, sight, seat)).map(({ node }) => node);
  return witnesses
    .flatMap((node) => {
      const { file, raft } = sight.reports.get(node) ?? {};
      return file && raft?.isConnected ? [{ ...raft, cluster: file.cluster, node }] : [];
    })
    .sort((a, b) => b.term - a.term || Number(b.isLeader) - Number(a.isLeader) || (a.node < b.node ? -1 : 1))[0];
}

/** The seats whose servers may run, for all that the keeper knows. */
export const unaccounted = (plan: Plan, sight: Sight, isAccounted: (seat: Seat) => boolean): readonly Seat[] =>
  plan.seats.filter((seat) => seat.state !== 'idle' && !isGone(sight, seat) && !isAccounted(seat));

/** The same of those that do not report. */
export const silentSeats = (plan: Plan, sight: Sight): readonly Seat[] =>
  unaccounted(plan, sight, ({ node }) => sight.heard.has(node));

/**
 * Whether these seats could form a majority among themselves. Two could, whatever configuration the keeper saw last. One can only if it is alone
 * in its configuration, and no leader removes a seat that the plan calls a member.
 */
export const mayHaveMajority = (plan: Plan, seats: readonly Seat[]): boolean =>
  seats.length > 1 || seats.some((seat) => membersOf(plan).every(({ node }) => node === seat.node));

/** The symptoms that are present. The keeper measures how long each lasts. */
export function symptoms(plan: Plan, sight: Sight): readonly Symptom[] {
  const isServed = servedOf(plan, sight) !== undefined;
  const astray = plan.seats.filter(
    (seat) => belongs(seat) && sight.heard.has(seat.node) && !isConnected(plan, sight, seat),
  );
  const eligible = [...sight.nodes.values()].filter(({ isEligible }) => isEligible);
  return [
    // Members that come back after a long time get the whole time for their election.
    ...(!isServed && !mayHaveMajority(plan, silentSeats(plan, sight)) ? (['unserved'] as const) : []),
    ...(eligible.length < 3 ? (['few nodes'] as const) : []),
    ...plan.seats.filter(({ node }) => !sight.heard.has(node)).map(({ node }) => `silent ${node}` as const),
    ...(isServed ? astray.map(({ node }) => `astray ${node}` as const) : []),
  ];
}
