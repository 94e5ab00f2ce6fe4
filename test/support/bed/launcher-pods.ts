// The pods of a virtual machine, with the owners, labels and annotations that KubeVirt 1.9 gives them.
import type { Cluster, RunningPod } from './cluster.ts';

export interface LauncherOptions {
  readonly namespace: string;
  readonly node: string;
  readonly machine: string;
  /** The uid of the VirtualMachineInstance. */
  readonly instance: string;
  /** For the target of a migration: the node on which the machine runs. */
  readonly from?: string | undefined;
  readonly probePort?: number;
  readonly labels?: Readonly<Record<string, string>> | undefined;
  readonly annotations?: Readonly<Record<string, string>>;
}

type NamedPod = Pick<RunningPod, 'name' | 'namespace'>;

export function launcherPod(name: string, options: LauncherOptions): object {
  const { namespace, node, machine, instance, from, probePort, annotations } = options;
  const owner = { apiVersion: 'kubevirt.io/v1', kind: 'VirtualMachineInstance', name: machine, uid: instance };
  const labels = {
    ...options.labels,
    'kubevirt.io': 'virt-launcher',
    'vm.kubevirt.io/name': machine,
    'kubevirt.io/nodeName': from ?? node,
    ...(from && { 'kubevirt.io/migrationJobUID': name }),
  };
  const probe = probePort && { livenessProbe: { tcpSocket: { port: probePort } } };
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name, namespace, labels, annotations, ownerReferences: [{ ...owner, controller: true }] },
    spec: {
      nodeName: node,
      hostname: machine,
      containers: [{ name: 'compute', image: 'none', ...probe }],
      terminationGracePeriodSeconds: 0,
    },
  };
}

export async function startLauncher(cluster: Cluster, name: string, options: LauncherOptions): Promise<RunningPod> {
  await cluster.bed.kube.api.call('POST', `/api/v1/namespaces/${options.namespace}/pods`, launcherPod(name, options));
  return cluster.pod(name, options.namespace);
}

/** Marks the target of a migration as KubeVirt does when the guest runs there. The old pod stays, as one with a hook sidecar does. */
export async function reportArrival(cluster: Cluster, { name, namespace }: NamedPod): Promise<void> {
  const now = `${new Date().toISOString().slice(0, 19).replace('T', ' ')} +0000 UTC`;
  const annotations = { 'kubevirt.io/migration-target-ready-timestamp': now };
  await cluster.bed.kube.api.call('PATCH', `/api/v1/namespaces/${namespace}/pods/${name}`, {
    metadata: { annotations },
  });
}

/** Marks the target of a migration as KubeVirt does when all memory is copied. In post-copy mode, that is long after the arrival. */
export async function reportCompletion(cluster: Cluster, { name, namespace }: NamedPod, node: string): Promise<void> {
  await cluster.bed.kube.api.call('PATCH', `/api/v1/namespaces/${namespace}/pods/${name}`, {
    metadata: { labels: { 'kubevirt.io/nodeName': node } },
  });
}
