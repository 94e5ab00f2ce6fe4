/** Sums observed connections up by workload, for the page. */
import { stringify } from 'yaml';
import type { Talk, Talker, TalkPort, TrafficMap } from '../../explain/page/map-data.ts';
import type { ManifestObject } from '../../manifests/documents.ts';
import type { DropCause, Flow, FlowDecider, FlowEnd } from '../../model/flows/flow.ts';
import { compare } from '../../model/precedence.ts';
import { getOrCreate } from '../../store/get-or-create.ts';
import { coverageText, gapsOf, isOwnNode, type Observation, portText } from './observation.ts';

/** Ports of one talk that the page gets: a scan has thousands. */
const mostPorts = 20;

const causes: ReadonlyMap<unknown, string> = new Map<DropCause, string>([
  ['NoRuleAllows', 'no rule allows it in'],
  ['DenyRule', 'a rule denies it in'],
  ['PrivateSubnet', 'it is not admitted to the private'],
  ['SourceRanges', 'it is outside the loadBalancerSourceRanges of'],
  ['NoService', 'no Service has that address and port'],
]);

/** @param role clients outside stand apart from servers outside, at the other edge of the map */
function talkerOf(end: FlowEnd, role: 'client' | 'server', vpc: string | undefined): Talker {
  const { kind, namespace, name, workload, domainName, hidden } = end;
  const where = end.vpc === undefined ? {} : { vpc: end.vpc };
  if (namespace !== undefined && name !== undefined) {
    const own = workload ?? { kind, name };
    return { key: `${own.kind}/${namespace}/${own.name}`, kind: own.kind, name: own.name, namespace, ...where };
  }
  const text = kind === 'Node' ? 'nodes' : hidden ? 'other namespaces' : (domainName ?? 'outside');
  // An address means another host in each Vpc.
  return { key: [role, vpc, text].join('/'), kind: '', name: text };
}

const deciderName = ({ kind, namespace, name }: Omit<FlowDecider, 'direction'>): string =>
  name === undefined ? kind : `${kind} ${namespace === undefined ? '' : `${namespace}/`}${name}`;

const endText = ({ kind, namespace, name, address }: FlowEnd): string =>
  kind === 'Pod' ? `${namespace}/${name}` : kind === 'Node' && name !== undefined ? `node/${name}` : address;

/** Names come from a file, and people paste the command into a shell. */
function traceCommand({ from, to, protocol, port }: Flow): string | undefined {
  if (protocol === 'Other') return undefined;
  const words = [endText(from), endText(to), protocol === 'ICMP' ? 'icmp' : `${protocol.toLowerCase()}/${port}`];
  const family = from.address.includes(':') ? ' -6' : '';
  return words.every((word) => /^[\w:][\w./:-]*$/.test(word))
    ? `subnetes trace ${words.join(' ')}${family}`
    : undefined;
}

/** The map. Connections of a pod's own node are left out: most are the kubelet's probes. */
export function trafficMap(observation: Observation, objects: readonly ManifestObject[]): TrafficMap {
  const talkers = new Map<string, Talker>();
  const talks = new Map<string, Pick<Talk, 'from' | 'to' | 'isDropped'> & { ports: Map<string, TalkPort> }>();
  const deciders = new Set<string>();
  for (const { flow, count } of observation.connections) {
    if (isOwnNode(flow.from, flow.to.node)) continue;
    const [from, to] = [talkerOf(flow.from, 'client', flow.to.vpc), talkerOf(flow.to, 'server', flow.from.vpc)];
    for (const talker of [from, to]) talkers.set(talker.key, talker);
    const isDropped = flow.verdict === 'Dropped';
    const key = `${from.key}>${to.key}${isDropped ? '>dropped' : ''}`;
    const { ports } = getOrCreate(talks, key, () => ({ from: from.key, to: to.key, isDropped, ports: new Map() }));
    const decidedBy = [...new Set(flow.decidedBy.map(deciderName))];
    for (const name of decidedBy) deciders.add(name);
    const id = JSON.stringify([portText(flow), decidedBy, flow.wasOpen]);
    const earlier = ports.get(id);
    const latest = earlier && earlier.last > flow.time ? earlier : talkPort(flow, decidedBy);
    ports.set(id, { ...latest, count: count + (earlier?.count ?? 0) });
  }
  const manifests = objects.flatMap(({ apiVersion, kind, metadata: { name, namespace }, spec }) => {
    const metadata = { name, ...(namespace === undefined ? {} : { namespace }) };
    const id = deciderName({ kind, ...metadata });
    return deciders.has(id) ? [[id, stringify({ apiVersion, kind, metadata, spec })] as const] : [];
  });
  return {
    watched: coverageText(observation.coverage),
    gaps: gapsOf(observation.coverage).slice(1),
    talkers: [...talkers.values()].sort((a, b) => compare(a.key, b.key)),
    talks: [...talks]
      .sort(([a], [b]) => compare(a, b))
      .map(([key, { ports, ...talk }]) => ({
        ...talk,
        key,
        count: [...ports.values()].reduce((sum, { count }) => sum + count, 0),
        ports: [...ports.values()].sort((a, b) => b.count - a.count || compare(a.port, b.port)).slice(0, mostPorts),
        morePorts: Math.max(0, ports.size - mostPorts),
      })),
    manifests: Object.fromEntries(manifests),
  };
}

function talkPort(flow: Flow, decidedBy: readonly string[]): TalkPort {
  const [cause, trace] = [causes.get(flow.cause), traceCommand(flow)];
  const service = flow.service?.name === undefined ? '' : ` through Service ${flow.service.name}`;
  return {
    port: portText(flow),
    count: 0,
    last: flow.time,
    decidedBy,
    example: `${endText(flow.from)} → ${endText(flow.to)}${service}`,
    ...(flow.wasOpen ? { wasOpen: true } : {}),
    ...(cause === undefined ? {} : { cause }),
    ...(trace === undefined ? {} : { trace }),
  };
}
