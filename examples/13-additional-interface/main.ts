/**
 * Example 13: a database with a second interface in a storage network, which has the range of its first. Prints the YAML that is
 * committed beside it: `node --import tsx examples/13-additional-interface/main.ts | kubectl apply -f -`
 */
import { App, Chart } from 'cdk8s';
import { NetworkAttachment, Subnet, Vpc } from 'subnetes/constructs';
import { onlyNamespace, pod, tenantNamespace } from '../workload.ts';

const app = new App();
const chart = new Chart(app, 'additional-interface');
const cidrs = ['10.13.0.0/24', 'fd00:10:13::/64'];

tenantNamespace(chart, 'depot');
tenantNamespace(chart, 'disks');

new Subnet(chart, 'depot-web', {
  spec: { vpc: new Vpc(chart, 'depot', { spec: {} }), cidrs, namespaceSelector: onlyNamespace('depot') },
});

// Pods of namespace disks are in it with eth0. Those of depot may have additional interfaces here.
const disks = new Subnet(chart, 'disks-storage', {
  spec: {
    vpc: new Vpc(chart, 'disks', { spec: {} }),
    cidrs,
    namespaceSelector: onlyNamespace('disks'),
    allowedNamespaces: { from: 'All' },
  },
});

new NetworkAttachment(chart, 'storage', {
  metadata: { namespace: 'depot' },
  spec: { podSelector: { matchLabels: { app: 'db' } }, interface: 'net1', subnet: disks },
});

pod(chart, 'db-0', { namespace: 'depot', node: 'n1', labels: { app: 'db' } });
pod(chart, 'web-0', { namespace: 'depot', node: 'n2' });
pod(chart, 'disk-0', { namespace: 'disks', node: 'n2' });

process.stdout.write(app.synthYaml());
