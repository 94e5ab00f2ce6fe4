// What translations may read of an IP. A controller keeps one of these for each pod, so their shape decides its memory.
import { misplacedAnnotation, overflowAnnotation } from '../../api/group.ts';
import { findCondition, type IP, type IPAttachment, type IPSpec, labels } from '../../api/index.ts';
import { hasTrait } from '../../api/reason-lookup.ts';
import { type BackupFacts, backupFacts } from '../backup-note.ts';
import { type Keeper, keeperOf } from '../kubernetes/stateful-sets.ts';
import { type ResourceFacts, resourceFacts } from '../resource-facts.ts';

/** An IP, with what the controller decided about it. */
export interface IPFacts extends ResourceFacts<IPSpec>, BackupFacts {
  /** Whether the controller created it for one pod or Gateway. */
  readonly made: boolean;
  /** A user set `reclaimPolicy: Retain`, but the pod is still the owner, so the garbage collector would delete the IP with the pod. */
  readonly retainedButOwned?: true;
  /** Addresses that the status holds, by family. */
  readonly held: { readonly ipv4?: string; readonly ipv6?: string; readonly mac?: string };
  /** Its own labels; absent when it has none but ours. */
  readonly labels?: Readonly<Record<string, string>>;
  /** The pod it is bound to. */
  readonly bound: { readonly uid: string; readonly node: string } | undefined;
  /** How the pod that it is bound to gets the interface. */
  readonly attachment?: IPAttachment;
  /** Its status says that a reference does not hold. */
  readonly unresolved?: true;
  /** Whether its port was up once, by its Ready condition. */
  readonly wasUp: boolean;
  /** Its Ready condition says that its pod does not have the interface. */
  readonly isReserveOnly?: true;
  /** For whom the controller retains it when the pod is deleted. */
  readonly keptFor?: Keeper;
  /** The controller retained it, and its owner is not known any more. */
  readonly ownerless?: true;
  /** The controller chose its Subnet because the preferred Subnet could not give the pod an address. */
  readonly overflowed?: true;
  /** The value of {@link misplacedAnnotation}. */
  readonly misplacedAt?: string;
  /** Of a virtual machine: the pod that runs it, and the one that it is moving to. */
  readonly pod?: string;
  readonly movingTo?: string;
  readonly movingToNode?: string;
  /** The pod that the machine has left, as long as that pod must pass its liveness probe. */
  readonly sourcePod?: string;
  /** The Gateway that translates it, if it is a floating address, and the pod's addresses to which it does. */
  readonly gateway?: string;
  readonly translatedTo?: readonly string[];
  /** The node that translates it, unless that is left to the Gateway's active node. */
  readonly translatedOn?: string;
  /** The Vpc into which it leads, if it is a floating address. */
  readonly leadsInto?: string;
}

/** Facts of an IP. */
export function ipFacts(ip: IP): IPFacts {
  const { spec, status, metadata } = ip;
  const ours = metadata.labels?.[labels.managedBy] === 'controller';
  const made = ours && spec.target?.uid !== undefined;
  const keptFor = ours && !made ? keeperOf(metadata) : undefined;
  const ownerless = ours && !made && isRetained(spec) && (metadata.ownerReferences ?? []).length === 0;
  const retainedButOwned =
    made && spec.reclaimPolicy === 'Retain' && metadata.ownerReferences?.some(({ kind }) => kind === 'Pod');
  const uid = made ? spec.target?.uid : status?.uid;
  const node = made ? spec.node : status?.node;
  const attachment = made ? spec.attachment : status?.attachment;
  const misplacedAt = metadata.annotations?.[misplacedAnnotation];
  const readyReason = findCondition(status?.conditions, 'Ready')?.reason;
  const { meta, accepted, acceptedGeneration, programmed } = resourceFacts(ip, spec);
  // Named one by one: V8 gives every object that is spread first and added to afterwards a hidden class of its own.
  return {
    meta,
    spec,
    accepted,
    programmed,
    made,
    held: heldBy(status),
    bound: uid && node ? { uid, node } : undefined,
    wasUp: hasTrait(readyReason, 'portWasUp'),
    // Only of an IP that was edited since, which few are.
    ...(acceptedGeneration === undefined || acceptedGeneration === meta.generation ? {} : { acceptedGeneration }),
    ...(attachment ? { attachment } : {}),
    ...(findCondition(status?.conditions, 'ResolvedRefs')?.status === 'False' ? { unresolved: true as const } : {}),
    ...(readyReason === 'NotRequested' ? { isReserveOnly: true as const } : {}),
    ...(keptFor ? { keptFor } : {}),
    ...backupFacts(metadata),
    ...(retainedButOwned ? { retainedButOwned } : {}),
    ...(ownerless ? { ownerless } : {}),
    ...(metadata.annotations?.[overflowAnnotation] === undefined ? {} : { overflowed: true as const }),
    ...(misplacedAt === undefined ? {} : { misplacedAt }),
    ...(status?.pod === undefined ? {} : { pod: status.pod }),
    ...(status?.migration === undefined ? {} : { movingTo: status.migration.pod, movingToNode: status.migration.node }),
    ...(status?.sourcePod === undefined ? {} : { sourcePod: status.sourcePod }),
    ...(hasOwnLabels(metadata.labels) ? { labels: metadata.labels } : {}),
    ...(status?.gateway === undefined ? {} : { gateway: status.gateway }),
    ...(status?.translatedTo === undefined ? {} : { translatedTo: status.translatedTo }),
    ...(status?.translatedOn === undefined ? {} : { translatedOn: status.translatedOn }),
    ...(status?.vpc === undefined ? {} : { leadsInto: status.vpc }),
  };
}

/** What the status says that an IP has. Assigned one by one: several spread parts would give each object a hidden class of its own. */
function heldBy({ ipv4, ipv6, mac }: Partial<NonNullable<IP['status']>> = {}): IPFacts['held'] {
  const held: { ipv4?: string; ipv6?: string; mac?: string } = {};
  if (ipv4) held.ipv4 = ipv4;
  if (ipv6) held.ipv6 = ipv6;
  if (mac) held.mac = mac;
  return held;
}

/** Whether an IP looks like those that the controller retains: for a member of a StatefulSet, or a virtual machine. */
const isRetained = ({ reclaimPolicy, target }: IPSpec): boolean =>
  reclaimPolicy === 'Retain' &&
  (target?.kind === 'VirtualMachine' || (target?.kind === 'Pod' && /-\d+$/.test(target.name)));

/** Whether an object has labels that the controller did not write. */
const hasOwnLabels = (all: Readonly<Record<string, string>> = {}): boolean =>
  Object.keys(all).some((key) => key !== labels.managedBy);

/** Whether the controller chose the addresses of an IP. It also creates the IP for an address that a Service asks for, which is a user's choice. */
export const isAllocated = ({ made, spec }: IPFacts): boolean =>
  made && !(spec.target?.kind === 'Service' && spec.addresses !== undefined);
