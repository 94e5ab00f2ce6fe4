// A connection whose client only listens goes on when a policy allows it again.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { retryCookie } from '../../../src/kernel/blocked-replies.ts';
import type { Cluster, RunningPod } from '../../support/bed/cluster.ts';
import { Daemon } from '../../support/bed/processes.ts';
import { borrowCluster, returnCluster } from '../../support/bed/shared-cluster.ts';
import { endpointSlices, service } from '../../support/expect/objects.ts';
import { inForce, networkPolicy } from '../../support/expect/policies.ts';
import { eventually, fetchTcp } from '../../support/packets/traffic.ts';

/** Sends each client a byte, ten times a second. */
const talk = `
import socket, sys, time
server = socket.create_server(("::", 8081), family=socket.AF_INET6, dualstack_ipv6=True)
print("ready", flush=True)
clients = [server.accept()[0] for _ in range(int(sys.argv[1]))]
while True:
    for client in clients: client.send(b"x")
    time.sleep(0.1)`;

/** Prints the address from which it has heard something. */
const listen = `
import select, socket, sys
servers = {socket.create_connection((address, 8081)): address for address in sys.argv[1:]}
print("ready", flush=True)
while True:
    for server in select.select(servers, [], [])[0]:
        assert server.recv(9999)
        print(servers[server], flush=True)`;

describe('a client that only listens', function () {
  this.timeout(180_000);
  let cluster: Cluster;
  let server: RunningPod;
  let client: RunningPod;
  let addresses: readonly string[];
  const programs: Daemon[] = [];

  async function start({ name, netns }: RunningPod, ...program: readonly string[]): Promise<Daemon> {
    const command = ['/usr/bin/python3', '-S', '-c', ...program];
    const ready = { kind: 'line', pattern: /^ready/ } as const;
    programs.push(
      await Daemon.start({ name: `${name}-${programs.length}`, manifest: cluster.bed.manifest, netns, command, ready }),
    );
    return programs.at(-1)!;
  }

  /** Waits until the server has sent the same segment several times on each connection. */
  const retransmitted = (times: number) =>
    eventually(`${times} retransmissions`, 30, async () => {
      const { stdout } = await server.from('ss', ['-tin', 'state', 'established', 'sport = 8081']);
      return (
        [...stdout.matchAll(/backoff:(\d+)/g)].filter(([, count]) => Number(count) >= times).length === addresses.length
      );
    });

  before(async () => {
    cluster = await borrowCluster();
    [server, client] = await Promise.all([
      cluster.runPod('talker', { node: 'n1' }),
      cluster.runPod('listener', { node: 'n2' }),
    ]);
    const ports = [8080, 8081].map((port) => ({ name: `p${port}`, port }));
    await cluster.apply(service('talker', 'default', ports), ...endpointSlices('talker', 'default', ports, [server]));
    await cluster.serve(server, 8080);
    const clusterIPs = await cluster.kubectl('get', 'service/talker', '-o', 'jsonpath={.spec.clusterIPs[*]}');
    addresses = [...server.addresses, ...clusterIPs.split(' ')];
    for (const address of addresses)
      await eventually(`${address} answers`, 20, () => fetchTcp(client.from, address, 8080, 1));
    for (const node of cluster.bed.nodes)
      await eventually(`the agent of ${node.name} has added its flows`, 30, async () => {
        const { stdout } = await node.exec('ovs-ofctl', [
          '-O',
          'OpenFlow15',
          'dump-aggregate',
          'br-int',
          `cookie=${retryCookie}/-1`,
        ]);
        return /flow_count=4\b/.test(stdout);
      });
  });

  afterEach(() => Promise.all(programs.map((program) => program.stop())));
  after(returnCluster);

  for (const [type, rules] of [
    ['Ingress', 'ingress'],
    ['Egress', 'egress'],
  ] as const)
    it(`hears nothing while its ${rules} is denied, and goes on afterwards`, async () => {
      await start(server, talk, String(addresses.length));
      const { logFile } = await start(client, listen, ...addresses);
      const heard = (): readonly string[] => readFileSync(logFile, 'utf8').trimEnd().split('\n');
      const hearsAll = (since: number) =>
        eventually('all connections carry data', 60, async () => {
          const lines = heard().slice(since);
          return addresses.every((address) => lines.filter((line) => line === address).length > 5);
        });
      const setPolicy = (allowed: readonly object[]) =>
        cluster.apply(networkPolicy('default', 'rule', { podSelector: {}, policyTypes: [type], [rules]: allowed }));
      await hearsAll(0);
      await setPolicy([]);
      // The first retransmissions may bring what was on its way when the policy came.
      await retransmitted(3);
      const { length } = heard();
      await retransmitted(5);
      assert.equal(heard().length, length);
      await setPolicy([{}]);
      await inForce(cluster, 'default');
      await hearsAll(length);
    });
});
