// Cilium from its own chart, on real nodes that share this machine's kernel. Its operator, Envoy, Hubble and health endpoints do not run.
import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { parseAllDocuments } from 'yaml';
import { ciliumImageName, ciliumSources } from '../../../tools/cilium/build.ts';
import { run } from '../../../tools/command.ts';
import { DebianPrograms } from '../../../tools/debian-programs.ts';
import { helmBinary } from '../../../tools/helm/build.ts';
import { cgroupHierarchies, cgroupRoot } from './cgroups.ts';
import type { Cluster } from './cluster.ts';
import { prepareForPlugin } from './flannel.ts';
import { removePlugins } from './installed.ts';

/** Values of Cilium's chart, as `helm --set` takes them. */
export type CiliumValues = Readonly<Record<string, string | boolean>>;

/** The agent sets these for the whole kernel. */
const kernelSettings = ['unprivileged_bpf_disabled', 'timer_migration'];

/** The folder of a node that the agent gets instead of /proc/sys/kernel. Its /proc/sys/net is that of the node's network namespace. */
export const kernelStandIn = '/run/cilium-kernel';

/** On a node, this is the root of the node's own control group namespace. */
function unifiedCgroups(): string {
  const unified = cgroupHierarchies().find(({ controllers }) => controllers === '');
  if (unified === undefined) throw new Error('Cilium needs a machine with control groups of version 2');
  return join(cgroupRoot, unified.folder);
}

const bedValues = (server: URL): CiliumValues => ({
  'image.override': ciliumImageName,
  k8sServiceHost: server.hostname,
  k8sServicePort: server.port,
  'operator.enabled': false,
  'envoy.enabled': false,
  'hubble.enabled': false,
  l7Proxy: false,
  healthChecking: false,
  'endpointHealthChecking.enabled': false,
  'cgroup.autoMount.enabled': false,
  'cgroup.hostRoot': unifiedCgroups(),
  // The chart's list without SYS_MODULE, SYS_RESOURCE and SYSLOG.
  'securityContext.capabilities.ciliumAgent':
    '{CHOWN,KILL,NET_ADMIN,NET_RAW,IPC_LOCK,SYS_ADMIN,DAC_OVERRIDE,FOWNER,SETGID,SETUID}',
});

/** Applies the chart's objects, changed so that the agent stays within its node. */
async function applyChart(cluster: Cluster, values: CiliumValues): Promise<void> {
  const all = { ...bedValues(new URL(cluster.bed.kube.underlayUrl)), ...values };
  const { stdout } = await run(await helmBinary(), [
    ...['template', 'cilium', join(await ciliumSources(), 'install/kubernetes/cilium'), '--namespace=kube-system'],
    ...Object.entries(all).map(([name, value]) => `--set=${name}=${value}`),
  ]);
  const objects = parseAllDocuments(stdout, { version: '1.1' }).flatMap((each) => each.toJS() ?? []);
  const pod = objects.find(({ kind }) => kind === 'DaemonSet').spec.template.spec;
  const named = (name: string) => (each: { readonly name: string }) => each.name === name;
  pod.volumes.find(named('host-proc-sys-kernel')).hostPath.path = kernelStandIn;
  // containerd would create a missing /lib/modules, which the nodes share with this machine.
  pod.volumes.find(named('lib-modules')).hostPath.path = '/run/cilium-modules';
  // The other init containers prepare the machine, or copy the ConfigMap.
  pod.initContainers = pod.initContainers.filter(named('install-cni-binaries'));
  pod.volumes.push({ name: 'config', configMap: { name: 'cilium-config' } });
  pod.containers[0].volumeMounts.push({ name: 'config', mountPath: '/tmp/cilium/config-map' });
  await cluster.apply(...objects);
}

export async function ciliumRolledOut(cluster: Cluster): Promise<void> {
  await cluster.kubectl('rollout', 'status', '-n', 'kube-system', 'daemonset/cilium', '--timeout=140s');
}

/** Installs Cilium, and kube-proxy unless Cilium replaces it. Resolves when the nodes take pods. */
export async function installCilium(cluster: Cluster, values: CiliumValues): Promise<void> {
  const { nodes } = cluster.bed;
  await (values.kubeProxyReplacement ? removePlugins(cluster.bed) : prepareForPlugin(cluster, '10.0.0.0/8'));
  for (const { machine } of nodes) {
    await machine!.exec('mount', ['-t', 'bpf', 'bpf', '/sys/fs/bpf']);
    await machine!.exec('mkdir', [kernelStandIn]);
    await machine!.exec('cp', [...kernelSettings.map((name) => `/proc/sys/kernel/${name}`), kernelStandIn]);
  }
  // The operator would create the CRDs, and give each node a part of the chart's default pool.
  const crds = join(await ciliumSources(), 'pkg/k8s/apis/cilium.io/client/crds');
  await cluster.kubectl('create', '--recursive', '-f', crds);
  await cluster.kubectl('wait', '--for=condition=Established', '--timeout=60s', 'crd', '--all');
  await cluster.apply(
    ...nodes.map(({ name }, index) => ({
      apiVersion: 'cilium.io/v2',
      kind: 'CiliumNode',
      metadata: { name },
      spec: { ipam: { podCIDRs: [`10.0.${index}.0/24`] } },
    })),
  );
  await applyChart(cluster, values);
  await ciliumRolledOut(cluster);
  await cluster.kubectl('wait', '--for=condition=Ready', '--timeout=120s', 'node', '--all');
}

/** What Cilium would change on this machine if it reached beyond its nodes. */
export async function machineState(): Promise<object> {
  const settings = [...kernelSettings.map((name) => `kernel/${name}`), 'net/core/bpf_jit_enable'];
  const { tree, libraryFolder } = await DebianPrograms.of('cilium');
  const env = { LD_LIBRARY_PATH: join(tree, libraryFolder) };
  const programs = await run(join(tree, 'usr/sbin/bpftool'), ['cgroup', 'show', unifiedCgroups()], { env });
  return {
    settings: await Promise.all(settings.map((name) => readFile(`/proc/sys/${name}`, 'utf8'))),
    pinned: await readdir('/sys/fs/bpf'),
    programsOfRootCgroup: programs.stdout,
  };
}
