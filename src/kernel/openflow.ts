/** Messages of OpenFlow 1.3, as far as the agent needs them: for flows in table 0 that drop router advertisements, and for frames to send. */

/** Types of messages (OpenFlow 1.3.5, 7.1). */
export const messageTypes = {
  hello: 0,
  error: 1,
  echoRequest: 2,
  echoReply: 3,
  experimenter: 4,
  packetOut: 13,
  flowMod: 14,
  multipartRequest: 18,
  multipartReply: 19,
  barrierRequest: 20,
  barrierReply: 21,
  meterMod: 29,
} as const;

/** The experimenter of Open vSwitch's extensions. */
export const NICIRA = 0x2320;

/** Above the flow with which a bridge forwards everything. */
const PRIORITY = 100;
const ANY = 0xffffffff;

/** A message with its header. */
export function message(type: number, body: Buffer = Buffer.alloc(0)): Buffer {
  const header = Buffer.alloc(8);
  header.writeUInt8(4, 0); // OpenFlow 1.3
  header.writeUInt8(type, 1);
  header.writeUInt16BE(8 + body.length, 2);
  header.writeUInt32BE(1, 4);
  return Buffer.concat([header, body]);
}

/** OFPT_FLOW_MOD (7.3.4.1) that adds or deletes the flow of one port. Without instructions it drops. */
export function flowMod(command: 'add' | 'delete', port: number): Buffer {
  const head = Buffer.alloc(40);
  head.writeUInt8(command === 'add' ? 0 : 4, 17); // OFPFC_ADD, OFPFC_DELETE_STRICT
  head.writeUInt16BE(PRIORITY, 22);
  for (const offset of [24, 28, 32]) head.writeUInt32BE(ANY, offset); // no buffered packet, any port, any group
  return message(messageTypes.flowMod, Buffer.concat([head, matchOf(port)]));
}

/** OFPAT_OUTPUT to OFPP_NORMAL. */
const switchNormally = Buffer.from('00000010fffffffa0000000000000000', 'hex');

/** OFPT_PACKET_OUT (7.3.7). */
export function packetOut(frame: Buffer, actions: Buffer = switchNormally): Buffer {
  const head = Buffer.alloc(16);
  head.writeUInt32BE(0xffffffff, 0); // no buffered packet
  head.writeUInt32BE(0xfffffffd, 4); // from OFPP_CONTROLLER
  head.writeUInt16BE(actions.length, 8);
  return message(messageTypes.packetOut, Buffer.concat([head, actions, frame]));
}

/** OFPMP_FLOW (7.3.5.2) for all flows that match router advertisements. */
export function flowRequest(): Buffer {
  const head = Buffer.alloc(40);
  head.writeUInt16BE(1, 0);
  for (const offset of [12, 16]) head.writeUInt32BE(ANY, offset); // any port, any group
  return message(messageTypes.multipartRequest, Buffer.concat([head, matchOf(undefined)]));
}

/** The ports that have the agent's flow, from the replies to {@link flowRequest}. */
export function guardedPorts(replies: readonly Buffer[]): readonly number[] {
  const ports: number[] = [];
  for (const reply of replies.filter((each) => each.readUInt8(1) === messageTypes.multipartReply)) {
    for (let at = 16; at < reply.length; at += Math.max(56, reply.readUInt16BE(at))) {
      // 48 bytes of counters, the match, and then the instructions. Open vSwitch writes the port first.
      const rest = reply.subarray(at + 48, at + reply.readUInt16BE(at));
      const port = rest.length >= 12 ? rest.readUInt32BE(8) : 0;
      if (reply.readUInt16BE(at + 12) === PRIORITY && rest.equals(matchOf(port))) ports.push(port);
    }
  }
  return ports;
}

/** OXM fields (7.2.3.7), each after those that it depends on: in_port, eth_type, ip_proto, icmpv6_type. */
function matchOf(port: number | undefined): Buffer {
  const fields = Buffer.concat([
    ...(port === undefined ? [] : [field(0, 4, port)]),
    field(5, 2, 0x86dd), // IPv6
    field(10, 1, 58), // ICMPv6
    field(29, 1, 134), // router advertisement
  ]);
  const match = Buffer.alloc(Math.ceil((4 + fields.length) / 8) * 8);
  match.writeUInt16BE(1, 0); // OFPMT_OXM
  match.writeUInt16BE(4 + fields.length, 2);
  fields.copy(match, 4);
  return match;
}

function field(number: number, size: 1 | 2 | 4, value: number): Buffer {
  const result = Buffer.alloc(4 + size);
  result.writeUInt16BE(0x8000, 0); // OFPXMC_OPENFLOW_BASIC
  result.writeUInt8(number << 1, 2);
  result.writeUInt8(size, 3);
  result.writeUIntBE(value, 4, size);
  return result;
}
