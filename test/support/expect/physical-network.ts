// A VLAN with pods of the default Vpc, for tests that are about something else.
import { apiVersion } from '../../../src/api/group.ts';
import type { Cluster } from '../bed/cluster.ts';
import type { ExternalHost } from '../bed/external.ts';
import { subnet } from './objects.ts';

/** Creates the Subnet `office` with these further fields, and returns a host there, which has the router's addresses. */
export async function physicalNetwork(
  cluster: Cluster,
  spec: Readonly<Record<string, unknown>>,
): Promise<ExternalHost> {
  const host = await cluster.bed.external.host({
    name: 'office',
    vlan: 100,
    addresses: ['192.0.2.1/24', 'fd02::1/64'],
  });
  await cluster.apply(
    { apiVersion, kind: 'ProviderNetwork', metadata: { name: 'physnet' }, spec: { uplinks: [{ interface: 'eth1' }] } },
    subnet('office', 'default', ['192.0.2.0/24', 'fd02::/64'], {
      type: 'External',
      physical: { providerNetwork: 'physnet', vlan: 100 },
      gateways: ['192.0.2.1', 'fd02::1'],
      allowedNamespaces: { from: 'All' },
      ...spec,
    }),
  );
  await cluster.wait('vsub/office', undefined, 60);
  // A pod on a node whose uplink is not Ready yet gets the next Subnet that serves it.
  await cluster.wait('vprov/physnet', undefined, 60);
  return host;
}
