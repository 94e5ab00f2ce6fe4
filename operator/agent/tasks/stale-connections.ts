/** Ends the tracked connections that would keep running traffic from following a change. The task of Gateways does the same for their SNAT. */

import { dirname } from 'node:path';
import { type Connection, kernelSelector, switchSelector } from '../../../src/kernel/connections.ts';
import { hasFeature } from '../../../src/model/role.ts';
import { entriesOf, membersOnlyIn } from '../../../src/model/service-shards.ts';
import { isInRanges } from '../../../src/net/cidr.ts';
import { hostPort } from '../../../src/net/text.ts';
import { customRoutes, divertedReplies, missesReplies } from '../../../src/node/connections/diverted-replies.ts';
import { internalClients } from '../../../src/node/connections/internal-clients.ts';
import { isOutdated, movedFloatingAddresses, nodeSnatRules } from '../../../src/node/connections/stale-snat.ts';
import { type TcpEndpoints, tcpEndpoints } from '../../../src/node/connections/tcp-endpoints.ts';
import {
  destinationOf,
  lacksTranslation,
  type TranslatedDestinations,
  translatedDestinations,
} from '../../../src/node/connections/translated-destinations.ts';
import { type NodeEgress, nodeEgress } from '../../../src/node/egress/node-egress.ts';
import { local } from '../../../src/node/facts.ts';
import { datapathOf } from '../../../src/node/host/datapath.ts';
import { ipBehindSandbox } from '../../../src/node/pods/sandbox-ip.ts';
import { equal } from '../../../src/store/equal.ts';
import { SavedRules } from '../connections/saved-rules.ts';
import { resultOf, type Sweep, Sweeps } from '../connections/sweeps.ts';
import { deleteEach, kernelConnections, switchConnections } from '../connections/tables.ts';
import { flushConnections } from '../host/control-socket.ts';
import { deleteFlows } from '../services/delete-flows.ts';
import type { Core, Task } from '../task.ts';

/** The sources and destinations without SNAT, and the floating addresses. A new Subnet with SNAT changes nothing here, so it starts no search. */
const specialCasesOf = ({ families }: NodeEgress): unknown =>
  families.map(({ known, masqueraded, exceptions, floating }) => [
    floating,
    known.filter((range) => !masqueraded.includes(range)),
    exceptions,
  ]);

/** Ends the flows that leave through the node, if an edit of `snat` or `snatExceptions` concerns them, and the node's own flows to a floating address that has moved. */
export function staleMasquerading({ options, node, store, followed, log }: Core): Task {
  const saved = new SavedRules<NodeEgress>(dirname(options.cniSocket), 'node-snat', log);
  let current: NodeEgress | undefined;
  const sweeps = new Sweeps<NodeEgress>(async (changes, signal) => {
    const connections = await kernelConnections(['--zone', '0']);
    const own = (store.world.get('Host', local)?.addresses ?? []).map(({ address }) => address);
    const rules = nodeSnatRules(current!, own);
    const earlier = changes.map((each) => nodeSnatRules(each, own));
    const moved = movedFloatingAddresses(current!, changes);
    const stale: (readonly string[])[] = [];
    for (const connection of connections) {
      const { original, reply } = connection;
      const isMisdirected =
        own.includes(original.source) && (moved.get(original.destination) ?? reply.source) !== reply.source;
      if (isMisdirected || isOutdated(connection, rules, earlier)) stale.push(kernelSelector(connection));
    }
    await deleteEach(stale, deleteFlows, signal);
    // The agent writes these rules itself, so it waits for no other program.
    return stale.length > 0 ? 'suspected' : 'nothing';
  }, log);
  followed.add(
    'SNAT of the node',
    (world) => world.derive(nodeEgress, node),
    (egress) => {
      if (current && !equal(specialCasesOf(current), specialCasesOf(egress))) sweeps.add(current);
      current = egress;
      saved.save(egress);
    },
  );
  return {
    async start() {
      current = await saved.read();
    },
    stop: () => Promise.all([sweeps.stop(), saved.stop()]),
  };
}

/** Ends the connections of external clients whose replies a new route leads past the node. Their next packet gets SNAT. */
export function divertedConnections({ node, store, followed, log }: Core): Task {
  const sweeps = new Sweeps<'routes'>(async (_changes, signal) => {
    const diverted = divertedReplies(store.world);
    if (diverted.size === 0 || !hasFeature(store.world, 'serviceProxy')) return 'nothing';
    const internal = store.world.derive(internalClients, node);
    const stale: (readonly string[])[] = [];
    for (const connection of await kernelConnections(['--zone', '0']))
      if (missesReplies(connection, diverted) && !isInRanges(internal, connection.original.source))
        stale.push(kernelSelector(connection));
    await deleteEach(stale, deleteFlows, signal);
    return stale.length > 0 ? 'suspected' : 'nothing';
  }, log);
  followed.add(
    'custom routes',
    (world) => world.derive(customRoutes, ''),
    (routes) => {
      if (routes.length > 0) sweeps.add('routes');
    },
  );
  return { stop: () => sweeps.stop() };
}

/** Ends the flows that pods began before a floating address of their Vpc had a target, or before a Service had an endpoint for their destination. */
export function untranslatedPodFlows({ options, store, followed, log }: Core): Task {
  const saved = new SavedRules<ReadonlySet<string>>(dirname(options.cniSocket), 'destinations', log);
  let last: TranslatedDestinations | undefined;
  let recalled: ReadonlySet<string> | undefined;
  const current = new Set<string>();
  /** How many Services or Vpcs have each of the current destinations. */
  const owners = new Map<string, number>();
  const count = (key: string, step: 1 | -1): void => {
    const sum = (owners.get(key) ?? 0) + step;
    if (sum > 0) {
      owners.set(key, sum);
      current.add(key);
    } else {
      owners.delete(key);
      current.delete(key);
    }
  };
  const sweeps = new Sweeps<string>(async (added, signal) => {
    const { world } = store;
    const vpcOfZone = new Map(
      world
        .all('Sandbox')
        .map((key) => [
          world.get('Zones', local)?.byPort.get(world.get('Sandbox', key)!.port),
          world.get('Subnet', ipBehindSandbox(world, key)?.spec.subnet ?? '')?.spec.vpc,
        ]),
    );
    const vpcs = new Set(vpcOfZone.values());
    const wanted = new Set(
      added.filter((key) => current.has(key) && vpcs.has(key.split(' ', 1)[0])).map(destinationOf),
    );
    if (wanted.size === 0) return 'nothing';
    const nodes = new Set(world.all('Node').flatMap((name) => world.get('Node', name)?.addresses ?? []));
    const stale: Connection[] = [];
    for (const connection of await switchConnections(datapathOf(world)))
      if (lacksTranslation(connection, vpcOfZone.get(connection.zone) ?? '', wanted, nodes)) stale.push(connection);
    await deleteEach(stale.map(switchSelector), (selector) => flushConnections(datapathOf(world), selector), signal);
    // The agent does not know whether OVN balances a Service in a Vpc: its endpoints may be in another.
    return stale.length > 0 ? 'suspected' : 'nothing';
  }, log);
  followed.add(
    'translated destinations',
    (world) => world.derive(translatedDestinations, ''),
    (destinations) => {
      const known = last ? current : recalled;
      for (const key of membersOnlyIn(destinations, last ?? [])) {
        if (known && !known.has(key)) sweeps.add(key);
        count(key, 1);
      }
      for (const key of membersOnlyIn(last ?? [], destinations)) count(key, -1);
      last = destinations;
      recalled = undefined;
      saved.save(current);
    },
  );
  return {
    async start() {
      recalled = await saved.read();
    },
    stop: () => Promise.all([sweeps.stop(), saved.stop()]),
  };
}

/** Stands for the endpoints that were removed while no agent ran. An attempt whose endpoint is only slow gets a new entry with its next SYN. */
const anyEndpoint = '*';

/** A large cluster removes endpoints all the time, and each search makes the kernel walk its whole table. Two searches still fit into ten seconds. */
const ATTEMPTS_PAUSE_MS = 5_000;

const connecting = ['--state', 'SYN_SENT'] as const;

/**
 * Ends unanswered TCP connection attempts to removed endpoints. A client that retries from the same port, as NFS does, would keep its entry alive
 * and never get another endpoint. Established connections stay, because a removed endpoint may still serve them.
 */
export function staleConnectionAttempts({ store, followed, log }: Core): Task {
  let current: TcpEndpoints = [];
  /** The endpoints of the unanswered attempts in the last search, by connection. */
  let suspects: ReadonlyMap<string, string> = new Map();
  const sweep: Sweep<string> = async (endpoints, signal) => {
    const removed = new Set(endpoints);
    const isServed = (endpoint: string): boolean => entriesOf(current).some(([, each]) => each.has(endpoint));
    const seenBefore = suspects;
    const seen = new Map<string, string>();
    // Another Service or Vpc may still use the endpoint's address, so an attempt must be unanswered in two searches.
    const stuckIn = (connections: Iterable<Connection>): readonly Connection[] => {
      const stuck: Connection[] = [];
      for (const connection of connections) {
        const { isConnecting, original, reply } = connection;
        // Zone 0 has the connections of the node's Service proxy.
        if (!isConnecting || (connection.zone === 0 && !hasFeature(store.world, 'serviceProxy'))) continue;
        const endpoint = hostPort(reply.source, reply.sourcePort);
        if (endpoint === hostPort(original.destination, original.port)) continue;
        if (!removed.has(endpoint) && !removed.has(anyEndpoint)) continue;
        const key = JSON.stringify(connection);
        seen.set(key, endpoint);
        if (seenBefore.has(key)) stuck.push(connection);
      }
      return stuck;
    };
    const datapath = datapathOf(store.world);
    const isUserspace = store.world.get('Host', local)?.datapath === 'Userspace';
    const inKernel = stuckIn(await kernelConnections(['-p', 'tcp', ...connecting]));
    const inSwitch = isUserspace ? stuckIn(await switchConnections(datapath)) : [];
    suspects = seen;
    await deleteEach(inKernel.map(kernelSelector), (selector) => deleteFlows([...selector, ...connecting]), signal);
    await deleteEach(inSwitch.map(switchSelector), (selector) => flushConnections(datapath, selector), signal);
    return resultOf([...new Set(seen.values())], (endpoint) => removed.has(endpoint) && !isServed(endpoint));
  };
  const sweeps = new Sweeps(sweep, log, ATTEMPTS_PAUSE_MS);
  followed.add(
    'TCP endpoints',
    (world) => world.derive(tcpEndpoints, ''),
    (services) => {
      if (current.length === 0 && store.world.get('Recalled', local)?.sandboxes.size) sweeps.add(anyEndpoint);
      for (const endpoint of membersOnlyIn(current, services)) sweeps.add(endpoint);
      current = services;
    },
  );
  return { stop: () => sweeps.stop() };
}
