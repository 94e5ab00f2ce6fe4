/** Moves the NICs of ProviderNetworks into their bridges, and back. */

import { roleIn } from '../../../src/model/role.ts';
import { local } from '../../../src/node/facts.ts';
import { tunnelAddressOf } from '../../../src/node/host/chassis.ts';
import { sandboxKey } from '../../../src/node/pods/sandbox.ts';
import { UplinkRows } from '../../../src/node/uplinks/uplink-rows.ts';
import { uplinksOfNode } from '../../../src/topology/uplinks/provider-networks.ts';
import type { Core, Task } from '../task.ts';
import { Uplinks } from './uplinks.ts';

/** The task. */
export function uplinks({ options, node, store, facts, followed, database, ports, host, kernel, log }: Core): Task {
  const rows = new UplinkRows(database.client);
  const all = new Uplinks({
    rows,
    role: roleIn(options),
    foreignMappings: () => store.world.get('OpenVSwitch', local)?.foreignMappings ?? [],
    // Those in use now, and those that will be.
    tunnelAddresses: () =>
      [database.present['ovn-encap-ip'], tunnelAddressOf(store.world, node)].flatMap((each) => each?.split(',') ?? []),
    userspace: () => host.facts.datapath === 'Userspace',
    onFacts: facts('Uplink'),
    configured: (network) => kernel.settled(`uplinks/${network}`),
    log,
  });
  const look = () => all.look();
  followed.add(
    'uplinks',
    (world) => world.derive(uplinksOfNode, node),
    (wanted) => all.want(wanted),
  );
  followed.add(
    'problems of uplinks',
    (world) => world.all('Uplink').map((each) => world.get('Kernel', `uplinks/${each}`)),
    look,
    true,
  );
  database.onRows((name) => all.devices().includes(name), look);
  return {
    recall() {
      all.recall(rows.recall());
      // In the same drain as the uplinks: their next steps count on the reconciler.
      facts('Recalled')(local, { sandboxes: new Set(ports.list().map(sandboxKey)) });
    },
    linkChanged(line) {
      if (!all.concerns(line)) return;
      look();
      // A tap loses its carrier when ovs-vswitchd ends, which is then started again.
      if (line.includes('NO-CARRIER')) database.forwardAtOnce();
    },
    stop: () => all.stop(),
  };
}
