// "subnetes install" on nodes that are made to match those of kind, by its sources: images/base for the node, pkg/cluster for its container.
import assert from 'node:assert/strict';
import { stat, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { stringify } from 'yaml';
import { corednsBinary } from '../../../../tools/coredns/build.ts';
import type { BedNode } from '../../../support/bed/bed-node.ts';
import { bundledImages } from '../../../support/bed/bundled.ts';
import { centralAddress } from '../../../support/bed/central.ts';
import { Cluster } from '../../../support/bed/cluster.ts';
import { kernelDatapath } from '../../../support/bed/datapath.ts';
import { removePlugins } from '../../../support/bed/installed.ts';
import { Daemon } from '../../../support/bed/processes.ts';
import { runSubnetes } from '../../../support/bed/subnetes.ts';
import { hostFolder } from '../../../support/guest/on-host.ts';
import { probeRarely } from '../../../support/guest/rare-probes.ts';
import { eventually } from '../../../support/packets/traffic.ts';

/** kind names the API server by its container. This name is in the certificate of the bed's server. */
const controlPlane = 'kubernetes';
/** Docker's host: the nodes' router, and the address at which they ask for names. */
const host = centralAddress.ipv4;
const resolverPort = 40_053;

/** Docker answers names on each container's loopback. kind leads questions to the host's address there, also those of pods. */
const resolverRules = `table ip nat {
  chain DOCKER_OUTPUT { meta l4proto { tcp, udp } th dport 53 dnat to 127.0.0.11:${resolverPort}; }
  chain DOCKER_POSTROUTING { ip saddr 127.0.0.11 meta l4proto { tcp, udp } th sport ${resolverPort} snat to ${host}:53; }
  chain PREROUTING { type nat hook prerouting priority -100; ip daddr ${host} jump DOCKER_OUTPUT; }
  chain OUTPUT { type nat hook output priority -100; ip daddr ${host} jump DOCKER_OUTPUT; }
  chain POSTROUTING { type nat hook postrouting priority 100; ip daddr ${host} jump DOCKER_POSTROUTING; }
}
`;

describe('subnetes install on nodes like those of kind', function () {
  this.timeout(420_000);
  let cluster: Cluster;

  async function makeLikeKind(node: BedNode): Promise<void> {
    const { machine = assert.fail('no machine'), netns, directory, name } = node;
    const corefile = join(directory, 'Corefile');
    await writeFile(corefile, `.:${resolverPort} {\n hosts {\n ${centralAddress.ipv4} ${controlPlane}\n }\n}\n`);
    const command = [await corednsBinary(), '-conf', corefile];
    const ready = { kind: 'line', pattern: /^CoreDNS-/ } as const;
    await Daemon.start({ name: `resolver-${name}`, manifest: cluster.bed.manifest, netns, command, ready });
    await machine.exec('nft', ['-f', '-'], { input: resolverRules });
    await machine.exec('sysctl', ['-qw', 'net.ipv4.conf.all.route_localnet=1']);
    await machine.exec('ip', ['route', 'replace', 'default', 'via', host]);
    // The file that the kubelet gives to pods in the node's network, and to CoreDNS.
    await writeFile(join(directory, 'resolv.conf'), `nameserver ${host}\noptions ndots:0\n`);
    const { stdout: device } = await machine.exec('stat', ['-c', '%d', '/sys']);
    assert.notEqual(Number(device), (await stat('/sys')).dev, "the node's /sys is not that of this machine");
    await machine.exec('mount', ['--options-source=disable', '-o', 'remount,ro', 'sysfs', '/sys']);
    const spec = { providerID: `kind://docker/subnetes/${name}` };
    await cluster.kubectl('patch', 'node', name, '--type', 'merge', '-p', JSON.stringify({ spec }));
  }

  before(async () => {
    cluster = await Cluster.bare({ kubelets: true, openVSwitch: false, preloaded: bundledImages });
    await removePlugins(cluster.bed);
    if (hostFolder !== undefined) await probeRarely(cluster.bed);
    for (const node of cluster.bed.nodes) await makeLikeKind(node);
    await cluster.kubectl('label', 'node', 'n1', 'node-role.kubernetes.io/control-plane=');
    await cluster.kubectl('taint', 'node', 'n1', 'node-role.kubernetes.io/control-plane:NoSchedule');
    const networking = { podSubnet: '10.244.0.0/16', serviceSubnet: '10.96.0.0/16' };
    const data = { ClusterConfiguration: stringify({ controlPlaneEndpoint: `${controlPlane}:6443`, networking }) };
    const metadata = { name: 'kubeadm-config', namespace: 'kube-system' };
    await cluster.apply({ apiVersion: 'v1', kind: 'ConfigMap', metadata, data });
  });
  after(() => cluster?.down());

  it("finds the API server by Docker's resolver, and pods reach each other", async () => {
    const datapath = kernelDatapath ? [] : ['--datapath', 'userspace'];
    const { code, stderr } = await runSubnetes(cluster.bed.kube.kubeconfig, ['install', ...datapath]);
    assert.equal(code, 0, stderr);
    assert.match(stderr, /\bkind\b/);
    assert.match(stderr, /reached each other and a Service/);
    const inAgent = ['exec', '-n', 'subnetes-system', 'daemonset/agent', '--'];
    const server = await cluster.kubectl(...inAgent, 'node', '-p', 'process.env.KUBERNETES_SERVICE_HOST');
    assert.equal(server.trim(), controlPlane);
  });

  it("lets a pod ask Docker's resolver, as CoreDNS does", async () => {
    const pod = await cluster.runPod('asks', { node: 'n2' });
    for (const transport of ['+notcp', '+tcp'])
      await eventually(`the resolver answers ${transport}`, 30, async () => {
        const question = ['+short', '+tries=1', transport, `@${host}`, `${controlPlane}.`];
        const answer = await pod.from('dig', question).catch(() => undefined);
        return answer?.stdout.trim() === centralAddress.ipv4;
      });
  });
});
