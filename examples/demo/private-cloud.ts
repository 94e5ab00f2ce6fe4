/** Example 20: one pod answers at a virtual IP, behind a route, in an Unmanaged Subnet and at a floating address. */

import type { Bed } from '../../test/support/bed/bed.ts';
import { eventually, fetchHttp, type Runner } from '../../test/support/packets/traffic.ts';
import type { Expectation } from './expectations.ts';

/** Plugs a host into the example's VLAN. The first expectation tells OVN who holds the virtual IP. */
export async function privateCloud(bed: Bed, desk: Runner): Promise<readonly Expectation[]> {
  const host = await bed.external.host({ name: 'branch', vlan: 220, addresses: ['198.18.220.1/24'] });
  const asks = (run: Runner, to: string, what: string): Expectation => ({
    from: run === desk ? 'branch/desk-0' : 'outside',
    to,
    what,
    seen: 'branch/router-0 answers',
    async prove() {
      await eventually(
        `${to} answers`,
        30,
        async () => (await fetchHttp(run, to, 8080, '/hostname')) === 'branch-router-0',
      );
    },
  });
  return [
    asks(desk, '10.220.0.100', 'a virtual IP'),
    asks(desk, '192.168.7.1', 'a route with forwarding'),
    asks(desk, '172.20.0.1', 'an Unmanaged Subnet'),
    asks(host.from, '198.18.220.50', 'the floating address of a virtual IP'),
  ];
}
