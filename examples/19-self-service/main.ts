/**
 * Example 19: a team creates its own network with one object. Prints the YAML that is committed beside it:
 * `node --import tsx examples/19-self-service/main.ts | kubectl apply -f -`
 */
import { ApiObject, App, Chart } from 'cdk8s';
import { VpcClaim, VpcClass } from 'subnetes/constructs';
import { pod } from '../workload.ts';

const app = new App();
const chart = new Chart(app, 'self-service');

// The network admin writes the class once, and labels each team's namespace.
new ApiObject(chart, 'atelier', {
  apiVersion: 'v1',
  kind: 'Namespace',
  metadata: { name: 'atelier', labels: { 'subnetes.io/vpc-class': 'standard' } },
});
new VpcClass(chart, 'standard', {
  spec: {
    ranges: [
      { cidr: '10.64.0.0/12', prefixLength: 24 },
      { cidr: 'fd00:10:64::/48', prefixLength: 64 },
    ],
    limits: { claims: 2, subnets: 4, ipv4Addresses: 2048, peerings: 2 },
    subnet: { retain: 'StatefulSetsAndVirtualMachines' },
  },
});

// The team writes the rest.
new VpcClaim(chart, 'main', { metadata: { namespace: 'atelier' } });
pod(chart, 'painter-0', { namespace: 'atelier', node: 'n1' });

process.stdout.write(app.synthYaml());
