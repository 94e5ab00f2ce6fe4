/** Counts the traffic that enters and leaves each Vpc on this node. */
import { dirname, join } from 'node:path';
import { integrationBridge } from '../../../src/model/port-names.ts';
import { local } from '../../../src/node/facts.ts';
import { subnetOfSandbox } from '../../../src/node/pods/sandbox-ip.ts';
import { exchange } from '../host/bridge-socket.ts';
import { Poller } from '../host/poller.ts';
import type { Core, Task } from '../task.ts';
import { TrafficMeter } from './meter.ts';
import { trafficMetrics } from './metrics.ts';

const POLL_MS = 5_000;
/** Without scrapes, the agent reads the flows about this often, because a deleted flow takes its counters with it. */
const MAX_AGE_MS = 35_000;

/** The task. */
export function metering({ options: { registry, cniSocket, onBug }, store: { world }, followed, log }: Core): Task {
  if (!registry) return {};
  const meter = new TrafficMeter({
    file: join(dirname(cniSocket), 'traffic.json'),
    ask: (request, allocate) => exchange(integrationBridge, request, MAX_AGE_MS, allocate),
    zones: () => world.get('Zones', local)?.byPort ?? new Map(),
    tenantOf(name) {
      const vpc = world.get('Vpc', name);
      return vpc && (vpc.part?.namespace ?? '');
    },
    onBug,
    log,
  });
  trafficMetrics(registry, meter);

  // After a Vpc's last pod has left the node, ovn-controller may delete the Vpc's flows before the next scrape.
  let earlier: ReadonlySet<string> = new Set();
  followed.add('Subnets with pods', subnetsWithPods, (subnets) => {
    if ([...earlier].some((subnet) => !subnets.has(subnet))) void meter.update(0);
    earlier = subnets;
  });

  const poller = new Poller(POLL_MS, () => meter.update(meter.isWorking ? MAX_AGE_MS : 0));
  return {
    recall: () => meter.start(),
    run: () => poller.start(),
    stop() {
      poller.stop();
      meter.stop();
    },
  };
}

const subnetsWithPods = (world: Core['store']['world']): ReadonlySet<string> =>
  new Set(world.all('Sandbox').flatMap((key) => world.derive(subnetOfSandbox, key) ?? []));
