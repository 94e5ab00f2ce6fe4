// A Geneve packet as OVN's nodes send it (ovn-architecture(7), "Tunnel Encapsulations"), made without Open vSwitch.
import assert from 'node:assert/strict';
import type { Bed } from '../bed/bed.ts';
import type { Runner } from './traffic.ts';

/** A UDP datagram for a pod, and the tunnel around it. All addresses are IPv4. */
export interface TunnelPacket {
  readonly outerSource: string;
  /** The tunnel address of the pod's node. */
  readonly node: string;
  /** 6081 when absent. */
  readonly udpPort?: number;
  /** The tunnel keys of the pod's switch and port. */
  readonly network: number;
  readonly port: number;
  readonly mac: string;
  readonly source: string;
  readonly target: string;
}

/** The row of a pod's port in OVN_Southbound. */
export async function bindingOf(bed: Bed, address: string) {
  const table = ['--format=csv', '--data=bare', '--no-headings', '--columns=_uuid,datapath,tunnel_key,mac'];
  const rows = (await bed.sbctl(...table, 'list', 'Port_Binding')).split('\n');
  const row = rows.find((each) => each.split(/[ ,"]/).includes(address)) ?? assert.fail(rows.join('\n'));
  const [uuid = '', datapath = '', port, mac = ''] = row.split(/[ ,"]+/);
  const network = Number(await bed.sbctl('get', 'Datapath_Binding', datapath, 'tunnel_key'));
  return { uuid, network, port: Number(port), mac };
}

export async function sendThroughTunnel(from: Runner, packet: TunnelPacket): Promise<void> {
  await from('/usr/bin/python3', ['-S', '-c', program, JSON.stringify(packet)]);
}

const program = `
import json, socket, struct, sys
p = json.loads(sys.argv[1])
udp = struct.pack('!HHHH', 4711, 9, 8, 0)
header = struct.pack('!BBHHHBBH', 0x45, 0, 28, 1, 0, 64, 17, 0) + socket.inet_aton(p['source']) + socket.inet_aton(p['target'])
header = header[:10] + struct.pack('!H', -sum(struct.unpack('!10H', header)) % 0xffff) + header[12:]
frame = bytes.fromhex(p['mac'].replace(':', '') + '020000000001' + '0800') + header + udp
geneve = struct.pack('!BBHIHBBHH', 2, 0x40, 0x6558, p['network'] << 8, 0x0102, 0x80, 1, 0x7fff, p['port'])
s = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
s.setsockopt(socket.SOL_IP, socket.IP_TRANSPARENT, 1)
s.bind((p['outerSource'], 0))
s.sendto(geneve + frame, (p['node'], p.get('udpPort', 6081)))
`;
