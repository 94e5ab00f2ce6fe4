/**
 * The memory of the line: cells that hold inputs, and cells that are computed from other cells by pure functions.
 * Reading a cell while computing another records the dependency, so a change marks exactly its readers stale, and a
 * stale cell is computed again only if something that it read has another value (early cut-off). Therefore the cost of a
 * pass depends on what changed, and this file alone decides whether "incremental equals from scratch" (law 4) holds.
 *
 *   set(input) ──▶ readers stale ──▶ stale roots queued ──▶ value(root): verify what was read, compute if it differs
 *
 * A derived cell with many readers is verified before they are marked stale: what all pods of a Subnet read mostly stays the same, and
 * checking each pod would be expensive. Until then the cell is in doubt; every read from outside the graph first settles such cells.
 * A cell that has read many others remembers which of them have marked it stale, and is verified against those alone.
 */
import { equal } from './equal.ts';
import { each, fixed, minus, plus, type SmallSet, sizeOf } from './small-set.ts';

/** Readers above which a stale cell is verified before they are told. */
const MANY_READERS = 16;

/** Reads above which a stale cell remembers which of them may have changed. It remembers as many of them at most. */
const MANY_READS = 16;

/** What all cells of one type share. There are many cells, so each holds as little as possible. */
export interface CellType {
  readonly name: string;
  /** Called when the last reader of a cell is gone, so that the owner of the cell can forget it. */
  onUnread?(cell: Cell): void;
}

/** What all computed cells of one type share. */
export interface DerivedCellType<T> extends CellType {
  /** A pure function of other cells, read through the graph. */
  compute(key: string): T;
  /** Called when a cell becomes stale, if its value is used outside the graph (a root). */
  onStale?(key: string): void;
}

/** Anything that can be read: an input, or a derived value. */
export abstract class Cell {
  readonly type: CellType;
  /** Distinguishes the cells of one type. */
  readonly key: string;
  /** Revision of the graph at which the value last changed. */
  changedAt = 0;
  /** The number of the computation that read it last. */
  readIn = 0;
  readers: SmallSet<DerivedCell<unknown>> = undefined;

  constructor(type: CellType, key: string) {
    this.type = type;
    this.key = key;
  }

  get name(): string {
    return this.key === '' ? this.type.name : `${this.type.name} ${this.key}`;
  }
}

/** A value from outside: an object, or a fact of a database. */
export class InputCell<T> extends Cell {
  value: T;

  constructor(type: CellType, value: T, key = '') {
    super(type, key);
    this.value = value;
  }
}

/** The outcome of a cell that was not computed yet, was forgotten, or was dropped. */
const notComputed = Symbol('not computed');

/** The outcome of a cell whose computation threw an error. */
class Failure {
  readonly error: unknown;

  constructor(error: unknown) {
    this.error = error;
  }
}

/** A value computed from other cells. */
export class DerivedCell<T> extends Cell {
  declare readonly type: DerivedCellType<T>;
  reads: SmallSet<Cell> = undefined;
  stale = true;
  verifiedAt = 0;
  outcome: T | Failure | typeof notComputed = notComputed;

  constructor(type: DerivedCellType<T>, key = '') {
    super(type, key);
  }
}

/** All cells and the revision they share. One thread, no I/O; `set` is never called from inside a computation. */
export class Graph {
  #revision = 1;
  readonly #computing: DerivedCell<unknown>[] = [];
  /** What the computations in progress have read so far, the innermost last. A cell's own set is made once, at its end. */
  readonly #reads: Cell[] = [];
  /** The number of the innermost computation; 0 outside of all. */
  #computation = 0;
  /** Stale cells with many readers that are not marked stale yet, and the revision at which each cell last changed. */
  readonly #doubtful = new Map<DerivedCell<unknown>, number>();
  /** Stale cells with many reads, and the only ones of these reads that may have changed. */
  readonly #suspects = new Map<DerivedCell<unknown>, Cell[]>();
  /** How many computations ran: what the tests count instead of time. */
  computations = 0;
  /** How many earlier reads were checked for a change. */
  verifications = 0;

  /** Sets the value of an input. Returns whether it changed. */
  set<T>(cell: InputCell<T>, value: T): boolean {
    if (equal(cell.value, value)) return false;
    cell.value = value;
    this.touch(cell);
    return true;
  }

  /** Marks an input changed whose value was altered in place (the members of an index). */
  touch(cell: Cell): void {
    if (this.#computing.length > 0)
      throw new Error(`bug: ${cell.name} changed while ${this.#computing.at(-1)?.name} was computed`);
    cell.changedAt = ++this.#revision;
    this.#markReadersStale(cell);
  }

  /** Reads an input, recording the reader. */
  input<T>(cell: InputCell<T>): T {
    this.record(cell);
    return cell.value;
  }

  /** Records that the computation in progress, if any, depends on the cell. */
  record(cell: Cell): void {
    // Most reads repeat an earlier one, and the set of readers may be large.
    if (this.#computation === 0 || cell.readIn === this.#computation) return;
    cell.readIn = this.#computation;
    const readers = sizeOf(cell.readers);
    cell.readers = plus(cell.readers, this.#computing[this.#computing.length - 1]!);
    if (sizeOf(cell.readers) > readers) this.#reads.push(cell);
  }

  /** The up-to-date value of a derived cell, recording the reader. @throws the error of its computation */
  value<T>(cell: DerivedCell<T>): T {
    this.settle();
    this.record(cell as DerivedCell<unknown>);
    this.#refresh(cell as DerivedCell<unknown>);
    const { outcome } = cell;
    if (outcome === notComputed) throw new Error(`bug: ${cell.name} depends on itself`);
    if (outcome instanceof Failure) throw outcome.error;
    return outcome;
  }

  /**
   * Verifies the cells in doubt, and marks the readers of those that changed stale. After that everything that may have changed is stale.
   * Does nothing within a computation, which never begins before this is done.
   */
  settle(): void {
    if (this.#computing.length > 0 || this.#doubtful.size === 0) return;
    for (const [cell, changedAt] of this.#doubtful) {
      this.#doubtful.delete(cell);
      this.#refresh(cell);
      if (cell.changedAt === changedAt) continue;
      // A new revision: another cell in doubt may have read the old value in the present revision.
      cell.changedAt = ++this.#revision;
      this.#markReadersStale(cell);
    }
  }

  /** Forgets a derived cell that is no longer used: changes of what it read no longer mark it stale. */
  drop(cell: DerivedCell<unknown>): void {
    const { reads } = cell;
    cell.reads = undefined;
    cell.stale = true;
    cell.outcome = notComputed;
    this.#doubtful.delete(cell);
    this.#suspects.delete(cell);
    for (const read of each(reads)) read.readers = minus(read.readers, cell);
    tellUnread(reads);
  }

  /** Frees the memory of a value that is not needed for now. Changes of what it read still mark it stale, and the next read computes it again. */
  forget(cell: DerivedCell<unknown>): void {
    cell.outcome = notComputed;
  }

  #markReadersStale(cell: Cell): void {
    // Iterative: chains of derivations must not be bounded by the stack.
    const pending: Cell[] = [cell];
    for (let next = pending.pop(); next; next = pending.pop()) {
      for (const reader of each(next.readers)) {
        if (sizeOf(reader.reads) > MANY_READS) this.#suspect(reader, next);
        if (reader.stale) continue;
        reader.stale = true;
        reader.type.onStale?.(reader.key);
        if (sizeOf(reader.readers) <= MANY_READERS) pending.push(reader);
        else if (!this.#doubtful.has(reader)) this.#doubtful.set(reader, reader.changedAt);
      }
    }
  }

  #suspect(reader: DerivedCell<unknown>, read: Cell): void {
    const suspects = this.#suspects.get(reader);
    if (!reader.stale) this.#suspects.set(reader, [read]);
    else if (suspects?.length === MANY_READS) this.#suspects.delete(reader);
    else if (suspects && !suspects.includes(read)) suspects.push(read);
  }

  #refresh(cell: DerivedCell<unknown>): void {
    if (!cell.stale && cell.outcome !== notComputed) return;
    if (this.#computing.includes(cell)) throw new Error(`bug: ${cell.name} depends on itself`);
    if (cell.outcome !== notComputed && !this.#readsChanged(cell)) {
      cell.stale = false;
      cell.verifiedAt = this.#revision;
      return;
    }
    this.#recompute(cell);
  }

  /** Whether anything the cell read has another value than when it read it. */
  #readsChanged(cell: DerivedCell<unknown>): boolean {
    const suspects = this.#suspects.get(cell);
    if (suspects) {
      this.#suspects.delete(cell);
      // In the order of reading: after a change of an earlier read, a later one may not be needed any more.
      const reads = cell.reads as readonly Cell[];
      suspects.sort((a, b) => reads.indexOf(a) - reads.indexOf(b));
    }
    for (const read of suspects ?? each(cell.reads)) {
      this.verifications++;
      if (read instanceof DerivedCell) this.#refresh(read);
      if (read.changedAt > cell.verifiedAt) return true;
    }
    return false;
  }

  #recompute(cell: DerivedCell<unknown>): void {
    const before = cell.reads;
    for (const read of each(before)) read.readers = minus(read.readers, cell);
    cell.reads = undefined;
    this.#suspects.delete(cell);
    this.#computing.push(cell);
    this.computations++;
    const outer = this.#computation;
    const firstRead = this.#reads.length;
    this.#computation = this.computations;
    let outcome: typeof cell.outcome;
    try {
      outcome = cell.type.compute(cell.key);
    } catch (error) {
      outcome = new Failure(error);
    } finally {
      this.#computing.pop();
      this.#computation = outer;
      cell.reads = fixed(this.#reads.splice(firstRead));
    }
    if (outcome instanceof Failure || cell.outcome instanceof Failure || !equal(cell.outcome, outcome)) {
      cell.outcome = outcome;
      cell.changedAt = this.#revision;
    }
    cell.stale = false;
    cell.verifiedAt = this.#revision;
    tellUnread(before);
  }
}

function tellUnread(reads: SmallSet<Cell>): void {
  for (const read of each(reads)) if (read.readers === undefined) read.type.onUnread?.(read);
}
