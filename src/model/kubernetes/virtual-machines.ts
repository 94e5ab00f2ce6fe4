/** Virtual machines of KubeVirt (kubevirt.io/v1), as far as they are read: who runs in a pod, and whether a machine is meant to run. */
import type { ObjectMeta } from '../../api/index.ts';
import type { KubeObject } from '../../kube/resource.ts';
import { unicastMac } from '../../net/mac.ts';
import { type Meta, metaOf } from '../meta.ts';
import type { CoreObject, PodDns } from './kubernetes-objects.ts';
import { isOrphaning, orphanFinalizer } from './stateful-sets.ts';

/** The machine that a pod runs. */
export interface VirtualMachineReference {
  /** That of the VirtualMachineInstance, which the VirtualMachine has too. */
  readonly name: string;
  /** Of the instance: a restarted machine has another one. */
  readonly uid: string;
  /** Whether KubeVirt created the pod to take over the running machine from another node. It keeps this mark for its whole life. */
  readonly incoming?: true;
  /** Of an incoming pod: KubeVirt has seen the guest run in it. */
  readonly arrived?: true;
  /** Of an incoming pod: the migration is over. In post-copy mode, the guest arrives long before that, and fetches its memory from the old pod. */
  readonly completed?: true;
  /** Of a pod whose migration is completed: the seconds within which the pod becomes ready if the guest is healthy. */
  readonly readyWithin?: number;
  /** When the guest arrived, in milliseconds since 1970 by the clock of its new node. */
  readonly arrivedAt?: number;
  /** The container of the guest has exited. A sidecar can keep the pod running for ever. */
  readonly exited?: true;
  /** The kubelet kills the pod if it can't reach the guest over the network. */
  readonly hasLivenessProbe?: true;
  /** What the guest learns by DHCP. */
  readonly dns: PodDns;
}

/** The label with which KubeVirt marks the pods that it migrates machines to. */
const migrationLabel = 'kubevirt.io/migrationJobUID';

/** KubeVirt sets this annotation on an incoming pod for network plugins, as soon as the guest runs there. */
const arrivalAnnotation = 'kubevirt.io/migration-target-ready-timestamp';
/** The node that runs the guest. An incoming pod has the old node in this label until the migration is completed. */
const guestNodeLabel = 'kubevirt.io/nodeName';
const guestContainer = 'compute';

const instanceOf = ({ metadata }: CoreObject) =>
  metadata.ownerReferences?.find(
    ({ apiVersion, kind }) => kind === 'VirtualMachineInstance' && apiVersion.startsWith('kubevirt.io/'),
  );

const dnsOf = ({ spec: { hostname, subdomain, dnsPolicy, dnsConfig } = {} }: CoreObject): PodDns => ({
  ...(hostname && { hostname }),
  ...(subdomain && { subdomain }),
  ...(dnsPolicy && { dnsPolicy }),
  ...(dnsConfig && { dnsConfig }),
});

const hasGuestExited = ({ status }: CoreObject): boolean =>
  status?.containerStatuses?.some(({ name, state }) => name === guestContainer && state?.terminated) === true;

const hasLivenessProbe = ({ spec }: CoreObject): boolean =>
  spec?.containers?.some(({ livenessProbe }) => livenessProbe?.tcpSocket ?? livenessProbe?.httpGet) === true;

/** Time for KubeVirt to set the pod's readiness gate, and for the kubelet to report it. */
const READINESS_GATE_SECONDS = 30;

/** The defaults are those of Kubernetes. */
function secondsUntilReady({ spec }: CoreObject): number {
  const probes = (spec?.containers ?? []).flatMap(({ readinessProbe }) => readinessProbe ?? []);
  const seconds = probes.map(
    ({ initialDelaySeconds = 0, periodSeconds = 10, successThreshold = 1, failureThreshold = 3 }) =>
      initialDelaySeconds + periodSeconds * Math.max(successThreshold, failureThreshold),
  );
  return Math.max(READINESS_GATE_SECONDS, ...seconds);
}

/** The machine that a pod runs, by the pod's controller: templates can carry any label. */
export function virtualMachineOf(pod: CoreObject): VirtualMachineReference | undefined {
  const instance = instanceOf(pod);
  if (!instance) return undefined;
  const { labels = {}, annotations = {} } = pod.metadata;
  const isIncoming = Boolean(labels[migrationLabel]);
  const node = pod.spec?.nodeName;
  const isCompleted = node !== undefined && labels[guestNodeLabel] === node;
  const runsGuest = arrivalAnnotation in annotations || isCompleted;
  // KubeVirt writes Go's default format, which ends with the name of the time zone: 2026-01-01 12:00:00 +0100 CET.
  const arrivedAt = Date.parse(annotations[arrivalAnnotation]?.split(' ', 3).join(' ') ?? '');
  return {
    name: instance.name,
    uid: instance.uid,
    dns: dnsOf(pod),
    ...(isIncoming ? { incoming: true } : {}),
    ...(isIncoming && runsGuest ? { arrived: true } : {}),
    ...(isIncoming && isCompleted ? { completed: true, readyWithin: secondsUntilReady(pod) } : {}),
    ...(hasLivenessProbe(pod) ? { hasLivenessProbe: true } : {}),
    ...(Number.isNaN(arrivedAt) ? {} : { arrivedAt }),
    ...(hasGuestExited(pod) ? { exited: true } : {}),
  };
}

/** The fields that are read only of pods that run a machine. */
export interface LauncherFields {
  readonly annotations?: Readonly<Record<string, string>>;
  readonly spec: PodDns;
  readonly status?: CoreObject['status'];
}

/** What trimming must keep for {@link virtualMachineOf}; `undefined` for any other pod. */
export function launcherFieldsOf(pod: CoreObject): LauncherFields | undefined {
  if (!instanceOf(pod)) return undefined;
  const arrival = pod.metadata.annotations?.[arrivalAnnotation];
  return {
    spec: dnsOf(pod),
    ...(arrival !== undefined && { annotations: { [arrivalAnnotation]: arrival } }),
    ...(hasGuestExited(pod) && {
      status: { containerStatuses: [{ name: guestContainer, state: { terminated: {} } }] },
    }),
  };
}

/** A VirtualMachine. */
export interface VirtualMachineFacts {
  readonly meta: Meta;
  /** Whether it runs, or KubeVirt will start it again. */
  readonly runs: boolean;
  /** The MAC with which the guest sends through eth0 of its pod, if its template names one. */
  readonly mac?: string;
  /** It is being deleted without what it owns, see {@link isOrphaning}. */
  readonly orphans?: true;
}

/** An interface in the template of a VirtualMachine. Without one of the two bindings, the guest's frames leave the pod as they are. */
interface MachineInterface {
  readonly name: string;
  readonly macAddress?: string;
  readonly masquerade?: object;
  readonly passtBinding?: object;
  /** A plugin. */
  readonly binding?: { readonly name: string };
}

/** The spec of a VirtualMachineInstance, or of the template for one. */
interface InstanceSpec {
  readonly domain?: { readonly devices?: { readonly interfaces?: readonly MachineInterface[] } };
  readonly networks?: readonly {
    readonly name: string;
    readonly pod?: object;
    readonly multus?: { readonly default?: boolean };
  }[];
}

/** A VirtualMachine as far as it is read: it has `running` or `runStrategy`. */
interface VirtualMachineObject {
  readonly metadata: ObjectMeta;
  readonly spec?: {
    readonly running?: boolean;
    readonly runStrategy?: string;
    readonly template?: { readonly spec?: InstanceSpec };
  };
  readonly status?: {
    /** Whether it has an instance, also one that has ended. */
    readonly created?: boolean;
    readonly printableStatus?: string;
    /** The strategy that KubeVirt has acted on. */
    readonly runStrategy?: string;
    readonly stateChangeRequests?: readonly { readonly action: string }[];
  };
}

/** Facts of a VirtualMachine. */
export function virtualMachineFacts(machine: VirtualMachineObject): VirtualMachineFacts {
  const { metadata } = machine;
  const mac = mainMacOf(machine.spec?.template?.spec);
  return {
    meta: metaOf(metadata),
    runs: runs(machine),
    ...(mac ? { mac } : {}),
    ...(isOrphaning(metadata) ? { orphans: true } : {}),
  };
}

/** With `Manual` and `RerunOnFailure`, a start, a stop and a restart leave the spec as it is: they are requests in the status. */
function runs({ spec = {}, status = {} }: VirtualMachineObject): boolean {
  const { running, runStrategy } = spec;
  if (running === true || runStrategy === 'Always') return true;
  if (status.stateChangeRequests?.some(({ action }) => action === 'Start')) return true;
  const isStopped = status.printableStatus === 'Stopped';
  // Releases without `status.runStrategy` start a failed machine again without a request.
  if (runStrategy === 'RerunOnFailure') return !isStopped || status.runStrategy !== runStrategy;
  // With `Manual`, `Once` and `WaitAsReceiver`, a machine runs until its instance has ended.
  return runStrategy !== undefined && runStrategy !== 'Halted' && status.created === true && !isStopped;
}

/** The interface of this name, if the guest's frames leave the pod with the guest's own MAC. */
function bridgedInterface(spec: InstanceSpec | undefined, name: string | undefined): MachineInterface | undefined {
  const found = spec?.domain?.devices?.interfaces?.find((each) => each.name === name);
  return found?.masquerade || found?.passtBinding || found?.binding?.name === 'passt' ? undefined : found;
}

/** The MAC with which a guest sends through eth0 of its pod, if the spec names one. */
function mainMacOf(spec: InstanceSpec | undefined): string | undefined {
  const main = spec?.networks?.find(({ pod, multus }) => pod ?? multus?.default);
  return unicastMac(bridgedInterface(spec, main?.name)?.macAddress ?? '');
}

const trimmedSpec = ({ domain, networks }: InstanceSpec = {}): object => ({
  domain: { devices: { interfaces: domain?.devices?.interfaces } },
  networks,
});

/** Keeps of a VirtualMachine what its facts are made of, and its identity and version. */
export function trimmedMachine(object: KubeObject): KubeObject {
  const { apiVersion, kind, metadata, spec, status = {} } = object as KubeObject & VirtualMachineObject;
  const { name, namespace, uid, resourceVersion, generation, creationTimestamp, deletionTimestamp } = metadata;
  const finalizers = metadata.finalizers?.filter((each) => each === orphanFinalizer);
  const template = { spec: trimmedSpec(spec?.template?.spec) };
  const { created, printableStatus, runStrategy, stateChangeRequests } = status;
  return {
    apiVersion,
    kind,
    metadata: { name, namespace, uid, resourceVersion, generation, creationTimestamp, deletionTimestamp, finalizers },
    spec: { running: spec?.running, runStrategy: spec?.runStrategy, template },
    status: { created, printableStatus, runStrategy, stateChangeRequests },
  } as KubeObject;
}

/** A VirtualMachineInstance, which is one run of a machine. */
export interface InstanceFacts {
  readonly uid: string;
  /** The `macAddress` with which the guest sends through eth0 of its pod. */
  readonly mac: string | undefined;
  /** The MACs that the running guest has, each with the name of its interface in the pod. */
  readonly interfaces: readonly { readonly name: string; readonly mac: string }[];
}

interface InstanceObject {
  readonly metadata: ObjectMeta;
  readonly spec?: InstanceSpec;
  readonly status?: {
    /** An entry without a name is a device that only the guest's own agent reports. */
    readonly interfaces?: readonly {
      readonly name?: string;
      readonly podInterfaceName?: string;
      readonly mac?: string;
    }[];
  };
}

export function instanceFacts({ metadata, spec, status }: InstanceObject): InstanceFacts {
  const interfaces = (status?.interfaces ?? []).flatMap((each) => {
    const mac = bridgedInterface(spec, each.name) && unicastMac(each.mac ?? '');
    return mac && each.podInterfaceName ? [{ name: each.podInterfaceName, mac }] : [];
  });
  return { uid: metadata.uid, mac: mainMacOf(spec), interfaces };
}

/** Keeps of a VirtualMachineInstance what its facts are made of, and its identity and version. */
export function trimmedInstance(object: KubeObject): KubeObject {
  const { apiVersion, kind, metadata, spec, status } = object as KubeObject & InstanceObject;
  const { name, namespace, uid, resourceVersion } = metadata;
  return {
    apiVersion,
    kind,
    metadata: { name, namespace, uid, resourceVersion },
    spec: trimmedSpec(spec),
    status: { interfaces: status?.interfaces },
  } as KubeObject;
}
