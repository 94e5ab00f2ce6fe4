/**
 * Example 17: a router learns by BGP where a Service is, and a floating address behind a Gateway that needs no VLAN.
 * Prints the YAML that is committed beside it: `node --import tsx examples/17-bgp/main.ts | kubectl apply -f -`
 */
import { ApiObject, App, Chart } from 'cdk8s';
import { BGPPeer, Gateway, IP, LoadBalancerIPPool, ProviderNetwork, Subnet, Vpc } from 'subnetes/constructs';
import { namespace, onlyNamespace, pod, tenantNamespace } from '../workload.ts';

const app = new App();
const chart = new Chart(app, 'bgp');

// A Service of the default Vpc, which every node serves.
namespace(chart, 'kiosk');
const pool = new LoadBalancerIPPool(chart, 'kiosk', {
  spec: { cidrs: ['198.19.1.0/24'], namespaceSelector: onlyNamespace('kiosk') },
});
new ApiObject(chart, 'news', {
  apiVersion: 'v1',
  kind: 'Service',
  metadata: { name: 'news', namespace: 'kiosk' },
  spec: {
    type: 'LoadBalancer',
    loadBalancerIP: '198.19.1.80',
    selector: { app: 'news' },
    ports: [{ port: 80, targetPort: 8080 }],
  },
});
pod(chart, 'news-0', { namespace: 'kiosk', node: 'n2', labels: { app: 'news' } });

// A private Vpc behind a routed Gateway. No network has this range: it exists only in the nodes.
tenantNamespace(chart, 'harbour');
const providerNetwork = new ProviderNetwork(chart, 'routed', { spec: { uplinks: [{ routed: true }] } });
const outside = new Subnet(chart, 'routed-outside', {
  spec: {
    type: 'External',
    physical: { providerNetwork },
    cidrs: ['198.19.2.0/24'],
    gateways: ['198.19.2.1'],
    allowedNamespaces: { from: 'Selector', selector: onlyNamespace('harbour') },
  },
});
const vpc = new Vpc(chart, 'harbour');
new Gateway(chart, 'harbour-edge', {
  spec: { vpc, external: { subnet: outside, addresses: ['198.19.2.10'] }, placement: { preferredNodes: ['n1'] } },
});
new Subnet(chart, 'harbour-yard', {
  spec: { vpc, cidrs: ['10.17.0.0/24'], namespaceSelector: onlyNamespace('harbour') },
});
new IP(chart, 'stock-outside', {
  metadata: { namespace: 'harbour' },
  spec: { subnet: outside, floating: true, addresses: ['198.19.2.50'], target: { kind: 'Pod', name: 'stock-0' } },
});
pod(chart, 'stock-0', { namespace: 'harbour', node: 'n3' });

// The router of the demo.
new BGPPeer(chart, 'fabric', {
  spec: {
    localASN: 65001,
    routers: [{ address: '172.30.0.254', asn: 65000 }],
    announce: [{ loadBalancerIPPool: pool }, { subnet: outside }],
  },
});

process.stdout.write(app.synthYaml());
