/** A check is a set of pure functions that finds one kind of outdated conntrack entry. The agent's reconciler reads the tables and deletes. */
import type { Connection } from '../../kernel/connections.ts';
import type { World } from '../../store/store.ts';
import type { AgentInputs } from '../facts.ts';

/** The kernel's table, that of Open vSwitch, or that of a Vpc's node link. */
export type TableName = 'kernel' | 'switch' | `link/${string}`;

/** The values that an entry must have. Zone 0 has the node's own connections, and OVN uses the other zones. */
export type Filter = Partial<Pick<Connection, 'zone' | 'protocol' | 'isConnecting'>>;

/** How to select the outdated entries of one table. */
export interface Search {
  readonly table: TableName;
  readonly filter?: Filter;
  isOutdated(connection: Connection): boolean;
  /** The arguments that delete an outdated entry, if they differ from `kernelSelector` or `switchSelector`. */
  selector?(connection: Connection): readonly string[];
  /** Whether OVN has still to apply the change, given all outdated entries. The searches then continue for up to an hour. */
  isPending?(outdated: readonly Connection[]): boolean;
  /** Delete an entry only if the previous round has found it too. */
  readonly needsTwoRounds?: true;
  /** Valid entries can match too, so a match does not make the next round come sooner. */
  readonly isApproximate?: true;
}

export interface Check<State = unknown, Change = unknown, Saved = State> {
  readonly name: string;
  /** What the entries depend on; `undefined` while that is not known. */
  state(world: World<AgentInputs>, node: string): State | undefined;
  /** The differences that can outdate entries. Without any, no table is read. There is no `before` when the agent starts. */
  changes(before: State | undefined, now: State, world: World<AgentInputs>): Iterable<Change>;
  /** The searches of one round, for the changes of the last minute. */
  searches(changes: readonly Change[], now: State, world: World<AgentInputs>, node: string): readonly Search[];
  /** Finds the changes that happened while no agent ran. Other releases read the file, so another type `Saved` or `Change` needs another name. */
  readonly file?: {
    readonly name: string;
    content(state: State): Saved;
    changes(saved: Saved, now: State): Iterable<Change>;
  };
  /** An nftables table of the agent. Each write or repair of it causes one more search. */
  readonly nftTable?: string;
  /** The shortest pause after a search that found nothing, if it is longer than usual. */
  readonly quietPauseMs?: number;
}
