/**
 * Adds an entry to Open vSwitch's connection tracking. There is no command for that, so the agent lets the tracker see three packets of the
 * connection, which are not delivered anywhere (ovs-actions(7), "ct").
 */
import { bitsOf } from '../../net/address.ts';
import { equal } from '../../store/equal.ts';
import { halves, niciraAction, setField } from '../agent-flows.ts';
import { word } from '../flow-statistics.ts';
import { acknowledgementFrame } from '../keepalive.ts';
import { message, messageTypes, NICIRA, packetOut } from '../openflow.ts';
import { extended } from '../packet-ins.ts';
import { bytesOf, type MissingConnection, type SocketAddress, type TrackedConnection } from './entries.ts';

const TCP = 6;
const NXT_CT_FLUSH = 32;
const NXAST_CT = 35;
const NXAST_NAT = 36;
const COMMIT = 1;
const DNAT = 2;
const NO_RECIRCULATION = 0xff;
const natRanges = { ipv4: 1, ipv6: 4, port: 16 } as const;
const fields = { mark: extended(107), labels: extended(108) } as const;

/**
 * The real sequence numbers are unknown, and Linux checks no window on a connection whose handshake it has missed. But it compares a reset
 * with the last acknowledgement within the window, and needs one such acknowledgement to keep an idle entry for more than five minutes
 * (nf_conntrack_proto_tcp.c). Only the peer's packets are within the window, so every reset reaches the guest.
 */
const numbers = { sequence: 1, inWindow: 1, outOfWindow: 0x4000_0000 } as const;

/** The OpenFlow messages that put a connection into a zone. */
export function insertion({ connection, replaces }: MissingConnection, zone: number, isGuestClient: boolean): Buffer {
  const { client, destination, server, mark, labels } = connection;
  const track = (flags: number, ...actions: readonly Buffer[]): Buffer =>
    niciraAction(halves(NXAST_CT, flags), word(0), halves(zone, NO_RECIRCULATION << 8), word(0), ...actions);
  const commit = track(
    COMMIT,
    ...(equal(server, destination) ? [] : [dnatTo(server)]),
    setField(fields.mark, word(mark)),
    setField(fields.labels, bytesOf(labels, 16)),
  );
  const request = segment(client, destination, isGuestClient);
  return Buffer.concat([
    ...replaces.map((each) => deletion(each, zone)),
    packetOut(request, commit),
    packetOut(segment(server, client, !isGuestClient), track(0)),
    packetOut(request, track(0)),
  ]);
}

const addressBytes = ({ address }: SocketAddress): Buffer => bytesOf(address.value, bitsOf(address.family) / 8);

const dnatTo = (server: SocketAddress): Buffer =>
  niciraAction(
    halves(NXAST_NAT, 0),
    halves(DNAT, natRanges[server.address.family] | natRanges.port),
    addressBytes(server),
    halves(server.port, 0),
  );

function segment(from: SocketAddress, to: SocketAddress, isFromGuest: boolean): Buffer {
  const link = Buffer.alloc(14);
  link.writeUInt16BE(from.address.family === 'ipv4' ? 0x0800 : 0x86dd, 12);
  const acknowledged = isFromGuest ? numbers.outOfWindow : numbers.inWindow;
  const header = [halves(from.port, to.port), word(numbers.sequence), word(acknowledged), halves(0, 0xffff)];
  return acknowledgementFrame({ link, from: addressBytes(from), to: addressBytes(to) }, Buffer.concat(header));
}

/** NXT_CT_FLUSH for one entry, by its original direction (nicira-ext.h). */
function deletion({ client, destination }: TrackedConnection, zone: number): Buffer {
  const property = (type: number, value: Buffer): Buffer =>
    Buffer.concat([halves(type, 4 + value.length), value], Math.ceil((4 + value.length) / 8) * 8);
  const mapped = ({ address: { family, value } }: SocketAddress): Buffer =>
    bytesOf(family === 'ipv4' ? (0xffffn << 32n) | value : value, 16);
  const short = (value: number): Buffer => bytesOf(BigInt(value), 2);
  const values = [mapped(client), mapped(destination), short(client.port), short(destination.port)];
  const original = property(0, Buffer.concat([word(0), ...values.map((value, type) => property(type, value))]));
  const head = [NICIRA, NXT_CT_FLUSH, TCP << 24, 0].map(word);
  return message(messageTypes.experimenter, Buffer.concat([...head, original, property(2, short(zone))]));
}
