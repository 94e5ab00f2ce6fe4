// Connections to NodePorts, hostPorts, load balancers and floating IPs.
import { pathTo } from '../../../../src/testing/verdicts.ts';
import type { BedNode } from '../../../support/bed/bed-node.ts';
import { underlayHostAddress } from '../../../support/bed/external.ts';
import type { KubeObject } from '../../../support/bed/kube-api.ts';
import { holds } from '../../stage/objects.ts';
import type { LivePod } from '../../stage/pods.ts';
import { clusterIPsOf, type Family, hostPortOf, nodePortOf, routers, slots, vpcOf } from '../../steps/setting.ts';
import type { Cell } from './cell.ts';
import { reachedDirectly } from './cluster-ips.ts';
import { hasDropRoute } from './egress.ts';
import { answeredBy, type How, targetPortOf, type View } from './view.ts';

const vpcOfService = ({ metadata }: KubeObject): string => vpcOf[metadata.namespace!]!;
export const isLocal = (service: KubeObject | undefined): boolean => service?.spec?.externalTrafficPolicy === 'Local';

const serviceIn = (view: View, slot: number): KubeObject | undefined =>
  view.services('ipv4').find(({ spec }) => spec!.clusterIP === clusterIPsOf(slot).ipv4 && spec!.type !== 'ClusterIP');

/** The endpoints that the nodes forward clients to. */
function exposedEndpoints(view: View, service: KubeObject | undefined, family: Family): readonly LivePod[] {
  if (service === undefined) return [];
  const vpc = vpcOfService(service);
  return vpc === 'default' || view.lists(vpc, 'exposedServices', service) ? view.endpoints(service, family) : [];
}

/** Who may answer a client from outside that comes through one of these nodes. With the policy Local, a private Vpc's pod sees that client. */
function throughNode(view: View, service: KubeObject | undefined, nodes: readonly BedNode[], family: Family) {
  const isThere = (pod: LivePod): boolean => nodes.some(({ name }) => name === pod.node);
  const may = exposedEndpoints(view, service, family).filter((pod) => !isLocal(service) || isThere(pod));
  const keepsSource = isLocal(service) && vpcOfService(service!) !== 'default' && !hasRoutes(view, service!);
  return [
    may,
    may.every((pod) => view.admitsAll(pod)),
    keepsSource ? [underlayHostAddress[family]] : undefined,
  ] as const;
}

function hasRoutes(view: View, service: KubeObject): boolean {
  const { spec } = view.stage.objects.get(`Vpc ${vpcOfService(service)}`) ?? {};
  return Boolean(spec?.staticRoutes ?? hasDropRoute(spec));
}

/** Slots without a Service count too, because nothing may answer there. */
export function toNodePorts(view: View, family: Family): readonly Cell[] {
  return slots.flatMap((slot) =>
    view.stage.nodes.running.flatMap((node) => {
      const service = serviceIn(view, slot);
      const path = isLocal(service) ? 'NodePort with the policy Local' : 'NodePort';
      const answers = throughNode(view, service, [node], family);
      return (['FLOW', view.how()] as const).map((how) =>
        answeredBy(path, ['outside', how, node.address[family], nodePortOf(slot)], ...answers),
      );
    }),
  );
}

/** A private Vpc reaches only its own NodePorts. */
export function toNodePort(view: View, client: LivePod, family: Family): Cell {
  const { dice } = view;
  const own = view.place(client).vpc;
  const ownSlots = slots.filter((each) => serviceIn(view, each)?.metadata.namespace === client.namespace);
  const [slot, node, how] = [
    dice.pick([...ownSlots, dice.pick(slots)]),
    dice.pick(view.stage.nodes.running),
    view.how(),
  ];
  const service = serviceIn(view, slot);
  const question = [client.witness, how, node.address[family], nodePortOf(slot)] as const;
  const endpoints = exposedEndpoints(view, service, family);
  if (service === undefined || own !== vpcOfService(service)) {
    const isFree = view.sendsFreely(client) && endpoints.every((pod) => view.admitsAll(pod));
    return answeredBy('NodePort from a pod', question, own === 'default' ? endpoints : [], isFree && !isLocal(service));
  }
  const { may, must } = reachedDirectly(view, client, endpoints, family, how, targetPortOf(service));
  return answeredBy('NodePort from a pod', question, may, must && !isLocal(service));
}

function hasHostPort(view: View, { namespace, name }: LivePod): boolean {
  const { containers = [] } = (view.stage.objects.get(`Pod ${namespace}/${name}`)?.spec ?? {}) as {
    readonly containers?: readonly { readonly ports?: readonly { readonly hostPort?: number }[] }[];
  };
  return containers.some(({ ports }) => ports?.some(({ hostPort }) => hostPort === hostPortOf(namespace)));
}

/** A hostPort works only in the default Vpc. */
export function toHostPorts(view: View, family: Family): readonly Cell[] {
  const owners = view.pods(family).filter((pod) => hasHostPort(view, pod));
  return owners.flatMap((pod) =>
    view.stage.nodes.running.map((node) => {
      const may = node.name === pod.node && view.place(pod).vpc === 'default' ? [pod] : [];
      const question = ['outside', view.howWithNat(), node.address[family], hostPortOf(pod.namespace)] as const;
      return answeredBy('hostPort', question, may, view.admitsAll(pod));
    }),
  );
}

export function ingressOf({ status }: KubeObject, family: Family): string | undefined {
  const { ingress = [] } = (status?.loadBalancer ?? {}) as { readonly ingress?: readonly { readonly ip: string }[] };
  return ingress.find(({ ip }) => ip.includes(':') === (family === 'ipv6'))?.ip;
}

function admitsCampus(view: View, pod: LivePod, family: Family, how: How, port: number): boolean {
  return (
    !view.isInPrivateSubnet(pod) && view.passes({ address: routers.campus[family] }, view.end(pod, family), how, port)
  );
}

/** Whether a pod's packets to an address on the campus get there through a Gateway, and no policy is in their way. */
function reachesCampus(view: View, client: LivePod, address: string): boolean {
  const { through, gateways } = pathTo(view.place(client), address);
  const isOnCampus = gateways.every(({ name, carries }) => carries && !name.endsWith('-node'));
  return view.sendsFreely(client) && through === 'gateways' && isOnCampus;
}

/** A few clients of an external address: one of its own tenant, and any two others. */
function clientsOf(view: View, { metadata }: KubeObject, family: Family): readonly LivePod[] {
  const all = view.dice.shuffled(view.pods(family).filter((pod) => !view.isPhysical(pod)));
  const isOwn = ({ namespace }: LivePod): boolean => namespace === metadata.namespace;
  return [...all.filter(isOwn).slice(0, 1), ...all.filter((pod) => !isOwn(pod)).slice(0, 2)];
}

/** @param entry the node to which the router of the nodes sends the pool's addresses */
export function toLoadBalancer(view: View, service: KubeObject, entry: BedNode, family: Family): readonly Cell[] {
  const address = ingressOf(service, family);
  if (address === undefined) return [];
  const how = view.howWithNat();
  const all = view.endpoints(service, family);
  const isOnNodes = service.metadata.labels?.pool === 'nodes';
  const served = isOnNodes ? exposedEndpoints(view, service, family) : all.filter((pod) => !view.isPhysical(pod));
  const fromPods = clientsOf(view, service, family).map((client) => {
    const own = view.place(client).vpc;
    const isRouted = isOnNodes
      ? pathTo(view.place(client), address).through === 'node'
      : reachesCampus(view, client, address);
    const isFree = view.sendsFreely(client) && all.every((pod) => view.admitsAll(pod));
    const must = isFree && served.length > 0 && (own === vpcOfService(service) || isRouted) && !isLocal(service);
    return answeredBy('load balancer from a pod', [client.witness, view.how(), address, 80], all, must);
  });
  if (isOnNodes) {
    const question = ['outside', view.how(), address, 80] as const;
    const path = view.announcesPool ? 'load balancer by BGP' : 'load balancer on the nodes';
    const nodes = view.announcesPool ? view.stage.nodes.running : [entry];
    return [answeredBy(path, question, ...throughNode(view, service, nodes, family)), ...fromPods];
  }
  const may = served.filter((pod) => admitsCampus(view, pod, family, how, targetPortOf(service)));
  const question = ['campus', how, address, 80] as const;
  const sources = [routers.campus[family]];
  return [answeredBy('load balancer on a Gateway', question, may, may.length === served.length, sources), ...fromPods];
}

export function toFloatingIP(view: View, ip: KubeObject, family: Family): readonly Cell[] {
  const address = ip.status?.[family] as string | undefined;
  if (!ip.spec?.floating || address === undefined) return [];
  const { name } = ip.spec.target as { readonly name: string };
  const target = view
    .pods(family)
    .filter((pod) => pod.namespace === ip.metadata.namespace && (pod.machine ?? pod.name) === name);
  const [how, isReady] = [view.howWithNat(), holds(ip, 'Ready')];
  const may = target.filter((pod) => admitsCampus(view, pod, family, how, 8080));
  const fromPods = clientsOf(view, ip, family).map((client) => {
    const isRouted = client.namespace === ip.metadata.namespace || reachesCampus(view, client, address);
    const isFree = view.sendsFreely(client) && target.every((pod) => view.admitsAll(pod));
    const question = [client.witness, view.how(), address, 8080] as const;
    return answeredBy('floating IP from a pod', question, target, isReady && isRouted && isFree);
  });
  return [
    answeredBy('floating IP', ['campus', how, address, 8080], may, isReady, [routers.campus[family]]),
    ...fromPods,
  ];
}
