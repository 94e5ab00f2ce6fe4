// Random Apps of three networks, with tiers, connections, peerings, egress and floating addresses.
import { randomUUID } from 'node:crypto';
import { ApiObject } from 'cdk8s';
import fc from 'fast-check';
import { ClaimedNetwork, ClaimedTier, Network, Peer, Port, type TierBase } from '../../../src/patterns/index.ts';
import type { PodOptions } from '../bed/cluster.ts';
import { campus, newChart } from './apps.ts';

/** The ports that every pod and the host outside serve. */
export const servedPorts = [
  { protocol: 'TCP', port: 80 },
  { protocol: 'TCP', port: 81 },
  { protocol: 'UDP', port: 80 },
] as const;

const ports = [Port.tcp(80), Port.tcp(81), Port.udp(80), Port.tcpRange(79, 81), Port.allUdp(), Port.allTraffic()];
/** The first is not for a claim, because the simulation cannot know whether the cluster gives the claim a part of it. */
const ranges = ['10.70.0.0/16', 'fd00:71::/48', '192.0.2.0/24'];

export const plainPod = { apiVersion: 'v1', kind: 'Pod', spec: { containers: [{ name: 'main', image: 'example' }] } };

export const machineWith = (labels: Record<string, string>) => ({
  apiVersion: 'kubevirt.io/v1',
  kind: 'VirtualMachine',
  spec: { runStrategy: 'Always', template: { metadata: { labels }, spec: { domain: { devices: {} } } } },
});

/** A machine's pod, under the name that the simulation gives it. */
export const launcherOf = (name: string) => ({
  name: `${name}.virtualmachine`,
  ownerReferences: [
    { apiVersion: 'kubevirt.io/v1', kind: 'VirtualMachineInstance', name, uid: randomUUID(), controller: true },
  ],
});

/** Returns a function that chooses from lists, in the same way for the same seed. */
export function picker(seed: number) {
  const numbers = fc.sample(fc.noBias(fc.nat(9999)), { seed, numRuns: 400 });
  return <T>(list: readonly T[]): T => list[numbers.pop()! % list.length]!;
}

/** The first two networks may peer. The third has the range of the first, or is a claim if the seed is odd. */
export function randomTopology(seed: number, { hasMachines = false } = {}) {
  const pick = picker(seed);
  const chart = newChart();
  // Consecutive seeds take different outside addresses, because released ones are in quarantine.
  let host = 10 + (seed % 10) * 20;
  const outsideAddress = () => `192.0.2.${host++}`;
  const network = (letter: string, number: number) =>
    new Network(chart, `${letter}-${seed}`, {
      cidr: [`10.${number}.0.0/16`, ...pick([[], [`fd00:${number}::/48`], [`fd00:${number}::/48`]])],
      gateway: { external: campus, addresses: [outsideAddress()] },
    });
  const [first, second] = [network('a', 70), network('b', 71)];
  const third = seed % 2 ? new ClaimedNetwork(chart, `c-${seed}`, { gateway: campus }) : network('c', 70);
  const isPeered = pick([true, true, false]);
  if (isPeered) first.peerWith(second);
  const pods: (PodOptions & { namespace: string; name: string; floating?: string })[] = [];
  for (const each of [first, second, third])
    for (const name of pick([
      ['web', 'rest'],
      ['web', 'db', 'rest'],
    ])) {
      const labels = { tier: name };
      const tier = each.addTier(name, { pods: name === 'rest' ? 'others' : labels, egress: pick([true, false]) });
      for (const pod of pick([[`${name}-0`], [`${name}-0`], [`${name}-0`, `${name}-1`]])) {
        const isMachine = hasMachines && pick([true, false]);
        const metadata = { namespace: each.namespaceName, name: pod, labels };
        const target = new ApiObject(chart, `${each.name}-${pod}`, {
          metadata,
          ...(isMachine ? machineWith(labels) : plainPod),
        });
        const floating = pick([true, false, false]) ? outsideAddress() : undefined;
        if (floating) tier.addFloatingAddress(target, floating);
        pods.push({
          ...metadata,
          ...(isMachine && launcherOf(pod)),
          node: pick(['n1', 'n2']),
          ...(floating && { floating }),
        });
      }
    }
  const connected: (readonly TierBase[])[] = isPeered
    ? [[...first.tiers, ...second.tiers]]
    : [first.tiers, second.tiers];
  for (const tiers of [...connected, third.tiers])
    for (const { connections } of tiers)
      for (let rules = pick([0, 2, 3]); rules > 0; rules--)
        connections.allowFrom(
          pick([
            pick(tiers),
            pick(tiers),
            Peer.any(),
            Peer.cidr(pick(tiers[0] instanceof ClaimedTier ? ranges.slice(1) : ranges)),
          ]),
          pick(ports),
        );
  return { chart, pods, claimed: third instanceof ClaimedNetwork ? third.namespaceName : undefined };
}
