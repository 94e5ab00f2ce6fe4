/** Parts of OpenFlow messages for the flows that the agent adds to OVN's bridge, and that hand packets to the agent. */
import { field, word } from './flow-statistics.ts';
import { message, messageTypes, NICIRA } from './openflow.ts';
import { subscription } from './packet-ins.ts';

/** Two numbers of 16 bits. */
export const halves = (high: number, low: number): Buffer => word(high * 0x1_0000 + low);

/** A type, a length and the parts, padded to 8 bytes. The length of an action includes the padding. */
function action(type: number, ...parts: readonly Buffer[]): Buffer {
  const body = Buffer.concat(parts);
  const length = Math.ceil((4 + body.length) / 8) * 8;
  return Buffer.concat([halves(type, length), body], length);
}

/** An action of Open vSwitch's extensions. The first part begins with its subtype. */
export const niciraAction = (...parts: readonly Buffer[]): Buffer => action(0xffff, word(NICIRA), ...parts);

/** OFPAT_SET_FIELD. */
export const setField = (name: number, value: Buffer): Buffer => action(25, field(name, value));

/** NXAST_RESUBMIT_TABLE: looks the packet up in a table as if it came from a port, by default from its own (OFPP_IN_PORT). */
export const resubmit = (table: number, port = 0xfff8): Buffer => niciraAction(halves(14, port), Buffer.of(table));

/** OFPAT_OUTPUT. */
export const output = (port: number): Buffer => action(0, word(port), word(0));

/** The instruction that sends a packet's first bytes to the clients with this id. ovn-controller has the id 0. */
export function sendToAgent(controllerId: number, bytes: number): Buffer {
  const send = niciraAction(halves(20, bytes), halves(controllerId, 1 << 8)); // NXAST_CONTROLLER, OFPR_ACTION
  return Buffer.concat([halves(4, 8 + send.length), word(0), send]); // OFPIT_APPLY_ACTIONS
}

/** Asks for the packets that are sent to an id, and for no others (NXT_SET_CONTROLLER_ID). */
export const subscriptionOf = (controllerId: number): Buffer =>
  Buffer.concat([
    message(messageTypes.experimenter, Buffer.concat([NICIRA, 20, 0, controllerId].map(word))),
    subscription(),
  ]);

/** A flow that expires, so that nothing has to remove it when the agent is gone. */
export interface ExpiringFlow {
  readonly cookie: bigint;
  readonly table: number;
  readonly priority: number;
  readonly seconds: number;
}

/** OFPT_FLOW_MOD (OpenFlow 1.3.5, 7.3.4.1) with OFPFC_ADD. */
export function addFlow(
  { cookie, table, priority, seconds }: ExpiringFlow,
  match: Buffer,
  ...instructions: readonly Buffer[]
): Buffer {
  const head = Buffer.alloc(40).fill(0xff, 24, 36); // no buffered packet, any port, any group
  head.writeBigUInt64BE(cookie, 0);
  head.writeUInt8(table, 16);
  head.writeUInt16BE(seconds, 20);
  head.writeUInt16BE(priority, 22);
  return message(messageTypes.flowMod, Buffer.concat([head, match, ...instructions]));
}
