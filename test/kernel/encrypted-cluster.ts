// What the tests of encryption do with a cluster: switch it, read its status, and keep traffic going beside a capture.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { findCondition, type NetworkConfig, type NetworkConfigEncryption, type NodeKey } from '../../src/api/index.ts';
import type { Cluster, RunningPod } from '../support/bed/cluster.ts';
import { kernelDatapath } from '../support/bed/datapath.ts';
import { Daemon } from '../support/bed/processes.ts';
import { Stream } from '../support/packets/stream.ts';
import { assertReaches, eventually } from '../support/packets/traffic.ts';
import { marker, Wire } from '../support/packets/wire.ts';
import { failedLoads, serveLoads } from './loads.ts';

const objects = '/apis/subnetes.io/v1alpha1';
const [streamPort, loadPort] = [7100, 7101];

/** `status.encryption` of the NetworkConfig, with its condition Ready. */
export type Status = Partial<NetworkConfigEncryption> & { readonly reason: string; readonly message: string };

/** A cluster with one pod on each node. The first of them sends the marker to all others, all the time. */
export class EncryptedCluster {
  readonly cluster: Cluster;
  readonly pods: readonly RunningPod[];
  readonly wire: Wire;

  /** Starts no traffic. */
  constructor(cluster: Cluster, pods: readonly RunningPod[], wire: Wire) {
    this.cluster = cluster;
    this.pods = pods;
    this.wire = wire;
  }

  /** @param wire a capture that has begun earlier */
  static async of(cluster: Cluster, wire?: Wire): Promise<EncryptedCluster> {
    const pods = await Promise.all(
      cluster.bed.nodes.map(({ name }) => cluster.runPod(`on-${name}`, { node: name, labels: { app: name } })),
    );
    return EncryptedCluster.withPods(cluster, pods, wire);
  }

  /** Uses pods that run already, one on each node. */
  static async withPods(cluster: Cluster, pods: readonly RunningPod[], wire?: Wire): Promise<EncryptedCluster> {
    const { manifest } = cluster.bed;
    const [first, ...others] = pods as [RunningPod, ...RunningPod[]];
    for (const { name, netns, ipv4 = '' } of others) {
      await assertReaches(first.from, ipv4, name, 30);
      await Stream.serve(manifest, netns, streamPort);
      // It needs SCTP.
      if (kernelDatapath) await serveLoads(manifest, netns, loadPort);
      const command = ['ping', '-n', '-q', '-i', '0.1', '-p', marker, ipv4];
      await Daemon.start({ name: `marker-${name}`, manifest, netns: first.netns, command });
    }
    return new EncryptedCluster(cluster, pods, wire ?? (await Wire.start(cluster.bed)));
  }

  async set(encryption: 'Enabled' | 'Disabled' | null): Promise<void> {
    await this.cluster.bed.kube.api.call('PATCH', `${objects}/networkconfigs/default`, { spec: { encryption } });
  }

  async status(): Promise<Status> {
    const { status } = await this.cluster.bed.kube.api.call<NetworkConfig>('GET', `${objects}/networkconfigs/default`);
    const { reason = '', message = '' } = findCondition(status?.conditions, 'Ready') ?? {};
    return { ...status?.encryption, reason, message };
  }

  /** Waits for a status. The error has the last one, and what the programs have warned of. */
  async until(what: string, holds: (status: Status) => boolean, seconds = 40): Promise<Status> {
    let last: Status | undefined;
    return eventually(what, seconds, async () => {
      last = await this.status();
      return holds(last) && last;
    }).catch(async (error: unknown) => {
      const nodes = await this.cluster.kubectl('get', 'vnode', '-o', 'jsonpath={.items[*].status.encryption}');
      assert.fail([error, JSON.stringify(last), nodes, this.cluster.troubles()].join('\n'));
    });
  }

  /** Waits until encryption is enforced with one generation of keys, and all pairs of so many nodes work. */
  enforced(nodes = this.pods.length): Promise<Status> {
    const all = (nodes * (nodes - 1)) / 2;
    return this.until(
      'all pairs are encrypted',
      ({ phase, reason, pairs, generations }) =>
        phase === 'Enforced' && reason === 'Ready' && pairs === `${all}/${all}` && generations?.length === 1,
    );
  }

  /** Waits until nothing is left of encryption. */
  async off(): Promise<void> {
    await this.until('encryption is off', ({ phase, reason }) => phase === undefined && reason === 'Ready');
    let left: readonly string[] = [];
    await eventually('nothing is left of encryption', 30, async () => {
      left = [...(await this.traces()), ...(await this.keys()).keys()];
      return left.length === 0;
    }).catch(() => assert.deepEqual(left, []));
  }

  /** Asks for new keys, and waits until the old ones are gone. */
  async rotate(nodes = this.pods.length): Promise<void> {
    const [old] = (await this.status()).generations ?? [];
    await this.cluster.kubectl('annotate', '--overwrite', 'vconf', 'default', `subnetes.io/rotate-keys=after-${old}`);
    await this.until('the old keys have ended', ({ generations }) => generations?.includes(old!) === false);
    await this.enforced(nodes);
  }

  /** The newest public key of each node. */
  async keys(): Promise<ReadonlyMap<string, string>> {
    const { items } = await this.cluster.bed.kube.api.call<{ items: NodeKey[] }>('GET', `${objects}/nodekeys`);
    return new Map(items.map(({ metadata, spec }) => [metadata.name, spec.keys.at(-1)?.publicKey ?? '']));
  }

  /** Runs a command line of this test on a node. */
  async on(node: string, line: string): Promise<string> {
    return (await this.cluster.bed.node(node).exec('sh', ['-ec', line])).stdout.trim();
  }

  /** Devices, rules, routes, tables and settings of encryption on nodes. */
  async traces(nodes = this.cluster.bed.nodes.map(({ name }) => name)): Promise<readonly string[]> {
    const show = 'ip -o link; ip -4 rule; ip -6 rule; ip route show table all; nft list tables';
    const found = nodes.map(async (node) => {
      const settings = await this.cluster.bed.node(node).vsctl('get', 'Open_vSwitch', '.', 'external_ids');
      const lines = [...(await this.on(node, show)).split('\n'), settings];
      const ours = /subnetes-(wg|wireguard|encrypt)|(lookup|table) 831[01]/;
      return lines.filter((line) => ours.test(line)).map((line) => `${node}: ${line}`);
    });
    return (await Promise.all(found)).flat();
  }

  /** Sends loads of loads.py from a pod to both addresses of another, and wants them echoed. */
  async assertCarries(from: RunningPod, addresses: readonly string[], ...kinds: readonly string[]): Promise<void> {
    for (const address of addresses) assert.deepEqual(await failedLoads(from.netns, address, loadPort, kinds), []);
  }

  /** Does something while each pod sends 100 datagrams a second to the next one, and wants all of them answered. */
  async withoutLoss(act: () => Promise<unknown>, pods = this.pods): Promise<void> {
    const streams = await Promise.all(
      pods.slice(1).map(({ ipv4 = '' }, index) => Stream.start(pods[index]!.netns, ipv4, streamPort)),
    );
    let lost: readonly (readonly number[])[];
    try {
      await act();
      await Promise.all(streams.map((stream) => stream.goesOn()));
    } finally {
      lost = await Promise.all(streams.map((stream) => stream.stop()));
    }
    assert.deepEqual(lost.flat(), [], 'the datagrams that were lost');
  }

  /** Proves that the capture shows the pods' payload, in tunnel packets to this port. */
  async assertReadable(port = 6081): Promise<void> {
    await this.wire.take();
    await assertReaches(this.pods[0]!.from, this.pods[1]!.ipv4!);
    await eventually('the capture shows the marker', 10, async () => {
      const { marked, clear, encrypted } = await this.wire.take();
      assert.equal(encrypted, 0);
      return marked > 0 && `udp ${port}` in clear;
    });
  }

  /** What the controller and the agents have logged. */
  async logs(): Promise<string> {
    const programs = [this.cluster.controller, ...this.cluster.agents.values()];
    return (await Promise.all(programs.map(({ daemon }) => readFile(daemon.logFile, 'utf8')))).join('\n');
  }
}
