/**
 * A node that forwards with DPDK, and dpdk-testpmd in a pod that answers pings through a vhost-user socket. The demo has no bundled Open vSwitch,
 * so no YAML lies beside this: `node --import tsx examples/dpdk/main.ts | kubectl apply -f -`
 */
import { ApiObject, App, Chart } from 'cdk8s';
import { IP, NetworkAttachment, NodeNetwork, Subnet, Vpc } from 'subnetes/constructs';
import { namespace, onlyNamespace, pod } from '../workload.ts';

const app = new App();
const chart = new Chart(app, 'dpdk');
const mac = '0a:58:0a:4d:00:0a';

new NodeNetwork(chart, 'n1', { spec: { dpdk: { cores: [1], maxSleepMicroseconds: 100 } } });

namespace(chart, 'packets');
const vpc = new Vpc(chart, 'packets');
new Subnet(chart, 'packets-pods', {
  spec: { vpc, cidrs: ['10.76.0.0/24'], namespaceSelector: onlyNamespace('packets') },
});
const subnet = new Subnet(chart, 'packets-fast', {
  spec: { vpc, cidrs: ['10.77.0.0/24'], allowedNamespaces: { from: 'Selector', selector: onlyNamespace('packets') } },
});
new NetworkAttachment(chart, 'fast', {
  metadata: { namespace: 'packets' },
  spec: {
    podSelector: { matchLabels: { app: 'echo' } },
    interface: 'net1',
    subnet,
    device: { vhostUser: { volume: 'sockets' } },
  },
});
// The program must know its addresses.
new IP(chart, 'echo-fast', {
  metadata: { namespace: 'packets' },
  spec: { subnet, interface: 'net1', mac, addresses: ['10.77.0.10'], target: { kind: 'Pod', name: 'echo' } },
});

const testpmd = [
  ...['dpdk-testpmd', '--no-huge', '-m', '128', '--no-pci', '--no-shconf', '--lcores', '0@0,1@0'],
  `--vdev=virtio_user0,path=/sockets/net1.sock,server=1,mac=${mac}`,
  ...['--', '--total-num-mbufs=8192', '--stats-period=60', '--forward-mode=icmpecho'],
];
new ApiObject(chart, 'echo', {
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'echo', namespace: 'packets', labels: { app: 'echo' } },
  spec: {
    nodeName: 'n1',
    containers: [
      {
        name: 'main',
        image: 'registry.example/testpmd',
        // A container that was killed leaves its socket, and DPDK does not start then.
        command: ['sh', '-c', `rm -f /sockets/net1.sock; exec ${testpmd.join(' ')}`],
        volumeMounts: [{ name: 'sockets', mountPath: '/sockets' }],
      },
    ],
    volumes: [{ name: 'sockets', emptyDir: {} }],
  },
});
pod(chart, 'client', { namespace: 'packets', node: 'n2' });

process.stdout.write(app.synthYaml());
