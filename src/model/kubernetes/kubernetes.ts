/**
 * Facts of Kubernetes' own objects, which are read and never owned: pods, namespaces, nodes, and Services with their EndpointSlices.
 * Field names and meanings are those of the Kubernetes API reference (core/v1, discovery.k8s.io/v1).
 */

import { agentAwayReason, balancedLabel, ownProxyName, proxyNameLabel } from '../../api/group.ts';
import { canonicalAddress, canonicalCidr, parseLooseAddress } from '../../net/loose.ts';
import type { BackupFacts } from '../backup-note.ts';
import { backupFacts } from '../backup-note.ts';
import { importLabel, importsManager } from '../clusters/service-exports.ts';
import { type Annotations, hybridAnnotationsOf } from '../hybrid/hybrid-annotations.ts';
import { type Meta, metaOf } from '../meta.ts';
import { bandwidthAnnotationsOf } from './bandwidth.ts';
import {
  type Container,
  type CoreObject,
  type EndpointSliceObject,
  hugePagesOf,
  isDevice,
  type Protocol,
  podCidrOf,
  podIPv4Of,
  type ServiceObject,
  type ServiceType,
} from './kubernetes-objects.ts';
import { type NetworkRequest, networkRequestsOf } from './multus.ts';
import { type PoolAddressFacts, poolAddressFacts } from './pool-addresses.ts';
import { type StatefulSetReference, statefulSetOf } from './stateful-sets.ts';
import { type VirtualMachineReference, virtualMachineOf } from './virtual-machines.ts';
import { type Workload, workloadOf } from './workload.ts';

export type { PolicyPeer, PolicyPort, Protocol } from './kubernetes-objects.ts';

/** A port that a container declares. */
export interface ContainerPort {
  /** By which policies and Services may name it; empty when it has none. */
  readonly name: string;
  readonly protocol: Protocol;
  readonly port: number;
  /** The port of the node that leads here. */
  readonly hostPort?: number;
  /** The address of the node on which it does; all when absent. */
  readonly hostIP?: string;
}

/** A pod, as far as its network is concerned. */
export interface PodFacts {
  readonly meta: Meta;
  /** Empty while it is not bound to a node. */
  readonly node: string;
  readonly hostNetwork: boolean;
  /** Its runtime may have a network stack of its own, as Kata Containers and gVisor do. */
  readonly hasRuntimeClass?: true;
  /** Succeeded or Failed: it holds nothing any more. */
  readonly terminal: boolean;
  /** Its condition Ready. */
  readonly ready: boolean;
  readonly labels: Readonly<Record<string, string>>;
  /** Named ports, and those that lead here from the node. Others mean nothing to a network. */
  readonly ports: readonly ContainerPort[];
  /** Whether a kubelet probes it over the network (httpGet, tcpSocket, grpc). */
  readonly probed: boolean;
  /** The ports at which a kubelet calls it, for probes and lifecycle hooks; absent: none. Sorted. */
  readonly probePorts?: readonly number[];
  /** Resources of device plugins that its containers request; absent: none. */
  readonly devices?: readonly string[];
  /** Its bandwidth annotations, only for the event that says that nothing honours them. */
  readonly bandwidth?: Readonly<Record<string, string>>;
  /** The interfaces that it requests from Multus with a MAC or a name; absent: none. */
  readonly networkRequests?: readonly NetworkRequest[];
  /** What made it. */
  readonly workload?: Workload;
  /** The StatefulSet that it is a member of. */
  readonly statefulSet?: StatefulSetReference;
  /** The virtual machine that runs in it. */
  readonly virtualMachine?: VirtualMachineReference;
  /** The address that its kubelet reports. It stands in for the IP only on foreign nodes. */
  readonly ipv4?: string;
  /** The reported address of a pod without IPv4. */
  readonly ipv6?: string;
}

/** Whether the kubelet has reported an address of a pod, which it does after all network plugins have run. */
export const isRunning = ({ ipv4, ipv6 }: Pick<PodFacts, 'ipv4' | 'ipv6'>): boolean => (ipv4 ?? ipv6) !== undefined;

/** A namespace. */
export interface NamespaceFacts {
  readonly labels: Readonly<Record<string, string>>;
  readonly deleting: boolean;
  /** RFC 3339. */
  readonly created?: string;
}

/** A node. */
export interface NodeFacts {
  readonly meta: Meta;
  readonly labels: Readonly<Record<string, string>>;
  readonly internalAddresses: readonly string[];
  /** All its IP addresses, whatever their type. */
  readonly addresses: readonly string[];
  readonly ready: boolean;
  /** Tainted `node.kubernetes.io/out-of-service`: its pods are surely dead. */
  readonly outOfService: boolean;
  /** Cordoned, as before a drain. */
  readonly cordoned?: true;
  /** Present if the pod of its agent has not been ready for half a minute. */
  readonly isAgentAway?: true;
  /** Present while the condition NetworkUnavailable is True, whoever set it. */
  readonly isNetworkUnavailable?: true;
  /** Its IPv4 range, and its annotations of the hybrid overlay. */
  readonly podCidr?: string;
  readonly hybridAnnotations?: Annotations;
  /** Present if it offers huge pages to pods. */
  readonly hasHugePages?: true;
}

/** One port of a Service. */
export interface ServicePort {
  /** Empty when it has none; what joins it with the ports of EndpointSlices. */
  readonly name: string;
  readonly protocol: Protocol;
  readonly port: number;
  readonly nodePort?: number;
  /** The port of the pods, by number or name; absent: the same as `port`. */
  readonly targetPort?: number | string;
  readonly appProtocol?: string;
}

/** A Service: with addresses, or headless (`clusterIPs` is empty). */
export interface ServiceFacts extends BackupFacts, PoolAddressFacts {
  readonly meta: Meta;
  readonly type: ServiceType;
  /** Canonical addresses, one per family at most; empty for a headless Service. */
  readonly clusterIPs: readonly string[];
  readonly externalIPs: readonly string[];
  /** `status.loadBalancer.ingress[].ip` of mode VIP: what load balancers hand to the nodes unchanged. */
  readonly ingressIPs: readonly string[];
  /** Networks that may reach the load balancer's addresses; empty: all. */
  readonly sourceRanges: readonly string[];
  readonly loadBalancerClass?: string;
  /** `spec.loadBalancerIP`, deprecated and still in use. */
  readonly loadBalancerIP?: string;
  readonly families: readonly ('IPv4' | 'IPv6')[];
  readonly ports: readonly ServicePort[];
  /** Whether Kubernetes chooses its endpoints. */
  readonly hasSelector: boolean;
  /** `publishNotReadyAddresses`. */
  readonly publishesAll: boolean;
  /** Seconds for which a client stays with its endpoint (`sessionAffinity: ClientIP`); absent: not at all. */
  readonly affinitySeconds?: number;
  /** Whether traffic from outside goes to endpoints of the node that it came to only, with its source address. */
  readonly externalLocal: boolean;
  /** Whether traffic from inside goes to endpoints of the client's own node only. */
  readonly internalLocal: boolean;
  readonly healthCheckNodePort?: number;
  readonly labels: Readonly<Record<string, string>>;
  /** All of `status.loadBalancer.ingress`, addresses and names. */
  readonly ingress: readonly string[];
  /** The ports that the status lists for its first address: see `portsToRecord`. */
  readonly heldPorts?: readonly { readonly port: number; readonly protocol: string }[];
  /** Its condition {@link nodeReachCondition}, which only Services in private Vpcs have. */
  readonly nodeReach?: NodeReach;
  /** Its condition {@link externalPortsCondition}, which only Services with `externalIPs` have. */
  readonly externalPorts?: ExternalPorts;
  /** Labelled `service.kubernetes.io/service-proxy-name` or `service.kubernetes.io/headless`: not for the cluster's own proxy. */
  readonly foreignProxy: boolean;
}

/** Whether nodes reach a Service whose endpoints are all in private Vpcs. */
export interface NodeReach {
  readonly reason: 'Offered' | 'NotOffered';
  readonly message: string;
}

/** One endpoint of a slice. */
export interface Endpoint {
  /** The first address: the only one that counts (EndpointSlice, `endpoints[].addresses`). */
  readonly address: string;
  readonly ready: boolean;
  readonly serving: boolean;
  readonly terminating: boolean;
  readonly node?: string;
  /** Its name in DNS, below that of a headless Service. */
  readonly hostname?: string;
  /** Nodes and zones that it is meant for first (`endpoints[].hints`); never empty. */
  readonly forNodes?: readonly string[];
  readonly forZones?: readonly string[];
  /** The pod behind it, from `targetRef`. */
  readonly pod?: { readonly namespace: string; readonly name: string; readonly uid: string };
}

/** An EndpointSlice with IP addresses. */
export interface EndpointSliceFacts {
  readonly meta: Meta;
  /** `namespace/name` of its Service; empty without the label `kubernetes.io/service-name`. */
  readonly service: string;
  readonly family: 'ipv4' | 'ipv6' | undefined;
  readonly ports: readonly { readonly name: string; readonly protocol: Protocol; readonly port: number }[];
  readonly endpoints: readonly Endpoint[];
  /** Whether the controller wrote it, see {@link ownSliceLabels}. */
  readonly isOwn: boolean;
  /** `namespace/name` of its Service, if that is not for the cluster's own proxy. `service` is empty then. */
  readonly unproxied?: string;
  /** `namespace/name` of the ServiceImport for which the controller wrote it. */
  readonly importOf?: string;
  /** Present if it has the label with which agents of a large cluster do not get it. `mirrored`: Kubernetes copies that from an Endpoints object. */
  readonly hidden?: 'labelled' | 'mirrored';
}

/** Whether an init container is a sidecar, which runs as long as the pod. Other restart policies are about its end. */
const isSidecar = ({ restartPolicy }: Container): boolean => restartPolicy === 'Always';

const noLabels: Readonly<Record<string, string>> = {};

/** Facts of a pod. */
export function podFacts(pod: CoreObject): PodFacts {
  const phase = pod.status?.phase;
  const containers = pod.spec?.containers ?? [];
  const all = [...containers, ...(pod.spec?.initContainers ?? []).filter(isSidecar)];
  const statefulSet = statefulSetOf(pod.metadata);
  const virtualMachine = virtualMachineOf(pod);
  const networkRequests = networkRequestsOf(pod.metadata);
  const workload = workloadOf(pod.metadata);
  const probePorts = probePortsOf(all);
  const ipv4 = podIPv4Of(pod);
  const bandwidth = bandwidthAnnotationsOf(pod.metadata.annotations);
  const devices = devicesOf([...containers, ...(pod.spec?.initContainers ?? [])]);
  return {
    meta: metaOf(pod.metadata),
    node: pod.spec?.nodeName ?? '',
    hostNetwork: pod.spec?.hostNetwork === true,
    ...(pod.spec?.runtimeClassName ? { hasRuntimeClass: true } : {}),
    terminal: phase === 'Succeeded' || phase === 'Failed',
    ready: pod.status?.conditions?.some(({ type, status }) => type === 'Ready' && status === 'True') ?? false,
    labels: pod.metadata.labels ?? noLabels,
    ports: all.flatMap(({ ports = [] }) =>
      ports
        .filter(({ name, hostPort }) => name || hostPort)
        .map(({ name = '', protocol = 'TCP', containerPort, hostPort, hostIP }) => ({
          name,
          protocol,
          port: containerPort,
          ...(hostPort ? { hostPort } : {}),
          ...(hostIP ? { hostIP: canonicalAddress(hostIP) } : {}),
        })),
    ),
    probed: all.some(({ livenessProbe, readinessProbe, startupProbe }) =>
      [livenessProbe, readinessProbe, startupProbe].some((probe) => probe?.httpGet || probe?.tcpSocket || probe?.grpc),
    ),
    ...(probePorts.length > 0 ? { probePorts } : {}),
    ...(devices.length > 0 ? { devices } : {}),
    ...(bandwidth ? { bandwidth } : {}),
    ...(networkRequests.length > 0 ? { networkRequests } : {}),
    ...(workload ? { workload } : {}),
    ...(statefulSet ? { statefulSet } : {}),
    ...(virtualMachine ? { virtualMachine } : {}),
    ...(ipv4 ? { ipv4 } : {}),
    ...(!ipv4 && !pod.spec?.hostNetwork && pod.status?.podIP ? { ipv6: canonicalAddress(pod.status.podIP) } : {}),
  };
}

/** The resources of device plugins that containers request. */
function devicesOf(containers: readonly Container[]): readonly string[] {
  const names = containers.flatMap(({ resources }) => Object.keys(resources?.limits ?? {}));
  return [...new Set(names.filter(isDevice))].sort();
}

/** The numbers of all ports at which a kubelet connects to the pod's own address. */
function probePortsOf(containers: readonly Container[]): readonly number[] {
  const numbers = containers.flatMap(({ ports = [], lifecycle, ...container }) =>
    [
      ...[container.livenessProbe, container.readinessProbe, container.startupProbe],
      ...[lifecycle?.postStart, lifecycle?.preStop],
    ].flatMap((probe) => {
      const { port, host } = probe?.httpGet ?? probe?.tcpSocket ?? probe?.grpc ?? {};
      if (port === undefined || host) return [];
      const number = typeof port === 'number' ? port : ports.find(({ name }) => name === port)?.containerPort;
      return number ?? [];
    }),
  );
  return [...new Set(numbers)].sort((a, b) => a - b);
}

/** Facts of a namespace. */
export function namespaceFacts({ metadata }: CoreObject): NamespaceFacts {
  const { labels, creationTimestamp: created, deletionTimestamp } = metadata;
  return { labels: labels ?? {}, deleting: deletionTimestamp !== undefined, ...(created ? { created } : {}) };
}

/** Facts of a node. */
export function nodeFacts(node: CoreObject): NodeFacts {
  const ready = node.status?.conditions?.find(({ type }) => type === 'Ready')?.status;
  const addresses = (node.status?.addresses ?? [])
    .filter(({ address }) => parseLooseAddress(address))
    .map(({ type, address }) => ({ type, address: canonicalAddress(address) }));
  const [podCidr, hybridAnnotations] = [podCidrOf(node), hybridAnnotationsOf(node.metadata.annotations)];
  return {
    meta: metaOf(node.metadata),
    labels: node.metadata.labels ?? {},
    internalAddresses: addresses.filter(({ type }) => type === 'InternalIP').map(({ address }) => address),
    addresses: [...new Set(addresses.map(({ address }) => address))],
    // A new Node has no condition yet and does not count as down.
    ready: ready !== 'Unknown' && ready !== 'False',
    outOfService: (node.spec?.taints ?? []).some(({ key }) => key === 'node.kubernetes.io/out-of-service'),
    ...(node.spec?.unschedulable ? { cordoned: true } : {}),
    ...(node.status?.conditions?.some(({ reason }) => reason === agentAwayReason) ? { isAgentAway: true } : {}),
    ...(node.status?.conditions?.some(({ type, status }) => type === 'NetworkUnavailable' && status === 'True')
      ? { isNetworkUnavailable: true }
      : {}),
    ...(podCidr ? { podCidr } : {}),
    ...(hybridAnnotations ? { hybridAnnotations } : {}),
    ...(hugePagesOf(node).length > 0 ? { hasHugePages: true } : {}),
  };
}

export { pooledCondition } from './pool-addresses.ts';

/** `status.conditions[].type` of a Service whose endpoints are all in private Vpcs. It is stored in clusters: never change it. */
export const nodeReachCondition = 'subnetes.io/ReachableFromNodes';

function nodeReachIn(status: ServiceObject['status']): Pick<ServiceFacts, 'nodeReach'> {
  const found = status?.conditions?.find(({ type }) => type === nodeReachCondition);
  if (!found) return {};
  return { nodeReach: { reason: found.reason === 'Offered' ? 'Offered' : 'NotOffered', message: found.message ?? '' } };
}

/** `status.conditions[].type` of a Service with `externalIPs`. It is stored in clusters: never change it. */
export const externalPortsCondition = 'subnetes.io/ExternalIPsServed';

/** Which ports of its `externalIPs` a Service has. */
export interface ExternalPorts {
  /** Such as `192.0.2.1:80/TCP`. */
  readonly served: readonly string[];
  /** Why it does not have all. */
  readonly refusal?: { readonly reason: string; readonly message: string };
}

/** The message of that condition. A Service's status has no other place for the list, so its first line is a storage format. */
export const externalPortsMessage = ({ served, refusal }: ExternalPorts): string =>
  [['Served:', ...served].join(' '), ...(refusal ? [refusal.message] : [])].join('\n');

function externalPortsIn(status: ServiceObject['status']): Pick<ServiceFacts, 'externalPorts'> {
  const found = status?.conditions?.find(({ type }) => type === externalPortsCondition);
  if (!found) return {};
  const [list = '', message] = (found.message ?? '').split('\n');
  const refusal = message === undefined ? {} : { refusal: { reason: found.reason ?? '', message } };
  return { externalPorts: { served: list.split(' ').slice(1), ...refusal } };
}

/** Labels of Services and EndpointSlices that kube-proxy leaves alone (cmd/kube-proxy/app/server.go: the selector of its informers). */
const notForUs = [proxyNameLabel, 'service.kubernetes.io/headless'];

const isForOthers = ({ labels }: { readonly labels?: Readonly<Record<string, string>> | undefined }): boolean =>
  notForUs.some((label) => labels?.[label] !== undefined && labels[label] !== ownProxyName);

/** Facts of a Service. */
export function serviceFacts({ metadata, spec = {}, status }: ServiceObject): ServiceFacts {
  const ingress = (status?.loadBalancer?.ingress ?? []).flatMap(({ ip, hostname }) =>
    ip ? canonicalAddress(ip) : (hostname ?? []),
  );
  const heldPorts = status?.loadBalancer?.ingress?.[0]?.ports?.map(({ port, protocol }) => ({ port, protocol }));
  const { healthCheckNodePort, loadBalancerClass, loadBalancerIP } = spec;
  const clusterIPs = spec.clusterIPs ?? (spec.clusterIP ? [spec.clusterIP] : []);
  return {
    meta: metaOf(metadata),
    ...backupFacts(metadata),
    type: spec.type ?? 'ClusterIP',
    clusterIPs: clusterIPs.filter((address) => address !== '' && address !== 'None').map(canonicalAddress),
    externalIPs: (spec.externalIPs ?? []).map(canonicalAddress),
    ingressIPs: (status?.loadBalancer?.ingress ?? []).flatMap(({ ip, ipMode }) =>
      ip && ipMode !== 'Proxy' ? [canonicalAddress(ip)] : [],
    ),
    sourceRanges: (spec.loadBalancerSourceRanges ?? []).map(canonicalCidr),
    ...(loadBalancerClass ? { loadBalancerClass } : {}),
    ...(loadBalancerIP ? { loadBalancerIP: canonicalAddress(loadBalancerIP) } : {}),
    families: spec.ipFamilies ?? [],
    ports: (spec.ports ?? []).map(({ name = '', protocol = 'TCP', port, nodePort, targetPort, appProtocol }) => ({
      name,
      protocol,
      port,
      ...(nodePort ? { nodePort } : {}),
      ...(targetPort ? { targetPort } : {}),
      ...(appProtocol ? { appProtocol } : {}),
    })),
    hasSelector: Object.keys(spec.selector ?? {}).length > 0,
    publishesAll: spec.publishNotReadyAddresses === true,
    ...(spec.sessionAffinity === 'ClientIP'
      ? { affinitySeconds: spec.sessionAffinityConfig?.clientIP?.timeoutSeconds ?? 10_800 }
      : {}),
    externalLocal: spec.externalTrafficPolicy === 'Local',
    internalLocal: spec.internalTrafficPolicy === 'Local',
    ...(healthCheckNodePort ? { healthCheckNodePort } : {}),
    labels: metadata.labels ?? {},
    ingress,
    ...(heldPorts ? { heldPorts } : {}),
    ...poolAddressFacts(status?.conditions ?? [], ingress),
    ...nodeReachIn(status),
    ...externalPortsIn(status),
    foreignProxy: isForOthers(metadata),
  };
}

const managedBy = 'endpointslice.kubernetes.io/managed-by';
const mirroringManager = 'endpointslicemirroring-controller.k8s.io';
const sliceManager = 'controller.subnetes.io';
export const ownSliceSelector = `${managedBy}=${sliceManager}`;

/** The labels of an EndpointSlice that the controller writes for a Service. They are stored in clusters: never change them. */
export const ownSliceLabels = (service: string): Readonly<Record<string, string>> => ({
  'kubernetes.io/service-name': service,
  [managedBy]: sliceManager,
});

/** Facts of an EndpointSlice. Absent conditions mean ready, serving and not terminating (EndpointConditions). */
export function endpointSliceFacts({
  metadata,
  addressType,
  ports,
  endpoints,
}: EndpointSliceObject): EndpointSliceFacts {
  const named = metadata.labels?.['kubernetes.io/service-name'];
  const service = isForOthers(metadata) ? undefined : named;
  const imported = metadata.labels?.[managedBy] === importsManager ? metadata.labels[importLabel] : undefined;
  return {
    meta: metaOf(metadata),
    service: service ? `${metadata.namespace}/${service}` : '',
    isOwn: metadata.labels?.[managedBy] === sliceManager,
    ...(metadata.labels?.[balancedLabel] === undefined
      ? {}
      : { hidden: metadata.labels[managedBy] === mirroringManager ? 'mirrored' : 'labelled' }),
    family: addressType === 'IPv4' ? 'ipv4' : addressType === 'IPv6' ? 'ipv6' : undefined,
    // A port without a number means all ports, which no Service forwards.
    ports: (ports ?? []).flatMap(({ name = '', protocol = 'TCP', port }) => (port ? [{ name, protocol, port }] : [])),
    endpoints: (endpoints ?? []).flatMap(({ addresses, conditions, nodeName, hostname, hints, targetRef }) => {
      const [address] = addresses;
      if (address === undefined) return [];
      const ready = conditions?.ready !== false;
      const forNodes = (hints?.forNodes ?? []).map(({ name }) => name);
      const forZones = (hints?.forZones ?? []).map(({ name }) => name);
      return {
        address: canonicalAddress(address),
        ready,
        serving: conditions?.serving !== false,
        terminating: conditions?.terminating === true,
        ...(nodeName ? { node: nodeName } : {}),
        ...(hostname ? { hostname } : {}),
        ...(forNodes.length > 0 ? { forNodes } : {}),
        ...(forZones.length > 0 ? { forZones } : {}),
        ...(targetRef?.kind === 'Pod' && targetRef.name
          ? {
              pod: {
                namespace: targetRef.namespace ?? metadata.namespace ?? '',
                name: targetRef.name,
                uid: targetRef.uid ?? '',
              },
            }
          : {}),
      };
    }),
    ...(named && !service ? { unproxied: `${metadata.namespace}/${named}` } : {}),
    ...(imported ? { importOf: `${metadata.namespace}/${imported}` } : {}),
  };
}
