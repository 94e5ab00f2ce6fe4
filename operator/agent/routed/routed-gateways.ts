/** Asks routed Gateways whether they are on this node, and notices when no router hears of them. */
import { gatewayProbes } from '../../../src/node/routed/routes.ts';
import { type Silence, silences } from '../../../src/node/routed/sessions.ts';
import { GatewayProbes } from '../gateways/probes.ts';
import type { Core, Task } from '../task.ts';

/** The task. */
export function routedGateways({ node, facts, followed, log }: Core): Task {
  const probes = new GatewayProbes({ onFacts: facts('ActiveGateway'), log });
  followed.add(
    'probes of routed Gateways',
    (world) => world.derive(gatewayProbes, node),
    (wanted) => probes.want(wanted),
  );
  const timers = new Map<string, NodeJS.Timeout>();
  const clear = () => {
    for (const timer of timers.values()) clearTimeout(timer);
  };
  const wait = (all: readonly Silence[]) => {
    clear();
    for (const network of timers.keys())
      if (!all.some((each) => each.network === network)) facts('Unannounced')(network, undefined);
    timers.clear();
    for (const { network, patienceMs, ...silence } of all)
      timers.set(network, setTimeout(() => facts('Unannounced')(network, silence), patienceMs).unref());
  };
  followed.add('routed uplinks without a session', (world) => world.derive(silences, node), wait);
  return {
    stop() {
      probes.stop();
      clear();
    },
  };
}
