/** The end of a move: a pod on the node, and one on a node of each network, reach each other and Services. */
import { systemNamespace as namespace } from '../../../src/api/index.ts';
import { familyOf } from '../../../src/net/address.ts';
import type { InstallSettings } from '../../install/settings.ts';
import { type Check, type Outcome, ports } from '../check/checks.ts';
import { serviceAddresses } from '../check/connectivity.ts';
import type { Api } from '../cluster/api.ts';
import type { NodeObject } from '../cluster/cluster-facts.ts';
import { isReady } from '../cluster/node-states.ts';
import { podObject, programImage, reached } from '../cluster/temporary-pods.ts';
import type { Patience } from '../cluster/waiting.ts';
import { embedded } from '../embedded.ts';
import { UsageError } from '../errors.ts';
import { reportedProblem } from '../install/own-conditions.ts';
import { removeTestObjects, startPods, surroundings, testLabels } from '../install/pod-test.ts';
import { networkOf } from './course.ts';

/** A node of the test, and the address of its server. */
interface End {
  readonly node: NodeObject;
  readonly address: string;
}

interface Attempt {
  readonly from: End;
  readonly check: Check;
  readonly suspect: string;
}

/** Another Ready node of each network that has one. */
export const partnersOf = (node: NodeObject, all: readonly NodeObject[]): readonly NodeObject[] =>
  ['Subnetes', 'Flannel'].flatMap(
    (network) =>
      all.find(
        (other) => other.metadata.name !== node.metadata.name && networkOf(other) === network && isReady(other),
      ) ?? [],
  );

const described = ({ node }: End): string => `node ${node.metadata.name} (${networkOf(node)})`;

/** Both directions between the first end and each other one, and from all to the Services. */
function attemptsOf(
  [moved, ...others]: readonly End[],
  services: Readonly<Record<string, Pick<Check, 'kind' | 'host' | 'port'>>>,
  vxlanPort: number,
): readonly Attempt[] {
  if (moved === undefined) return [];
  const attempts: Attempt[] = [];
  const add = (from: End, what: string, how: Pick<Check, 'kind' | 'host' | 'port' | 'path'>, suspect: string) =>
    attempts.push({
      from,
      suspect,
      check: { id: String(attempts.length), from: 'anyone', expected: true, seconds: 60, what, ...how },
    });
  for (const [from, to] of others.flatMap((other) => [[moved, other] as const, [other, moved] as const])) {
    const isGeneve = [from, to].every(({ node }) => networkOf(node) === 'Subnetes');
    const tunnel = isGeneve ? 'the ports of the tunnels (UDP 6081 by default)' : `UDP port ${vxlanPort}`;
    const server = { kind: 'http', host: to.address, port: ports.http } as const;
    add(
      from,
      `a pod on ${described(to)}`,
      server,
      `Open ${tunnel} between both nodes, in their firewalls and security groups.`,
    );
    add(
      from,
      `a pod on ${described(to)} for 1 MiB`,
      { ...server, path: '/large' },
      'Small packets arrive: compare the MTU of Flannel with spec.mtu of the NetworkConfig.',
    );
  }
  for (const from of [moved, ...others])
    for (const [what, how] of Object.entries(services))
      add(
        from,
        what,
        how,
        networkOf(from.node) === 'Flannel' ? 'See the log of kube-proxy on that node.' : 'See "subnetes status".',
      );
  return attempts;
}

/** Runs the test and removes what it made. @param nodes the one that has moved first @throws UsageError that names the first connection that fails */
export async function testConnections(
  api: Api,
  nodes: readonly NodeObject[],
  vxlanPort: number,
  settings: InstallSettings,
  patience: Patience,
): Promise<void> {
  const [image, script] = await Promise.all([programImage(api), embedded('probe.js')]);
  const name = `move-${crypto.randomUUID().slice(0, 5)}`;
  const common = { namespace, script, lifetime: 2 * patience.seconds, ...image };
  const labels = { ...testLabels, role: name };
  try {
    await removeTestObjects(api);
    // kube-proxy may give a client the address of its node.
    for (const object of surroundings(name, labels, [{}])) await api.apply(object);
    const readyAt = { path: '/', port: ports.http };
    const serving = nodes.map(({ metadata }, index) =>
      podObject({ ...common, name: `${name}-server-${index}`, node: metadata.name, labels, args: ['serve'], readyAt }),
    );
    const servers = await startPods(
      api,
      { what: 'a test pod', pods: serving, isThere: reached.ready },
      settings,
      patience,
    );
    const ends = nodes.map((node, index) => ({
      node,
      address: ipv4Of(servers[index]?.status?.podIPs?.map(({ ip }) => ip) ?? []),
    }));
    const services = {
      'a Service': { kind: 'http', host: ipv4Of(await serviceAddresses(api, name, namespace)), port: ports.service },
      'the API server': { kind: 'tcp', host: ipv4Of(await serviceAddresses(api, 'kubernetes', 'default')), port: 443 },
    } as const;
    const attempts = attemptsOf(ends, services, vxlanPort);
    const asking = ends.map((end, index) => {
      const checks = attempts.filter(({ from }) => from === end).map(({ check }) => check);
      const node = end.node.metadata.name;
      return podObject({
        ...common,
        name: `${name}-client-${index}`,
        node,
        labels: testLabels,
        args: ['report', JSON.stringify(checks)],
      });
    });
    const clients = await startPods(
      api,
      { what: 'a test client', pods: asking, isThere: reached.succeeded },
      settings,
      patience,
    );
    const outcomes = clients.flatMap(
      ({ status }) =>
        JSON.parse(status?.containerStatuses?.[0]?.state?.terminated?.message ?? '[]') as readonly Outcome[],
    );
    for (const { from, check, suspect } of attempts) {
      const { passed = false, detail = 'no result' } = outcomes.find(({ id }) => id === check.id) ?? {};
      if (passed) continue;
      const own = nodes.filter((node) => networkOf(node) === 'Subnetes').map(({ metadata }) => metadata.name);
      const cause = (own.length > 0 ? await reportedProblem(api, own) : undefined) ?? suspect;
      throw new UsageError(
        `a pod on ${described(from)} does not reach ${check.what}: ${detail}\n${cause}\nIf a ClusterNetworkPolicy forbids that, give --skip-pod-test`,
      );
    }
  } finally {
    await removeTestObjects(api);
  }
}

const ipv4Of = (addresses: readonly string[]): string => addresses.find((each) => familyOf(each) === 'ipv4') ?? '';
