// A model of Kubernetes' API server over etcd, for simulations: reads, writes, watches, finalizers and versions as `model.test.ts` compares
// them with the real one. Admission and validation are not modelled. A snapshot of etcd can be restored.
import { kinds, withDefaults } from '../../../src/api/index.ts';
import { leases } from '../../../src/kube/election.ts';
import type { HttpRequest } from '../../../src/kube/http.ts';
import type { KubeObject, ObjectMeta, ResourceType } from '../../../src/kube/resource.ts';
import { sources } from '../../../src/model/sources.ts';
import type { Json } from './json.ts';
import type { Answer, HttpServer, WatchSink } from './network.ts';
import type { Process, Time } from './time.ts';

/** An object with everything that kinds add. */
export type Stored = KubeObject & { readonly spec?: Json; readonly status?: Json; readonly [member: string]: Json };

type Objects = ReadonlyMap<string, ReadonlyMap<string, Stored>>;

/** The content of etcd at one moment. */
export interface Snapshot {
  readonly version: number;
  readonly objects: Objects;
}

interface Change {
  readonly version: number;
  readonly resource: string;
  readonly before: Stored | undefined;
  readonly after: Stored | undefined;
}

interface Watcher {
  readonly resource: string;
  readonly after: number;
  readonly selects: (object: Stored) => boolean;
  readonly sink: WatchSink;
}

const known = new Map<string, ResourceType>(
  [...Object.values(sources).map(({ type }) => type), leases].map((type) => [`${type.group}/${type.plural}`, type]),
);

/** What the CustomResourceDefinitions give a new object (src/generate/custom-resource-definition.ts). */
const initialStatus = {
  observedGeneration: -1,
  conditions: ['Accepted', 'ResolvedRefs', 'Programmed', 'Ready'].map((type) => ({
    type,
    status: 'Unknown',
    reason: 'Pending',
    message: 'Waiting for the Subnetes controller.',
    lastTransitionTime: '1970-01-01T00:00:00Z',
  })),
};

const status = (code: number, reason: string, message: string): Answer => ({
  status: code,
  body: { kind: 'Status', apiVersion: 'v1', status: 'Failure', code, reason, message },
});

/** JSON merge patch (RFC 7396). */
function merge(target: Json, patch: Json): Json {
  if (typeof patch !== 'object' || patch === null || Array.isArray(patch)) return patch;
  const result: Record<string, unknown> =
    typeof target === 'object' && target !== null && !Array.isArray(target) ? { ...target } : {};
  for (const [key, value] of Object.entries(patch)) {
    if (value === null) delete result[key];
    else result[key] = merge(result[key], value);
  }
  return result;
}

const same = (a: unknown, b: unknown): boolean => JSON.stringify(sorted(a)) === JSON.stringify(sorted(b));
function sorted(value: Json): Json {
  if (Array.isArray(value)) return value.map(sorted);
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(
    Object.keys(value)
      .filter((key) => value[key] !== undefined)
      .sort()
      .map((key) => [key, sorted(value[key])]),
  );
}

/** The model. */
export class ApiServer implements HttpServer {
  readonly process: Process;
  readonly #time: Time;
  readonly #absent: ReadonlySet<string>;
  #objects = new Map<string, Map<string, Stored>>();
  #version = 100;
  #log: Change[] = [];
  readonly #watchers = new Set<Watcher>();
  #uids = 0;
  /** Called after each change by a program. */
  onWrite: (by: Process | undefined) => void = () => {};

  /** @param absent resources that this cluster does not have, as `group/plural` */
  constructor(time: Time, process: Process, absent: readonly string[] = []) {
    this.#time = time;
    this.process = process;
    this.#absent = new Set(absent);
  }

  /** All objects of a kind, by key. */
  all(kind: keyof typeof sources): ReadonlyMap<string, Stored> {
    const { group, plural } = sources[kind].type;
    return this.#objects.get(`${group}/${plural}`) ?? new Map();
  }

  snapshot(): Snapshot {
    return { version: this.#version, objects: new Map([...this.#objects].map(([name, map]) => [name, new Map(map)])) };
  }

  /** Puts an older state in place. All API servers are stopped for that, so every watch must have ended. */
  restore({ version, objects }: Snapshot): void {
    for (const watcher of [...this.#watchers]) watcher.sink.end();
    this.#watchers.clear();
    this.#log = [];
    this.#version = version;
    this.#objects = new Map([...objects].map(([name, map]) => [name, new Map(map)]));
  }

  /** A call of the world's own: no latency, no client. */
  call(method: HttpRequest['method'], type: ResourceType, object: Partial<Stored>, subresource = ''): Stored {
    const { namespace, name } = object.metadata as ObjectMeta;
    const root = type.group === '' ? `/api/${type.version}` : `/apis/${type.group}/${type.version}`;
    const scope = type.namespaced ? `/namespaces/${namespace}` : '';
    const end = method === 'POST' ? '' : `/${name}${subresource && `/${subresource}`}`;
    const path = `${root}${scope}/${type.plural}${end}`;
    const body = JSON.stringify(object);
    const answer = this.handle({ method, path, body, deadlineMs: 0 }, undefined);
    if (answer.status >= 300) throw new Error(`${method} ${path}: ${JSON.stringify(answer.body)}`);
    return answer.body as Stored;
  }

  /** Deletes objects whose owners are gone, as kube-controller-manager does. */
  collectGarbage(): void {
    const owners = (['Pod', 'StatefulSet', 'Node', 'Gateway'] as const).flatMap((kind) => [...this.all(kind).values()]);
    const alive = new Set(owners.map(({ metadata }) => metadata.uid));
    for (const kind of ['IP', 'NodeNetwork', 'Pod'] as const)
      for (const { metadata } of [...this.all(kind).values()]) {
        const { ownerReferences = [], deletionTimestamp } = metadata;
        if (ownerReferences.length === 0 || deletionTimestamp || ownerReferences.some(({ uid }) => alive.has(uid)))
          continue;
        this.call('DELETE', sources[kind].type, { metadata });
      }
  }

  handle({ method, path, body }: HttpRequest, client: Process | undefined): Answer {
    const url = new URL(path, 'http://model');
    const at = this.#parse(url);
    if (url.pathname.startsWith('/apis/events.k8s.io/') || url.pathname.includes('/events'))
      return { status: 201, body: { ...JSON.parse(body ?? '{}'), metadata: { name: 'event', namespace: 'default' } } };
    if (!at) return status(404, 'NotFound', 'the server could not find the requested resource');
    const { resource, type, key, subresource } = at;
    const present = key === undefined ? undefined : this.#objects.get(resource)?.get(key);
    const sent = body === undefined ? {} : JSON.parse(body);
    if (method === 'GET') {
      if (key === undefined) return this.#list(resource, type, url.searchParams, at.namespace);
      return present ? { status: 200, body: present } : status(404, 'NotFound', `${type.plural} "${key}" not found`);
    }
    if (method === 'POST') return this.#create(resource, type, sent, client);
    if (!present) return status(404, 'NotFound', `${type.plural} "${key}" not found`);
    if (method === 'DELETE') return this.#delete(resource, type, present, sent, client);
    const wanted: Stored = method === 'PATCH' ? merge(present, sent) : sent;
    const version = (method === 'PATCH' ? sent : wanted).metadata?.resourceVersion;
    if (version !== undefined && version !== present.metadata.resourceVersion)
      return status(
        409,
        'Conflict',
        `the object has been modified: ${key} is at ${present.metadata.resourceVersion}, not ${version}`,
      );
    return this.#update(resource, type, present, wanted, subresource, client);
  }

  watch({ path }: HttpRequest, sink: WatchSink): Answer | (() => void) {
    const url = new URL(path, 'http://model');
    const at = this.#parse(url);
    if (!at) return status(404, 'NotFound', 'the server could not find the requested resource');
    const { resource, type } = at;
    const query = url.searchParams;
    const selects = selector(query, at.namespace);
    const from = query.get('resourceVersion');
    const typed = { apiVersion: type.group === '' ? 'v1' : `${type.group}/${type.version}`, kind: type.kind };
    const bookmark = (annotations?: object): void =>
      sink.send({
        type: 'BOOKMARK',
        object: {
          ...typed,
          metadata: { resourceVersion: String(this.#version), ...(annotations ? { annotations } : {}) },
        },
      });
    if (query.get('sendInitialEvents') === 'true') {
      for (const [, object] of [...(this.#objects.get(resource) ?? [])].sort(([a], [b]) => (a < b ? -1 : 1)))
        if (selects(object)) sink.send({ type: 'ADDED', object });
      bookmark({ 'k8s.io/initial-events-end': 'true' });
    }
    // Asked for a version that it has not reached, the server stays silent until it gets there.
    const watcher: Watcher = { resource, selects, sink, after: from === null ? this.#version : Number(from) };
    const first = this.#log[0]?.version ?? this.#version + 1;
    if (watcher.after < first - 1) return status(410, 'Expired', `too old resource version: ${from} (${first})`);
    for (const change of this.#log) tell(watcher, change);
    this.#watchers.add(watcher);
    const ended = (): void => void this.#watchers.delete(watcher);
    const keepTelling = (): void => {
      if (!this.#watchers.has(watcher)) return;
      if (this.#version >= watcher.after) bookmark();
      this.#time.after(60_000, keepTelling, this.process);
    };
    this.#time.after(60_000, keepTelling, this.process);
    const timeout = Number(query.get('timeoutSeconds') ?? 1800);
    const expire = (): void => {
      if (this.#watchers.delete(watcher)) sink.end();
    };
    this.#time.after(timeout * 1000, expire, this.process);
    return ended;
  }

  #parse(url: URL) {
    const parts = url.pathname
      .split('/')
      .filter((part) => part !== '')
      .map(decodeURIComponent);
    const group = parts.shift() === 'api' ? '' : (parts.shift() ?? '');
    parts.shift(); // the version
    const isScoped = parts[0] === 'namespaces' && parts.length > 2;
    const namespace = isScoped ? parts[1] : undefined;
    const [plural = '', name, subresource] = isScoped ? parts.slice(2) : parts;
    const resource = `${group}/${plural}`;
    const type = known.get(resource);
    if (!type || this.#absent.has(resource)) return undefined;
    const key = name === undefined ? undefined : namespace === undefined ? name : `${namespace}/${name}`;
    return { resource, type, namespace, key, subresource };
  }

  #list(resource: string, { group, version, kind }: ResourceType, query: URLSearchParams, namespace?: string): Answer {
    const selects = selector(query, namespace);
    const found = [...(this.#objects.get(resource) ?? [])]
      .filter(([, object]) => selects(object))
      .sort(([a], [b]) => (a < b ? -1 : 1));
    // Only requests for a table have this parameter.
    if (query.has('includeObject')) {
      const rows = found.map(([, { metadata }]) => ({ cells: [metadata.name, metadata.resourceVersion] }));
      return { status: 200, body: { columnDefinitions: [{ name: 'Name' }, { name: 'Version' }], rows } };
    }
    const from = query.get('continue');
    const rest = from === null ? found : found.filter(([key]) => key > from);
    const limit = Number(query.get('limit') ?? rest.length);
    const page = rest.slice(0, limit);
    const next = rest.length > page.length ? { continue: page.at(-1)?.[0] } : {};
    const apiVersion = group === '' ? 'v1' : `${group}/${version}`;
    const metadata = { resourceVersion: String(this.#version), ...next };
    return {
      status: 200,
      body: { kind: `${kind}List`, apiVersion, metadata, items: page.map(([, object]) => object) },
    };
  }

  #create(resource: string, type: ResourceType, sent: Stored, client: Process | undefined): Answer {
    const { name, namespace } = sent.metadata;
    const key = namespace === undefined ? name : `${namespace}/${name}`;
    if (this.#objects.get(resource)?.has(key))
      return status(409, 'AlreadyExists', `${type.plural} "${name}" already exists`);
    const { status: _, ...rest } = sent;
    const isOurs = Object.hasOwn(kinds, type.kind);
    const spec = isOurs ? withDefaults(type.kind as 'IP', sent.spec) : sent.spec;
    const metadata = {
      ...sent.metadata,
      uid: `00000000-0000-4000-8000-${String(++this.#uids).padStart(12, '0')}`,
      creationTimestamp: `${new Date().toISOString().slice(0, 19)}Z`,
      generation: 1,
    };
    const made = {
      ...rest,
      ...(spec === undefined ? {} : { spec }),
      metadata,
      ...(isOurs ? { status: initialStatus } : {}),
    } as Stored;
    return { status: 201, body: this.#store(resource, key, undefined, made, client) };
  }

  #update(
    resource: string,
    type: ResourceType,
    present: Stored,
    wanted: Stored,
    subresource: string | undefined,
    client: Process | undefined,
  ): Answer {
    const key = keyOf(present);
    const { status: newStatus, metadata, ...rest } = wanted;
    const { status: oldStatus, metadata: old, ...before } = present;
    const kept = {
      uid: old.uid,
      creationTimestamp: old.creationTimestamp,
      deletionTimestamp: old.deletionTimestamp,
      name: old.name,
      namespace: old.namespace,
      generation: old.generation,
    };
    if (metadata.uid !== undefined && metadata.uid !== old.uid)
      return status(409, 'Conflict', 'Precondition failed: UID in precondition does not match');
    if (subresource === 'status')
      return { status: 200, body: this.#store(resource, key, present, { ...present, status: newStatus }, client) };
    const added = (metadata.finalizers ?? []).filter((each) => !old.finalizers?.includes(each));
    if (old.deletionTimestamp && added.length > 0)
      return status(
        422,
        'Invalid',
        `metadata.finalizers: Forbidden: no new finalizers can be added if the object is being deleted, found new finalizers ${added}`,
      );
    const next = {
      ...rest,
      metadata: { ...metadata, ...kept },
      ...(oldStatus === undefined ? {} : { status: oldStatus }),
    } as Stored;
    const isChanged = !same(before, rest);
    if (isChanged) (next.metadata as Json).generation = (old.generation ?? 0) + 1;
    const isGone = old.deletionTimestamp && (metadata.finalizers ?? []).length === 0 && type.kind !== 'Pod';
    if (isGone) {
      this.#store(resource, key, present, undefined, client);
      return { status: 200, body: next };
    }
    return { status: 200, body: this.#store(resource, key, present, next, client) };
  }

  #delete(
    resource: string,
    type: ResourceType,
    present: Stored,
    { preconditions = {}, gracePeriodSeconds }: Json,
    client: Process | undefined,
  ): Answer {
    const { uid, resourceVersion, finalizers = [], deletionTimestamp } = present.metadata;
    if ((preconditions.uid ?? uid) !== uid || (preconditions.resourceVersion ?? resourceVersion) !== resourceVersion)
      return status(409, 'Conflict', 'Precondition failed');
    const isGraceful = type.kind === 'Pod' && present.spec?.nodeName && gracePeriodSeconds !== 0;
    if (finalizers.length === 0 && !isGraceful) {
      this.#store(resource, keyOf(present), present, undefined, client);
      return { status: 200, body: { kind: 'Status', apiVersion: 'v1', status: 'Success' } };
    }
    if (deletionTimestamp) return { status: 200, body: present };
    const generation = (present.metadata.generation ?? 0) + 1;
    const deletedAt = `${new Date().toISOString().slice(0, 19)}Z`;
    const metadata = { ...present.metadata, generation, deletionTimestamp: deletedAt };
    return { status: 200, body: this.#store(resource, keyOf(present), present, { ...present, metadata }, client) };
  }

  #store(
    resource: string,
    key: string,
    before: Stored | undefined,
    wanted: Stored | undefined,
    client: Process | undefined,
  ): Stored {
    if (before && wanted && same(before, wanted)) return before;
    const version = ++this.#version;
    const after =
      wanted &&
      (JSON.parse(
        JSON.stringify({ ...wanted, metadata: { ...wanted.metadata, resourceVersion: String(version) } }),
      ) as Stored);
    const all = this.#objects.get(resource) ?? new Map<string, Stored>();
    this.#objects.set(resource, all);
    if (after) all.set(key, after);
    else all.delete(key);
    const change = { version, resource, before, after };
    this.#log.push(change);
    if (this.#log.length > 2000) this.#log.splice(0, 1000);
    for (const watcher of this.#watchers) tell(watcher, change);
    this.onWrite(client);
    return after ?? { ...before!, metadata: { ...before!.metadata, resourceVersion: String(version) } };
  }
}

/** Sends a change to a watch if it concerns what the watch selects. */
function tell(
  { resource, after: from, selects, sink }: Watcher,
  { version, resource: of, before, after }: Change,
): void {
  if (of !== resource || version <= from) return;
  const [was, is] = [before !== undefined && selects(before), after !== undefined && selects(after)];
  if (is) sink.send({ type: was ? 'MODIFIED' : 'ADDED', object: after });
  else if (was)
    sink.send({
      type: 'DELETED',
      object: { ...before, metadata: { ...before!.metadata, resourceVersion: String(version) } },
    });
}

function selector(query: URLSearchParams, namespace: string | undefined): (object: Stored) => boolean {
  const terms = (name: string) =>
    (query.get(name) ?? '')
      .split(',')
      .filter((term) => term !== '')
      // `!key` selects objects without the label.
      .map(
        (term) =>
          (term.startsWith('!') ? [term.slice(1), '!'] : /^(.*?)(!?)==?(.*)$/.exec(term)!.slice(1)) as [
            path: string,
            not: string,
            value: string,
          ],
      );
  const [fields, labels] = [terms('fieldSelector'), terms('labelSelector')];
  return (object) =>
    (namespace === undefined || object.metadata.namespace === namespace) &&
    fields.every(
      // A field that is not there is empty.
      ([path, not, value]) =>
        (path.split('.').reduce<Json>((at, member) => at?.[member], object) ?? '') === value ? !not : !!not,
    ) &&
    labels.every(([key, , value]) => object.metadata.labels?.[key] === value);
}

const keyOf = ({ metadata: { namespace, name } }: KubeObject): string =>
  namespace === undefined ? name : `${namespace}/${name}`;
