/** Ends the tracked connections that would keep running traffic from following a change. The task of Gateways does the same for their SNAT. */
import { type Connection, kernelSelector, switchSelector } from '../../../src/kernel/connections.ts';
import { formatAddress } from '../../../src/net/address.ts';
import { hostPort } from '../../../src/net/text.ts';
import { addressKey } from '../../../src/node/connections/gateway-snat.ts';
import { isOutdated, movedFloatingAddresses, nodeSnatRules } from '../../../src/node/connections/stale-snat.ts';
import { removedTcpEndpoints, type TcpEndpoints, tcpEndpoints } from '../../../src/node/connections/tcp-endpoints.ts';
import { floatingInto } from '../../../src/node/egress/floating-addresses.ts';
import { type NodeEgress, nodeEgress } from '../../../src/node/egress/node-egress.ts';
import { local } from '../../../src/node/facts.ts';
import { datapathOf } from '../../../src/node/host/datapath.ts';
import { ipBehindSandbox } from '../../../src/node/pods/sandbox-ip.ts';
import { equal } from '../../../src/store/equal.ts';
import { Sweeps } from '../connections/sweeps.ts';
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
export function staleMasquerading({ node, store, followed, log }: Core): Task {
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
    return stale.length > 0;
  }, log);
  followed.add(
    'SNAT of the node',
    (world) => world.derive(nodeEgress, node),
    (egress) => {
      if (current && !equal(specialCasesOf(current), specialCasesOf(egress))) sweeps.add(current);
      current = egress;
    },
  );
  return { stop: () => sweeps.stop() };
}

/** Ends the flows that pods began before a floating address of their Vpc had a target. OVN can't add DNAT to an entry that exists. */
export function untranslatedPodFlows({ store, followed, log }: Core): Task {
  let current: ReadonlySet<string> | undefined;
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
    const wanted = new Set(added.filter((key) => current?.has(key)));
    const stale: (readonly string[])[] = [];
    for (const connection of await switchConnections(datapathOf(world))) {
      const { zone, original, reply } = connection;
      if (reply.source === original.destination && wanted.has(addressKey(vpcOfZone.get(zone) ?? '', reply.source)))
        stale.push(switchSelector(connection));
    }
    await deleteEach(stale, (selector) => flushConnections(datapathOf(world), selector), signal);
    return stale.length > 0;
  }, log);
  followed.add(
    'floating addresses of Vpcs',
    (world) =>
      world
        .all('Vpc')
        .flatMap((vpc) =>
          world.derive(floatingInto, vpc).map(({ address }) => addressKey(vpc, formatAddress(address))),
        ),
    (keys) => {
      for (const key of keys) if (current && !current.has(key)) sweeps.add(key);
      current = new Set(keys);
    },
  );
  return { stop: () => sweeps.stop() };
}

const connecting = ['--state', 'SYN_SENT'] as const;

/**
 * Ends unanswered TCP connection attempts to removed endpoints. A client that retries from the same port, as NFS does, would keep its entry alive
 * and never get another endpoint. Established connections stay, because a removed endpoint may still serve them.
 */
export function staleConnectionAttempts({ store, followed, log }: Core): Task {
  let current: TcpEndpoints = [];
  let suspects: ReadonlySet<string> = new Set();
  const sweeps = new Sweeps<string>(async (endpoints, signal) => {
    const removed = new Set(endpoints);
    const seenBefore = suspects;
    const seen = new Set<string>();
    // Another Service or Vpc may still use the endpoint's address, so an attempt must be unanswered in two searches.
    const stuckIn = (connections: Iterable<Connection>): readonly Connection[] => {
      const stuck: Connection[] = [];
      for (const connection of connections) {
        const { isConnecting, original, reply } = connection;
        if (!isConnecting) continue;
        const endpoint = hostPort(reply.source, reply.sourcePort);
        if (!removed.has(endpoint) || endpoint === hostPort(original.destination, original.port)) continue;
        const key = JSON.stringify(connection);
        seen.add(key);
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
    return seen.size > 0;
  }, log);
  followed.add(
    'TCP endpoints',
    (world) => world.derive(tcpEndpoints, ''),
    (services) => {
      for (const endpoint of removedTcpEndpoints(current, services)) sweeps.add(endpoint);
      current = services;
    },
  );
  return { stop: () => sweeps.stop() };
}
