/** All tasks of the agent. */

import { connectionChecks } from '../../../src/node/connections/index.ts';
import type { Core, Task } from '../task.ts';
import { bgp } from './bgp.ts';
import { blockedReplies } from './blocked-replies.ts';
import { borderKey, borderSessions } from './border.ts';
import { closedConnections } from './closed-connections.ts';
import { databaseFacts } from './database-facts.ts';
import { domainNames } from './domain-names.ts';
import { encryption } from './encryption.ts';
import { successors, switchPulse } from './fitness.ts';
import { dropCounts, flowReports } from './flows.ts';
import { gateways } from './gateways.ts';
import { guestArrivals } from './guest-arrivals.ts';
import { hostWatch, ovnPrograms } from './host.ts';
import { migratingConnections } from './migrating-connections.ts';
import { neighbourTables } from './neighbour-tables.ts';
import { outsideBytes } from './outside-bytes.ts';
import { podMtu } from './pod-mtu.ts';
import { pods } from './pods.ts';
import { recentRelays } from './recent-relays.ts';
import { reportDeadline } from './report-deadline.ts';
import { routeRescue } from './route-rescue.ts';
import { routedGateways } from './routed-gateways.ts';
import { sequenceCheck } from './sequence-check.ts';
import { services } from './services.ts';
import { staleConnections } from './stale-connections.ts';
import { standIns } from './stand-ins.ts';
import { tunnelProbes } from './tunnel-probes.ts';
import { uplinks } from './uplinks.ts';

/** Pods are served last, when everything from before a restart is known. */
export const tasks: readonly ((core: Core) => Task)[] = [
  hostWatch,
  ovnPrograms,
  sequenceCheck,
  databaseFacts,
  standIns,
  gateways,
  routedGateways,
  services,
  recentRelays,
  ...connectionChecks.map((check) => (core: Core) => staleConnections(check, core)),
  bgp,
  domainNames,
  encryption,
  borderSessions,
  borderKey,
  uplinks,
  routeRescue,
  tunnelProbes,
  switchPulse,
  successors,
  reportDeadline,
  flowReports,
  dropCounts,
  blockedReplies,
  migratingConnections,
  guestArrivals,
  outsideBytes,
  neighbourTables,
  closedConnections,
  podMtu,
  pods,
];
