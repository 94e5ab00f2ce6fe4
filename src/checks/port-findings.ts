/** Ingress rules of SecurityGroups for a port on which no member listens, as far as the App declares its ports. */
import type { SecurityGroupRule } from '../api/index.ts';
import { nameOf, ownKind, sourceKind } from '../manifests/complete.ts';
import type { ManifestObject } from '../manifests/documents.ts';
import type { ServiceSpec } from '../manifests/server/service.ts';
import { selects } from '../model/kubernetes/selector.ts';
import { portsOfRule } from '../model/policies/group-ports.ts';
import type { Simulation } from '../preview/simulation.ts';
import { getOrCreate } from '../store/get-or-create.ts';
import type { AppFinding, AppModel } from './app-model.ts';
import { namespaceOf, valuesAt } from './app-objects.ts';
import { selectedPods } from './routes.ts';

/** The ports of a group's members, as `TCP 443`. */
interface DeclaredPorts {
  readonly listening: ReadonlySet<string>;
  /** The ports of their Services. Another check is about a rule with such a port. */
  readonly ofServices: ReadonlySet<string>;
  /** Whether each member declares a port. Declaring is optional, so the others may listen anywhere. */
  readonly isComplete: boolean;
}

export function portFindings({ objects }: AppModel, simulation: Simulation): readonly AppFinding[] {
  const services = new Map<string, ManifestObject[]>();
  for (const { object } of objects)
    if (sourceKind(object) === 'Service') getOrCreate(services, namespaceOf(object), () => []).push(object);
  const portsOf = (namespace: string, name: string): DeclaredPorts =>
    declaredPorts(simulation, namespace, name, services.get(namespace) ?? []);
  return objects.flatMap(({ object, construct }) => {
    if (!construct || ownKind(object) !== 'SecurityGroup' || object.spec?.ipSelector) return [];
    const own = namespaceOf(object);
    const { listening, ofServices, isComplete } = portsOf(own, object.metadata.name);
    return ((object.spec?.ingress ?? []) as readonly SecurityGroupRule[]).flatMap((rule) =>
      portsOfRule(rule).flatMap(({ protocol, port, endPort }): readonly AppFinding[] => {
        const text = `${protocol} ${port}`;
        if (!isComplete || port === undefined || endPort !== undefined || listening.has(text) || ofServices.has(text))
          return [];
        const client = rule.peers?.find(
          ({ group, namespace = own }) => group && portsOf(namespace, group).listening.has(text),
        );
        const advice = client
          ? `The pods of SecurityGroup ${client.group} declare it. If they are the servers, swap the two groups.`
          : 'Correct the rule, or declare the port in a container.';
        const message = `${nameOf(object)} allows ${text}, but its pods declare only ${[...listening].join(', ')}. ${advice}`;
        return [{ construct, severity: 'warning', code: 'NoMatchingPort', message }];
      }),
    );
  });
}

/** The facts of a pod have only the ports with a name or a `hostPort`. */
function containerPortsOf({ spec }: ManifestObject): readonly string[] {
  type Declared = { readonly protocol?: string; readonly containerPort?: number };
  const ports = valuesAt([spec?.containers, spec?.initContainers], ['ports']).flat() as readonly Declared[];
  return ports.map(({ protocol = 'TCP', containerPort }) => `${protocol} ${containerPort}`);
}

function declaredPorts(
  { world, objects }: Simulation,
  namespace: string,
  group: string,
  services: readonly ManifestObject[],
): DeclaredPorts {
  const selector = world.get('SecurityGroup', `${namespace}/${group}`)?.spec.podSelector;
  const members = selectedPods(world, namespace, selector).map((key) => {
    const { labels } = world.get('Pod', key)!;
    const served = services
      .map(({ spec }) => (spec ?? {}) as ServiceSpec)
      .flatMap((spec) => (spec.selector && selects({ matchLabels: spec.selector }, labels) ? (spec.ports ?? []) : []));
    const targets = served.flatMap(({ protocol = 'TCP', port, targetPort = port }) =>
      typeof targetPort === 'number' ? `${protocol} ${targetPort}` : [],
    );
    return {
      listening: [...containerPortsOf(objects.get(`Pod/${key}`)!), ...targets],
      ofServices: served.map(({ protocol = 'TCP', port }) => `${protocol} ${port}`),
    };
  });
  return {
    listening: new Set(members.flatMap(({ listening }) => listening)),
    ofServices: new Set(members.flatMap(({ ofServices }) => ofServices)),
    isComplete: members.length > 0 && members.every(({ listening }) => listening.length > 0),
  };
}
