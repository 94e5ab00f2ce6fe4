/**
 * Ethernet addresses that follow from IP addresses: no state, and unique where the IP addresses are.
 * `0a:58` and `0a:59` are locally administered unicast prefixes (IEEE 802 bit 1 of the first octet).
 */
import { createHash } from 'node:crypto';
import { type Address, formatAddress, parseAddress } from './address.ts';

/** The MAC of a port whose (first) address this is: `0a:58` + the four IPv4 octets, or `0a:59` + 32 bits of a hash of the IPv6 address. */
export function macOf(address: Address): string {
  if (address.family === 'ipv4') return `0a:58:${octets(Number(address.value))}`;
  const digest = createHash('sha256').update(formatAddress(address)).digest();
  return `0a:59:${octets(digest.readUInt32BE(0))}`;
}

function octets(value: number): string {
  return [24, 16, 8, 0].map((shift) => ((value >>> shift) & 255).toString(16).padStart(2, '0')).join(':');
}

/** The link-local IPv6 address that follows from a MAC (RFC 4291, appendix A). */
export function linkLocalOf(mac: string): string {
  const [a = 0, b = 0, c = 0, d = 0, e = 0, f = 0] = mac.split(':').map((octet) => Number.parseInt(octet, 16));
  const groups = [
    [a ^ 2, b],
    [c, 0xff],
    [0xfe, d],
    [e, f],
  ].map(([high = 0, low = 0]) => (high * 256 + low).toString(16));
  return formatAddress(parseAddress(`fe80::${groups.join(':')}`)!);
}

/** A MAC in any notation that Go's ParseMAC reads, in lower case with colons; `undefined` if no interface can have it. */
export function unicastMac(text: string): string | undefined {
  const digits = text.toLowerCase().replace(/[-:.]/g, '');
  if (!/^[0-9a-f][02468ace][0-9a-f]{10}$/.test(digits) || /^0+$/.test(digits)) return undefined;
  return digits.replace(/..(?!$)/g, '$&:');
}
