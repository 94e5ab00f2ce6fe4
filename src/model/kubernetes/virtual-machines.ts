/** Virtual machines of KubeVirt (kubevirt.io/v1), as far as they are read: who runs in a pod, and whether a machine is meant to run. */
import type { ObjectMeta } from '../../api/index.ts';
import type { KubeObject } from '../../kube/resource.ts';
import { type Meta, metaOf } from '../meta.ts';
import { isOrphaning, orphanFinalizer } from './stateful-sets.ts';

/** The machine that a pod runs. */
export interface VirtualMachineReference {
  /** That of the VirtualMachineInstance, which the VirtualMachine has too. */
  readonly name: string;
  /** Of the instance: a restarted machine has another one. */
  readonly uid: string;
  /** Whether KubeVirt created the pod to take over the running machine from another node. It keeps this mark for its whole life. */
  readonly incoming?: true;
}

/** The label with which KubeVirt marks the pods that it migrates machines to. */
const migrationLabel = 'kubevirt.io/migrationJobUID';

/** The machine that a pod runs, by the pod's controller: templates can carry any label. */
export function virtualMachineOf({ ownerReferences = [], labels }: Pick<ObjectMeta, 'ownerReferences' | 'labels'>) {
  const found = ownerReferences.find(
    ({ apiVersion, kind }) => kind === 'VirtualMachineInstance' && apiVersion.startsWith('kubevirt.io/'),
  );
  return (
    found &&
    ({
      name: found.name,
      uid: found.uid,
      ...(labels?.[migrationLabel] ? { incoming: true } : {}),
    } satisfies VirtualMachineReference)
  );
}

/** A VirtualMachine. */
export interface VirtualMachineFacts {
  readonly meta: Meta;
  /** Whether it runs, or KubeVirt will start it again. */
  readonly runs: boolean;
  /** The MAC with which the guest sends through eth0 of its pod, if its template names one. */
  readonly mac?: string;
  /** Those of its other interfaces, if the template names one for each. */
  readonly otherMacs?: readonly string[];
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

/** A VirtualMachine as far as it is read: it has `running` or `runStrategy`. */
interface VirtualMachineObject {
  readonly metadata: ObjectMeta;
  readonly spec?: {
    readonly running?: boolean;
    readonly runStrategy?: string;
    readonly template?: {
      readonly spec?: {
        readonly domain?: { readonly devices?: { readonly interfaces?: readonly MachineInterface[] } };
        readonly networks?: readonly {
          readonly name: string;
          readonly pod?: object;
          readonly multus?: { readonly default?: boolean };
        }[];
      };
    };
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
  return {
    meta: metaOf(metadata),
    runs: runs(machine),
    ...macsOf(machine),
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
  return runStrategy === 'Manual' && status.created === true && !isStopped;
}

function macsOf({ spec }: VirtualMachineObject): Pick<VirtualMachineFacts, 'mac' | 'otherMacs'> {
  const { domain, networks = [] } = spec?.template?.spec ?? {};
  const macOf = ({ name }: { readonly name: string }): string | undefined => {
    const found = domain?.devices?.interfaces?.find((each) => each.name === name);
    if (!found || found.masquerade || found.passtBinding || found.binding?.name === 'passt') return undefined;
    const mac = found.macAddress?.toLowerCase().replaceAll('-', ':') ?? '';
    return /^[0-9a-f][02468ace](:[0-9a-f]{2}){5}$/.test(mac) && /[1-9a-f]/.test(mac) ? mac : undefined;
  };
  const main = networks.find(({ pod, multus }) => pod ?? multus?.default);
  const mac = main && macOf(main);
  const others = networks.filter((each) => each !== main).map(macOf);
  const otherMacs = others.filter((each) => each !== undefined);
  return { ...(mac ? { mac } : {}), ...(others.length > 0 && otherMacs.length === others.length ? { otherMacs } : {}) };
}

/** Keeps of a VirtualMachine what its facts are made of, and its identity and version. */
export function trimmedMachine(object: KubeObject): KubeObject {
  const { apiVersion, kind, metadata, spec, status = {} } = object as KubeObject & VirtualMachineObject;
  const { name, namespace, uid, resourceVersion, generation, creationTimestamp, deletionTimestamp } = metadata;
  const finalizers = metadata.finalizers?.filter((each) => each === orphanFinalizer);
  const { domain, networks } = spec?.template?.spec ?? {};
  const template = { spec: { domain: { devices: { interfaces: domain?.devices?.interfaces } }, networks } };
  const { created, printableStatus, runStrategy, stateChangeRequests } = status;
  return {
    apiVersion,
    kind,
    metadata: { name, namespace, uid, resourceVersion, generation, creationTimestamp, deletionTimestamp, finalizers },
    spec: { running: spec?.running, runStrategy: spec?.runStrategy, template },
    status: { created, printableStatus, runStrategy, stateChangeRequests },
  } as KubeObject;
}
