/** Decides single connections with the code of `subnetes plan`. It throws where only a cluster knows, so that no assertion passes by luck. */
import { type End, obstaclesBetween, type PlacedPod, type Traffic } from '../checks/routes.ts';
import { isPhysical } from '../model/addressing/physical.ts';
import { selects } from '../model/kubernetes/selector.ts';
import { familyOf } from '../net/address.ts';
import { isInRanges, parseCidr } from '../net/cidr.ts';
import { type Party, policyVerdict } from '../preview/policy-verdict.ts';
import type { Simulation } from '../preview/simulation.ts';
import { hasNodePorts } from '../topology/addressing/join-network.ts';
import { acceptedSubnetsOf } from '../topology/addressing/subnets.ts';
import type { EgressPath } from '../topology/egress/egress-paths.ts';
import { gatewayWay } from '../topology/egress/gateways.ts';

export interface Verdict {
  readonly allowed: boolean;
  /** Continues "because". */
  readonly reason: string;
}

export const blocked = (reason: string): Verdict => ({ allowed: false, reason });

export function undecidable(why: string): never {
  throw new Error(`The simulation cannot decide this connection, because ${why}.`);
}

export const isIn = (cidrs: readonly string[] | undefined, address: string): boolean =>
  isInRanges(
    (cidrs ?? []).flatMap((cidr) => parseCidr(cidr) ?? []),
    address,
  );

/** The verdict on a connection between two addresses of one family, of which at least one belongs to a pod. */
export function verdictOn(simulation: Simulation, from: End, to: End, traffic: Traffic): Verdict {
  if (!to.pod) checkIsOutside(simulation, from.pod!, to.address);
  if (!from.pod) checkIsOutside(simulation, to.pod!, from.address);
  // The policies may see such a client under the address of a node, so they do not settle the question.
  const service = !from.pod && pathTo(to.pod!, from.address).by.kind !== 'IP' && publishingService(simulation, to.pod!);
  if (service) undecidable(`${service} may lead to the pod, and the simulation does not follow Services`);
  const obstacles = obstaclesBetween(simulation, from, to, traffic);
  const certain = obstacles.filter(({ isUnsure }) => !isUnsure);
  // No route can undo what a policy or a private Subnet drops.
  if (certain.some(({ at }) => at !== 'route')) return blocked(certain[0]!.cause);
  checkOwnRoutes(simulation, from, to);
  checkOwnRoutes(simulation, to, from);
  const route = certain[0] ? blocked(certain[0].cause) : routeVerdict(simulation, from, to);
  if (!route.allowed) return route;
  if (obstacles[0])
    undecidable(`a rule depends on what only the cluster knows, such as a domain name: ${obstacles[0].cause}`);
  return { allowed: true, reason: `${route.reason}, and ${allowingPolicies(simulation, from, to, traffic)}` };
}

/** Pods get their addresses in the cluster, so an address within the network does not say which pod is meant. */
export function checkIsOutside({ world }: Simulation, pod: PlacedPod, address: string): void {
  const own = world.derive(acceptedSubnetsOf, pod.vpc).flatMap((name) => world.get('Subnet', name)!.spec.cidrs);
  if (isIn([...own, ...pod.reaches], address))
    undecidable(
      `${address} is inside a range that Vpc ${pod.vpc} routes. Pass the tier or the pod instead of its address`,
    );
  const floating = world.all('IP').find((key) => {
    const { spec } = world.get('IP', key)!;
    return spec.floating && spec.addresses?.includes(address);
  });
  if (floating) undecidable(`${address} is the floating address of IP ${floating}. Pass its pod instead`);
}

/** Throws if a route that the simulation does not follow may apply to the packets that one end sends. */
export function checkOwnRoutes({ world }: Simulation, { pod, address }: End, to: End): void {
  if (!pod || pod.subnet === to.pod?.subnet) return;
  if (isPhysical(world.get('Subnet', pod.subnet)) && pod.vpc !== to.pod?.vpc)
    undecidable(`the physical router of Subnet ${pod.subnet} decides`);
  const { staticRoutes = [], policyRoutes = [] } = world.get('Vpc', pod.vpc)!.spec;
  const matches = (cidrs: string | readonly string[] | undefined, each: string): boolean =>
    cidrs === undefined || isIn([cidrs].flat(), each);
  const route =
    policyRoutes.find(({ sources, destinations }) => matches(sources, address) && matches(destinations, to.address)) ??
    staticRoutes.find(({ source, destination }) => matches(source, address) && matches(destination, to.address));
  if (route) undecidable(`the route ${route.name} of Vpc ${pod.vpc} may apply. Use subnetes trace on a cluster`);
}

function routeVerdict(simulation: Simulation, from: End, to: End): Verdict {
  if (!to.pod) return outbound(simulation, from.pod!, to.address);
  if (!from.pod) return inbound(simulation, to.pod, from.address);
  const [own, other] = [from.pod.vpc, to.pod.vpc];
  return {
    allowed: true,
    reason: own === other ? `both are in Vpc ${own}` : `the Vpcs ${own} and ${other} are peered`,
  };
}

/** The path that a pod's packets take to a host outside. */
export const pathTo = ({ egressPaths }: PlacedPod, address: string): EgressPath =>
  egressPaths.find(({ destinations }) => !destinations || isIn(destinations, address))!;

/** Whether a pod has a route to a host outside, whatever policies say. */
export function outbound({ world }: Simulation, pod: PlacedPod, address: string): Verdict {
  const { by, through, gateways } = pathTo(pod, address);
  const decider = `${by.kind} ${by.name}`;
  if (through === 'nothing') return blocked(`nothing leaves ${decider} for the outside`);
  if (through !== 'gateways') return { allowed: true, reason: `${decider} leads out through the pod's node` };
  const carriers = gateways.filter(({ carries }) => carries).map(({ name }) => name);
  if (carriers.length === 0)
    undecidable(`no Gateway of ${decider} is complete in this App. Describe what is missing with existingManifests`);
  const title = `Gateway ${carriers.join(', ')}`;
  const family = familyOf(address);
  return carriers.some((name) => world.derive(gatewayWay, name)?.transit.some((link) => link.family === family))
    ? { allowed: true, reason: `${decider} leads out through ${title}` }
    : blocked(`${title} has no address of the family of ${address}`);
}

function inbound({ world }: Simulation, pod: PlacedPod, client: string): Verdict {
  const { by, gateways } = pathTo(pod, client);
  if (by.kind === 'IP') return { allowed: true, reason: `the floating IP ${by.name} leads to the pod` };
  const keepsAddress =
    gateways.some(({ sources }) => sources.length === 0) ||
    isIn(world.get('Subnet', pod.subnet)!.spec.egress.snatExceptions, client);
  if (keepsAddress || world.derive(hasNodePorts, pod.vpc))
    undecidable(`routers outside the cluster may have a route to Subnet ${pod.subnet}`);
  return blocked(`Vpc ${pod.vpc} is private, and no floating address leads to pod ${pod.key}`);
}

/** The id of a Service that selects a pod and that clients outside the cluster may use. */
function publishingService({ world, objects }: Simulation, { key }: PlacedPod): string | undefined {
  const { meta, labels } = world.get('Pod', key)!;
  return world
    .all('Service')
    .filter((service) => service.startsWith(`${meta.namespace}/`))
    .map((service) => `Service/${service}`)
    .find((id) => {
      const { type, externalIPs, selector } = objects.get(id)?.spec ?? {};
      const isPublic = type === 'NodePort' || type === 'LoadBalancer' || externalIPs !== undefined;
      return isPublic && selects({ matchLabels: (selector ?? {}) as Record<string, string> }, labels);
    });
}

function allowingPolicies({ world }: Simulation, from: End, to: End, { protocol, port }: Traffic): string {
  const partyOf = ({ address, pod }: End): Party => {
    const facts = pod && world.get('Pod', pod.key);
    return { address, ...(facts && { pod: { ...facts, namespace: facts.meta.namespace } }) };
  };
  const attempt = { from: partyOf(from), to: partyOf(to), protocol, port };
  const rules = (['egress', 'ingress'] as const).flatMap((direction) =>
    policyVerdict(world, direction, attempt).policies.map((policy) => `an ${direction} rule of ${policy}`),
  );
  if (rules.length === 0) return 'no policy restricts the connection';
  return `${rules.join(' and ')} ${rules.length === 1 ? 'allows' : 'allow'} it`;
}
