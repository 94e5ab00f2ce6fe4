/**
 * Example 20: a pod as a router, a public virtual IP, rates at the Gateway, and a network without managed addresses.
 * Prints the YAML that is committed beside it: `node --import tsx examples/20-private-cloud/main.ts | kubectl apply -f -`
 */
import { App, Chart } from 'cdk8s';
import { Gateway, IP, NetworkAttachment, ProviderNetwork, Subnet, Vpc } from 'subnetes/constructs';
import { onlyNamespace, pod, tenantNamespace } from '../workload.ts';

const app = new App();
const chart = new Chart(app, 'private-cloud');
const metadata = { namespace: 'branch' };
const namespaceSelector = onlyNamespace('branch');
const allowedNamespaces = { from: 'Selector', selector: namespaceSelector } as const;

tenantNamespace(chart, 'branch');

// The same as in example 5.
const providerNetwork = new ProviderNetwork(chart, 'campus', { spec: { uplinks: [{ interface: 'eth1' }] } });
const external = new Subnet(chart, 'campus-220', {
  spec: {
    type: 'External',
    physical: { providerNetwork, vlan: 220 },
    cidrs: ['198.18.220.0/24'],
    gateways: ['198.18.220.1'],
    allowedNamespaces,
  },
});

// The pod that holds the virtual IP forwards for the network behind it, as a VPN does.
const vpc = new Vpc(chart, 'branch', {
  spec: {
    staticRoutes: [{ name: 'vpn', destination: '192.168.7.0/24', nextHops: ['10.220.0.100'], forwarding: true }],
  },
});
const subnet = new Subnet(chart, 'branch-floor', {
  spec: { vpc, cidrs: ['10.220.0.0/24'], namespaceSelector, virtualIPs: { namespaceSelector } },
});
new IP(chart, 'router', {
  metadata,
  spec: { subnet, addresses: ['10.220.0.100'], virtual: { podSelector: { matchLabels: { app: 'router' } } } },
});

new Gateway(chart, 'branch-edge', { spec: { vpc, external: { subnet: external }, qos: { egress: { rate: '100M' } } } });
new IP(chart, 'router-outside', {
  metadata,
  spec: {
    subnet: external,
    floating: true,
    addresses: ['198.18.220.50'],
    target: { kind: 'IP', name: 'router' },
    qos: { egress: { rate: '10M' } },
  },
});

// The pods choose their addresses on net1 themselves.
const wire = new Subnet(chart, 'branch-wire', { spec: { type: 'Unmanaged', allowedNamespaces } });
new NetworkAttachment(chart, 'wire', { metadata, spec: { podSelector: {}, interface: 'net1', subnet: wire } });

const addresses = (...all: readonly string[]): string => all.map((each) => `ip address replace ${each}`).join(' && ');
pod(chart, 'router-0', {
  ...metadata,
  node: 'n1',
  labels: { app: 'router' },
  setup: addresses('10.220.0.100 dev eth0', '192.168.7.1 dev lo', '172.20.0.1/24 dev net1'),
});
pod(chart, 'desk-0', { ...metadata, node: 'n2', setup: addresses('172.20.0.2/24 dev net1') });

process.stdout.write(app.synthYaml());
