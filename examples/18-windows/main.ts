/**
 * Example 18: an application on every Windows node, with a Service that pods on Linux use, and a policy that admits it to one of them.
 * Prints the YAML that is committed beside it: `node --import tsx examples/18-windows/main.ts | kubectl apply -f -`
 */
import { ApiObject, App, Chart } from 'cdk8s';
import { namespace, pod, workloadImage } from '../workload.ts';

const app = new App();
const chart = new Chart(app, 'windows');
const labels = { app: 'forms' };

namespace(chart, 'registry-office');
new ApiObject(chart, 'forms', {
  apiVersion: 'apps/v1',
  kind: 'DaemonSet',
  metadata: { name: 'forms', namespace: 'registry-office' },
  spec: {
    selector: { matchLabels: labels },
    template: {
      metadata: { labels },
      spec: {
        nodeSelector: { 'kubernetes.io/os': 'windows' },
        containers: [{ name: 'main', image: workloadImage, args: ['netexec', '--http-port=8080'] }],
      },
    },
  },
});
new ApiObject(chart, 'forms-service', {
  apiVersion: 'v1',
  kind: 'Service',
  metadata: { name: 'forms', namespace: 'registry-office' },
  spec: { selector: labels, ports: [{ port: 80, targetPort: 8080 }] },
});
pod(chart, 'records-0', { namespace: 'registry-office', node: 'n1', labels: { app: 'records' } });
new ApiObject(chart, 'only-forms', {
  apiVersion: 'networking.k8s.io/v1',
  kind: 'NetworkPolicy',
  metadata: { name: 'only-forms', namespace: 'registry-office' },
  spec: {
    podSelector: { matchLabels: { app: 'records' } },
    policyTypes: ['Ingress'],
    ingress: [{ from: [{ podSelector: { matchLabels: labels } }], ports: [{ protocol: 'TCP', port: 8080 }] }],
  },
});

process.stdout.write(app.synthYaml());
