/**
 * The flows with which a TCP connection goes on after a policy has denied it for a while (docs/decisions/policies.md). OVN marks such a connection,
 * and drops the server's packets until it has allowed one of the client. A client that only listens sends none. These flows drop the server's
 * packet too, but clear the mark. So its next retransmission reaches the client, and the policies judge the client's acknowledgement anew.
 */
import { basic, entriesOf, field, flowsRequest, multiparts, paddedMatch, word } from './flow-statistics.ts';
import { message, messageTypes } from './openflow.ts';
import { extended } from './packet-ins.ts';

/** The priority at which ovn-northd(8) drops these replies, in the first table of ACLs of each pipeline. */
const OVN_PRIORITY = 65_532;

/** The flows end by themselves, so nothing has to remove them when the agent is gone. */
const LIFE_SECONDS = 3600;

/** The cookies of ovn-controller have 32 bits. */
export const retryCookie = 0x5375_626e_0000_0000n;

const ALL_TABLES = 0xff;
const conntrack = { state: extended(105), zone: extended(106), mark: extended(107) } as const;
/** `+trk+est+rpl` (ovs-fields(7)). */
const REPLY = 0x2a;
/** `ct_mark.blocked`. */
const BLOCKED = 1;

const blockedReply = [
  field(conntrack.state, word(REPLY), word(REPLY)),
  field(conntrack.mark, word(BLOCKED), word(BLOCKED)),
] as const;

const tcpOver = (etherType: string): readonly Buffer[] => [
  field(basic(5), Buffer.from(etherType, 'hex')),
  field(basic(10), Buffer.of(6)),
];
const [overIPv4, overIPv6] = [tcpOver('0800'), tcpOver('86dd')];

/** Asks for the agent's flows. */
export const retryFlowsRequest = (): Buffer => flowsRequest(ALL_TABLES, ...overIPv6, ...blockedReply);

/** Reads the replies to {@link retryFlowsRequest}. */
export const hasRetryFlows = (replies: readonly Buffer[]): boolean =>
  entriesOf(replies, multiparts.flows, 0).some((flow) => flow.readBigUInt64BE(24) === retryCookie);

/** Asks for OVN's flows that drop blocked replies. Their tables differ between its versions. */
export const blockingFlowsRequest = (): Buffer => flowsRequest(ALL_TABLES, ...blockedReply);

/** The messages that add the agent's flows, from the replies to {@link blockingFlowsRequest}. */
export function retryFlows(replies: readonly Buffer[]): readonly Buffer[] {
  const blocking = entriesOf(replies, multiparts.flows, 0).filter((flow) => flow.readUInt16BE(12) === OVN_PRIORITY);
  const tables = new Set(blocking.map((flow) => flow.readUInt8(2)));
  return [...tables].flatMap((table) => [retryFlow(table, overIPv4), retryFlow(table, overIPv6)]);
}

/** OFPT_FLOW_MOD (OpenFlow 1.3.5, 7.3.4.1) with OFPFC_ADD. */
function retryFlow(table: number, protocol: readonly Buffer[]): Buffer {
  const head = Buffer.alloc(40).fill(0xff, 24, 36); // no buffered packet, any port, any group
  head.writeBigUInt64BE(retryCookie, 0);
  head.writeUInt8(table, 16);
  head.writeUInt16BE(LIFE_SECONDS, 20);
  head.writeUInt16BE(OVN_PRIORITY + 1, 22);
  const action = unblocking();
  const applyActions = [word((4 << 16) | (8 + action.length)), word(0), action];
  return message(
    messageTypes.flowMod,
    Buffer.concat([head, paddedMatch(...protocol, ...blockedReply), ...applyActions]),
  );
}

/** `ct(commit, zone=ct_zone, exec(load:0->ct_mark[0]))` (ovs-actions(7)). */
function unblocking(): Buffer {
  const load = niciraAction(7, 24); // NXAST_REG_LOAD, by default of 0 into the lowest bit
  load.writeUInt32BE((conntrack.mark << 9) | 4, 12);
  const commit = niciraAction(35, 24 + load.length); // NXAST_CT
  commit.writeUInt16BE(1, 10); // NX_CT_F_COMMIT
  commit.writeUInt32BE((conntrack.zone << 9) | 2, 12);
  commit.writeUInt16BE(15, 16); // all 16 bits of the zone
  commit.writeUInt8(0xff, 18); // no further table
  load.copy(commit, 24);
  return commit;
}

function niciraAction(subtype: number, length: number): Buffer {
  const action = Buffer.alloc(length);
  action.writeUInt16BE(0xffff, 0); // OFPAT_EXPERIMENTER
  action.writeUInt16BE(length, 2);
  action.writeUInt32BE(0x2320, 4);
  action.writeUInt16BE(subtype, 8);
  return action;
}
