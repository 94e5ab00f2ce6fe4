/** Destinations that pods reach through their own node, whichever way they leave their Vpc. */
import type { Inputs } from '../../model/facts.ts';
import { type Cidr, outermost, parseCidr } from '../../net/cidr.ts';
import type { Derivation } from '../../store/store.ts';
import { configOf, hasNodePorts } from '../addressing/join-network.ts';

/** In its ambient mode, Istio translates the source of a kubelet's probes to these addresses. */
export const istioProbeSources = { ipv4: '169.254.7.127', ipv6: 'fd16:9254:7127:1337:ffff:ffff:ffff:ffff' } as const;

const usualCidrs = [
  // It has the address of NodeLocal DNSCache and Istio's IPv4 source, and not the metadata address 169.254.169.254.
  '169.254.0.0/18',
  // The host's DNS resolver on Talos, to which CoreDNS forwards.
  '169.254.116.108/32',
  `${istioProbeSources.ipv6}/128`,
];

/** The ranges for a Vpc; none without nodeAttachment. */
export const nodeLocalRanges: Derivation<Inputs, readonly Cidr[]> = {
  name: 'nodeLocalRanges',
  compute: (world, vpc) =>
    world.derive(hasNodePorts, vpc)
      ? outermost((configOf(world)?.spec.nodeLocalCidrs ?? usualCidrs).flatMap((text) => parseCidr(text) ?? []))
      : [],
};
