/** Reads the addresses in a DNS answer (RFC 1035). Whatever can't be read tells nothing. */
import { decode, encode, type OptAnswer } from 'dns-packet';
import { canonicalName } from '../../../src/model/policies/domain-names.ts';
import { formatAddress, parseAddress } from '../../../src/net/address.ts';

/** What an answer says about the name that was asked for. */
export interface Told {
  /** In its canonical spelling. */
  readonly name: string;
  readonly addresses: readonly { readonly address: string; readonly ttlSeconds: number }[];
}

/** A query for a name that an answer leads to. */
export interface Follow {
  /** In its canonical spelling. */
  readonly name: string;
  readonly query: Buffer;
}

/** Resolvers follow no longer chains of aliases. */
const mostAliases = 16;

/**
 * Queries for the names that an answer with addresses leads to (CNAME), for the same type of address. The answer itself proves nothing about
 * these names: the owner of any zone can write it.
 */
export function followsOf(message: Buffer): readonly Follow[] {
  const { id = 0, answers = [] } = decoded(message) ?? {};
  const type = answers.find((each) => each.type === 'A' || each.type === 'AAAA')?.type;
  if (type === undefined) return [];
  const names = answers.flatMap((each) => (each.type === 'CNAME' ? [canonicalName(each.data)] : []));
  return [...new Set(names)].slice(0, mostAliases).map((name) => ({
    name,
    query: encode({
      type: 'query',
      id,
      flags: recursionDesired,
      questions: [{ type, name }],
      additionals: [largeAnswers],
    }),
  }));
}

const recursionDesired = 0x0100;
/** Without it, the server cuts an answer over UDP to 512 bytes (RFC 6891). */
const largeAnswers = { type: 'OPT', name: '.', udpPayloadSize: 4096 } as OptAnswer;

/** Bytes before the question. */
const headerBytes = 12;

/**
 * What an answer tells; `undefined` if it holds no address. A name that leads to another one (CNAME) has the addresses of
 * that one: they are in the same answer.
 */
export function toldBy(message: Buffer): Told | undefined {
  const packet = decoded(message);
  const [question, ...more] = packet?.questions ?? [];
  if (packet?.type !== 'response' || !question || more.length > 0) return undefined;
  // A label can hold a dot. Such a name only looks like one that a policy allows.
  if (labelsOf(message) !== question.name.split('.').length) return undefined;
  const addresses = (packet.answers ?? []).flatMap((answer) => {
    const parsed = answer.type === 'A' || answer.type === 'AAAA' ? parseAddress(answer.data) : undefined;
    if (!parsed) return [];
    return [{ address: formatAddress(parsed), ttlSeconds: ('ttl' in answer && answer.ttl) || 0 }];
  });
  return addresses.length === 0 ? undefined : { name: canonicalName(question.name), addresses };
}

function decoded(message: Buffer): ReturnType<typeof decode> | undefined {
  try {
    return decode(message);
  } catch {
    return undefined; // the library throws plain errors and RangeErrors for what is malformed
  }
}

/** How many labels the question's name has. */
function labelsOf(message: Buffer): number {
  let count = 0;
  for (let at = headerBytes; message[at]; at += message[at]! + 1) count++;
  return count;
}
