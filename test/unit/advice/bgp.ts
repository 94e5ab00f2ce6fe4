// The reasons of BGPPeers.
import type { Reason } from '../../../src/api/index.ts';
import { agent, type Elsewhere, type Entry, gateway, red, web } from './case.ts';

const peer = (name: string, router: number, more = '', asn = '65001'): string =>
  `BGPPeer ${name} {localASN: ${asn}, routers: [{address: 172.30.0.${router}}], ${more}}`;

/** The agent of n1 reports that the sessions of these BGPPeers work: the first with router 1, the second with router 2. */
function up(...peers: readonly string[]): string {
  const sessions = peers.map((name, index) => `{peer: ${name}, router: 172.30.0.${index + 1}, state: Established}`);
  return agent('n1', 'Ready', `bgp: {localASN: 65001, sessions: [${sessions.join(', ')}]}`);
}

const pods = (egress: string): string =>
  `Subnet default {vpc: default, cidrs: [10.244.0.0/16, "fd00:10:244::/64"], default: true, allowedNamespaces: {from: All}, egress: {${egress}}}`;

const otherNodes = 'nodeSelector: {matchLabels: {rack: "2"}}';
const onNode: Elsewhere = { needs: 'a node', test: 'unit/node/bgp.test.ts' };

export const bgp: Partial<Record<Reason, Entry>> = {
  ASNConflict: [
    {
      world: [[peer('a', 1), up('a')], peer('b', 2, '', '65002')],
      object: 'BGPPeer/b',
      cures: [
        [/Write localASN: (\d+)/, peer('b', 2, '', '$1'), up('a', 'b')],
        [/select other nodes/, peer('b', 2, otherNodes, '65002')],
      ],
    },
  ],
  RouterTaken: [
    {
      world: [[peer('a', 1), up('a')], peer('b', 1)],
      object: 'BGPPeer/b',
      cures: [
        [/Remove this router/, peer('b', 2), up('a', 'b')],
        [/select other nodes/, peer('b', 1, otherNodes)],
      ],
    },
  ],
  NotAnnounceable: [
    {
      world: [[peer('a', 1, 'announce: [{subnet: default}]'), up('a')]],
      object: 'BGPPeer/a',
      cures: [
        [/Write egress.snat: Disabled/, pods('snat: Disabled')],
        [/list the clients in egress.snatExceptions/, pods('snatExceptions: [10.50.0.0/16]')],
      ],
    },
    {
      world: [[...red, peer('a', 1, 'announce: [{subnet: web}]'), up('a')]],
      object: 'BGPPeer/a',
      cures: [
        [
          /or Centralized there/,
          [gateway('edge'), web('egress: {mode: Centralized, gateways: [edge], snat: Disabled}')],
        ],
        [/remove the entry/, peer('a', 1)],
      ],
    },
  ],
  AnnouncementOverlaps: [
    {
      world: [
        ['Vpc red {}', gateway('edge'), pods('snat: Disabled'), peer('a', 1, 'announce: [{subnet: default}]'), up('a')],
        web('egress: {mode: Centralized, gateways: [edge], snat: Disabled}', '10.244.1.0/24'),
        peer('a', 1, 'announce: [{subnet: web}, {subnet: default}]'),
      ],
      object: 'BGPPeer/a',
      cures: [[/Subnet web is not announced: .* Remove one of the two/, peer('a', 1, 'announce: [{subnet: web}]')]],
    },
  ],
  NoMatchingNodes: [
    {
      world: [peer('a', 1, otherNodes)],
      object: 'BGPPeer/a',
      cures: [[/Change it/, peer('a', 1), up('a')]],
    },
  ],
  SessionsDown: { needs: 'a node', test: 'unit/kinds/bgp-peer/cases/nodes-in-every-state.out.yaml' },
  PasswordInvalid: onNode,
  NoSession: onNode,
  SpeakerMissing: onNode,
  InterfaceNotFound: onNode,
  BFDPortTaken: onNode,
  TooManyRoutes: { needs: 'a node', test: 'integration/extended/operator/bgp-speaker.test.ts' },
  RoutesUnread: { needs: 'a node', test: 'e2e/extended/many-routes.test.ts' },
  NoHealthyNode: { needs: 'a node', test: 'integration/simulation/traffic.test.ts' },
  Unannounced: { needs: 'a node', test: 'integration/simulation/traffic.test.ts' },
  AddressesLeftOut: { needs: 'a node', test: 'unit/kinds/bgp-peer/cases/address-of-a-node.out.yaml' },
};
