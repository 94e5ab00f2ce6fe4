/**
 * What agents report while somebody watches flows: the packets that ACLs logged. An ACL's name, its mark, says what the ACL decides
 * (docs/decisions/flows.md). Agents and controller of different releases exchange these values.
 */
import { createHash } from 'node:crypto';
import { gunzipSync, gzipSync } from 'node:zlib';
import type { DropCause } from './flow.ts';

/** What an ACL decides. */
export type Outcome = 'Allowed' | DropCause;

/** The meaning of an ACL's name. */
export interface Mark {
  readonly outcome: Outcome;
  readonly direction: 'ingress' | 'egress';
  /** The {@link digestOf} `Vpc/name`. */
  readonly vpc: string;
  /** That of the ACL's owner. */
  readonly owner: string;
}

const letters = {
  Allowed: 'A',
  NoRuleAllows: 'N',
  DenyRule: 'D',
  PrivateSubnet: 'P',
  SourceRanges: 'R',
  NoService: 'S',
} as const satisfies Record<Outcome, string>;
const outcomes = new Map<string, Outcome>(Object.entries(letters).map(([each, letter]) => [letter, each as Outcome]));

/** Stands for `Kind/key` in a mark: `ACL.name` has at most 63 characters. */
export const digestOf = (object: string): string => createHash('sha256').update(object).digest('hex').slice(0, 24);

/** `ACL.name`. */
export const markText = ({ outcome, direction, vpc, owner }: Mark): string =>
  `subnetes:${letters[outcome]}${direction[0]}:${vpc}:${owner}`;

/** `undefined` for the name of another client's ACL. */
export function readMark(text: string): Mark | undefined {
  const [, letter = '', direction, vpc = '', owner = ''] = /^subnetes:(\w)([ie]):(\w{24}):(\w{24})$/.exec(text) ?? [];
  const outcome = outcomes.get(letter);
  return outcome && { outcome, direction: direction === 'i' ? 'ingress' : 'egress', vpc, owner };
}

/** One first packet at one ACL. */
export interface Sighting {
  /** Milliseconds since 1970, by the node's clock. */
  readonly time: number;
  readonly mark: string;
  /** The number of the IP protocol. */
  readonly protocol: number;
  readonly source: string;
  /** For ICMP the identifier of an echo request; else 0 without ports. */
  readonly sourcePort: number;
  readonly destination: string;
  readonly port: number;
  /** The destination before a load balancer changed it. */
  readonly called?: string;
  readonly calledPort?: number;
  /** It is a pod's socket, and no packet. Of the mark, only the Vpc and the direction count. */
  readonly wasOpen?: true;
}

/** Whether a value that an agent wrote is one. */
export function isSighting(value: unknown): value is Sighting {
  const { time, mark, protocol, source, sourcePort, destination, port, called = '', calledPort = 0 } = Object(value);
  return (
    [protocol, sourcePort, port, calledPort].every((each) => Number.isInteger(each) && each >= 0 && each < 65_536) &&
    [mark, source, destination, called].every((each) => typeof each === 'string' && each.length < 64) &&
    Number.isInteger(time) &&
    Math.abs(time) < 1e14
  );
}

/**
 * Packets a second that Open vSwitch of one node hands over, and how many at once. It leaves out the others.
 * `untracked` is for switches without connection tracking, where every UDP packet looks like a first one.
 * Agents recognise these meters by their numbers, because ovn-controller gives Open vSwitch no names.
 */
export const sightingMeters = {
  dropped: { rate: 500, burst: 1001 },
  allowed: { rate: 1000, burst: 2001 },
  untracked: { rate: 250, burst: 501 },
} as const;

/** Sightings in one report of a node, and flows in one answer to a reader. */
export const mostInBatch = 1000;

/** Values as a short text for a status. */
export const pack = (values: readonly unknown[]): string => gzipSync(JSON.stringify(values)).toString('base64');

/** The values of such a text; none if it can't be read, or has more bytes. */
export function unpack(text: string | undefined, mostBytes: number): readonly unknown[] {
  if (!text) return [];
  try {
    const values: unknown = JSON.parse(
      gunzipSync(Buffer.from(text, 'base64'), { maxOutputLength: mostBytes }).toString('utf8'),
    );
    return Array.isArray(values) ? values.slice(0, mostInBatch) : [];
  } catch {
    // The total beside the text counts them as left out.
    return [];
  }
}
