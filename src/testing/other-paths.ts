/** Paths between two ends that the simulation does not follow. Each function names one that may be open although the direct path is closed. */

import { defaultName } from '../api/group.ts';
import type { End, PlacedPod, Traffic } from '../checks/routes.ts';
import type { ServiceSpec } from '../manifests/server/service.ts';
import { isPhysical } from '../model/addressing/physical.ts';
import { selects } from '../model/kubernetes/selector.ts';
import { keyOf } from '../model/meta.ts';
import { entriesFor, entriesOf, requestedServices, selectorFields } from '../model/service-entries.ts';
import { tenantSourceRanges } from '../net/internal-ranges.ts';
import { addressIn, mentionsIn } from '../preview/plan/reach-probes.ts';
import { partyPodOf, policyVerdict } from '../preview/policy-verdict.ts';
import { cloudUseOf } from '../preview/private-cloud.ts';
import type { Simulation } from '../preview/simulation.ts';
import { hasNodePorts } from '../topology/addressing/join-network.ts';
import { attachmentsFor } from '../topology/attachments/attachments.ts';
import { peersOf } from '../topology/peerings/peerings.ts';
import { hasPlatformAccess } from '../topology/platform-access/ranges.ts';
import { listedServices } from '../topology/services/listed-services.ts';

const specOf = ({ objects }: Simulation, key: string): ServiceSpec => objects.get(`Service/${key}`)?.spec ?? {};

/** A Service that is not in the App, or that has no selector, may have any pod of its namespace. */
function hasBackend(simulation: Simulation, key: string, pod: PlacedPod): boolean {
  const { meta, labels } = simulation.world.get('Pod', pod.key)!;
  if (key === 'default/kubernetes' || !key.startsWith(`${meta.namespace}/`)) return false;
  return selects({ matchLabels: specOf(simulation, key).selector ?? {} }, labels);
}

/** Whether a Service may forward this traffic to a pod. */
function hasTargetPort(simulation: Simulation, key: string, pod: PlacedPod, traffic: Traffic): boolean {
  const { ports = [], selector } = specOf(simulation, key);
  if (!selector) return true;
  const declared = simulation.world.get('Pod', pod.key)!.ports;
  return ports.some(({ protocol = 'TCP', port, targetPort = port }) => {
    // A stand-in for a pod declares no ports, so a name may be that of any.
    const number = typeof targetPort === 'number' ? targetPort : declared.find(({ name }) => name === targetPort)?.port;
    return protocol === traffic.protocol && (number ?? traffic.port) === traffic.port;
  });
}

/** The keys of the Services in one list of a Vpc. A selector that matches none in the App is for Services that another tool creates. */
function mayBeListed({ world }: Simulation, vpc: string, field: keyof typeof selectorFields): readonly string[] {
  const requested = requestedServices(world, vpc, field);
  const matching = new Set(requested.flatMap((key) => entriesFor(world, vpc, field, key)));
  const unmatched = entriesOf(world.get('Vpc', vpc)?.spec, field).filter((entry) => !matching.has(entry));
  return [
    ...requested.filter((key) => field === 'sharedServices' || world.get('Service', key)?.type !== 'ClusterIP'),
    ...unmatched.map(({ namespace }) => `${namespace}/(selected by ${selectorFields[field]})`),
  ];
}

/** The keys of the Services that hosts outside may use to reach the pods of a Vpc. */
function publicServices(simulation: Simulation, vpc: string): readonly string[] {
  const { world } = simulation;
  const isPublic = ({ type, externalIPs }: ServiceSpec): boolean =>
    type === 'LoadBalancer' || externalIPs !== undefined || (type === 'NodePort' && world.derive(hasNodePorts, vpc));
  const { servicesForNodes = [] } = world.get('Vpc', vpc)!.spec;
  return [
    ...mayBeListed(simulation, vpc, 'exposedServices'),
    ...servicesForNodes.map(keyOf),
    ...world.all('Service').filter((key) => isPublic(specOf(simulation, key))),
  ];
}

/** The keys of the Services of another Vpc that nodes forward a pod's connections to. */
function forwardedServices(simulation: Simulation, client: PlacedPod, server: PlacedPod): readonly string[] {
  const { world } = simulation;
  if (client.vpc === server.vpc) return [];
  const { servicesForNodes = [] } = world.get('Vpc', server.vpc)!.spec;
  return [
    ...listedServices(world, client.vpc).map(keyOf),
    ...(client.vpc === defaultName ? mayBeListed(simulation, server.vpc, 'sharedServices') : []),
    ...(world.derive(hasNodePorts, client.vpc) ? servicesForNodes.map(keyOf) : []),
  ];
}

/** A Service or host port that leads to the server. The server's policies do not settle the question, because they may see the client under another address. */
export function serviceBetween(simulation: Simulation, from: End, { pod }: End, traffic: Traffic): string | undefined {
  if (!pod) return undefined;
  const { world } = simulation;
  const keys = from.pod ? forwardedServices(simulation, from.pod, pod) : publicServices(simulation, pod.vpc);
  const found = keys.find((key) => hasBackend(simulation, key, pod) && hasTargetPort(simulation, key, pod, traffic));
  if (found) return `Service/${found}`;
  const isHostPort = world
    .get('Pod', pod.key)!
    .ports.some(({ hostPort, protocol, port }) => hostPort && protocol === traffic.protocol && port === traffic.port);
  return !from.pod && isHostPort && world.derive(hasNodePorts, pod.vpc) ? 'a hostPort' : undefined;
}

/** A floating address that leads to a pod through a virtual IP, or whose target is unknown and may be this pod. */
export function unfollowedFloatingAddress(
  { world }: Simulation,
  pod: PlacedPod,
  isAssumed: boolean,
): string | undefined {
  const [virtual] = cloudUseOf(world, pod.key).floating;
  if (virtual !== undefined) return `the floating address ${virtual} of a virtual IP`;
  const { namespace } = world.get('Pod', pod.key)!.meta;
  const isKnown = (kind: string, name: string): boolean =>
    world.get('Pod', `${namespace}/${name}${kind === 'VirtualMachine' ? '.virtualmachine' : ''}`) !== undefined;
  const key = (isAssumed ? world.all('IP') : []).find((each) => {
    const { meta, spec } = world.get('IP', each)!;
    const { kind, name = '' } = spec.target ?? {};
    const isOfPod = kind === 'Pod' || kind === 'VirtualMachine';
    return spec.floating && meta.namespace === namespace && isOfPod && !isKnown(kind, name);
  });
  return key && `the floating IP ${key}, whose target is not in this App,`;
}

/** A NetworkAttachment that gives one end an interface from which there may be a route to the other end. */
export function attachmentBetween({ world }: Simulation, from: End, to: End): string | undefined {
  const attachmentsOf = ({ pod }: End) => (pod ? attachmentsFor(world, world.get('Pod', pod.key)!) : []);
  const isRouted = (one: string, other: string): boolean => {
    const [left, right] = [world.get('Subnet', one), world.get('Subnet', other)];
    if (one === other || !left || !right || isPhysical(left) || isPhysical(right)) return true;
    const [vpc, peer] = [left.spec.vpc, right.spec.vpc];
    const both = [vpc, peer];
    if (both.includes(defaultName) && both.some((each) => world.derive(hasPlatformAccess, each ?? ''))) return true;
    return vpc !== undefined && (vpc === peer || world.derive(peersOf, vpc).some((side) => side.vpc === peer));
  };
  for (const [own, other] of [
    [from, to],
    [to, from],
  ] as const) {
    const subnets = other.pod && [other.pod.subnet, ...attachmentsOf(other).map(({ spec }) => spec.subnet)];
    const found = attachmentsOf(own).find(({ spec }) => subnets?.some((each) => isRouted(spec.subnet, each)) ?? true);
    if (found) return `interface ${found.spec.interface} of NetworkAttachment ${keyOf(found.meta)}`;
  }
  return undefined;
}

/** A public address of the server, which a client that can leave its Vpc may use like a host outside. */
export function detourBetween(
  simulation: Simulation,
  client: PlacedPod,
  server: PlacedPod,
  traffic: Traffic,
): string | undefined {
  const { world } = simulation;
  if (client.egressPaths.every(({ through }) => through === 'nothing')) return undefined;
  const [floating] = [...server.floating, ...cloudUseOf(world, server.key).floating];
  const service =
    floating === undefined
      ? serviceBetween(simulation, { address: '' }, { address: '', pod: server }, traffic)
      : undefined;
  if (floating === undefined && service === undefined) return undefined;
  // The server sees such a client under an address that belongs to no pod.
  const to = { address: '', pod: partyPodOf(world, world.get('Pod', server.key)!) };
  const blocks = [
    ...['0.0.0.0/0', ...Object.values(tenantSourceRanges)].map((cidr) => ({ cidr })),
    ...mentionsIn(world, to.pod, 'ingress').flatMap((rule) => rule.blocks),
  ];
  const admits = (address: string): boolean =>
    policyVerdict(world, 'ingress', { from: { address }, to, protocol: traffic.protocol, port: traffic.port })
      .isAllowed;
  if (!blocks.flatMap((block) => addressIn(block) ?? []).some(admits)) return undefined;
  return service ?? `the floating address of pod ${server.key}`;
}
