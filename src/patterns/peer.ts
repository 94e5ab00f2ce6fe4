/** The sources of connections that are not tiers of the App. */
import { formatCidr } from '../net/cidr.ts';
import { shown } from './mistakes.ts';
import { checkedCidr } from './ranges.ts';

/** @internal An entry of a rule's `peers`. */
export type PeerSpec = { readonly cidr: string } | { readonly namespace: string; readonly group: string };

/** A source of connections, for `connections.allowFrom`. */
export class Peer {
  readonly #spec: PeerSpec | undefined;

  private constructor(spec?: PeerSpec) {
    this.#spec = spec;
  }

  /** Every source that has a route to the tier, which includes all other tiers. It does not create a route from outside. */
  static any(): Peer {
    return new Peer();
  }

  /** An IPv4 or IPv6 range such as `192.0.2.0/24`, or a single address. */
  static cidr(cidr: string): Peer {
    return new Peer({ cidr: formatCidr(checkedCidr('The range of Peer.cidr', cidr)) });
  }

  /** The members of a SecurityGroup that another program defines. The group of a tier has the name `NETWORK-TIER`. */
  static securityGroup(namespace: string, name: string): Peer {
    if (typeof namespace !== 'string' || typeof name !== 'string')
      throw new Error(
        `Peer.securityGroup takes a namespace and a name, but got ${shown(namespace)} and ${shown(name)}.`,
      );
    return new Peer({ namespace, group: name });
  }

  /** @internal `undefined` for every source. */
  get _spec(): PeerSpec | undefined {
    return this.#spec;
  }
}
