/** What Open vSwitch counts for OVN's flows and meters (OpenFlow 1.3.5, 7.3.5), and what ovn-northd(8) keeps in their registers. */

import { bitsOf, parseAddress } from '../net/address.ts';
import { message, messageTypes } from './openflow.ts';
import { eachField, extended } from './packet-ins.ts';

const ANY = 0xffffffff;
export const multiparts = { flows: 1, meters: 9, meterConfigs: 10 } as const;
export const basic = (number: number): number => (0x8000 << 7) | number;
const fields = {
  inPort: basic(0),
  datapath: basic(2),
  hints: extended(0),
  tier: extended(8),
  logicalInPort: extended(14),
  logicalOutPort: extended(15),
} as const;

/** Bits of register 0 that only the flows of dropping ACLs match: for a packet of a new connection, and of an open one. */
const dropHints = [1 << 9, 1 << 10];
/** ovn-northd adds this to the priority of each ACL. */
const PRIORITY_OFFSET = 1000;
/** The ACLs of the ingress pipeline, which has the senders' policies, are in tables below this. Those of the egress pipeline are above. */
const BETWEEN_PIPELINES = 40;

export function field(name: number, ...parts: readonly Buffer[]): Buffer {
  const value = Buffer.concat(parts);
  return Buffer.concat([word(((name << 9) | (parts.length > 1 ? 0x100 : 0) | value.length) >>> 0), value]);
}

export function word(value: number): Buffer {
  const result = Buffer.alloc(4);
  result.writeUInt32BE(value);
  return result;
}

/** Asks for the flows of a table that match at least these fields. */
export function flowsRequest(table: number, ...matched: readonly Buffer[]): Buffer {
  const head = Buffer.alloc(40);
  head.writeUInt16BE(multiparts.flows, 0);
  head.writeUInt8(table, 8);
  for (const offset of [12, 16]) head.writeUInt32BE(ANY, offset); // any port, any group
  return message(messageTypes.multipartRequest, Buffer.concat([head, paddedMatch(...matched)]));
}

/** The match of a message (7.2.3.1). */
export function paddedMatch(...matched: readonly Buffer[]): Buffer {
  const all = Buffer.concat(matched);
  const match = Buffer.alloc(Math.ceil((4 + all.length) / 8) * 8);
  match.writeUInt16BE(1, 0); // OFPMT_OXM
  match.writeUInt16BE(4 + all.length, 2);
  all.copy(match, 4);
  return match;
}

/** The entries of all replies of one type. @param lengthAt where an entry has its length */
export function entriesOf(replies: readonly Buffer[], type: number, lengthAt: number): readonly Buffer[] {
  const entries: Buffer[] = [];
  for (const reply of replies) {
    if (reply[1] !== messageTypes.multipartReply || reply.readUInt16BE(8) !== type) continue;
    for (let at = 16; at + 8 <= reply.length; at += entries.at(-1)!.length)
      entries.push(reply.subarray(at, at + Math.max(8, reply.readUInt16BE(at + lengthAt))));
  }
  return entries;
}

const matchOf = (flow: Buffer): Buffer => flow.subarray(52, 48 + flow.readUInt16BE(50));
const lastWord = (value: Buffer): number => value.readUInt32BE(value.length - 4);

/** Asks for the flow with which packets of a port enter OVN. */
export const entranceRequest = (port: number): Buffer => flowsRequest(0, field(fields.inPort, word(port)));

/** A port of Open vSwitch, and the numbers of its logical switch and logical port. */
export interface Entrance {
  readonly port: number;
  readonly datapath: number;
  readonly logicalPort: number;
}

/** Reads the replies to {@link entranceRequest}. */
export function entrances(replies: readonly Buffer[]): readonly Entrance[] {
  return entriesOf(replies, multiparts.flows, 0).flatMap((flow) => {
    const values = new Map<number, number>();
    const take = (name: number, value: Buffer) => value.length >= 4 && values.set(name, lastWord(value));
    eachField(matchOf(flow), take);
    // The only instruction applies actions, which follow its header.
    for (let at = 48 + Math.ceil(flow.readUInt16BE(50) / 8) * 8 + 8; at + 8 <= flow.length; ) {
      const length = Math.max(8, flow.readUInt16BE(at + 2));
      if (flow.readUInt16BE(at) === 25) eachField(flow.subarray(at + 4, at + length), take); // OFPAT_SET_FIELD
      at += length;
    }
    const [port, datapath, logicalPort] = [fields.inPort, fields.datapath, fields.logicalInPort].map((name) =>
      values.get(name),
    );
    return port && datapath && logicalPort ? [{ port, datapath, logicalPort }] : [];
  });
}

/** Asks for the flows of a logical switch's dropping ACLs. Open vSwitch finds them without reading the other flows. */
export const dropsRequest = (datapath: number): Buffer =>
  Buffer.concat(
    dropHints.map((hint) =>
      flowsRequest(
        0xff,
        field(fields.datapath, Buffer.concat([word(0), word(datapath)])),
        field(fields.hints, word(hint), word(hint)),
      ),
    ),
  );

/** A flow of a dropping ACL that has dropped something. */
export interface DropFlow {
  /** The same as long as the flow exists. */
  readonly id: string;
  readonly packets: number;
  readonly datapath: number;
  readonly direction: 'ingress' | 'egress';
  /** `ACL.priority`, and `ACL.tier` if the switch has several. */
  readonly priority: number;
  readonly tier: number | undefined;
  /** The port that the ACL guards, if the flow names one. */
  readonly logicalPort: number | undefined;
}

/** Reads the replies to {@link dropsRequest}. */
export function dropFlows(replies: readonly Buffer[]): readonly DropFlow[] {
  return entriesOf(replies, multiparts.flows, 0).flatMap((flow): readonly DropFlow[] => {
    const packets = Number(flow.readBigUInt64BE(32));
    if (packets === 0) return [];
    const values = new Map<number, number>();
    let isHint = false;
    eachField(matchOf(flow), (name, value, mask) => {
      if (value.length >= 4) values.set(name, lastWord(value));
      if (name === fields.hints) isHint = mask !== undefined && dropHints.includes(lastWord(mask));
    });
    if (!isHint) return [];
    const [table, priority, tier] = [flow[2]!, flow.readUInt16BE(12), values.get(fields.tier)];
    const direction = table < BETWEEN_PIPELINES ? 'egress' : 'ingress';
    return [
      {
        id: `${table} ${priority} ${flow.toString('hex', 24, 32)} ${matchOf(flow).toString('base64')}`,
        packets,
        datapath: values.get(fields.datapath) ?? 0,
        direction,
        priority: priority - PRIORITY_OFFSET,
        tier: tier === undefined ? undefined : tier >>> 30,
        logicalPort: values.get(direction === 'egress' ? fields.logicalInPort : fields.logicalOutPort),
      },
    ];
  });
}

/** Asks for the settings and the counters of all meters. */
export const metersRequest = (): Buffer =>
  Buffer.concat(
    [multiparts.meterConfigs, multiparts.meters].map((type) =>
      message(messageTypes.multipartRequest, Buffer.concat([word(type << 16), word(0), word(ANY), word(0)])),
    ),
  );

/** A meter of packets with one band. */
export interface Meter {
  readonly id: number;
  readonly rate: number;
  readonly burst: number;
  /** Packets above the rate. */
  readonly exceeded: number;
}

/** Reads the replies to {@link metersRequest}. */
export function meters(replies: readonly Buffer[]): readonly Meter[] {
  const counters = entriesOf(replies, multiparts.meters, 4).filter(({ length }) => length === 56);
  const exceeded = new Map(counters.map((each) => [each.readUInt32BE(0), Number(each.readBigUInt64BE(40))]));
  return entriesOf(replies, multiparts.meterConfigs, 0)
    .filter((each) => each.length === 24 && (each.readUInt16BE(2) & 2) !== 0) // OFPMF_PKTPS
    .map((each) => {
      const id = each.readUInt32BE(4);
      return { id, rate: each.readUInt32BE(12), burst: each.readUInt32BE(16), exceeded: exceeded.get(id) ?? 0 };
    });
}

/** The numbers of the basic fields with addresses (7.2.3.7). */
const addressFields = { mac: { dst: 3, src: 4 }, ipv4: { src: 11, dst: 12 }, ipv6: { src: 26, dst: 27 } } as const;

/** Asks for the flows that match a MAC or an IP address, as the source or as the destination. */
export function addressRequest(text: string, end: 'src' | 'dst'): Buffer {
  const hex = (number: number, digits: string): Buffer => field(basic(number), Buffer.from(digits, 'hex'));
  const address = parseAddress(text);
  if (!address) return flowsRequest(0xff, hex(addressFields.mac[end], text.replaceAll(':', '')));
  const { family, value } = address;
  const etherType = hex(5, family === 'ipv4' ? '0800' : '86dd');
  return flowsRequest(
    0xff,
    etherType,
    hex(addressFields[family][end], value.toString(16).padStart(bitsOf(family) / 4, '0')),
  );
}

/** The meter of the flows with a priority, from the replies to {@link addressRequest}. */
export function meterOfFlows(replies: readonly Buffer[], priority: number): number | undefined {
  for (const flow of entriesOf(replies, multiparts.flows, 0)) {
    // OFPIT_METER comes before all other instructions.
    const first = flow.subarray(48 + Math.ceil(flow.readUInt16BE(50) / 8) * 8);
    if (flow.readUInt16BE(12) === priority && first.length >= 8 && first.readUInt16BE(0) === 6)
      return first.readUInt32BE(4);
  }
  return undefined;
}

/** The bytes that a meter has seen. */
export interface MeterBytes {
  readonly passed: number;
  readonly dropped: number;
}

/** The bytes of the meters with one band by their ids, from the replies to {@link metersRequest}. */
export const meterBytes = (replies: readonly Buffer[]): ReadonlyMap<number, MeterBytes> =>
  new Map(
    entriesOf(replies, multiparts.meters, 4)
      .filter(({ length }) => length === 56)
      .map((each) => {
        const dropped = Number(each.readBigUInt64BE(48));
        return [each.readUInt32BE(0), { passed: Number(each.readBigUInt64BE(24)) - dropped, dropped }];
      }),
  );
