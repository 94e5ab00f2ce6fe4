/**
 * Example 12: two teams with a network each and a peering, written with the patterns. Prints the YAML that is committed beside it:
 * `node --import tsx examples/12-peering/main.ts | kubectl apply -f -`
 */
import { ApiObject, App, Chart } from 'cdk8s';
import { Network, Port } from 'subnetes/patterns';
import { pod } from '../workload.ts';

const app = new App();
const chart = new Chart(app, 'peering');

const mill = new Network(chart, 'mill', { cidr: ['10.12.0.0/16', 'fd00:10:12::/48'] });
const bakery = new Network(chart, 'bakery', { cidr: ['10.13.0.0/16', 'fd00:10:13::/48'] });
const orders = mill.addTier('orders', { pods: { app: 'orders' } });
const bakers = bakery.addTier('floor', { pods: 'others' });
mill.peerWith(bakery);
orders.connections.allowFrom(bakers, Port.tcp(8080));

// The bakers may ping the millers. The millers may not place orders, because no connection allows that.
const millers = mill.addTier('floor', { pods: 'others' });
millers.connections.allowFrom(bakers, Port.icmp());

new ApiObject(chart, 'orders', {
  apiVersion: 'v1',
  kind: 'Service',
  metadata: { name: 'orders', namespace: 'mill' },
  spec: { selector: { app: 'orders' }, ports: [{ port: 80, targetPort: 8080 }] },
});

pod(chart, 'orders-0', { namespace: 'mill', node: 'n1', labels: { app: 'orders' } });
pod(chart, 'miller-0', { namespace: 'mill', node: 'n2' });
pod(chart, 'baker-0', { namespace: 'bakery', node: 'n2' });

process.stdout.write(app.synthYaml());
