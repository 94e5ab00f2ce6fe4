/**
 * How a TCP connection goes on after a policy has denied it for a while (docs/decisions/policies.md). OVN marks such a connection, and drops the
 * server's packets until it has allowed one of the client. A client that only listens sends none. The agent's flows drop these packets too, but show
 * them to the agent. It sends a keepalive in the place of each, and the policies judge the client's answer. Only OVN ever clears the mark.
 */

import { addFlow, halves, resubmit, sendToAgent, setField, subscriptionOf } from './agent-flows.ts';
import { basic, entriesOf, field, flowsRequest, multiparts, paddedMatch, word } from './flow-statistics.ts';
import { keepaliveFor } from './keepalive.ts';
import { message, messageTypes, packetOut } from './openflow.ts';
import { eachField, extended, readPacketIn } from './packet-ins.ts';

/** The priority at which ovn-northd(8) drops these replies, in the first table of ACLs of each pipeline. */
const OVN_PRIORITY = 65_532;

/** The flows end by themselves, so nothing has to remove them when the agent is gone. */
const LIFE_SECONDS = 3600;

/** The cookies of ovn-controller have 32 bits. */
const COOKIE = 0x5375_626e_0000_0000n;

/** Keeps these packets from ovn-controller, whose id is 0. */
const CONTROLLER_ID = 0x5375;

/** Limits the packets that reach ovs-vswitchd and the agent. ovn-controller counts its meters from 1. */
export const replyMeter = { id: 0x5375_626e, rate: 200, burst: 1000 } as const;

/** Enough for all headers. */
const SHOWN_BYTES = 256;

const ALL_TABLES = 0xff;

/** `ct_state=+trk+est+rpl` (ovs-fields(7)), and `ct_mark.blocked`. */
const blockedReply = [field(extended(105), word(0x2a), word(0x2a)), field(extended(107), word(1), word(1))] as const;

/** The logical switch, and the registers with OVN's flags, zones and ports (ovn-architecture(7)). */
const placeFields: ReadonlySet<number> = new Set([basic(2), ...[10, 11, 12, 13, 14, 15].map(extended)]);

/** Asks for the flows that drop blocked replies: OVN's, whose tables differ between its versions, and the agent's. */
export const blockingFlowsRequest = (): Buffer => flowsRequest(ALL_TABLES, ...blockedReply);

/**
 * The messages that put the agent's flows right, from the replies to {@link blockingFlowsRequest}.
 * @returns `undefined` if the bridge needs none, because it has dropped no such reply
 */
export function flowChanges(replies: readonly Buffer[]): readonly Buffer[] | undefined {
  const flows = entriesOf(replies, multiparts.flows, 0);
  const ours = flows.filter((flow) => flow.readBigUInt64BE(24) === COOKIE);
  const ovns = flows.filter((flow) => flow.readUInt16BE(12) === OVN_PRIORITY);
  if (ours.length === 0 && ovns.every((flow) => flow.readBigUInt64BE(32) === 0n)) return undefined;
  const tablesOf = (some: readonly Buffer[]) => [...new Set(some.map((flow) => flow.readUInt8(2)))];
  const tables = tablesOf(ovns);
  const wanted = tables.flatMap((table) => ['0800', '86dd'].map((etherType) => showingFlow(table, etherType)));
  const isRight = ours.length === wanted.length && tablesOf(ours).every((table) => tables.includes(table));
  return isRight ? [] : [...newMeter(), ...wanted];
}

/** OFPT_METER_MOD (OpenFlow 1.3.5, 7.3.4.4). Deleting the old meter deletes its flows. */
function newMeter(): readonly Buffer[] {
  const { id, rate, burst } = replyMeter;
  const dropBand = [halves(1, 16), word(rate), word(burst), word(0)];
  return [
    [halves(2, 0), word(id)], // OFPMC_DELETE
    [halves(0, 2 | 4), word(id), ...dropBand], // OFPMC_ADD, with OFPMF_PKTPS and OFPMF_BURST
  ].map((parts) => message(messageTypes.meterMod, Buffer.concat(parts)));
}

function showingFlow(table: number, etherType: string): Buffer {
  const flow = { cookie: COOKIE, table, priority: OVN_PRIORITY + 1, seconds: LIFE_SECONDS };
  const tcp = [field(basic(5), Buffer.from(etherType, 'hex')), field(basic(10), Buffer.of(6))];
  const meter = [halves(6, 8), word(replyMeter.id)]; // OFPIT_METER
  return addFlow(flow, paddedMatch(...tcp, ...blockedReply), ...meter, sendToAgent(CONTROLLER_ID, SHOWN_BYTES));
}

/** Asks for the packets of the agent's flows, and for no others. */
export const replySubscription = (): Buffer => subscriptionOf(CONTROLLER_ID);

/**
 * The message that sends a keepalive on from the table after the one that dropped a reply; `undefined` if the text shows no such reply.
 * Without OVN's hints in register 0, no ACL of that pipeline decides about it, and nothing is committed.
 */
export function keepaliveOut(text: Buffer): Buffer | undefined {
  const shown = readPacketIn(text);
  const keepalive = shown && keepaliveFor(shown.frame);
  if (!keepalive || shown.table === undefined) return undefined;
  const actions: Buffer[] = [];
  eachField(shown.metadata, (name, value) => {
    if (placeFields.has(name)) actions.push(setField(name, value));
  });
  actions.push(resubmit(shown.table + 1));
  return packetOut(keepalive, Buffer.concat(actions));
}
