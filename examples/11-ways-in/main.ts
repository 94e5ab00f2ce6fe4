/**
 * Example 11: ways into a private Vpc, for a host on a physical network: a floating address of one pod, and a Service.
 * Prints the YAML that is committed beside it: `node --import tsx examples/11-ways-in/main.ts | kubectl apply -f -`
 */
import { ApiObject, App, Chart } from 'cdk8s';
import { Gateway, IP, LoadBalancerIPPool, ProviderNetwork, Subnet, Vpc } from 'subnetes/constructs';
import { onlyNamespace, pod, tenantNamespace } from '../workload.ts';

const app = new App();
const chart = new Chart(app, 'ways-in');

tenantNamespace(chart, 'store');

// The same as in example 5.
const providerNetwork = new ProviderNetwork(chart, 'campus', { spec: { uplinks: [{ interface: 'eth1' }] } });

// Namespace store may have three addresses here.
const external = new Subnet(chart, 'campus-200', {
  spec: {
    type: 'External',
    physical: { providerNetwork, vlan: 200 },
    cidrs: ['198.18.0.0/24', '2001:db8:18::/64'],
    gateways: ['198.18.0.1', '2001:db8:18::1'],
    allowedNamespaces: { from: 'Selector', selector: onlyNamespace('store') },
    limits: { addressesPerNamespace: 3 },
  },
});

const vpc = new Vpc(chart, 'store');
new Gateway(chart, 'store-edge', {
  spec: { vpc, external: { subnet: external, addresses: ['198.18.0.10', '2001:db8:18::10'] } },
});
// Its pods don't leave the Vpc, except db-0.
new Subnet(chart, 'store-floor', {
  spec: { vpc, cidrs: ['10.11.0.0/24', 'fd00:10:11::/64'], namespaceSelector: onlyNamespace('store') },
});

new IP(chart, 'db-outside', {
  metadata: { namespace: 'store' },
  spec: {
    subnet: external,
    floating: true,
    addresses: ['198.18.0.50', '2001:db8:18::50'],
    target: { kind: 'Pod', name: 'db-0' },
  },
});

new LoadBalancerIPPool(chart, 'store-services', {
  spec: { subnet: external, namespaceSelector: onlyNamespace('store') },
});
new ApiObject(chart, 'till', {
  apiVersion: 'v1',
  kind: 'Service',
  metadata: { name: 'till', namespace: 'store' },
  spec: { type: 'LoadBalancer', selector: { app: 'till' }, ports: [{ port: 80, targetPort: 8080 }] },
});

pod(chart, 'db-0', { namespace: 'store', node: 'n1' });
pod(chart, 'till-0', { namespace: 'store', node: 'n2', labels: { app: 'till' } });

process.stdout.write(app.synthYaml());
