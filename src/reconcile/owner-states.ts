/** Records in the store how far each owner's rows are in the database, with the message that its user reads. */
import type { Store } from '../store/store.ts';
import type { Refusal } from './commit.ts';
import * as explain from './explanations.ts';
import { type Owner, splitOwner } from './output.ts';
import type { LineInputs, Programming } from './programming.ts';

// The same for most owners, of which there are many.
const writtenRows: Programming = { state: 'programmed', realised: false };
const realisedRows: Programming = { state: 'programmed', realised: true };

/** How {@link OwnerStates} are built. */
export interface OwnerStatesOptions<Inputs extends LineInputs> {
  readonly store: Store<Inputs>;
  /** Name of the database, for messages. */
  readonly database: string;
  /** Whether the object of an owner still exists. */
  exists(kind: string, key: string): boolean;
}

/** The states of all owners of one line. */
export class OwnerStates<Inputs extends LineInputs> {
  readonly #options: OwnerStatesOptions<Inputs>;
  readonly #refused = new Set<Owner>();

  constructor(options: OwnerStatesOptions<Inputs>) {
    this.#options = options;
  }

  /** Owners whose rows the server refused. */
  get refused(): ReadonlySet<Owner> {
    return this.#refused;
  }

  /** Forgets that the server refused an owner's rows: they are other rows now, or were accepted. */
  clearRefusal(owner: Owner): void {
    this.#refused.delete(owner);
  }

  /** The object is gone. */
  forget(owner: Owner): void {
    this.#refused.delete(owner);
    this.#options.store.remove('Programming', owner);
  }

  /** All rows are in the database; `realised` is whether its consumer has applied them. */
  programmed(owner: Owner, realised: boolean): void {
    this.#refused.delete(owner);
    this.#put(owner, realised ? realisedRows : writtenRows);
  }

  /** Records whether the database's consumer has applied the rows that a programmed owner wants. */
  realised(owner: Owner, isRealised = true): void {
    const programming = this.#options.store.world.get('Programming', owner);
    if (programming?.state === 'programmed') this.#put(owner, isRealised ? realisedRows : writtenRows);
  }

  /** The rows can't be computed yet, or wait for those of another object. What was applied before stays. */
  waits(owner: Owner, hasRows: boolean, message?: string): void {
    const state = hasRows ? 'held' : 'withheld';
    this.#put(owner, { state, ...(message === undefined ? {} : { message }), realised: false });
  }

  /** The translation threw an error. */
  broken(owner: Owner, error: unknown): void {
    this.#fail(owner, explain.bug(error));
  }

  /** Rows of another client are below those that are to be deleted. */
  hasForeignRows(owner: Owner): void {
    this.#fail(owner, explain.foreignRows(this.#options.database));
  }

  /** Another client changes the rows again and again. */
  contested(owner: Owner): void {
    this.#fail(owner, explain.contested(this.#options.database));
  }

  /** The server refused the rows. */
  refuse(owner: Owner, error: Refusal): void {
    this.#refused.add(owner);
    this.#fail(owner, explain.refusal(this.#options.database, error));
  }

  #fail(owner: Owner, failure: Required<Pick<Programming, 'reason' | 'message'>>): void {
    this.#put(owner, { state: 'failed', ...failure, realised: false });
  }

  #put(owner: Owner, programming: Programming): void {
    const { kind, key } = splitOwner(owner);
    if (this.#options.exists(kind, key)) this.#options.store.put('Programming', owner, programming);
  }
}
