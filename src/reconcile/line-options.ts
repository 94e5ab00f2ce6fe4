/** How a line is set up, and what it tells its owner. */
import type { Operation, OvsdbClient } from '../ovsdb/index.ts';
import type { Store } from '../store/store.ts';
import type { Batching } from './batches.ts';
import type { Refusal } from './commit.ts';
import type { Change } from './diff.ts';
import type { Confirmation } from './northd-progress.ts';
import type { Owner } from './output.ts';
import type { Ownership } from './ownership.ts';
import type { LineInputs } from './programming.ts';
import type { LineKind } from './translations.ts';

/** Callbacks for metrics, logs and events. All are optional, and no decision depends on them. */
export interface LineObserver {
  committed?(transactions: number, changes: readonly Change[], milliseconds: number): void;
  /** Another client changed our rows, and they were restored. */
  healed?(owner: Owner, change: Change): void;
  /** A translation threw an error: a bug. Other owners are not affected. */
  failed?(owner: Owner, error: unknown): void;
  refused?(owner: Owner, error: Refusal): void;
  /** Deletions are withheld until a second list agrees (law 11): their number, and one owner. */
  deletionsWithheld?(count: number, example: Owner): void;
  /** A pass has ended without writing, because the consumer has yet to confirm the deletion of a row that is wanted again. */
  postponed?(): void;
  passed?(): void;
}

/** Settings of a line. */
export interface LineOptions<Inputs extends LineInputs> {
  readonly store: Store<Inputs>;
  readonly kinds: readonly LineKind<Inputs>[];
  readonly database: OvsdbClient;
  readonly ownership: Ownership;
  readonly installation: string;
  /** Operations that every transaction begins with. They fail when this process may not write. */
  fence(): readonly Operation[];
  /** The table and columns with which the database's consumer confirms a transaction, if it does. */
  readonly confirmation?: Confirmation;
  /** Which changes are collected and written together. Without it, every change is written at once. */
  readonly batching?: Batching;
  /** Lists the objects again and resolves when the list is complete. Called before many rows are deleted for objects whose deletion was not watched. */
  confirmAbsent?(): Promise<void>;
  /** Milliseconds between two transactions, from those that the database's consumer needs for one (`undefined` before the first). A single change is written at once. */
  intervalMs?(consumerMs: number | undefined): number;
  readonly observer?: LineObserver;
}
