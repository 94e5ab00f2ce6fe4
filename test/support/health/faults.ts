// The faults and the law of traffic, for the simulation and for the test with packets. Nothing here asks the product what is healthy.

export const nodeFaults = [
  'agent lost',
  'tunnels cut',
  'session down',
  'switch hung',
  'cordon',
  'keys missing',
] as const;

export type NodeFault = (typeof nodeFaults)[number];

export type Fault =
  | { readonly what: NodeFault; readonly node: string }
  | { readonly what: 'controller away'; readonly node?: undefined };

export const titleOf = (faults: readonly Fault[]): string =>
  faults.map(({ what, node }) => (node === undefined ? what : `${what} on ${node}`)).join(', then ');

const away: Fault = { what: 'controller away' };
const on = (node: string): readonly Fault[] => nodeFaults.map((what) => ({ what, node }));

/** Each fault alone. All traffic prefers n1, and then n2. */
export const singleFaults: readonly Fault[] = [...on('n1'), away];

/** Every two faults in either order: both on the node with the traffic, or one of them on its successor. */
export const faultPairs: readonly (readonly [Fault, Fault])[] = [
  ...singleFaults.flatMap((a) => singleFaults.filter((b) => b !== a).map((b) => [a, b] as const)),
  ...on('n1').flatMap((a) => on('n2').flatMap((b) => [[a, b] as const, [b, a] as const])),
];

/** What was seen of one sort of traffic. */
export interface Observation {
  readonly subject: string;
  readonly isReady: boolean;
  /** Whether all packets arrive, whichever of its best routes the router takes. */
  readonly arrives: boolean;
  /** Whether it is on one node at a time, and needs that node's session. */
  readonly needsOneSession?: true;
}

/** The breaches of the law: Ready means that packets arrive, and if one of `carriers` is healthy, they do. */
export function breaches(
  faults: readonly Fault[],
  carriers: readonly string[],
  seen: readonly Observation[],
): readonly string[] {
  const awaySince = faults.findIndex(({ what }) => what === 'controller away');
  // Without a controller no condition changes, and nothing leaves a node whose tunnels work.
  const isStuck = awaySince >= 0 && faults.slice(awaySince).some(({ what }) => what === 'session down');
  const canServe = carriers.some((name) => faults.every(({ what, node }) => node !== name || what === 'cordon'));
  return seen.flatMap(({ subject, isReady, arrives, needsOneSession }) => {
    if (awaySince < 0 && isReady && !arrives) return [`${subject} is Ready, and packets are lost`];
    if (canServe && !arrives && !(isStuck && needsOneSession))
      return [`${subject} loses packets beside a healthy node`];
    return awaySince < 0 && canServe && !isReady ? [`${subject} is not Ready beside a healthy node`] : [];
  });
}
