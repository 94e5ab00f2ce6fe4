/** Tells which claims of links last. A node that returns or joins claims a link for a moment, until it has BFD sessions with all other nodes. */
import type { GatewayPortFacts } from '../../../src/model/facts.ts';

/** Milliseconds after which a claim is steady. */
const STEADY_MS = 5_000;

/** The claims of the border routers' ports. */
export class BorderClaims {
  readonly #onFacts: (port: string, facts: GatewayPortFacts) => void;
  readonly #claims = new Map<string, { readonly chassis: string | undefined; readonly timer: NodeJS.Timeout }>();

  constructor(onFacts: (port: string, facts: GatewayPortFacts) => void) {
    this.#onFacts = onFacts;
  }

  /** The database shows this claim. */
  tell(port: string, chassis: string | undefined): void {
    const known = this.#claims.get(port);
    if (known && known.chassis === chassis) return;
    this.forget(port);
    this.#onFacts(port, { chassis });
    const timer = setTimeout(() => this.#onFacts(port, { chassis, isSteady: true }), STEADY_MS).unref();
    this.#claims.set(port, { chassis, timer });
  }

  /** The port is gone. */
  forget(port: string): void {
    clearTimeout(this.#claims.get(port)?.timer);
    this.#claims.delete(port);
  }
}
