/** What the workloads of the bundled OVN share: names, folders, containers, and the frame of a DaemonSet. */
import packageFile from '../../package.json' with { type: 'json' };
import { systemNamespace } from '../../src/api/group.ts';
import { certificatesComponent, type IdentityName, type trustSecret } from '../ovn/identities.ts';
import { installationLabels, type Manifest } from './manifest.ts';
import { componentLabel, containerBasics, inNodeNetwork, onEveryNode, pullSecrets } from './programs.ts';
import type { BundledOvnSettings, InstallSettings } from './settings.ts';

/** The image when the settings name none. */
export const defaultOvnImage = `subnetes-ovn:${packageFile.version}`;

/** Names of the DaemonSets and of the Deployments, which are also their components. */
export const ovnPrograms = {
  central: 'ovn-central',
  keeper: 'ovn-keeper',
  openVSwitch: 'openvswitch',
  controller: 'ovn-controller',
  certificates: certificatesComponent,
  removal: 'ovn-uninstall',
} as const;

/** Folders of a node that outlive the pods. */
export const ovnPaths = {
  data: '/var/lib/subnetes',
  databases: '/var/lib/subnetes/ovn',
  openVSwitch: '/var/lib/subnetes/openvswitch',
  /** The key and the certificate of the node's chassis. */
  chassis: '/var/lib/subnetes/chassis',
  sockets: '/run/ovn',
  /** Emptied by a reboot, which is how the start scripts notice one. */
  boot: '/run/subnetes-openvswitch',
} as const;

export const metadataOf = (name: string) => ({
  name,
  namespace: systemNamespace,
  labels: { ...installationLabels, [componentLabel]: name },
});

export const priorityClassName = 'system-node-critical';

/** For unprivileged containers that write into folders of the node, which SELinux forbids to the usual type. Nodes without SELinux ignore it. */
export const writesNodeFolders = { seLinuxOptions: { type: 'spc_t' } } as const;

export const unprivileged = {
  allowPrivilegeEscalation: false,
  readOnlyRootFilesystem: true,
  capabilities: { drop: ['ALL'] },
} as const;

/** Where the volumes are in the containers: where Debian's programs look for them. */
const mountPaths = {
  certificates: '/etc/ovn-certificates',
  chassis: '/var/lib/ovn-chassis',
  relay: '/run/ovn-relay',
  databases: '/var/lib/ovn',
  sockets: '/run/ovn',
  /** ovsdb-server writes a file there when it starts. */
  temporary: '/tmp',
  openvswitch: '/var/lib/openvswitch',
  'openvswitch-sockets': '/run/openvswitch',
  boot: ovnPaths.boot,
  data: ovnPaths.data,
  modules: '/lib/modules',
} as const;

export function ovnContainer(
  { image = defaultOvnImage, datapath = 'Kernel' }: BundledOvnSettings,
  name: string,
  [script, ...args]: readonly string[],
  mounts: readonly (keyof typeof mountPaths)[],
) {
  return {
    name,
    image,
    command: [`/usr/lib/subnetes/${script}`, ...args],
    env: [
      { name: 'NODE_NAME', valueFrom: { fieldRef: { fieldPath: 'spec.nodeName' } } },
      { name: 'NODE_ADDRESS', valueFrom: { fieldRef: { fieldPath: 'status.hostIP' } } },
      { name: 'DATAPATH', value: datapath.toLowerCase() },
    ],
    volumeMounts: mounts.map((volume) => ({
      name: volume,
      mountPath: mountPaths[volume],
      ...(volume === 'certificates' || volume === 'modules' ? { readOnly: true } : {}),
    })),
  };
}

export const secretVolume = (secretName: IdentityName | typeof trustSecret) => ({
  name: 'certificates',
  secret: { secretName, defaultMode: 0o400 },
});

export const folderVolume = (name: keyof typeof mountPaths, path: string) => ({
  name,
  hostPath: { path, type: 'DirectoryOrCreate' },
});

/** What differs between the DaemonSets. */
export interface NodeProgram {
  readonly name: string;
  readonly minReadySeconds?: number;
  readonly pod: { readonly containers: readonly object[]; readonly [field: string]: unknown };
}

export function daemonSet({ name, pod, minReadySeconds = 0 }: NodeProgram, install: InstallSettings): Manifest {
  const metadata = metadataOf(name);
  return {
    apiVersion: 'apps/v1',
    kind: 'DaemonSet',
    metadata,
    spec: {
      selector: { matchLabels: metadata.labels },
      minReadySeconds,
      // operator/ovn/upgrader.ts replaces the pods of ovn-central, after those of the nodes.
      updateStrategy:
        name === ovnPrograms.central
          ? { type: 'OnDelete' }
          : { type: 'RollingUpdate', rollingUpdate: { maxUnavailable: 1 } },
      template: {
        metadata: { labels: metadata.labels },
        spec: {
          ...pullSecrets(install),
          ...inNodeNetwork,
          priorityClassName,
          ...onEveryNode,
          automountServiceAccountToken: false,
          ...pod,
          containers: pod.containers.map((container) => ({ ...container, ...containerBasics(install) })),
        },
      },
    },
  };
}
