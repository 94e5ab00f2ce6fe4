/**
 * Law 11: rows go at once if the deletion of their owner was watched. Rows whose owners are only missing in a list (after a restart, a
 * restored API server, an interrupted watch) stay, if there are many, until a second quorum list agrees.
 */
import type { OvsdbClient } from '../ovsdb/index.ts';
import type { Assembly } from './assemble.ts';
import type { Owner } from './output.ts';
import { type Ownership, stampOf } from './ownership.ts';

/** Fewer deletions than this are never withheld. */
const FEW_ROWS = 50;
/** Milliseconds until a second list that failed is asked for again. */
const RETRY_MS = 2000;

/** Settings of a {@link DeletionGuard}. */
export interface AbsenceOptions {
  readonly assembly: Assembly;
  readonly database: OvsdbClient;
  readonly ownership: Ownership;
  readonly installation: string;
  /** Lists again; resolves when the answer is at the line's intake. Absent: nothing is withheld. */
  readonly confirm: (() => Promise<void>) | undefined;
  /** Runs a change after what is at the intake by now. */
  submit(change: () => void): void;
  /** Told how many rows wait, and one of their owners. */
  withheld(count: number, example: Owner): void;
}

/** Knows which owners were seen deleted, and withholds the deletion of too many others. */
export class DeletionGuard {
  readonly #options: AbsenceOptions;
  readonly #seenDeleted = new Set<Owner>();
  #confirmed = false;
  #asking = false;
  /** Rows of absent owners if they are too many, else 0; `undefined` when they must be counted again. */
  #tooMany: number | undefined;

  constructor(options: AbsenceOptions) {
    this.#options = options;
  }

  /** Notes that an owner exists. */
  present(owner: Owner): void {
    this.#seenDeleted.delete(owner);
  }

  /** Notes that the deletion of an owner was watched. */
  deleted(owner: Owner): void {
    this.#seenDeleted.add(owner);
  }

  /** Notes that an object is missing in a list. It need not own rows: an IP loses its rows when its pod is missing. */
  missing(): void {
    this.#confirmed = false;
    this.#tooMany = undefined;
  }

  /** Notes that rows in the database changed, so that they are counted again. */
  recount(): void {
    this.#tooMany = undefined;
  }

  /** Notes that nothing is left to delete. If all objects are translated too, further deletions follow from watched changes. */
  settled(isTranslated: boolean): void {
    this.#confirmed ||= isTranslated;
    this.#seenDeleted.clear();
  }

  /** Whether the deletion of the owner was seen. */
  wasSeen(owner: Owner): boolean {
    return this.#seenDeleted.has(owner);
  }

  /** Whether the rows of an owner that is not there must stay for now. */
  withholds(owner: Owner): boolean {
    if (this.#confirmed || !this.#options.confirm) return false;
    // A row that nobody wants stays touched until it is deleted, so a small change needs no look at all rows.
    if (this.#options.assembly.touched.size <= FEW_ROWS) return false;
    return !this.#seenDeleted.has(owner) && !this.#options.assembly.output(owner) && this.#absentRows() > FEW_ROWS;
  }

  #absentRows(): number {
    if (this.#tooMany !== undefined) return this.#tooMany;
    const { assembly, database, ownership, installation, withheld } = this.#options;
    let absent = 0;
    let all = 0;
    let example = '';
    for (const [table, rules] of Object.entries(ownership.tables)) {
      if (!database.has(table)) continue;
      for (const row of database.replica.table(table).rows()) {
        const owner = stampOf(rules, row, installation)?.owner;
        if (owner === undefined) continue;
        all++;
        if (assembly.row(row._uuid) || this.#seenDeleted.has(owner) || assembly.output(owner)) continue;
        absent++;
        example = owner;
      }
    }
    this.#tooMany = absent > all / 10 ? absent : 0;
    if (this.#tooMany > FEW_ROWS) {
      withheld(absent, example);
      this.#ask();
    }
    return this.#tooMany;
  }

  /** Asks for the second list, one at a time. The guard opens after the line has taken in what the list shows. */
  #ask(): void {
    if (this.#asking) return;
    this.#asking = true;
    const answered = (confirmed: boolean) => () => {
      this.#asking = false;
      this.#options.submit(() => {
        this.#confirmed = confirmed;
        this.#tooMany = undefined;
      });
    };
    void this.#options.confirm?.().then(answered(true), () => {
      // The list failed: the deletions go on waiting, and the next count asks again.
      setTimeout(answered(false), RETRY_MS).unref();
    });
  }
}
