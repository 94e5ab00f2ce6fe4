/**
 * A MirrorSession on one node: the interface that shows the copies, and the mirror itself. The agent follows the controller's decision
 * (`status.mechanism`, `status.relay`), but checks the permission itself, because a mirror is a tap.
 *
 *   pods' ports ─▶ Mirror ─▶ mirror0                                   an interface of the node
 *                         ─▶ mi… ─ (kernel) ─▶ the sink pod's link     a pod of this node
 *                         ─▶ mt… ═ VXLAN ═▶ mr… ─▶ Mirror ─▶ mi… ─▶    a pod of another node
 *                         ─▶ mt… ═ GRE, ERSPAN ═▶                      a collector
 */

import type { NodeNetworkMirror } from '../../api/index.ts';
import { selects } from '../../model/kubernetes/selector.ts';
import { mirrorName } from '../../model/mirror-sinks.ts';
import { isIPv6Text } from '../../net/text.ts';
import { relayUdpPort } from '../../net/tunnel.ts';
import type { Owner } from '../../reconcile/output.ts';
import type { Derivation, World } from '../../store/store.ts';
import { isOfNodeMirror, mirroringPermits, podPort } from '../../topology/mirrors/mirrors.ts';
import { mirrorOfNode, nodeMirrorOwner } from '../../topology/mirrors/node-mirror.ts';
import { type AgentInputs, local } from '../facts.ts';
import { isMigrationTarget } from '../pods/sandbox-ip.ts';

/** Bytes: no pod sends larger packets, whatever the node's network carries. */
export const mirrorMtu = 9216;

/** The first port number to request after a loss: above those of attachments, and below OpenFlow's reserved ones. */
const firstRequest = 61_000;
const requests = 4_000;

/** The port number to request after a mirror's interface was deleted so many times: a new number makes ovs-vswitchd create it again. */
export function requestedMirrorPort(device: string, losses: number): number | undefined {
  if (losses === 0) return undefined;
  const own = [...device].reduce((sum, letter) => (sum * 31 + letter.charCodeAt(0)) % requests, 0);
  return firstRequest + ((own + losses) % requests);
}

/** A port that a session has on this node. */
export interface MirrorPort {
  /** Name of the interface. */
  readonly device: string;
  /** `Interface.type` and `options`. */
  readonly type: 'internal' | 'gre' | 'ip6gre' | 'erspan' | 'ip6erspan' | 'vxlan';
  readonly options: Readonly<Record<string, string>>;
}

/** What a node does for a session. */
export interface NodeMirror {
  /** `Mirror.name`. */
  readonly name: string;
  /** Keys and interfaces of the sandboxes whose packets are copied, sorted. */
  readonly sources: readonly { readonly sandbox: string; readonly device: string }[];
  readonly direction: 'Ingress' | 'Egress' | 'Both';
  /** Where the copies go. */
  readonly output: MirrorPort;
  /** Where copies come in from other nodes. */
  readonly input: MirrorPort | undefined;
  /** The interface of the sink pod to which the kernel hands the copies on. */
  readonly handTo: string | undefined;
}

/** What this node does for a session; `undefined` for nothing. */
export const nodeMirror: Derivation<AgentInputs, NodeMirror | undefined> = {
  name: 'nodeMirror',
  compute(world, key) {
    const session = world.get('MirrorSession', key);
    if (!session?.mechanism || mirroringPermits(world, session)) return undefined;
    const { sink, podSelector, direction } = session.spec;
    if (isOfNodeMirror(world, sink.nodeInterface?.name)) return undefined;
    const { namespace } = session.meta;
    const name = mirrorName(session.meta.uid);
    const sandboxes = world.all('Sandbox').flatMap((sandbox) => {
      const facts = world.get('Sandbox', sandbox);
      return facts?.pod.namespace === namespace ? [{ sandbox, facts }] : [];
    });
    const sources = sandboxes
      .filter(({ facts }) => {
        const id = `${namespace}/${facts.pod.name}`;
        const pod = world.get('Pod', id);
        // All its interfaces. A pod that was created again under the same name has others.
        const lives =
          pod?.meta.uid === facts.pod.uid &&
          (world.derive(podPort, id) !== undefined || isMigrationTarget(world, facts));
        return lives && selects(podSelector, pod.labels);
      })
      .map(({ sandbox, facts }) => ({ sandbox, device: facts.hostInterface }));
    const base = { name, sources, direction, input: undefined, handTo: undefined };
    const sinkPort = sink.pod && world.derive(podPort, `${namespace}/${sink.pod.name}`)?.port;
    const here = sandboxes.find(({ facts }) => facts.port === sinkPort)?.facts;
    if (here) {
      const options = { remote_ip: 'flow', key: String(session.relay?.key ?? 0), dst_port: String(relayUdpPort) };
      const input = session.relay && { device: `mr${name.slice(1)}`, type: 'vxlan' as const, options };
      return { ...base, output: internal(`mi${name.slice(1)}`), input, handTo: here.hostInterface };
    }
    if (sources.length === 0) return undefined;
    const output = outputOf(name, session);
    return output && { ...base, output };
  },
};

/** The mirror of all pods of this node. Its interface exists without pods too, so that a program can keep listening there. */
export const wholeNodeMirror: Derivation<AgentInputs, NodeMirror | undefined> = {
  name: 'wholeNodeMirror',
  compute(world) {
    const node = world.get('Host', local)?.node;
    const setting = node === undefined ? undefined : world.derive(mirrorOfNode, node);
    if (!setting) return undefined;
    return {
      name: mirrorName(nodeMirrorOwner),
      sources: world
        .all('Sandbox')
        .map((sandbox) => ({ sandbox, device: world.get('Sandbox', sandbox)!.hostInterface })),
      direction: setting.direction,
      output: internal(setting.interface),
      input: undefined,
      handTo: undefined,
    };
  },
};

/** A mirror of this node, with its key in the node's status and the owner of its rows. */
interface ActiveMirror {
  readonly session: string;
  readonly owner: Owner;
  readonly mirror: NodeMirror;
}

/** The mirror of the whole node, then those of the sessions. */
function* activeMirrors(world: World<AgentInputs>): Iterable<ActiveMirror> {
  const whole = world.derive(wholeNodeMirror, '');
  if (whole) yield { session: nodeMirrorOwner, owner: nodeMirrorOwner, mirror: whole };
  for (const session of world.all('MirrorSession')) {
    const mirror = world.derive(nodeMirror, session);
    if (mirror) yield { session, owner: `MirrorSession/${session}`, mirror };
  }
}

/** A port that shows copies as an interface of the node. */
export function internal(device: string): MirrorPort {
  return { device, type: 'internal', options: {} };
}

/** Where a node without the sink pod sends copies. */
function outputOf(name: string, session: AgentInputs['MirrorSession']): MirrorPort | undefined {
  const { nodeInterface, gre, erspan } = session.spec.sink;
  const tunnel = (type: MirrorPort['type'], options: MirrorPort['options']): MirrorPort => ({
    device: `mt${name.slice(1)}`,
    type,
    options,
  });
  if (nodeInterface) return internal(nodeInterface.name);
  // Over IPv6 these tunnels have types of their own (ovs-vswitchd.conf.db(5), Interface.type): the kernel drops what a `gre` port sends there.
  if (gre) return tunnel(isIPv6Text(gre.remote) ? 'ip6gre' : 'gre', { remote_ip: gre.remote, key: String(gre.key) });
  if (erspan) {
    const options = {
      remote_ip: erspan.remote,
      // Open vSwitch tells tunnels apart by their keys.
      key: String(erspan.index),
      erspan_ver: '1',
      // Read as a hexadecimal number, with or without 0x (lib/netdev-vport.c).
      erspan_idx: `0x${erspan.index.toString(16)}`,
    };
    return tunnel(isIPv6Text(erspan.remote) ? 'ip6erspan' : 'erspan', options);
  }
  const { address, key } = session.relay ?? {};
  if (address === undefined) return undefined;
  return tunnel('vxlan', { remote_ip: address, key: String(key), dst_port: String(relayUdpPort) });
}

/** An interface of this node that shows copies, and to which interface the kernel hands them on. */
export interface MirrorDevice {
  readonly device: string;
  readonly handTo: string | undefined;
}

/** All such interfaces of the node, sorted by session. */
export const mirrorDevices: Derivation<AgentInputs, readonly MirrorDevice[]> = {
  name: 'mirrorDevices',
  compute: (world) =>
    [...activeMirrors(world)].flatMap(({ mirror: { output, handTo } }) =>
      output.type === 'internal' ? [{ device: output.device, handTo }] : [],
    ),
};

/** The NodeNetwork's status has room for so many sessions. */
const STATES = 64;

/** What `NodeNetwork.status.mirrors` says. */
export function mirrorStates(world: World<AgentInputs>): readonly NodeNetworkMirror[] {
  return [...activeMirrors(world)].slice(0, STATES).map(({ session, owner, mirror }) => {
    const { state, message } = copyState(world, owner, mirror);
    return { session, state, ...(message === '' ? {} : { message: message.slice(0, 1024) }) };
  });
}

/** Whether the packets of a mirror are copied. */
export function copyState(world: World<AgentInputs>, owner: Owner, mirror: NodeMirror): AgentInputs['Mirror'] {
  const programming = world.get('Programming', owner);
  const { output } = mirror;
  if (programming?.state === 'failed') {
    const name = output.device;
    const message =
      programming.reason === 'NameTaken'
        ? `Another program created the port ${name} in Open vSwitch. Remove it, or use another interface in the ${owner === nodeMirrorOwner ? 'NetworkConfig' : 'MirrorSession'}.`
        : (programming.message ?? '');
    return { state: 'Failed', message };
  }
  if (output.type === 'internal') {
    const device = world.get('Device', output.device);
    const kernel = world.get('Kernel', `mirrors/${output.device}`);
    const target = mirror.handTo === undefined ? undefined : world.get('Kernel', `mirrors/${mirror.handTo}`);
    const problem = device?.problem ?? kernel?.problem ?? target?.problem;
    if (problem !== undefined) return { state: 'Failed', message: problem };
    if (!kernel) return { state: 'Pending', message: '' };
  }
  return world.get('Mirror', mirror.name) ?? { state: 'Pending', message: '' };
}
