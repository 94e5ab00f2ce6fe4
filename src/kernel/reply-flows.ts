/**
 * OpenFlow flows in the integration bridge that mark a pod's replies to the connections that its node has forwarded. They run before OVN's own
 * flows, and hand every packet on to them. docs/decisions/replies.md has the reasons.
 */
import { createHash } from 'node:crypto';
import { bitsOf, type Family, parseAddress } from '../net/address.ts';
import { parseCidrs } from '../net/cidr.ts';
import { basic, entriesOf, field, flowsRequest, multiparts, paddedMatch, word } from './flow-statistics.ts';
import { message, messageTypes, NICIRA } from './openflow.ts';
import { extended } from './packet-ins.ts';

/** The packet mark of such a reply. It has none of the bits that kube-proxy and the usual network plugins use. */
export const REPLY_MARK = 0x2a;

/** An address and port at which a pod serves clients that keep their address. */
export interface ServedSocket {
  readonly protocol: 'TCP' | 'UDP' | 'SCTP';
  readonly address: string;
  readonly port: number;
}

/** A pod's interface, and the port through which the node reaches it. */
export interface ReplyPath {
  readonly sandbox: string;
  /** The OpenFlow numbers of the two ports. */
  readonly podPort: number;
  readonly nodePort: number;
  /** The connection tracking zone that ovn-controller has given to the node's port. */
  readonly zone: number;
  /** The join network, where the node's own connections and those with SNAT come from. */
  readonly joinCidrs: readonly string[];
  readonly sockets: readonly ServedSocket[];
}

/** The flows of all paths. Those of a former socket stay as long as its path is listed, because it may still have established connections. */
export interface ReplyFlows {
  readonly kind: 'ReplyFlows';
  readonly paths: readonly ReplyPath[];
  readonly in?: never;
}

/** Where packets continue after connection tracking. OVN 26.03 uses the tables up to 88. */
const TRACKED_TABLE = 240;
/** Above all of OVN's flows in table 0. */
const PRIORITY = 60_000;
const ALL_TABLES = 0xff;

/** A cookie has this first byte, 28 bits for its path and 28 bits for its flow. The cookies of OVN have only 32 bits. */
const OUR_COOKIE = 0xd3n << 56n;
const cookieMasks = { ours: 0xffn << 56n, path: 0xfffffffffn << 28n, exact: (1n << 64n) - 1n } as const;
const hashOf = (data: Buffer | string): bigint =>
  BigInt(createHash('sha256').update(data).digest().readUInt32BE(0) >>> 4);
const cookieOfPath = ({ sandbox, podPort, nodePort, zone }: ReplyPath): bigint =>
  OUR_COOKIE | (hashOf([sandbox, podPort, nodePort, zone].join()) << 28n);

const byte = (value: number): Buffer => Buffer.of(value);
const short = (value: number): Buffer => word(value).subarray(2);
const addressBytes = (family: Family, value: bigint): Buffer =>
  Buffer.from(
    BigInt.asUintN(bitsOf(family), value)
      .toString(16)
      .padStart(bitsOf(family) / 4, '0'),
    'hex',
  );

/** The numbers of fields are those of ovs-fields(7). */
const fields = {
  inPort: basic(0),
  etherType: basic(5),
  protocol: basic(10),
  logicalInPort: extended(14),
  fragment: extended(26),
  mark: extended(33),
  state: extended(105),
} as const;
const families = {
  ipv4: { etherType: 0x0800, source: basic(11), destination: basic(12), icmp: 1, icmpType: basic(19), unreachable: 3 },
  ipv6: { etherType: 0x86dd, source: basic(26), destination: basic(27), icmp: 58, icmpType: basic(29), unreachable: 1 },
} as const;
const protocols = {
  TCP: { number: 6, source: basic(13), destination: basic(14) },
  UDP: { number: 17, source: basic(15), destination: basic(16) },
  SCTP: { number: 132, source: basic(17), destination: basic(18) },
} as const;
/** `ct_state=+rpl+trk`. */
const isReply = field(fields.state, word(0x28), word(0x28));

/** An action or an instruction: type, length and body, padded to eight bytes. */
function element(type: number, ...body: readonly Buffer[]): Buffer {
  const content = Buffer.concat(body);
  const length = Math.ceil((4 + content.length) / 8) * 8;
  return Buffer.concat([short(type), short(length), content], length);
}

const setField = (name: number, value: number): Buffer => element(25, field(name, word(value)));
const extension = (subtype: number, ...body: readonly Buffer[]): Buffer =>
  element(0xffff, word(NICIRA), short(subtype), ...body);

/** `ct(commit,zone=…,table=…)`, or the same without `commit`. */
const track = (zone: number, commits: boolean): Buffer =>
  extension(35, short(commits ? 1 : 0), word(0), short(zone), byte(TRACKED_TABLE));

/** `ct_clear,set_field:1->reg14,resubmit(,0)`. The register keeps the packet from our flows, and OVN's first flow overwrites it. */
const continueInOvn = [extension(43), setField(fields.logicalInPort, 1), extension(14, short(0xfff8), byte(0))];

interface Flow {
  readonly table: number;
  readonly priority: number;
  readonly match: readonly Buffer[];
  readonly actions: readonly Buffer[];
}

/** For all tracked packets that are not replies. */
const unmarked: Flow = { table: TRACKED_TABLE, priority: 0, match: [], actions: continueInOvn };

function flowsOfPath(path: ReplyPath): readonly Flow[] {
  if (path.sockets.length === 0) return [];
  const fromPod = field(fields.inPort, word(path.podPort));
  const actions = [setField(fields.mark, REPLY_MARK), ...continueInOvn];
  return [
    { table: TRACKED_TABLE, priority: 1, match: [fromPod, isReply], actions },
    ...path.sockets.flatMap((socket) => flowsOfSocket(path, socket)),
  ];
}

/** Requests from the node create an entry in the zone. Packets of the pod only look for one. */
function flowsOfSocket({ podPort, nodePort, zone, joinCidrs }: ReplyPath, socket: ServedSocket): readonly Flow[] {
  const { family, value } = parseAddress(socket.address)!;
  const [ip, transport] = [families[family], protocols[socket.protocol]];
  const flow = (podIs: 'source' | 'destination', ...match: readonly Buffer[]): Flow => ({
    table: 0,
    priority: PRIORITY,
    match: [
      field(fields.inPort, word(podIs === 'source' ? podPort : nodePort)),
      field(fields.logicalInPort, word(0)),
      field(fields.etherType, short(ip.etherType)),
      field(ip[podIs], addressBytes(family, value)),
      ...match,
    ],
    actions: [track(zone, podIs === 'destination')],
  });
  const ends = ['destination', 'source'] as const;
  const byPort = ends.map((end) =>
    flow(end, field(fields.protocol, byte(transport.number)), field(transport[end], short(socket.port))),
  );
  // Such a connection can collide with one that OVN has translated from a ClusterIP. Only OVN's own commit resolves that.
  const leftToOvn = parseCidrs(joinCidrs)
    .filter((cidr) => cidr.family === family)
    .map(({ first, last }) => ({
      ...flow('destination', field(ip.source, addressBytes(family, first), addressBytes(family, ~(first ^ last)))),
      priority: PRIORITY + 1,
      actions: continueInOvn,
    }));
  if (socket.protocol !== 'UDP') return [...leftToOvn, ...byPort];
  return [
    ...leftToOvn,
    ...byPort,
    // Fragments have no ports until connection tracking has reassembled them.
    ...ends.map((end) => flow(end, field(fields.fragment, byte(1), byte(1)))),
    flow('source', field(fields.protocol, byte(ip.icmp)), field(ip.icmpType, byte(ip.unreachable))),
  ];
}

/** OFPT_FLOW_MOD (OpenFlow 1.3.5, 7.3.4.1) that adds a flow. Without a flow, it deletes the one that has the cookie. */
function flowMod(cookie: bigint, flow?: Flow): Buffer {
  const head = Buffer.alloc(40);
  head.writeBigUInt64BE(cookie, 0);
  head.writeBigUInt64BE(flow ? 0n : cookieMasks.exact, 8);
  head.writeUInt8(flow?.table ?? ALL_TABLES, 16);
  head.writeUInt8(flow ? 0 : 3, 17); // OFPFC_ADD, OFPFC_DELETE
  head.writeUInt16BE(flow?.priority ?? 0, 22);
  head.fill(0xff, 24, 36); // no buffered packet, any port, any group
  const applyActions = flow ? [element(4, word(0), ...flow.actions)] : [];
  return message(messageTypes.flowMod, Buffer.concat([head, paddedMatch(...(flow?.match ?? [])), ...applyActions]));
}

/** Asks for our flows. Open vSwitch reads only their two tables, however many flows OVN has in the others. */
export function replyFlowsRequest(): Buffer {
  const requests = [0, TRACKED_TABLE].map((table) => flowsRequest(table));
  for (const request of requests) {
    request.writeBigUInt64BE(OUR_COOKIE, 32);
    request.writeBigUInt64BE(cookieMasks.ours, 40);
  }
  return Buffer.concat(requests);
}

/**
 * The messages that lead to the wanted flows. In their order, no packet enters a table that lacks its flow.
 * @param replies to {@link replyFlowsRequest}
 */
export function replyFlowChanges(paths: readonly ReplyPath[], replies: readonly Buffer[]): readonly Buffer[] {
  const present = new Set(entriesOf(replies, multiparts.flows, 0).map((flow) => flow.readBigUInt64BE(24)));
  const listed = new Set(paths.map(cookieOfPath));
  const isKept = (cookie: bigint): boolean => listed.has(cookie & cookieMasks.path);
  const ofPaths = paths.flatMap((path) =>
    flowsOfPath(path).map((flow) => [cookieOfPath(path) | hashOf(flowMod(0n, flow)), flow] as const),
  );
  const isInUse = ofPaths.length > 0 || [...present].some(isKept);
  const wanted = new Map(isInUse ? [[OUR_COOKIE, unmarked], ...ofPaths] : []);
  return [
    ...[...wanted].filter(([cookie]) => !present.has(cookie)).map(([cookie, flow]) => flowMod(cookie, flow)),
    ...[...present].filter((cookie) => !wanted.has(cookie) && !isKept(cookie)).map((cookie) => flowMod(cookie)),
  ];
}
