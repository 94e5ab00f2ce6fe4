/** The sources of connections that are not tiers of the App. */
import { formatCidr } from '../net/cidr.ts';
import { internalRanges } from '../net/internal-ranges.ts';
import { checkNoMore, shown } from './mistakes.ts';
import { checkedCidr } from './ranges.ts';

/** @internal An entry of a rule's `peers`. */
export type PeerSpec = { readonly cidr: string } | { readonly namespace: string; readonly group: string };

/** A source of connections, for `connections.allowFrom`. */
export class Peer {
  /** @internal The entries for a SecurityGroup. An undefined entry stands for every source. */
  readonly _specs: readonly (PeerSpec | undefined)[];
  /** @internal A SecurityGroup cannot name a namespace, so this peer needs a NetworkPolicy. */
  readonly _namespace: string | undefined;

  private constructor(specs: readonly (PeerSpec | undefined)[], namespace?: string) {
    this._specs = specs;
    this._namespace = namespace;
  }

  /**
   * Every source that has a route to the tier, which includes all other tiers. Allowing this peer does not by itself make the
   * tier reachable from outside the network.
   */
  static any(): Peer;
  static any(...extra: readonly unknown[]): Peer {
    checkNoMore('Peer.any', extra, 'For a range, use Peer.cidr.');
    return new Peer([undefined]);
  }

  /** An IPv4 or IPv6 range such as `192.0.2.0/24`, or a single address. */
  static cidr(cidr: string): Peer;
  static cidr(cidr: string, ...extra: readonly unknown[]): Peer {
    checkNoMore('Peer.cidr', extra, 'Call allowFrom once for each range.');
    return new Peer([{ cidr: formatCidr(checkedCidr('The range of Peer.cidr', cidr)) }]);
  }

  /** The members of a SecurityGroup that another program defines. The group of a tier has the name `NETWORK-TIER`. */
  static securityGroup(namespace: string, name: string): Peer {
    if (typeof namespace !== 'string' || typeof name !== 'string')
      throw new Error(
        `Peer.securityGroup takes a namespace and a name, but got ${shown(namespace)} and ${shown(name)}.`,
      );
    return new Peer([{ namespace, group: name }]);
  }

  /** The nodes, and all clients that they forward with SNAT to an exposed Service. This peer does not match the pods of any tier. */
  static nodes(): Peer {
    return new Peer(Object.values(internalRanges.serviceLink).map((cidr) => ({ cidr })));
  }

  /** All pods of a namespace, such as the clients of a shared Service. Rules for this peer become a NetworkPolicy, so they can't allow ICMP. */
  static namespace(name: string): Peer;
  static namespace(name: string, ...extra: readonly unknown[]): Peer {
    checkNoMore('Peer.namespace', extra, 'Call allowFrom once for each namespace.');
    if (typeof name !== 'string')
      throw new Error(`Peer.namespace takes the name of a namespace, but got ${shown(name)}.`);
    return new Peer([], name);
  }
}
