/** What `subnetes status` and `subnetes why` say about BGP. */
import { type BGPPeer, findCondition } from '../../../src/api/index.ts';
import { type PeerEntry, somePrefixes } from '../../../src/preview/bgp.ts';
import { marked } from '../report.ts';

/** The state of one BGPPeer. */
export interface BGPStatus
  extends Pick<NonNullable<BGPPeer['status']>, 'sessions' | 'announced' | 'learnt' | 'failing'> {
  readonly name: string;
  readonly ready: boolean;
}

/** That of each. */
export const bgpOf = (peers: readonly BGPPeer[]): readonly BGPStatus[] =>
  peers.map(({ metadata: { name }, status }) => {
    const { sessions = '0/0', announced = 0, learnt = 0, failing = [], conditions } = status ?? {};
    return { name, ready: findCondition(conditions, 'Ready')?.status === 'True', sessions, announced, learnt, failing };
  });

/** Their lines of the screen. */
export const bgpLines = (all: readonly BGPStatus[]): readonly string[] =>
  all.flatMap(({ name, ready, sessions = '', announced, learnt, failing = [] }) => [
    marked(
      ready ? (failing.length === 0 ? 'ok' : 'warning') : 'error',
      `BGP ${name}: ${sessions.replace('/', ' of ')} sessions established; prefixes: ${announced} announced, ${learnt} learnt`,
    ),
    ...failing.map(({ node, router, reason = 'not reported yet' }) => `    ${node} with ${router}: ${reason}`),
  ]);

/** Sessions that `why` has room for. */
const mostSessions = 10;

/** The lines of `why`. For a BGPPeer itself they list its sessions, those that do not work first. */
export function announcerLines(id: string, peers: readonly PeerEntry[]): readonly string[] {
  return peers.flatMap(({ name, sessions, prefixes }) => {
    const [up, others] = [true, false].map((is) => sessions.filter(({ state }) => (state === 'Established') === is));
    const counted = `${up!.length} of ${sessions.length} sessions established`;
    if (!id.startsWith('BGPPeer/')) return [`  announced  ${somePrefixes(prefixes)} by BGPPeer ${name}, ${counted}`];
    return [
      `  announces  ${somePrefixes(prefixes) || 'nothing'}`,
      `  sessions   ${counted}`,
      ...[...others!, ...up!].slice(0, mostSessions).map(({ node, router, state, announced, learnt, message }) => {
        const counts = state === 'Established' ? `, ${announced} announced, ${learnt} learnt` : '';
        return `    ${node} with ${router}: ${state}${counts}${message ? `. ${message}` : ''}`;
      }),
    ];
  });
}
