/** What `kubectl apply` makes of one object, client-side or server-side. test/integration/extended/manifests compares it with kubectl and a real API server. */
import { isDeepStrictEqual } from 'node:util';
import type { Violation } from '../api/index.ts';
import { complete, isPlanned, type StoredObject } from './complete.ts';
import { changeRefusals, updated } from './server/changes.ts';
import { lastApplied, threeWay } from './server/client-side.ts';
import { asSent, decodedClientSide } from './server/decode.ts';
import { defaulted } from './server/defaults.ts';
import { isWorkload, knownKind, type ManifestObject } from './server/kinds.ts';
import { located } from './server/refusals.ts';
import { emptyField, isClientSide, type Manager, managerOf, managersOf, serverSide } from './server/server-side.ts';
import type { ServiceAddresses } from './server/service-addresses.ts';
import { below, except, type Fields, isFields, memberOf } from './server/shape.ts';

/** The flags of `kubectl apply`. */
export interface Manner {
  /** Absent: the way in which kubectl applied each object last. */
  readonly serverSide?: boolean | undefined;
  readonly fieldManager?: string | undefined;
  readonly forceConflicts?: boolean | undefined;
}

/** What an apply does. */
export type Outcome =
  | { readonly refusal: Violation; readonly note?: string | undefined }
  | {
      /** The present one itself when nothing changes. */
      readonly object: StoredObject;
      /** Where the result is not what the manifest suggests. */
      readonly note?: string | undefined;
    };

/** The part of the metadata that manifests decide. */
const metadataFields = ['name', 'namespace', 'labels', 'annotations', 'finalizers', 'ownerReferences'];

/** What a manifest can decide of an object. kubectl always sends annotations. */
export function contentOf({ status: _, ...object }: ManifestObject): ManifestObject {
  const metadata = Object.fromEntries(
    Object.entries(object.metadata).filter(([name]) => metadataFields.includes(name)),
  );
  const annotations = except(isFields(metadata.annotations) ? metadata.annotations : {}, lastApplied);
  const apiVersion = knownKind(object)?.apiVersion ?? '';
  return { ...object, apiVersion, metadata: { ...metadata, name: object.metadata.name, annotations } };
}

/** The object that a manifest creates. */
export function created(manifest: ManifestObject, services: ServiceAddresses, manner: Manner = {}): Outcome {
  const sent = manner.serverSide ? manifest : decodedClientSide(manifest);
  // Only a Node can be created with a status.
  const object = complete(sent.kind === 'Node' ? sent : (except(sent, 'status') as ManifestObject));
  const requests = manner.serverSide
    ? serverSide({}, manifest, knownKind(manifest)!.shape, applierOf(manner), [], {})
    : [];
  const [refusal] = [
    'message' in requests ? requests : requests[0] && emptyRefusal(requests[0], object),
    ...(object.kind === 'Service' ? located('', services.mistakes(object)) : []),
  ].filter((each) => each !== undefined);
  return refusal ? { refusal } : { object: object.kind === 'Service' ? services.allocated(object) : object };
}

const applierOf = ({ fieldManager = 'kubectl', forceConflicts = false }: Manner) => ({
  name: fieldManager,
  force: forceConflicts,
});

const emptyRefusal = (request: Fields, object: ManifestObject): Violation | undefined =>
  knownKind(object)!.shape.title === undefined && object.kind !== 'VirtualMachine'
    ? emptyField(request.spec, object.spec, 'spec')
    : undefined;

/**
 * The object after `kubectl apply`.
 * @param source the manifest that the object came from, if it is not in a cluster
 */
export function applied(
  current: StoredObject,
  manifest: ManifestObject,
  services: ServiceAddresses,
  manner: Manner = {},
  source?: ManifestObject,
): Outcome {
  const stale = staleField(current, manifest);
  if (stale) return { refusal: { path: `metadata.${stale}`, message: "is not the stored object's: remove it" } };
  const present = defaulted(contentOf(current));
  const { requests, isServerSide, isRecorded, isConfused } = requestsOf(current, manifest, manner, source);
  if ('message' in requests) return { refusal: requests, ...hiddenValueNote(current, requests) };
  let note = isConfused
    ? 'client-side apply mixes up entries with the same port or name, so this result is uncertain: use --server-side'
    : undefined;
  // Some rules read the status.
  const status = current.status && { status: current.status };
  let next = present;
  for (const [index, request] of requests.entries()) {
    const object = updated(present, defaulted(contentOf(request as ManifestObject)));
    const isSame = isDeepStrictEqual(object, present);
    const [refusal] = [
      isServerSide ? emptyRefusal(request, object) : undefined,
      ...(isSame ? [] : changeRefusals({ ...present, ...status }, { ...object, ...status })),
      ...(isSame || object.kind !== 'Service' ? [] : located('', services.mistakes(object))),
    ].filter((each) => each !== undefined);
    if (!refusal) next = object;
    else if (index === 0) return { refusal, note };
    else note = `kubectl can't remove what client-side apply wrote, because then ${refusal.path} ${refusal.message}`;
  }
  if (next.kind === 'Service' && !isDeepStrictEqual(next, present)) next = services.allocated(next);
  const all = note ?? (isRecorded ? undefined : keptNote(current, next, defaulted(contentOf(manifest))));
  return { object: isDeepStrictEqual(next, present) ? current : stored(current, present, next), note: all };
}

/** The server keeps the `internalTrafficPolicy` of an ExternalName Service, and does not show it. The same value would be no conflict. */
const hiddenValueNote = ({ spec }: StoredObject, { path }: Violation): { readonly note?: string } =>
  spec?.type === 'ExternalName' && path === 'spec.internalTrafficPolicy'
    ? { note: 'the API server does not show the present value of this field, so this result is uncertain' }
    : {};

/** A manifest from `kubectl get` names the version that it was made of. */
function staleField(current: StoredObject, { metadata }: ManifestObject): string | undefined {
  if (isPlanned(current) || current.metadata.managedFields === undefined) return undefined;
  return ['uid', 'resourceVersion'].find((field) => metadata[field] && metadata[field] !== current.metadata[field]);
}

/** What the server makes of kubectl's requests, before its defaults and rules. */
function requestsOf(current: StoredObject, manifest: ManifestObject, manner: Manner, source?: ManifestObject) {
  const { shape } = knownKind(current)!;
  const content = contentOf(current);
  const managers = source ? undefined : managersOf(current);
  // A file without a record stands for all of the object. Kubernetes writes into pods and nodes, too.
  const whole = managers || current.kind === 'Pod' || current.kind === 'Node' ? undefined : content;
  const recorded = source ?? lastManifest(current);
  const last = recorded ? contentOf(recorded) : whole;
  const applier = applierOf(manner);
  const isOwn = ({ name, applies }: Manager): boolean => applies && name === applier.name;
  if (manner.serverSide ?? (managers?.some(isOwn) && !managers.some(isClientSide))) {
    const [live, sent] = [current, manifest].map((object) => {
      const { annotations } = object.metadata;
      const { metadata, ...rest } = contentOf(object);
      return {
        ...rest,
        metadata: { ...except(metadata, 'annotations'), ...(annotations !== undefined && { annotations }) },
      };
    });
    // Where the server has no record, it assumes one manager of all fields.
    const first = () => managerOf('before-first-apply', live!, shape, false);
    const all = managers?.length === 0 ? [first()] : (managers ?? [managerOf(applier.name, last ?? {}, shape)]);
    const requests = serverSide(live!, sent!, shape, applier, all, last);
    const isRecorded = all.some((each) => isOwn(each) || isClientSide(each));
    return { requests, isServerSide: true, isRecorded, isConfused: false };
  }
  let isConfused = false;
  const request = threeWay(
    content,
    last,
    contentOf(asSent(manifest)),
    shape.title === undefined ? undefined : shape,
    () => {
      isConfused = true;
    },
  );
  return { requests: [request] as readonly Fields[], isServerSide: false, isRecorded: last !== undefined, isConfused };
}

function lastManifest({ metadata }: StoredObject): ManifestObject | undefined {
  const text = (metadata.annotations as Readonly<Record<string, string>> | undefined)?.[lastApplied];
  try {
    const last: unknown = JSON.parse(text ?? '');
    return isFields(last) && isFields(last.metadata) ? (last as ManifestObject) : undefined;
  } catch {
    return undefined;
  }
}

/** The stored object with new content. */
function stored(current: StoredObject, present: ManifestObject, next: ManifestObject): StoredObject {
  const isSame = isDeepStrictEqual(except(present, 'metadata'), except(next, 'metadata'));
  const generation = current.metadata.generation + (isSame ? 0 : 1);
  const metadata = { ...except(current.metadata, ...metadataFields), ...next.metadata, generation };
  const losesAddresses = next.kind === 'Service' && next.spec?.type !== 'LoadBalancer';
  const status = current.status && (losesAddresses ? except(current.status, 'loadBalancer') : current.status);
  return { ...next, metadata, ...(status && { status }) } as StoredObject;
}

/** Says which fields stay although the manifest has none of them, because another tool wrote the object. */
function keptNote(current: StoredObject, next: ManifestObject, manifest: ManifestObject): string | undefined {
  if (current.kind === 'Pod' || current.kind === 'Node' || isWorkload(current)) return undefined;
  const more = (has: unknown, wants: unknown, path: string): readonly string[] =>
    isFields(has) && isFields(wants)
      ? Object.entries(has).flatMap(([name, member]) => more(member, memberOf(wants, name), below(path, name)))
      : wants === undefined && has !== undefined
        ? [path]
        : [];
  const fields =
    current.kind === 'Namespace'
      ? more(next.metadata.labels, manifest.metadata.labels, 'metadata.labels')
      : more(except(next.spec ?? {}, 'ipFamilies'), updated(next, manifest).spec ?? {}, 'spec');
  if (fields.length === 0) return undefined;
  return `kubectl apply keeps ${fields.join(', ')}, which it did not write. Helm and other tools remove what they wrote`;
}
