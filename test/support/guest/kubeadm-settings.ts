// What kubeadm is told on servers. Beside the ranges, all of it makes room for a control plane on one slow processor.
import { kubeadmVersion } from '../../../tools/kind/kubeadm.ts';
import { serviceCidrs } from '../bed/api-server-flags.ts';
import { rareProbesFlags } from './rare-probes.ts';

/** The folder of the files on a server. */
export const settingsFolder = '/etc/kubeadm';

const apiVersion = 'kubeadm.k8s.io/v1beta4';
const withoutElection = { extraArgs: [{ name: 'leader-elect', value: 'false' }] };

/** kubeadm's own requests would leave no room for other pods, and its probes would restart servers that are only slow. */
function staticPodPatch(name: string): object {
  const probe = { failureThreshold: 100 };
  const cpu = name === 'kube-apiserver' ? '150m' : name === 'etcd' ? '50m' : '25m';
  // kubeadm has these asked every second.
  const rarer = name === 'kube-controller-manager' ? {} : { readinessProbe: { periodSeconds: 10 } };
  const container = { name, resources: { requests: { cpu } }, livenessProbe: probe, startupProbe: probe, ...rarer };
  return { spec: { containers: [container] } };
}

/** The files for `kubeadm init` by their names: init.yaml, and the patches of the control plane's pods. */
export function kubeadmFiles(endpoint: string): Readonly<Record<string, string>> {
  const init = {
    apiVersion,
    kind: 'InitConfiguration',
    // Both servers run workloads.
    nodeRegistration: { taints: [], ignorePreflightErrors: ['NumCPU'] },
    patches: { directory: settingsFolder },
    timeouts: { controlPlaneComponentHealthCheck: '10m', kubernetesAPICall: '5m' },
  };
  const cluster = {
    apiVersion,
    kind: 'ClusterConfiguration',
    kubernetesVersion: kubeadmVersion,
    controlPlaneEndpoint: endpoint,
    networking: { podSubnet: '10.244.0.0/16,fd00:10:244::/56', serviceSubnet: serviceCidrs.join() },
    encryptionAlgorithm: 'ECDSA-P256',
    // The test reaches the API server through a relay on the host's loopback.
    apiServer: { certSANs: ['127.0.0.1'], extraArgs: rareProbesFlags },
    controllerManager: withoutElection,
    scheduler: withoutElection,
  };
  const pods = ['etcd', 'kube-apiserver', 'kube-controller-manager', 'kube-scheduler'];
  return {
    'init.yaml': [init, cluster].map((document) => JSON.stringify(document)).join('\n---\n'),
    ...Object.fromEntries(pods.map((name) => [`${name}.json`, JSON.stringify(staticPodPatch(name))])),
  };
}
