// The cures of RemoteClusters and their VpcPeerings. What the other cluster's admin does shows in `status.heard`.
import type { Reason } from '../../../src/api/index.ts';
import { across, border, mirror, named, west } from '../../support/topology/remote-objects.ts';
import { agent, type Elsewhere, type Entry, red } from './case.ts';

const linked = [named(), ...red, agent('n1', 'Ready', border())];
const listener: Elsewhere = {
  needs: 'another cluster',
  test: 'integration/operator/controller/remote-clusters.test.ts',
};

export const clusters: Partial<Record<Reason, Entry>> = {
  ClusterNameInvalid: [
    {
      world: [west()],
      object: 'RemoteCluster/west',
      cures: [[/into spec.clusterName of NetworkConfig default/, named(), west()]],
    },
  ],
  KeyTaken: [
    {
      // These two names give the same key.
      world: [linked, west(`peerings: [${mirror('v4625')}]`), across('v747', '10.3.0.0/24', 'first'), across('v4625')],
      object: 'VpcPeering/across',
      cures: [[/Delete one of the two/, '-VpcPeering/first']],
    },
  ],
  WaitingForPeer: [
    {
      world: [linked, west('peerings: []'), across()],
      object: 'VpcPeering/across',
      cures: [
        [
          /"vpc":"(\w+)","cluster":"east","peer":"(\w+)","peerCidrs":\["(.*?)"\]/,
          west(`peerings: [${mirror('$1', '$2', '$3')}]`),
        ],
      ],
    },
  ],
  EncryptionRequired: [
    {
      world: [linked, named('encryption: Enabled'), west(), across()],
      object: 'VpcPeering/across',
      cures: [
        [/(clearTraffic: Allowed) into RemoteCluster west in cluster east/, west(undefined, '$1')],
        [/encryption: Enabled into the NetworkConfig of west/, west(`peerings: [${mirror()}], encryption: Required`)],
      ],
    },
  ],
  TunnelAddressTaken: [
    {
      world: [linked, west(undefined, '', '{address: 172.30.0.11}')],
      object: 'RemoteCluster/west',
      cures: [[/into spec.tunnel.externalAddress/, west()]],
    },
  ],
  LinkDown: { needs: 'a node', test: 'e2e/extended/clusters.test.ts' },
  ClusterUnreachable: listener,
  AccessDenied: listener,
  WrongCluster: listener,
  InvalidOffer: listener,
};
