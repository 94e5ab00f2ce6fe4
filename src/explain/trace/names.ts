/** What an answer calls objects: one that the asking namespace may not know stays without a name. */

import type { InspectionDecider } from '../../api/index.ts';
import { systemNamespace } from '../../api/index.ts';
import type { Inputs } from '../../model/facts.ts';
import { ipsOfShare } from '../../model/indexes.ts';
import type { World } from '../../store/store.ts';
import type { End } from './ends.ts';
import { shownInterface } from './interfaces.ts';

/** Kinds of policies, whose hidden names get a phrase of their own. */
const isPolicy = (kind: string): boolean => kind.endsWith('Policy');

/** What stands for an object that the reader may not know. */
export function unnamed(kind: string, isNamespaced: boolean): string {
  if (isPolicy(kind)) return isNamespaced ? 'a policy of another namespace' : 'a policy of the cluster';
  return isNamespaced ? `a ${kind} of another namespace` : `its ${kind}`;
}

/** Names for the answer to one namespace. In {@link systemNamespace} only the cluster's admins can ask, and everything has its name. */
export class Names {
  readonly #world: World<Inputs>;
  readonly #namespace: string;

  constructor(world: World<Inputs>, namespace: string) {
    this.#world = world;
    this.#namespace = namespace;
  }

  /** Whether the namespace may know an object, by kind and `namespace/name` or `name`. */
  knows(kind: string, key: string): boolean {
    if (this.#namespace === systemNamespace) return true;
    if (key.includes('/')) return key.startsWith(`${this.#namespace}/`);
    // The IPs of a namespace name their Subnet.
    return kind === 'Subnet' && this.#world.count(ipsOfShare, key, this.#namespace) > 0;
  }

  /** `NetworkPolicy shop/db-only`, or `a policy of another namespace`. */
  of(kind: string, key: string): string {
    return this.knows(kind, key) ? `${kind} ${key}` : unnamed(kind, key.includes('/'));
  }

  /** One end of a packet. */
  end({ kind, key, address, title, ip }: End): string {
    if (title !== undefined) return title;
    if (key === undefined || !(kind === 'Node' || this.knows(kind, key))) return address;
    if (kind !== 'Pod') return `${kind === 'Node' ? 'node' : kind} ${key}`;
    const name = shownInterface(this.#world, ip);
    return name === undefined ? key : `${key} (${name})`;
  }

  /** An object that decided, for `status.decidedBy`. */
  decider(kind: string, key: string): InspectionDecider {
    if (!this.knows(kind, key)) return { kind };
    const [name = '', namespace] = key.split('/').reverse();
    return { kind, ...(namespace === undefined ? {} : { namespace }), name };
  }
}
