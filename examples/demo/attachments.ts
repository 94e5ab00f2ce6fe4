/** A pod with interfaces in two Vpcs that have one range: each interface answers its own Vpc. */
import type { Bed } from '../../test/support/bed/bed.ts';
import type { KubeObject } from '../../test/support/bed/kube-api.ts';
import { eventually, fetchHttp } from '../../test/support/packets/traffic.ts';
import type { Expectation } from './expectations.ts';
import { addressOf, type DemoPod, type Family, type Pods, place } from './pods.ts';

/** Who reaches the database of example 13, and by which address. */
export async function attached(bed: Bed, pod: Pods): Promise<readonly Expectation[]> {
  const ips = await bed.kube.api.call<{ readonly items: readonly KubeObject[] }>(
    'GET',
    '/apis/subnetes.io/v1alpha1/namespaces/depot/ips',
  );
  const status = ips.items.find(({ spec }) => spec?.interface === 'net1')?.status;
  const [db, web, disk] = [pod('depot/db-0'), pod('depot/web-0'), pod('disks/disk-0')];
  const asks = (from: DemoPod, address: string, what: string): Expectation => ({
    from: place(from),
    to: address,
    what,
    seen: 'depot/db-0 answers',
    prove: async () => {
      const ask = () => fetchHttp(from.run, address, 8080, '/hostname');
      await eventually(`${address} answers`, 30, async () => (await ask()) === 'depot-db-0');
    },
  });
  return (['ipv4', 'ipv6'] as const satisfies readonly Family[]).flatMap((family) => [
    asks(web, addressOf(db, family), 'eth0, in Vpc depot'),
    asks(disk, String(status?.[family]), 'net1, in Vpc disks with the same range'),
  ]);
}
