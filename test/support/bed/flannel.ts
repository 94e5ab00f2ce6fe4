// A cluster of real nodes whose network is Flannel with kube-proxy, both as the DaemonSets that their makers ship.

import { randomUUID } from 'node:crypto';
import { existsSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { flannelImage, flannelImageName, flannelPlugins } from '../../../tools/flannel/build.ts';
import type { BedNode } from './bed-node.ts';
import { bundledImages } from './bundled.ts';
import { Cluster } from './cluster.ts';
import { removePlugins } from './installed.ts';

const network = '10.244.0.0/16';

/** The podCIDR of a node. The first has the network's own address, as in real clusters. */
export const rangeOf = (node: string): string => `10.244.${Number(node.slice(1)) - 1}.0/24`;

const hostPath = (name: string, path: string) => ({ name, hostPath: { path, type: 'DirectoryOrCreate' } });

/** Flannel's own CNI plugin only writes this from subnet.env, and calls bridge with it. */
const installConfiguration = `cp -f ${flannelPlugins.map((name) => `/usr/lib/cni/${name}`).join(' ')} /opt/cni/bin/
echo '{"name": "cbr0", "cniVersion": "1.0.0", "plugins": [{"type": "bridge", "hairpinMode": true, "isDefaultGateway": true, "mtu": 1450,
  "ipam": {"type": "host-local", "subnet": "10.244.'$((\${NODE_NAME#n} - 1))'.0/24", "routes": [{"dst": "${network}"}]}}]}' >/etc/cni/net.d/10-flannel.conflist`;

/** flanneld refuses its iptables mode on a kernel without br_netfilter, such as that of the guests. */
const firewallMode = existsSync('/proc/sys/net/bridge') ? {} : { EnableNFTables: true };

/** Flannel and kube-proxy. @param server host and port of the API server */
export function networkObjects(
  server: string,
  nic = 'eth0',
  clusterCidr = network,
): Readonly<Record<'flannel' | 'kubeProxy', readonly object[]>> {
  const [host, port] = server.split(':');
  const env = [
    { name: 'NODE_NAME', valueFrom: { fieldRef: { fieldPath: 'spec.nodeName' } } },
    { name: 'KUBERNETES_SERVICE_HOST', value: host },
    { name: 'KUBERNETES_SERVICE_PORT', value: port },
  ];
  const common = { image: flannelImageName, env, securityContext: { privileged: true } };
  const program = (namespace: string, name: string, role: string, pod: object): readonly object[] => [
    { apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name, namespace } },
    {
      apiVersion: 'rbac.authorization.k8s.io/v1',
      kind: 'ClusterRoleBinding',
      metadata: { name },
      roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name: role },
      subjects: [{ kind: 'ServiceAccount', name, namespace }],
    },
    {
      apiVersion: 'apps/v1',
      kind: 'DaemonSet',
      metadata: { name, namespace },
      spec: {
        selector: { matchLabels: { app: name } },
        template: {
          metadata: { labels: { app: name } },
          spec: { hostNetwork: true, serviceAccountName: name, tolerations: [{ operator: 'Exists' }], ...pod },
        },
      },
    },
  ];
  const rules = [
    { apiGroups: [''], resources: ['nodes'], verbs: ['get', 'list', 'watch'] },
    { apiGroups: [''], resources: ['nodes/status'], verbs: ['patch'] },
  ];
  const flannel = [
    { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'kube-flannel' } },
    { apiVersion: 'rbac.authorization.k8s.io/v1', kind: 'ClusterRole', metadata: { name: 'flannel' }, rules },
    {
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: { name: 'kube-flannel-cfg', namespace: 'kube-flannel' },
      data: { 'net-conf.json': JSON.stringify({ Network: network, Backend: { Type: 'vxlan' }, ...firewallMode }) },
    },
    ...program('kube-flannel', 'kube-flannel-ds', 'flannel', {
      initContainers: [
        {
          ...common,
          name: 'install-cni',
          command: ['dash', '-ec', installConfiguration],
          volumeMounts: [
            { name: 'plugins', mountPath: '/opt/cni/bin' },
            { name: 'cni', mountPath: '/etc/cni/net.d' },
          ],
        },
      ],
      containers: [
        {
          ...common,
          name: 'kube-flannel',
          command: ['flanneld', '--ip-masq', '--kube-subnet-mgr', `--iface=${nic}`],
          volumeMounts: [
            { name: 'run', mountPath: '/run/flannel' },
            { name: 'configuration', mountPath: '/etc/kube-flannel' },
          ],
        },
      ],
      volumes: [
        hostPath('run', '/run/flannel'),
        hostPath('plugins', '/opt/cni/bin'),
        hostPath('cni', '/etc/cni/net.d'),
        { name: 'configuration', configMap: { name: 'kube-flannel-cfg' } },
      ],
    }),
  ];
  const kubeProxy = program('kube-system', 'kube-proxy', 'system:node-proxier', {
    nodeSelector: { 'kubernetes.io/os': 'linux' },
    containers: [
      {
        ...common,
        name: 'kube-proxy',
        // The limits of conntrack belong to the whole machine.
        command: [
          'kube-proxy',
          `--cluster-cidr=${clusterCidr}`,
          '--conntrack-max-per-core=0',
          '--hostname-override=$(NODE_NAME)',
        ],
      },
    ],
  });
  return { flannel, kubeProxy };
}

/** Does what kubeadm does before a network plugin is installed: gives each node its podCIDR, and starts kube-proxy. */
export async function prepareForPlugin(cluster: Cluster, clusterCidr = network): Promise<void> {
  const { bed } = cluster;
  await removePlugins(bed);
  for (const { name } of bed.nodes) {
    const spec = { podCIDR: rangeOf(name), podCIDRs: [rangeOf(name)] };
    await cluster.kubectl('patch', `node/${name}`, '--type=merge', '-p', JSON.stringify({ spec }));
  }
  await cluster.apply(...networkObjects(new URL(bed.kube.underlayUrl).host, undefined, clusterCidr).kubeProxy);
}

/** Installs Flannel and kube-proxy, and waits until the nodes take pods. @param nic the interface with the nodes' addresses */
export async function installFlannel(cluster: Cluster, nic = 'eth0'): Promise<void> {
  await prepareForPlugin(cluster);
  await cluster.apply(...networkObjects(new URL(cluster.bed.kube.underlayUrl).host, nic).flannel);
  await flannelRolledOut(cluster);
  await cluster.kubectl('wait', '--for=condition=Ready', '--timeout=120s', 'node', '--all');
}

/** Brings the cluster up, and waits until its nodes take pods. */
export async function flannelCluster(nodes: number): Promise<Cluster> {
  const cluster = await Cluster.bare({
    nodes,
    kubelets: true,
    controlPlaneOnHost: true,
    openVSwitch: false,
    preloaded: [flannelImage, ...bundledImages],
  });
  try {
    await installFlannel(cluster);
    return cluster;
  } catch (error) {
    await cluster.down();
    throw error;
  }
}

/** Waits until all pods of both DaemonSets are current and ready. */
export async function flannelRolledOut(cluster: Cluster): Promise<void> {
  await cluster.kubectl('rollout', 'status', '-n', 'kube-flannel', 'daemonset/kube-flannel-ds', '--timeout=120s');
  await cluster.kubectl('rollout', 'status', '-n', 'kube-system', 'daemonset/kube-proxy', '--timeout=120s');
}

/** Restarts a node, so that its kubelet reports a new boot ID. */
export async function restartNode(node: BedNode): Promise<void> {
  await node.powerOff();
  node.bootId = randomUUID();
  await node.powerOn();
  // The bed puts it there at each boot.
  await rm(join(node.binDirectory, 'subnetes'), { force: true });
}
