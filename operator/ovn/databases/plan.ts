/**
 * What the keeper of the bundled databases and their members tell each other: a plan for each database, and a report of each member. Both are
 * stored state, in one ConfigMap and on the members' disks. docs/decisions/databases.md explains the protocol.
 */

/** The two databases. Each is a RAFT cluster of its own, on the same nodes. */
export const databases = ['northbound', 'southbound'] as const;

export type Database = (typeof databases)[number];

/** A value for each database. */
export type Both<T> = Readonly<Record<Database, T>>;

export const both = <T>(make: (database: Database) => T): Both<T> => ({
  northbound: make('northbound'),
  southbound: make('southbound'),
});

/** The label of the nodes that run `ovn-central`. Kubernetes does not let a kubelet set a label with this prefix. */
export const databaseLabel = 'subnetes.io.node-restriction.kubernetes.io/databases';

/**
 * - `Adopting`: there was no plan. Servers that exist go on running, and the keeper looks for their cluster.
 * - `Stopping`: the majority is lost. All members stop for good, and confirm it.
 * - `Founding`: the old cluster can never serve again. One member writes the file of a new one.
 */
export type Phase = 'Adopting' | 'Stopping' | 'Founding' | 'Serving';

/**
 * - `idle`: runs no server.
 * - `joining`, `member`: its server belongs into the cluster.
 * - `retired`: the leader removes its server. Then it stops, and confirms that.
 */
export type SeatState = 'idle' | 'joining' | 'member' | 'retired';

/** A node that runs the pod of `ovn-central`. */
export interface Seat {
  readonly node: string;
  readonly address: string;
  readonly state: SeatState;
  /** The first digits of its server's id, while that may be in the cluster's configuration. */
  readonly server?: string;
}

/** The plan for one database. */
export interface Plan {
  /** Differs after each change. Members repeat it in their reports. */
  readonly revision: number;
  readonly phase: Phase;
  /** The id of the RAFT cluster. No member runs a file with another id. */
  readonly cluster?: string;
  /** In phase `Founding`: who writes the new file, and the revision that chose it. */
  readonly founder?: { readonly node: string; readonly address: string; readonly since: number };
  /** The cluster is new, and lacks rows. Its readers would take the network from running pods, so they are kept away. */
  readonly isFilling?: true;
  readonly seats: readonly Seat[];
}

/** What only the keeper writes. */
export interface Plans extends Both<Plan> {
  /** How many members there should be. */
  readonly size: number;
}

/** A server of a RAFT cluster: the first digits of its id, and its node's address. Neither can change. */
export interface Server {
  readonly server: string;
  readonly address: string;
}

/** The file on a member's disk. */
export interface DatabaseFile extends Server {
  readonly cluster: string;
  /** False until a joining server has received the rows. */
  readonly hasRows: boolean;
}

/** What a running server says about its cluster. */
export interface RaftState {
  /** Whether it is a member and knows the leader. */
  readonly isConnected: boolean;
  readonly isLeader: boolean;
  readonly term: number;
  /** The cluster's configuration. */
  readonly servers: readonly Server[];
}

/** One database on one node. */
export interface ServerState {
  readonly file?: DatabaseFile | undefined;
  readonly isRunning: boolean;
  readonly raft?: RaftState | undefined;
}

/** What only its member writes. */
export interface Report extends ServerState {
  readonly node: string;
  /** Differs every few seconds, so that the keeper sees that the member is alive without comparing clocks. */
  readonly beat: string;
  /** The plan that the member had on its disk before it looked at its server. */
  readonly revision: number;
  /** `founder.since` of the plan for which it has written its file. */
  readonly founded?: number | undefined;
  /** While the plan says `isFilling`: whether the rows are complete. */
  readonly isFilled?: boolean | undefined;
  /** Why its last step failed. */
  readonly trouble?: string | undefined;
}

/** Whether the seat's server belongs into the cluster. */
export const belongs = ({ state }: Seat): boolean => state === 'joining' || state === 'member';

export const membersOf = ({ seats }: Plan): readonly Seat[] => seats.filter(({ state }) => state === 'member');

export const isServerOf = (seat: Seat, { server, address }: Server): boolean =>
  seat.server === server && seat.address === address;

/** Whether the seat may run this file. */
export const isFileOf = (plan: Plan, seat: Seat, file: DatabaseFile | undefined): file is DatabaseFile =>
  file !== undefined && file.cluster === plan.cluster && isServerOf(seat, file);

/** The servers of a configuration that the leader must remove. */
export const strangers = (plan: Plan, { servers }: RaftState): readonly Server[] =>
  servers.filter((server) => !plan.seats.some((seat) => belongs(seat) && isServerOf(seat, server)));

/** Whether nothing is under way. */
export const isSettled = (plan: Plan): boolean =>
  plan.phase === 'Serving' && !plan.isFilling && membersOf(plan).length === plan.seats.length;
