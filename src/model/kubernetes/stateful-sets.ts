/** Facts of StatefulSets, and which of them owns an object. */
import type { ObjectMeta, OwnerReference } from '../../api/index.ts';
import { type Meta, metaOf } from '../meta.ts';

/** The part of a StatefulSet that tells which members it has (apps/v1 `StatefulSetSpec`). */
export interface StatefulSetFacts {
  readonly meta: Meta;
  /** Ordinal of the first member (`spec.ordinals.start`). */
  readonly first: number;
  readonly replicas: number;
  /** It is being deleted without what it owns, see {@link isOrphaning}. */
  readonly orphans?: true;
}

/** The finalizer of such a deletion (Kubernetes, `metav1.FinalizerOrphanDependents`). */
export const orphanFinalizer = 'orphan';

/** Whether an object is being deleted without what it owns (`kubectl delete --cascade=orphan`), which loses its owner next. */
export const isOrphaning = ({ deletionTimestamp, finalizers }: ObjectMeta): boolean =>
  deletionTimestamp !== undefined && finalizers?.includes(orphanFinalizer) === true;

/** A StatefulSet by name and life. */
export interface StatefulSetReference {
  readonly name: string;
  readonly uid: string;
}

/** A StatefulSet as far as it is read. */
interface StatefulSetObject {
  readonly metadata: ObjectMeta;
  readonly spec?: { readonly replicas?: number; readonly ordinals?: { readonly start?: number } };
}

/** Facts of a StatefulSet. */
export function statefulSetFacts({ metadata, spec }: StatefulSetObject): StatefulSetFacts {
  return {
    meta: metaOf(metadata),
    first: spec?.ordinals?.start ?? 0,
    replicas: spec?.replicas ?? 1,
    ...(isOrphaning(metadata) ? { orphans: true } : {}),
  };
}

/** For whom the controller retains an IP: a member of a StatefulSet, or a virtual machine. */
export interface Keeper {
  readonly kind: 'StatefulSet' | 'VirtualMachine' | 'VirtualMachineInstance';
  readonly name: string;
  readonly uid: string;
}

/** The groups of the kinds that addresses are kept for. */
const groups: Readonly<Record<Keeper['kind'], string>> = {
  StatefulSet: 'apps/',
  VirtualMachine: 'kubevirt.io/',
  VirtualMachineInstance: 'kubevirt.io/',
};

/** The keeper among an IP's owners. */
export function keeperOf({ ownerReferences = [] }: Pick<ObjectMeta, 'ownerReferences'>): Keeper | undefined {
  for (const { apiVersion, kind, name, uid } of ownerReferences)
    if (Object.hasOwn(groups, kind) && apiVersion.startsWith(groups[kind as Keeper['kind']]))
      return { kind: kind as Keeper['kind'], name, uid };
  return undefined;
}

/** The keeper as an owner of an IP. */
export function ownerReferenceOf({ kind, name, uid }: Keeper): OwnerReference {
  return { apiVersion: kind === 'StatefulSet' ? 'apps/v1' : 'kubevirt.io/v1', kind, name, uid };
}

/** The StatefulSet among an object's owners. */
export function statefulSetOf({ ownerReferences = [] }: Pick<ObjectMeta, 'ownerReferences'>) {
  const found = ownerReferences.find(
    ({ apiVersion, kind }) => kind === 'StatefulSet' && apiVersion.startsWith('apps/'),
  );
  return found && ({ name: found.name, uid: found.uid } satisfies StatefulSetReference);
}
