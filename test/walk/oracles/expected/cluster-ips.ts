// Connections to ClusterIPs.
import type { KubeObject } from '../../../support/bed/kube-api.ts';
import type { LivePod } from '../../stage/pods.ts';
import { type Family, vpcOf } from '../../steps/setting.ts';
import type { Cell } from './cell.ts';
import { answeredBy, clusterIPOf, type How, targetPortOf, type View } from './view.ts';

const pathOf = {
  same: 'ClusterIP',
  peering: 'ClusterIP across a peering',
  platform: 'ClusterIP by platformAccess',
} as const;

const isLocal = ({ spec }: KubeObject): boolean => spec!.internalTrafficPolicy === 'Local';

/** Through a Service, a pod reaches the endpoints that it may reach directly. It must get an answer if that holds for all of them. */
export function reachedDirectly(
  view: View,
  client: LivePod,
  endpoints: readonly LivePod[],
  family: Family,
  how: How,
  port: number,
): { readonly may: readonly LivePod[]; readonly must: boolean } {
  const from = view.end(client, family);
  const may = endpoints.filter((pod) => pod === client || view.passes(from, view.end(pod, family), how, port));
  // Kubernetes leaves open what a policy makes of a pod that is its own client.
  const isUnsure = may.includes(client) && !(view.sendsFreely(client) && view.admitsAll(client));
  return { may, must: may.length === endpoints.length && !isUnsure };
}

export function toClusterIP(view: View, client: LivePod, service: KubeObject, family: Family): Cell {
  const how = view.howWithNat();
  const question = [client.witness, how, clusterIPOf(service, family)!, 80] as const;
  const [own, other] = [view.place(client).vpc, vpcOf[service.metadata.namespace!]!];
  const all = view.endpoints(service, family);
  const isFree = view.sendsFreely(client) && all.every((pod) => view.admitsAll(pod)) && !isLocal(service);
  if (own === 'default' && view.lists(other, 'sharedServices', service)) {
    const isSelected = view.stage.objects.get('Namespace front')?.metadata.labels?.team === 'x';
    return answeredBy('ClusterIP in sharedServices', question, isSelected ? all : [], isFree);
  }
  if (other === 'default' && view.lists(own, 'clusterServices', service))
    return answeredBy('ClusterIP in clusterServices', question, all, isFree);
  const endpoints = all.filter(({ node }) => !isLocal(service) || node === client.node);
  const { may, must } = reachedDirectly(view, client, endpoints, family, how, targetPortOf(service));
  const relation = view.areRelated(own, other);
  return answeredBy(relation ? pathOf[relation] : 'ClusterIP of an unrelated Vpc', question, may, must);
}

export function fromNode(view: View, service: KubeObject, family: Family): Cell {
  const node = view.dice.pick(view.stage.nodes.running).name;
  const vpc = vpcOf[service.metadata.namespace!]!;
  const isOffered = vpc === 'default' || view.lists(vpc, 'servicesForNodes', service);
  const endpoints = isOffered ? view.endpoints(service, family) : [];
  const must = !isLocal(service) && endpoints.every((pod) => view.admitsAll(pod));
  return answeredBy(
    'ClusterIP from a node',
    [node, view.howWithNat(), clusterIPOf(service, family)!, 80],
    endpoints,
    must,
  );
}
