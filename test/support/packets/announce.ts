// What keepalived sends: announcements of an address, and VRRP.
import type { Runner } from './traffic.ts';

const announcer = `
import socket, struct, sys
address = sys.argv[1]
link = socket.socket(socket.AF_PACKET, socket.SOCK_RAW)
link.bind(('eth0', 0))
mac = link.getsockname()[4]
if ':' in address:
    sender = socket.socket(socket.AF_INET6, socket.SOCK_RAW, socket.IPPROTO_ICMPV6)
    sender.setsockopt(socket.IPPROTO_IPV6, socket.IPV6_MULTICAST_HOPS, 255)
    sender.bind((address, 0))
    body = struct.pack('!BBHI', 136, 0, 0, 0x20000000) + socket.inet_pton(socket.AF_INET6, address) + bytes([2, 1]) + mac
    sender.sendto(body, ('ff02::1', 0, 0, socket.if_nametoindex('eth0')))
else:
    own, everybody = socket.inet_aton(address), bytes([255] * 6)
    link.send(everybody + mac + struct.pack('!HHHBBH', 0x806, 1, 0x800, 6, 4, 1) + mac + own + everybody + own)
`;

/** Announces an address of eth0 once, by gratuitous ARP or neighbour advertisement. */
export async function announce(from: Runner, address: string): Promise<void> {
  await from('/usr/bin/python3', ['-c', announcer, address]);
}

/** Adds addresses to eth0, or deletes them. */
export async function changeAddresses(
  from: Runner,
  change: 'add' | 'del',
  addresses: readonly string[],
): Promise<void> {
  for (const address of addresses)
    await from('ip', [
      'address',
      change,
      address,
      'dev',
      'eth0',
      ...(change === 'add' && address.includes(':') ? ['nodad'] : []),
    ]);
}

const vrrp = `
import select, socket, struct, sys, time
role, family, name = sys.argv[1:]
index = socket.if_nametoindex('eth0')
if family == 'ipv6':
    s, to = socket.socket(socket.AF_INET6, socket.SOCK_RAW, 112), ('ff02::12', 0, 0, index)
    s.setsockopt(socket.IPPROTO_IPV6, socket.IPV6_JOIN_GROUP, socket.inet_pton(socket.AF_INET6, to[0]) + struct.pack('I', index))
    s.setsockopt(socket.IPPROTO_IPV6, socket.IPV6_MULTICAST_HOPS, 255)
else:
    s, to = socket.socket(socket.AF_INET, socket.SOCK_RAW, 112), ('224.0.0.18', 0)
    group = socket.inet_aton(to[0]) + bytes(4) + struct.pack('i', index)
    s.setsockopt(socket.IPPROTO_IP, socket.IP_ADD_MEMBERSHIP, group)
    s.setsockopt(socket.IPPROTO_IP, socket.IP_MULTICAST_IF, group)
    s.setsockopt(socket.IPPROTO_IP, socket.IP_MULTICAST_TTL, 255)
end, heard = time.time() + 1.5, set()
while time.time() < end:
    if role == 'send':
        s.sendto(b'<' * 12 + name.encode(), to)
        time.sleep(0.05)
    elif select.select([s], [], [], 0.05)[0]:
        heard.add(s.recv(999).rsplit(b'<', 1)[-1].decode())
print(' '.join(sorted(heard)))
`;

/** The names of the senders whose packets to VRRP's group a listener gets, while all send for a moment. */
export async function vrrpHeard(
  listener: Runner,
  senders: Readonly<Record<string, Runner>>,
  family: 'ipv4' | 'ipv6',
): Promise<string> {
  const [heard] = await Promise.all([
    listener('/usr/bin/python3', ['-c', vrrp, 'listen', family, '']),
    ...Object.entries(senders).map(([name, from]) => from('/usr/bin/python3', ['-c', vrrp, 'send', family, name])),
  ]);
  return heard.stdout.trim();
}
