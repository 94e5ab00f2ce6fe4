// A model of ovsdb-server's RAFT, as far as membership goes: elections, and one change of the configuration at a time, which counts from the moment
// that it is in a log. test/integration/operator/ovn/members.test.ts does the same with real servers.
import type { DatabaseFile, RaftState, Server } from '../../../../operator/ovn/databases/plan.ts';

/** The last entry of a log. */
interface Entry {
  readonly term: number;
  readonly index: number;
  readonly servers: readonly Server[];
}

/** A database's file. */
export interface File extends Server {
  readonly cluster: string;
  /** Where its rows came from: the first cluster that had them. */
  origin?: string;
  /** Absent until it has joined. */
  last?: Entry;
  term: number;
  isMarked: boolean;
  /** ovsdb-server refuses a file that has left its cluster. */
  hasLeft?: true;
  readonly remotes: readonly string[];
}

/** A running ovsdb-server. */
export class RaftServer {
  readonly file: File;
  isLeader = false;
  isLeaving = false;
  /** When it last heard its leader or, as the leader, a majority. */
  contactAt = Number.NEGATIVE_INFINITY;
  /** The leader's. */
  isCommitted = false;

  constructor(file: File) {
    this.file = file;
  }

  state(now: number): RaftState {
    const { term, last } = this.file;
    const isConnected = now - this.contactAt < 2 * electionMs && !this.isLeaving && !this.file.hasLeft;
    return { isConnected, isLeader: this.isLeader, term, servers: last?.servers ?? [] };
  }

  /** As the leader, appends another configuration. @returns false while the last is not committed */
  reconfigure(servers: readonly Server[]): boolean {
    const { last, term } = this.file;
    if (!this.isLeader || !this.isCommitted || !last || servers.length === 0) return false;
    this.file.last = { term, index: last.index + 1, servers };
    this.isCommitted = false;
    return true;
  }
}

const electionMs = 3_000;

export const described = ({ cluster, server, address, last }: File): DatabaseFile => ({
  cluster,
  server,
  address,
  hasRows: last !== undefined,
});

export const without = (servers: readonly Server[], gone: Server): readonly Server[] =>
  servers.filter(({ server }) => server !== gone.server);

const isIn = (servers: readonly Server[] | undefined, { file }: RaftServer): boolean =>
  servers?.some(({ server }) => server === file.server) ?? false;

const isBehind = (a: Entry | undefined, b: Entry): boolean =>
  !a || a.term < b.term || (a.term === b.term && a.index <= b.index);

/**
 * Lets some time pass for all servers of one database.
 * @returns the leaders that could commit a write now
 */
export function advance(
  all: readonly RaftServer[],
  reaches: (a: RaftServer, b: RaftServer) => boolean,
  now: number,
  random: () => number,
): readonly RaftServer[] {
  const alive = all.filter(({ file }) => !file.hasLeft);
  return alive.filter((server) => {
    const peers = alive.filter(
      (each) => each.file.cluster === server.file.cluster && (each === server || reaches(server, each)),
    );
    if (!server.isLeader && random() < 0.3) campaign(server, peers, now);
    return server.isLeader && lead(server, peers, now, random);
  });
}

function campaign(server: RaftServer, peers: readonly RaftServer[], now: number): void {
  const { last } = server.file;
  const isFree = (each: RaftServer): boolean => now - each.contactAt >= electionMs;
  if (!last || !isIn(last.servers, server) || server.isLeaving || !isFree(server)) return;
  const voters = peers.filter((each) => isIn(last.servers, each) && isFree(each) && isBehind(each.file.last, last));
  if (voters.length * 2 <= last.servers.length) return;
  const term = Math.max(...peers.map(({ file }) => file.term)) + 1;
  for (const voter of voters) {
    voter.file.term = term;
    voter.isLeader = false;
  }
  server.file.last = { ...last, term, index: last.index + 1 };
  Object.assign(server, { isLeader: true, isCommitted: false, contactAt: now });
}

function lead(leader: RaftServer, peers: readonly RaftServer[], now: number, random: () => number): boolean {
  const { file } = leader;
  const last = file.last!;
  const followers = peers.filter((each) => isIn(last.servers, each));
  const isDeposed = followers.some((each) => each.file.term > file.term);
  const hasMajority = !isDeposed && followers.length * 2 > last.servers.length;
  if (hasMajority) leader.contactAt = now;
  if (isDeposed || now - leader.contactAt >= electionMs) {
    leader.isLeader = false;
    return false;
  }
  for (const follower of followers.filter((each) => each !== leader && random() < 0.8)) {
    // A new server counts as joined only when its addition is committed.
    if (follower.contactAt > 0 || leader.isCommitted) follower.contactAt = now;
    follower.isLeader = false;
    Object.assign(follower.file, { last, term: file.term, origin: file.origin, isMarked: file.isMarked });
  }
  leader.isCommitted = followers.filter((each) => each.file.last === last).length * 2 > last.servers.length;
  if (!leader.isCommitted) return hasMajority;
  for (const each of peers)
    if (isIn(each.file.last?.servers, each) && !isIn(last.servers, each)) each.file.hasLeft = true;
  const leaver = followers.find((each) => each.isLeaving);
  const joiner = peers.find(
    (each) =>
      !each.file.last &&
      !isIn(last.servers, each) &&
      followers.some(({ file: { address } }) => each.file.remotes.includes(address)),
  );
  if (leaver) leader.reconfigure(without(last.servers, leaver.file));
  else if (joiner) leader.reconfigure([...last.servers, { server: joiner.file.server, address: joiner.file.address }]);
  return hasMajority;
}
