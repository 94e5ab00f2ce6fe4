/** The workload that issues the certificates of the bundled OVN. */
import { systemNamespace } from '../../src/api/group.ts';
import type { Manifest } from './manifest.ts';
import { metadataOf, ovnPrograms, priorityClassName, unprivileged } from './ovn-workloads.ts';
import { controllerSettings, inNodeNetwork, linuxNodes, programContainer, pullSecrets } from './programs.ts';
import type { InstallSettings } from './settings.ts';

/** The program that issues the certificates. Nothing but it can write Secrets. */
export function certificates(install: InstallSettings): readonly Manifest[] {
  const metadata = metadataOf(ovnPrograms.certificates);
  const { name } = metadata;
  const rbac = 'rbac.authorization.k8s.io';
  return [
    { apiVersion: 'v1', kind: 'ServiceAccount', metadata },
    {
      apiVersion: `${rbac}/v1`,
      kind: 'Role',
      metadata,
      rules: [{ apiGroups: [''], resources: ['secrets'], verbs: ['get', 'list', 'watch', 'create', 'update'] }],
    },
    {
      apiVersion: `${rbac}/v1`,
      kind: 'RoleBinding',
      metadata,
      roleRef: { apiGroup: rbac, kind: 'Role', name },
      subjects: [{ kind: 'ServiceAccount', name, namespace: systemNamespace }],
    },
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
            // With all taints tolerated, it could be placed on a node that is down, and would stay there.
            tolerations: controllerSettings(install).tolerations,
            securityContext: { runAsNonRoot: true, runAsUser: 65532, seccompProfile: { type: 'RuntimeDefault' } },
            containers: [
              {
                ...programContainer('ovn', install),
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
