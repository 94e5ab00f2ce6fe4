// One UDP exchange between two network namespaces, in one process.
import type { TestNetns } from './netns.ts';

const script = `
import ctypes, json, os, socket as s, sys
o = json.loads(sys.argv[1])
family = s.AF_INET6 if ':' in o['to'] else s.AF_INET
s.setdefaulttimeout(0.5)
server = s.socket(family, s.SOCK_DGRAM)
server.bind(('' if o.get('isWildcard') else o['to'], o['port']))
assert ctypes.CDLL(None).setns(os.open(sys.argv[2], os.O_RDONLY), 0) == 0
client = s.socket(family, s.SOCK_DGRAM)
client.setsockopt(s.SOL_IP, s.IP_TRANSPARENT, 1)
client.bind((o.get('from', ''), o.get('sourcePort', 0)))
client.connect((o['to'], o['port']))
client.send(bytes.fromhex(o.get('payload', 'ff' * 16)))
outcome = 'lost'
try:
    data, sender = server.recvfrom(9999)
    outcome = 'arrived'
    if not o.get('isOneWay'):
        server.sendto(data, sender)
        if client.recv(9999) == data: outcome = 'answered'
except OSError: pass
print(outcome, end='')
`;

/** What the client sends. */
export interface Datagram {
  readonly to: string;
  readonly port: number;
  /** It need not be an address of the client. */
  readonly from?: string;
  readonly sourcePort?: number;
  /** In hexadecimal digits. */
  readonly payload?: string;
  /** Whether the server is bound to no address. */
  readonly isWildcard?: boolean;
  readonly isOneWay?: boolean;
}

/** Sends a datagram to an unconnected socket, which sends it back. Returns `lost`, `arrived` or `answered`. */
export const exchange = (client: TestNetns, server: TestNetns, datagram: Datagram): string =>
  server.exec('/usr/bin/python3', '-Sc', script, JSON.stringify(datagram), client.path);

export const sh = (netns: TestNetns, commands: string): string => netns.exec('sh', '-ec', commands);

/** The address of a host on a numbered link, in each family. */
export const hostOn = {
  ipv4: (link: number, host: number): string => `10.${link}.0.${host}`,
  ipv6: (link: number, host: number): string => `fd00:${link}::${host}`,
} as const;

/** Connects two namespaces, which become the hosts 1 and 2 of a numbered link. Both know each other's MAC, so no datagram waits for it. */
export function connect(link: number, ...ends: readonly [[TestNetns, string], [TestNetns, string]]): void {
  const [[first, name], [second, peer]] = ends;
  sh(first, `ip link add ${name} type veth peer name ${peer} netns ${second.name}`);
  for (const [index, [netns, device]] of ends.entries()) {
    const [own, other] = [1 + index, 2 - index];
    sh(
      netns,
      `ip link set lo up; ip link set ${device} address 02:00:00:00:00:0${own} up
      ip address add ${hostOn.ipv4(link, own)}/24 dev ${device}; ip address add ${hostOn.ipv6(link, own)}/64 dev ${device} nodad
      for each in ${hostOn.ipv4(link, other)} ${hostOn.ipv6(link, other)}; do ip neighbour add $each dev ${device} lladdr 02:00:00:00:00:0${other}; done`,
    );
  }
}
