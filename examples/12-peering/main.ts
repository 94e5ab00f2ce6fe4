/**
 * Example 12: two teams with a Vpc each, joined by a VpcPeering. Prints the YAML that is committed beside it:
 * `node --import tsx examples/12-peering/main.ts | kubectl apply -f -`
 */
import { ApiObject, App, Chart } from 'cdk8s';
import { Subnet, Vpc, VpcPeering } from 'subnetes/constructs';
import { onlyNamespace, pod, tenantNamespace } from '../workload.ts';

const app = new App();
const chart = new Chart(app, 'peering');

const vpcOf = (team: string, cidrs: readonly string[]): Vpc => {
  tenantNamespace(chart, team);
  const vpc = new Vpc(chart, team);
  new Subnet(chart, `${team}-floor`, { spec: { vpc, cidrs, namespaceSelector: onlyNamespace(team) } });
  return vpc;
};

const mill = vpcOf('mill', ['10.12.0.0/24', 'fd00:10:12::/64']);
// The mill keeps its machines to itself.
new Subnet(chart, 'mill-machines', {
  spec: {
    vpc: mill,
    cidrs: ['10.12.1.0/24'],
    namespaceSelector: onlyNamespace('mill'),
    podSelector: { matchLabels: { kind: 'machine' } },
  },
});
const bakery = vpcOf('bakery', ['10.13.0.0/24', 'fd00:10:13::/64']);

new VpcPeering(chart, 'mill-bakery', {
  spec: { vpc: mill, peer: bakery, cidrs: ['10.12.0.0/24', 'fd00:10:12::/64'] },
});

// The mill takes orders, but only from the bakery.
new ApiObject(chart, 'orders', {
  apiVersion: 'v1',
  kind: 'Service',
  metadata: { name: 'orders', namespace: 'mill' },
  spec: { selector: { app: 'orders' }, ports: [{ port: 80, targetPort: 8080 }] },
});
new ApiObject(chart, 'orders-of-the-bakery', {
  apiVersion: 'networking.k8s.io/v1',
  kind: 'NetworkPolicy',
  metadata: { name: 'orders-of-the-bakery', namespace: 'mill' },
  spec: {
    podSelector: { matchLabels: { app: 'orders' } },
    ingress: [{ from: [{ namespaceSelector: onlyNamespace('bakery') }] }],
  },
});

pod(chart, 'orders-0', { namespace: 'mill', node: 'n1', labels: { app: 'orders' } });
pod(chart, 'miller-0', { namespace: 'mill', node: 'n2' });
pod(chart, 'baker-0', { namespace: 'bakery', node: 'n2' });

process.stdout.write(app.synthYaml());
