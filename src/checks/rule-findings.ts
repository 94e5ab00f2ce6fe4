/** Ingress rules of SecurityGroups that cannot have the effect that their author expects. */
import type { SecurityGroupRule } from '../api/index.ts';
import { nameOf, ownKind, sourceKind } from '../manifests/complete.ts';
import type { ManifestObject } from '../manifests/documents.ts';
import type { ServiceSpec } from '../manifests/server/service.ts';
import { type GroupPort, portsOfRule } from '../model/policies/group-ports.ts';
import { familyOf } from '../net/address.ts';
import type { Simulation } from '../preview/simulation.ts';
import { getOrCreate } from '../store/get-or-create.ts';
import type { AppFinding, AppModel } from './app-model.ts';
import { namespaceOf } from './app-objects.ts';
import { endOf, obstaclesBetween, type PlacedPod, placeOf, selectedPods } from './routes.ts';

type RuleFinding = Omit<AppFinding, 'construct'>;

export function ruleFindings({ objects }: AppModel, simulation: Simulation): readonly AppFinding[] {
  const services = new Map<string, ManifestObject[]>();
  for (const { object } of objects)
    if (sourceKind(object) === 'Service') getOrCreate(services, namespaceOf(object), () => []).push(object);
  return objects.flatMap(({ object, construct }) => {
    if (!construct || ownKind(object) !== 'SecurityGroup') return [];
    const findings = [
      ...blockedRules(simulation, object),
      ...(services.get(namespaceOf(object)) ?? []).flatMap((service) => servicePorts(simulation, object, service)),
    ];
    return findings.map((finding) => ({ ...finding, construct }));
  });
}

const rulesOf = (group: ManifestObject) =>
  ((group.spec?.ingress ?? []) as readonly SecurityGroupRule[]).map((rule) => ({
    ...rule,
    ports: rule.ports && portsOfRule(rule),
  }));

/** One member of a group from each Subnet. A group of additional interfaces has none, because only `eth0` is judged. */
function membersOf({ world }: Simulation, namespace: string, name: string): readonly PlacedPod[] {
  const { podSelector, interfaces, ipSelector } = world.get('SecurityGroup', `${namespace}/${name}`)?.spec ?? {};
  if (interfaces || ipSelector) return [];
  const pods = selectedPods(world, namespace, podSelector).flatMap((key) => placeOf(world, key) ?? []);
  return [...new Map(pods.map((pod) => [pod.subnet, pod])).values()];
}

/** Rules that admit a group whose packets never arrive. */
function* blockedRules(simulation: Simulation, object: ManifestObject): Iterable<RuleFinding> {
  const own = namespaceOf(object);
  const servers = membersOf(simulation, own, object.metadata.name);
  for (const { peers = [], ports = [{ protocol: 'TCP' as const }] } of rulesOf(object))
    for (const { group, namespace = own } of peers) {
      const clients = group === undefined ? [] : membersOf(simulation, namespace, group);
      const causes = clients.flatMap((client) =>
        servers.flatMap((server) => ports.map((port) => whyBlocked(simulation, client, server, port))),
      );
      if (causes.length === 0 || causes.includes(undefined)) continue;
      const message = `${nameOf(object)} allows connections from SecurityGroup ${namespace}/${group}, but ${causes[0]}`;
      yield { severity: 'error', code: 'RuleWithoutEffect', message };
    }
}

function whyBlocked(
  simulation: Simulation,
  client: PlacedPod,
  server: PlacedPod,
  traffic: GroupPort,
): string | undefined {
  // One probe cannot stand for a rule with many ports if the Subnet admits only some ports.
  const { allowFrom = [] } = simulation.world.get('Subnet', server.subnet)!.spec.isolation;
  const isConclusive =
    (traffic.port !== undefined && traffic.endPort === undefined) || allowFrom.every(({ ports }) => !ports);
  let why = `the Subnets ${client.subnet} and ${server.subnet} have no address family in common. Give both a range of the same family.`;
  for (const address of client.addresses) {
    const to = endOf(server, familyOf(address));
    if (!to) continue;
    const obstacles = obstaclesBetween(simulation, { address, pod: client }, to, traffic);
    const obstacle = obstacles.find(({ at }) => at === 'route' || (at === 'subnet' && isConclusive));
    if (!obstacle) return undefined;
    const advice =
      obstacle.at === 'route'
        ? 'Connect the networks with peerWith() or a VpcPeering.'
        : `Add Subnet ${client.subnet} or its range to isolation.allowFrom.`;
    why = `${obstacle.cause}. ${advice}`;
  }
  return why;
}

/** Rules that name the port of a Service, although a SecurityGroup sees the port of the pod. */
function servicePorts({ world }: Simulation, group: ManifestObject, service: ManifestObject): readonly RuleFinding[] {
  const { selector, ports = [] } = (service.spec ?? {}) as ServiceSpec;
  const namespace = namespaceOf(group);
  const members = new Set(selectedPods(world, namespace, group.spec?.podSelector ?? undefined));
  const backend = selectedPods(world, namespace, selector && { matchLabels: selector }).find((key) => members.has(key));
  if (backend === undefined) return [];
  const allows = (protocol: string, number: number): boolean =>
    rulesOf(group).some(
      (rule) =>
        rule.ports?.some(
          (each) =>
            each.protocol === protocol && (each.port ?? 0) <= number && number <= (each.endPort ?? each.port ?? number),
        ) ?? true,
    );
  return ports.flatMap(({ protocol = 'TCP', port, targetPort }): readonly RuleFinding[] => {
    const named = world.get('Pod', backend)!.ports.find(({ name }) => name === targetPort);
    const target = typeof targetPort === 'number' ? targetPort : named?.port;
    if (target === undefined || !allows(protocol, port) || allows(protocol, target)) return [];
    const message = `${nameOf(group)} allows ${protocol} ${port}, which ${nameOf(service)} forwards to port ${target} of the pods. Rules apply to the pod's port, so allow ${target}.`;
    return [{ severity: 'warning', code: 'ServicePortInRule', message }];
  });
}
