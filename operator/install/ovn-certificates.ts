/** The workload that issues the certificates of the bundled OVN, and the rights by which nodes ask it for theirs. */
import { systemNamespace } from '../../src/api/group.ts';
import { certificatesHealthPort, chassisAccount, chassisSigner } from '../ovn/identities.ts';
import type { Manifest } from './manifest.ts';
import { besideDatabases, onDatabaseNodes } from './ovn-placement.ts';
import { metadataOf, ovnPrograms, priorityClassName, unprivileged } from './ovn-workloads.ts';
import { inNodeNetwork, linuxNodes, programContainer, pullSecrets } from './programs.ts';
import type { BundledOvnSettings, InstallSettings } from './settings.ts';

const rbac = 'rbac.authorization.k8s.io';
export const rule = (group: string, resources: readonly string[], verbs: readonly string[]) => ({
  apiGroups: [group],
  resources,
  verbs,
});
const read = ['get', 'list', 'watch'];
const requests = 'certificatesigningrequests';

/** A role of a ServiceAccount, and its binding. */
export function granted(account: string, kind: 'Role' | 'ClusterRole', rules: readonly object[]): readonly Manifest[] {
  const own = metadataOf(account);
  const metadata = kind === 'Role' ? own : { name: `subnetes-${account}`, labels: own.labels };
  return [
    { apiVersion: `${rbac}/v1`, kind, metadata, rules },
    {
      apiVersion: `${rbac}/v1`,
      kind: `${kind}Binding`,
      metadata,
      roleRef: { apiGroup: rbac, kind, name: metadata.name },
      subjects: [{ kind: 'ServiceAccount', name: account, namespace: systemNamespace }],
    },
  ];
}

/** The program that issues the certificates. It reads the authorities' keys, so it runs only where the databases do. */
export function certificates(settings: BundledOvnSettings, install: InstallSettings): readonly Manifest[] {
  const metadata = metadataOf(ovnPrograms.certificates);
  const { name } = metadata;
  return [
    { apiVersion: 'v1', kind: 'ServiceAccount', metadata },
    ...granted(name, 'Role', [
      rule('', ['secrets'], [...read, 'create', 'update']),
      // For the order of upgrades.
      rule('', ['pods'], ['list', 'delete']),
      rule('apps', ['daemonsets', 'controllerrevisions'], read),
    ]),
    ...granted(name, 'ClusterRole', [
      rule('', ['nodes'], read),
      rule('certificates.k8s.io', [requests], read),
      rule('certificates.k8s.io', [`${requests}/approval`, `${requests}/status`], ['update']),
      { ...rule('certificates.k8s.io', ['signers'], ['approve', 'sign']), resourceNames: [chassisSigner] },
    ]),
    { apiVersion: 'v1', kind: 'ServiceAccount', metadata: metadataOf(chassisAccount) },
    ...granted(chassisAccount, 'ClusterRole', [rule('certificates.k8s.io', [requests], ['create', 'get'])]),
    {
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      metadata,
      spec: {
        replicas: 1,
        selector: { matchLabels: metadata.labels },
        // Two at once would replace each other's certificates.
        strategy: { type: 'Recreate' },
        template: {
          metadata: { labels: metadata.labels },
          spec: {
            serviceAccountName: name,
            ...pullSecrets(install),
            ...inNodeNetwork,
            priorityClassName,
            nodeSelector: linuxNodes,
            affinity: onDatabaseNodes(settings),
            tolerations: besideDatabases,
            securityContext: { runAsNonRoot: true, runAsUser: 65532, seccompProfile: { type: 'RuntimeDefault' } },
            containers: [
              {
                ...programContainer('ovn', install),
                readinessProbe: {
                  httpGet: { host: '127.0.0.1', port: certificatesHealthPort, path: '/readyz' },
                  periodSeconds: 2,
                  timeoutSeconds: 5,
                },
                resources: { requests: { cpu: '5m', memory: '60Mi' } },
                securityContext: unprivileged,
              },
            ],
          },
        },
      },
    },
  ];
}
