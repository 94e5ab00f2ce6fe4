/** The workload of the bundled databases and ovn-northd. */
import { hostPort } from '../../src/net/text.ts';
import type { IdentityName } from '../ovn/identities.ts';
import { relayContainer, relayVolume } from './ovn-relay.ts';
import {
  folderVolume,
  type NodeProgram,
  ovnContainer,
  ovnPaths,
  ovnPrograms,
  secretVolume,
  unprivileged,
  writesNodeFolders,
} from './ovn-workloads.ts';
import type { BundledOvnSettings } from './settings.ts';

/** `spec.database` of NetworkConfig `default` for the bundled databases. */
export function bundledDatabase({ databaseNodes }: BundledOvnSettings) {
  const endpoints = (port: number) => databaseNodes.map(({ address }) => `ssl:${hostPort(address, port)}`);
  return { northbound: endpoints(6641), southbound: endpoints(6642), tlsSecret: 'ovn' satisfies IdentityName };
}

/** The `affinity` of pods that run only on the nodes of the databases. */
export const onDatabaseNodes = ({ databaseNodes }: BundledOvnSettings) => ({
  nodeAffinity: {
    requiredDuringSchedulingIgnoredDuringExecution: {
      nodeSelectorTerms: databaseNodes.map(({ name }) => ({
        matchFields: [{ key: 'metadata.name', operator: 'In', values: [name] }],
      })),
    },
  },
});

/** The databases and ovn-northd, side by side on the chosen nodes. One pod after the other is replaced, so that a majority always serves. */
export function central(settings: BundledOvnSettings): NodeProgram {
  const database = (name: 'northbound' | 'southbound') => ({
    ...ovnContainer(settings, name, ['database.sh', name], ['certificates', 'databases', 'sockets', 'temporary']),
    readinessProbe: {
      exec: { command: ['/usr/lib/subnetes/database-ready.sh', name] },
      periodSeconds: 5,
      timeoutSeconds: 6,
    },
    resources: { requests: { cpu: '50m', memory: '100Mi' } },
    securityContext: unprivileged,
  });
  const northd = {
    ...ovnContainer(settings, 'northd', ['northd.sh'], ['certificates', 'sockets']),
    resources: { requests: { cpu: '50m', memory: '100Mi' } },
    securityContext: unprivileged,
  };
  return {
    name: ovnPrograms.central,
    minReadySeconds: 5,
    pod: {
      affinity: onDatabaseNodes(settings),
      securityContext: writesNodeFolders,
      containers: [database('northbound'), database('southbound'), northd, relayContainer(settings)],
      volumes: [
        secretVolume('ovn-central'),
        folderVolume('databases', ovnPaths.databases),
        folderVolume('sockets', ovnPaths.sockets),
        { name: 'temporary', emptyDir: {} },
        relayVolume,
      ],
    },
  };
}
