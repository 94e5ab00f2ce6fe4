// A headless Service that one cluster exports.
import type { RunningPod } from '../bed/cluster.ts';

/** The Service "members" in the pod's namespace, its EndpointSlice in which the pod has the host name "first", and its ServiceExport. */
export function exportedMembers({ name, namespace, uid, ipv4 }: RunningPod): readonly object[] {
  const metadata = { name: 'members', namespace };
  const labels = { 'kubernetes.io/service-name': 'members', 'service.kubernetes.io/headless': '' };
  return [
    { apiVersion: 'v1', kind: 'Service', metadata, spec: { clusterIP: 'None', ports: [{ port: 8080 }] } },
    {
      apiVersion: 'discovery.k8s.io/v1',
      kind: 'EndpointSlice',
      metadata: { ...metadata, labels },
      addressType: 'IPv4',
      ports: [{ name: '', port: 8080 }],
      endpoints: [{ addresses: [ipv4], hostname: 'first', targetRef: { kind: 'Pod', namespace, name, uid } }],
    },
    { apiVersion: 'multicluster.x-k8s.io/v1alpha1', kind: 'ServiceExport', metadata },
  ];
}
