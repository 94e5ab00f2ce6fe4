/**
 * Keeps the first grant of a VpcClaim in the store until the claim's first status carries it, which saves a write. A crash in between is like a
 * restore without status: no part is created before `spec.allocated` has the ranges, and the next leader grants the same ones.
 */

import { keyOf } from '../../../src/model/meta.ts';
import type { VpcClaimFacts } from '../../../src/model/vpc-claims.ts';
import type { NewGrant } from '../../../src/topology/self-service/grants.ts';
import type { StageContext } from '../stage.ts';

/** The grants that are in force and in no status yet. */
export class FirstGrants {
  readonly #context: StageContext;
  readonly #unwritten = new Map<string, NewGrant>();

  constructor(context: StageContext) {
    this.#context = context;
    context.feed.amend('VpcClaim', (facts) => this.#amended(facts));
    context.feed.listen({
      remove: (kind, key) => {
        if (kind === 'VpcClaim') this.#unwritten.delete(key);
      },
    });
  }

  /** Puts a grant in force at the next drain. `false` if the claim's status has an earlier one, which a crash would bring back. */
  offer(grant: NewGrant): boolean {
    const { store, line } = this.#context;
    const key = keyOf(grant.claim);
    if (isWritten(store.world.get('VpcClaim', key)!)) return false;
    line.submit(() => {
      const facts = store.world.get('VpcClaim', key);
      if (!facts) return;
      this.#unwritten.set(key, grant);
      line.putNow('VpcClaim', key, this.#amended(facts), store.raw('VpcClaim', key));
    });
    return true;
  }

  #amended(facts: VpcClaimFacts): VpcClaimFacts {
    const key = keyOf(facts.meta);
    const grant = this.#unwritten.get(key);
    if (grant?.claim.uid === facts.meta.uid && !isWritten(facts))
      return { ...facts, granted: grant.granted, isGrantUnwritten: true };
    this.#unwritten.delete(key);
    return facts;
  }
}

const isWritten = ({ granted, isGrantUnwritten }: VpcClaimFacts): boolean => granted !== undefined && !isGrantUnwritten;
