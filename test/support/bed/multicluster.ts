// What Services across clusters need beside a bed: the standard's kinds, three controllers of Kubernetes, and CoreDNS.
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { parse } from 'yaml';
import { compiledCoredns } from '../../../tools/coredns/build.ts';
import { multiclusterDefinitions } from '../../../tools/coredns/multicluster.ts';
import { kubernetesBinary } from '../../../tools/kubernetes/build.ts';
import { resolve } from '../packets/dns.ts';
import { inNamespace } from '../packets/traffic.ts';
import type { Cluster, ClusterOptions } from './cluster.ts';
import { Daemon } from './processes.ts';

/** The CustomResourceDefinitions of ServiceExport and ServiceImport. */
export async function multiclusterKinds(): Promise<NonNullable<ClusterOptions['definitions']>> {
  return Promise.all((await multiclusterDefinitions()).map(async (file) => parse(await readFile(file, 'utf8'))));
}

/** Starts the controllers that write tokens and EndpointSlices, and the garbage collector. They end with the bed. */
export async function startControllerManager({ bed }: Cluster): Promise<void> {
  const { server } = bed.kube;
  await Daemon.start({
    name: 'kube-controller-manager',
    manifest: bed.manifest,
    command: [
      await kubernetesBinary('kube-controller-manager'),
      `--kubeconfig=${server.kubeconfig}`,
      '--controllers=serviceaccount-token-controller,endpointslice-controller,garbage-collector-controller',
      `--service-account-private-key-file=${server.signingKeys.serviceAccounts}`,
      `--root-ca-file=${server.admin.ca}`,
      ...['--secure-port=0', '--leader-elect=false'],
    ],
    env: { GOMEMLIMIT: '300MiB' },
  });
}

/** Starts CoreDNS as docs/guides/cluster-services.md sets it up. Returns a function that asks it for the IPv4 addresses of a name, sorted. */
export async function startClusterSetDns(cluster: Cluster): Promise<(name: string) => Promise<readonly string[]>> {
  const { manifest, underlay, kube } = cluster.bed;
  const rbac = 'rbac.authorization.k8s.io';
  const account = { name: 'coredns', namespace: 'kube-system' };
  const rule = (group: string, ...resources: readonly string[]) => ({
    apiGroups: [group],
    resources,
    verbs: ['list', 'watch'],
  });
  const rules = [
    rule('', 'endpoints', 'services', 'pods', 'namespaces'),
    rule('discovery.k8s.io', 'endpointslices'),
    rule('multicluster.x-k8s.io', 'serviceimports'),
  ];
  await cluster.apply(
    { apiVersion: 'v1', kind: 'ServiceAccount', metadata: account },
    { apiVersion: `${rbac}/v1`, kind: 'ClusterRole', metadata: { name: 'coredns' }, rules },
    {
      apiVersion: `${rbac}/v1`,
      kind: 'ClusterRoleBinding',
      metadata: { name: 'coredns' },
      roleRef: { apiGroup: rbac, kind: 'ClusterRole', name: 'coredns' },
      subjects: [{ kind: 'ServiceAccount', ...account }],
    },
  );
  const token = await kube.server.serviceAccountToken(account.namespace, account.name);
  const corefile = join(manifest.directory, 'Corefile');
  await writeFile(
    corefile,
    `.:53 {
      kubernetes cluster.local clusterset.local in-addr.arpa ip6.arpa {
        multicluster clusterset.local
        kubeconfig ${await kube.server.writeKubeconfig('coredns', { token }, kube.underlayUrl)}
      }
    }\n`,
  );
  const command = [await compiledCoredns(), '-conf', corefile];
  await Daemon.start({
    name: 'coredns',
    manifest,
    netns: underlay,
    command,
    ready: { kind: 'line', pattern: /CoreDNS-/ },
  });
  return async (name) => (await resolve(inNamespace(underlay), '127.0.0.1', name)).toSorted();
}
