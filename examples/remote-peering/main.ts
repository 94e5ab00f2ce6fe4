/**
 * A shop in cluster east whose database is in cluster west. Prints the YAML of one cluster:
 * `node --import tsx examples/remote-peering/main.ts east | kubectl --context east apply -f -`
 */
import { ApiObject, App, Chart } from 'cdk8s';
import { Subnet, Vpc, VpcPeering } from 'subnetes/constructs';
import { onlyNamespace, pod, tenantNamespace } from '../workload.ts';

const east = { cluster: 'east', team: 'storefront', range: '10.21.0.0/24' };
const west = { cluster: 'west', team: 'stock', range: '10.22.0.0/24' };
if (process.argv[2] !== 'east' && process.argv[2] !== 'west') throw new Error('name the cluster: east or west');
const [own, other] = process.argv[2] === 'east' ? [east, west] : [west, east];

const app = new App();
const chart = new Chart(app, own.cluster);

tenantNamespace(chart, own.team);
const vpc = new Vpc(chart, own.team);
new Subnet(chart, `${own.team}-pods`, {
  spec: { vpc, cidrs: [own.range], namespaceSelector: onlyNamespace(own.team) },
});

// Each cluster has one half. That is its admin's consent.
new VpcPeering(chart, 'storefront-stock', {
  spec: { vpc, cluster: other.cluster, peer: other.team, peerCidrs: [other.range] },
});

// Selectors mean local pods, so the policy names the other cluster's pods by their range.
if (own === west)
  new ApiObject(chart, 'from-the-storefront', {
    apiVersion: 'networking.k8s.io/v1',
    kind: 'NetworkPolicy',
    metadata: { name: 'from-the-storefront', namespace: own.team },
    spec: { podSelector: {}, ingress: [{ from: [{ ipBlock: { cidr: other.range } }], ports: [{ port: 8080 }] }] },
  });

pod(chart, `${own.team}-0`, { namespace: own.team, node: 'n1' });

process.stdout.write(app.synthYaml());
