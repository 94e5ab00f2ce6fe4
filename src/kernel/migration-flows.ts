/** The OpenFlow messages and the nftables rule that hand a port over from the old pod of a migrating virtual machine to its new pod. */
import { addFlow, resubmit } from './agent-flows.ts';
import { basic, field, paddedMatch, word } from './flow-statistics.ts';
import { packetOut } from './openflow.ts';
import { extended } from './packet-ins.ts';

/** The flows expire after this time, so a cancelled migration or a stopped agent leaves nothing behind. */
export const DROP_SECONDS = 3;

const drop = (port: number, ...fields: readonly Buffer[]): Buffer =>
  addFlow(
    { cookie: 0x5375_626e_0000_0002n, table: 0, priority: 2000, seconds: DROP_SECONDS },
    paddedMatch(field(basic(0), word(port)), ...fields),
  );

/** Drops everything that an OpenFlow port sends. */
export const dropAll = (port: number): Buffer => drop(port);

/** Drops resets without ACK, with which Linux answers a segment that has no socket. A refused or aborted connection has a reset with ACK. */
export function dropStrayResets(port: number): Buffer {
  const [etherType, protocol, tcpFlags] = [basic(5), basic(10), extended(34)];
  const reset = [field(protocol, Buffer.of(6)), field(tcpFlags, Buffer.of(0, 4))];
  return Buffer.concat(
    ['0800', '86dd'].map((type) => drop(port, field(etherType, Buffer.from(type, 'hex')), ...reset)),
  );
}

const refusalTable = 'table inet subnetes-migration';

export const removeRefusalTable = `add ${refusalTable}\ndelete ${refusalTable}\n`;

/**
 * An nft script for a pod, which drops the resets with which its kernel refuses connections. Only their sequence number 0 tells them from the
 * resets of aborted connections (RFC 9293, 3.10.7.1), and OpenFlow cannot match that number. The rule expires like the flows.
 */
export const dropRefusals = `${removeRefusalTable}${refusalTable} {
  set active { type inet_proto; flags timeout; elements = { 6 timeout ${DROP_SECONDS}s }; }
  chain output {
    type filter hook output priority 0;
    oifname != "lo" tcp flags == rst | ack tcp sequence 0 meta l4proto @active drop
  }
}
`;

/** Sends a broadcast with a RARP request (RFC 903) from an OpenFlow port, as QEMU does. OVN then unblocks the port. */
export function announcement(port: number, mac: string): Buffer {
  const own = mac.replaceAll(':', '');
  const noAddress = '00000000';
  const parts = ['ffffffffffff', own, '8035', '0001080006040003', own, noAddress, own, noAddress];
  return packetOut(Buffer.from(parts.join(''), 'hex'), resubmit(0, port));
}
