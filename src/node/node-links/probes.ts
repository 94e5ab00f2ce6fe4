/**
 * Probes of pods in Vpcs without nodeAttachment. The kubelet connects to the pod's address, which may exist in several Vpcs. So the node leads its
 * connections to the node link of the pod's Vpc, at a port that stands for the pod's address and port.
 */
import { createHash } from 'node:crypto';
import { ipMigratingFrom, ipMigratingTo, ipOfPod } from '../../model/addressing/pod-ip.ts';
import type { Inputs } from '../../model/facts.ts';
import { claimedAddresses } from '../../model/indexes.ts';
import { isRunning } from '../../model/kubernetes/kubernetes.ts';
import { hostPort } from '../../net/text.ts';
import type { Derivation, World } from '../../store/store.ts';
import { apiServerAddresses } from '../../topology/host/host-networks.ts';
import { isAttachedToNodes } from '../../topology/join-network/join-network.ts';
import { type AgentInputs, local } from '../facts.ts';
import type { Assignment } from '../pods/pod-assignment.ts';

/** One port of a probed pod. */
export interface ProbedPort {
  readonly address: string;
  readonly port: number;
  /** The port of the link that stands for it. */
  readonly standIn: number;
  /** The pod's virtual machine runs on another node, so the probe takes the service link. */
  readonly isRemote?: true;
}

/** A pod that can't be probed, because another one has its address and port. */
export interface ProbeConflict {
  /** `namespace/name` of the pod that is probed there. */
  readonly winner: string;
  readonly address: string;
  readonly port: number;
}

/** The probes of a node. */
export interface NodeProbes {
  readonly byVpc: ReadonlyMap<string, readonly ProbedPort[]>;
  /** By `namespace/name` of the pod. */
  readonly conflicts: ReadonlyMap<string, ProbeConflict>;
}

/** Stand-in ports. */
const firstStandIn = 20_000;
const standIns = 40_000;

/**
 * Whom a kubelet itself connects to, by address: the API server and nodes. A pod with such an address is never probed through a link, or the kubelet
 * would reach the pod instead of the API server.
 */
export const kubeletPeers: Derivation<Inputs, ReadonlyMap<string, string>> = {
  name: 'kubeletPeers',
  compute: (world) =>
    new Map([
      ...world
        .all('Node')
        .flatMap((name) =>
          (world.get('Node', name)?.addresses ?? []).map((address) => [address, `node ${name}`] as const),
        ),
      ...world.derive(apiServerAddresses, '').map((address) => [address, 'the API server'] as const),
    ]),
};

/** Which probes a node leads where. */
export const nodeProbes: Derivation<AgentInputs, NodeProbes, [node: string]> = {
  name: 'nodeProbes',
  compute(world, node) {
    const byVpc = new Map<string, ProbedPort[]>();
    const given = world.get('StandIns', local)?.byPort ?? {};
    const reserved = new Set(Object.values(given));
    const conflicts = new Map<string, ProbeConflict>();
    const owners = new Map<string, string>();
    // What the node reaches without a link is never led elsewhere: the API server, nodes, and pods of Vpcs with a nodeAttachment.
    const peers = world.derive(kubeletPeers, '');
    const pods = world.all('Pod').flatMap((key) => world.derive(probedPod, node, key) ?? []);
    // The target of a migration comes last until it has started, so that it takes no probes from another pod.
    const rank = ({ isLinked, isWaiting }: ProbedPod): number => (isWaiting ? 2 : Number(isLinked));
    const inOrder = pods.sort((a, b) => rank(a) - rank(b));
    for (const { key, vpc, isLinked, isRemote, addresses, ports } of inOrder) {
      for (const address of addresses.filter((each) => !peers.has(each))) {
        for (const port of ports) {
          const socket = `${address} ${port}`;
          const winner = owners.get(socket);
          if (winner !== undefined) {
            if (isLinked || isRemote) conflicts.set(key, { winner, address, port });
            continue;
          }
          owners.set(socket, key);
          if (!isLinked) continue;
          const list = byVpc.get(vpc) ?? [];
          const standIn = given[standInKey(vpc, address, port)] ?? standInOf(socket, list, reserved);
          byVpc.set(vpc, [...list, { address, port, standIn, ...(isRemote && { isRemote }) }]);
        }
      }
    }
    return { byVpc, conflicts };
  },
};

/** Why a virtual machine can't migrate to a pod of this node. The allocator refuses all other pods with such a conflict. */
export function migrationObstacle(
  world: World<AgentInputs>,
  node: string,
  pod: { readonly namespace: string; readonly name: string },
): Exclude<Assignment, { state: 'assigned' }> | undefined {
  if (ipMigratingTo(world, pod) === undefined) return undefined;
  if ((world.get('NodeNetwork', node)?.privateProbes ?? 'Supported') !== 'Supported') return undefined;
  const key = `${pod.namespace}/${pod.name}`;
  if (!world.get('Pod', key)) return { state: 'waiting', found: true, text: `the agent has not seen pod ${key} yet` };
  const conflict = world.derive(nodeProbes, node).conflicts.get(key);
  if (!conflict) return undefined;
  const text = `The virtual machine can't migrate to node ${node}, because the kubelet there already probes a pod of another Vpc at the same address and port, ${hostPort(conflict.address, conflict.port)}. Cancel the migration. Then migrate the machine to another node, or probe another port.`;
  return { state: 'refused', text };
}

/** A pod that the kubelet of a node calls. */
interface ProbedPod {
  /** `namespace/name`. */
  readonly key: string;
  readonly vpc: string;
  /** Whether the node reaches it through the node link of its Vpc only. */
  readonly isLinked: boolean;
  readonly isRemote: boolean;
  /** Whether it is the target of a migration, and has no network yet. */
  readonly isWaiting: boolean;
  readonly addresses: readonly string[];
  readonly ports: readonly number[];
}

const probedPod: Derivation<Inputs, ProbedPod | undefined, [node: string, pod: string]> = {
  name: 'probedPod',
  compute(world, node, key) {
    const pod = world.get('Pod', key);
    if (pod?.node !== node || pod.hostNetwork || pod.terminal || !pod.probePorts) return undefined;
    const migrating = pod.virtualMachine && (ipMigratingTo(world, pod.meta) ?? ipMigratingFrom(world, pod));
    const ipKey = migrating ?? ipOfPod(world, pod.meta);
    const ip = ipKey === undefined ? undefined : world.get('IP', ipKey);
    const vpc = ip && world.get('Subnet', ip.spec.subnet)?.spec.vpc;
    if (!ip || vpc === undefined) return undefined;
    const isLinked = !world.derive(isAttachedToNodes, vpc);
    return {
      key,
      vpc,
      isLinked,
      isRemote: migrating !== undefined,
      isWaiting: migrating !== undefined && !isRunning(pod),
      addresses: claimedAddresses(ip),
      ports: pod.probePorts,
    };
  },
};

const standInKey = (vpc: string, address: string, port: number): string => `${vpc} ${address} ${port}`;

/** The stand-in ports that are in use. The agent feeds them back as a fact, so that none changes when another pod comes or goes. */
export const standInsOf = ({ byVpc }: NodeProbes): AgentInputs['StandIns'] => ({
  byPort: Object.fromEntries(
    [...byVpc].flatMap(([vpc, ports]) =>
      ports.map(({ address, port, standIn }) => [standInKey(vpc, address, port), standIn]),
    ),
  ),
});

/** A free port that follows from an address and port. */
function standInOf(socket: string, others: readonly ProbedPort[], reserved: ReadonlySet<number>): number {
  const hash = createHash('sha256').update(socket).digest().readUInt32BE(0);
  const taken = new Set(others.map(({ standIn }) => standIn));
  let offset = hash % standIns;
  while (taken.has(firstStandIn + offset) || reserved.has(firstStandIn + offset)) offset = (offset + 1) % standIns;
  return firstStandIn + offset;
}
