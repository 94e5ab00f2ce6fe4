// The command lines of kubectl that tests use most, without a process for each: it takes ten times the CPU time of its requests. What this
// module does not know, and whatever fails, is left to kubectl itself, so errors are always kubectl's own words.
import { setTimeout as delay } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import { patient } from '../../../tools/patience.ts';
import { parseJsonPath, printJsonPath, textOf, valuesAt } from './json-path.ts';
import type { ApiResource, KubeApi, KubeObject } from './kube-api.ts';

/** A command line, taken apart. */
interface Command {
  readonly words: readonly string[];
  /** By name without dashes; `true` when a flag has no value. */
  readonly flags: ReadonlyMap<string, string>;
}

/** Where an object is. */
interface Place {
  readonly resource: ApiResource;
  readonly path: string;
}

/** Whether a wait is over, by the object as it is now; `uid` is that of the object that was there at the beginning. */
type Condition = (object: KubeObject | undefined, uid: string | undefined) => boolean;

const shortFlags = {
  n: 'namespace',
  o: 'output',
  p: 'patch',
  f: 'filename',
  l: 'selector',
  A: 'all-namespaces',
} as const;

type Verb = (command: Command, input: string | undefined) => Promise<string | undefined>;

/** Kinds of Kubernetes without lists that kubectl merges item by item. */
const withoutMergedLists = ['Namespace', 'ConfigMap', 'NetworkPolicy', 'EndpointSlice'];

const appliedAnnotation = 'kubectl.kubernetes.io/last-applied-configuration';

/** Does what kubectl would, over one client. */
export class QuickKubectl {
  readonly #api: KubeApi;
  readonly #kubectl: (args: readonly string[], input?: string) => Promise<string>;
  #resources: readonly ApiResource[] = [];
  readonly #verbs: Readonly<Record<string, { readonly flags: readonly string[]; readonly run: Verb }>> = {
    apply: { flags: ['filename'], run: (command, input) => this.#apply(command, input) },
    get: {
      flags: ['namespace', 'output', 'selector', 'all-namespaces', 'ignore-not-found'],
      run: (command) => this.#get(command),
    },
    wait: { flags: ['namespace', 'for', 'timeout', 'all'], run: (command) => this.#wait(command) },
    delete: { flags: ['namespace', 'timeout', 'wait', 'all'], run: (command) => this.#delete(command) },
    patch: { flags: ['namespace', 'type', 'patch'], run: (command) => this.#patch(command) },
    label: { flags: ['namespace', 'overwrite'], run: (command) => this.#label(command) },
  };

  /** @param kubectl runs kubectl itself */
  constructor(api: KubeApi, kubectl: (args: readonly string[], input?: string) => Promise<string>) {
    this.#api = api;
    this.#kubectl = kubectl;
  }

  /** Runs a command and hands back what it prints: as kubectl does for `get`, something short for the rest. */
  async run(args: readonly string[], input?: string): Promise<string> {
    const command = parse(args);
    const verb = this.#verbs[command?.words[0] ?? ''];
    if (command === undefined || ![...command.flags.keys()].every((flag) => verb?.flags.includes(flag)))
      return this.#kubectl(args, input);
    const started = performance.now();
    const { words, flags } = command;
    const output = await verb?.run({ words: words.slice(1), flags }, input).catch(() => undefined);
    if (output !== undefined) return output;
    // The time to wait is over already when kubectl is asked what it thinks of it.
    const isLate = performance.now() > started + patient(secondsOf(flags) * 1000);
    return this.#kubectl(isLate ? args.map((arg) => arg.replace(/^--timeout=.*/, '--timeout=1s')) : args, input);
  }

  async #apply({ words, flags }: Command, input = ''): Promise<string | undefined> {
    if (words.length > 0 || flags.get('filename') !== '-' || !input.startsWith('{')) return undefined;
    const given = JSON.parse(input) as KubeObject & { readonly items?: readonly KubeObject[] };
    const printed: string[] = [];
    for (const object of given.kind === 'List' ? (given.items ?? []) : [given]) {
      const resource = await this.#resource(
        (known) => known.kind === object.kind && versionOf(known) === object.apiVersion,
      );
      if (resource === undefined || !(await this.#applyOne(resource, object))) return undefined;
      printed.push(`${nameOf(resource, object)} applied\n`);
    }
    return printed.join('');
  }

  // As kubectl does it: what was applied last stands in an annotation, and what is in that but no longer in the object is removed.
  async #applyOne(resource: ApiResource, object: KubeObject): Promise<boolean> {
    const { name, annotations = {} } = object.metadata;
    const namespace = resource.namespaced ? (object.metadata.namespace ?? 'default') : undefined;
    const metadata = { ...object.metadata, ...(namespace === undefined ? {} : { namespace }), annotations };
    const applied = { [appliedAnnotation]: `${JSON.stringify({ ...object, metadata })}\n` };
    const wanted = { ...object, metadata: { ...metadata, annotations: { ...annotations, ...applied } } };
    const collection = collectionPath(resource, namespace);
    const query = 'fieldManager=kubectl-client-side-apply&fieldValidation=Strict';
    const present = await this.#api.callIfThere('GET', `${collection}/${name}`);
    if (present === undefined) {
      await this.#api.call('POST', `${collection}?${query}`, wanted);
      return true;
    }
    const isBuiltIn = /^[^.]*$|(?<!\.networking)\.k8s\.io$/.test(resource.group);
    if (isBuiltIn && !withoutMergedLists.includes(resource.kind)) return false;
    const before = JSON.parse(present.metadata.annotations?.[appliedAnnotation] ?? '{}') as unknown;
    const patch = mergePatch(before, present, wanted);
    if (patch !== undefined) await this.#api.call('PATCH', `${collection}/${name}?${query}`, patch);
    return true;
  }

  async #get({ words, flags }: Command): Promise<string | undefined> {
    const output = flags.get('output') ?? '';
    const template = output.startsWith('jsonpath=') ? parseJsonPath(output.slice('jsonpath='.length)) : undefined;
    if (template === undefined && output !== 'json' && output !== 'name') return undefined;
    const namespace = flags.has('all-namespaces') ? undefined : (flags.get('namespace') ?? 'default');
    const kind = words.length === 1 && !words[0]?.includes('/') ? await this.#named(words[0]) : undefined;
    const [place, ...others] =
      kind === undefined
        ? ((await this.#places(words, flags)) ?? [])
        : [{ resource: kind, path: collectionPath(kind, kind.namespaced ? namespace : undefined) }];
    if (place === undefined || others.length > 0) return undefined;
    const selector = flags.get('selector');
    const path = selector ? `${place.path}?${new URLSearchParams({ labelSelector: selector })}` : place.path;
    const answer = await this.#api.callIfThere('GET', path);
    if (answer === undefined) return flags.has('ignore-not-found') ? '' : undefined;
    const items = kind === undefined ? [answer] : (answer.items as readonly KubeObject[]);
    // The server leaves out of a list's items what the list says.
    const type = { apiVersion: versionOf(place.resource), kind: place.resource.kind };
    const found = kind === undefined ? answer : { ...answer, items: items.map((item) => ({ ...type, ...item })) };
    if (template !== undefined) return printJsonPath(template, found);
    if (output === 'json') return `${JSON.stringify(found, undefined, 4)}\n`;
    return items.map((item) => `${nameOf(place.resource, item)}\n`).join('');
  }

  async #wait({ words, flags }: Command): Promise<string | undefined> {
    const isMet = conditionOf(flags.get('for') ?? '');
    const places = await this.#places(words, flags);
    if (isMet === undefined || places === undefined || places.length === 0) return undefined;
    const met = await Promise.all(places.map(({ path }) => this.#until(path, flags, isMet)));
    return met.every(Boolean) ? places.map(({ path }) => `${path} condition met\n`).join('') : undefined;
  }

  async #delete({ words, flags }: Command): Promise<string | undefined> {
    const places = await this.#places(words, flags);
    if (places === undefined) return undefined;
    const objects = await Promise.all(places.map(({ path }) => this.#api.call('GET', path)));
    for (const { path } of places) await this.#api.callIfThere('DELETE', path, { propagationPolicy: 'Background' });
    if (flags.get('wait') !== 'false') {
      const waits = places.map(({ path }, index) => this.#until(path, flags, isGone, objects[index]?.metadata.uid));
      if (!(await Promise.all(waits)).every(Boolean)) return undefined;
    }
    return places.map(({ path }) => `${path} deleted\n`).join('');
  }

  async #patch({ words, flags }: Command): Promise<string | undefined> {
    const places = await this.#places(words, flags);
    if (flags.get('type') !== 'merge' || places === undefined) return undefined;
    const change = JSON.parse(flags.get('patch') ?? '') as unknown;
    for (const { path } of places) await this.#api.call('PATCH', `${path}?fieldManager=kubectl-patch`, change);
    return places.map(({ path }) => `${path} patched\n`).join('');
  }

  async #label({ words, flags }: Command): Promise<string | undefined> {
    const isChange = (word: string): boolean => /=|-$/.test(word);
    const objects = words.filter((word) => !isChange(word));
    const places = await this.#places(objects, flags);
    if (places === undefined) return undefined;
    const labels = Object.fromEntries(
      words.filter(isChange).map((word) => {
        const [key = '', value] = word.split('=', 2);
        return value === undefined ? [key.slice(0, -1), null] : [key, value];
      }),
    );
    for (const { path } of places) {
      const { metadata } = await this.#api.call('GET', path);
      const overwrites = Object.entries(labels).some(([key, value]) => value !== null && metadata.labels?.[key]);
      if (overwrites && !flags.has('overwrite')) return undefined;
      await this.#api.call('PATCH', `${path}?fieldManager=kubectl-label`, { metadata: { labels } });
    }
    return places.map(({ path }) => `${path} labeled\n`).join('');
  }

  // Asks again and again: for the second that most waits take, a watch costs more.
  async #until(path: string, flags: Command['flags'], isMet: Condition, uid?: string): Promise<boolean> {
    const deadline = performance.now() + patient(secondsOf(flags) * 1000);
    let known = uid;
    for (let pause = 50; ; pause = Math.min(pause * 1.5, 400)) {
      const object = await this.#api.callIfThere('GET', path);
      known ??= object?.metadata.uid;
      if (isMet(object, known)) return true;
      if (performance.now() > deadline) return false;
      await delay(pause);
    }
  }

  /** The objects that words name, as KIND NAME… or KIND/NAME…, or with --all those of KIND; undefined for other words. */
  async #places(words: readonly string[], flags: Command['flags']): Promise<readonly Place[] | undefined> {
    const pairs = words.every((word) => /^[^/,]+\/[^/,]+$/.test(word))
      ? words.map((word) => word.split('/') as [string, string])
      : words.slice(1).map((name) => [words[0] ?? '', name] as const);
    if (pairs.some((pair) => pair.some((part) => part === '' || /[/,]/.test(part)))) return undefined;
    const namespace = flags.get('namespace') ?? 'default';
    if (flags.has('all')) {
      const resource = words.length === 1 ? await this.#named(words[0]) : undefined;
      if (resource === undefined) return undefined;
      const path = collectionPath(resource, resource.namespaced ? namespace : undefined);
      const { items } = await this.#api.call<{ readonly items: readonly KubeObject[] }>('GET', path);
      return items.map(({ metadata }) => ({ resource, path: `${path}/${metadata.name}` }));
    }
    const places: Place[] = [];
    for (const [kind, name] of pairs) {
      const resource = await this.#named(kind);
      if (resource === undefined) return undefined;
      const path = collectionPath(resource, resource.namespaced ? namespace : undefined);
      places.push({ resource, path: `${path}/${name}` });
    }
    return places.length === 0 ? undefined : places;
  }

  /** The resource that kubectl takes a word for: a plural, singular or short name, with its group or without. */
  #named(word = ''): Promise<ApiResource | undefined> {
    const [name = '', ...group] = word.toLowerCase().split('.');
    return this.#resource(
      (resource) => resource.names.includes(name) && (group.length === 0 || group.join('.') === resource.group),
    );
  }

  // What is not known may have come since the server was asked.
  async #resource(isIt: (resource: ApiResource) => boolean): Promise<ApiResource | undefined> {
    const known = this.#resources.find(isIt);
    if (known !== undefined) return known;
    this.#resources = await this.#api.resources();
    return this.#resources.find(isIt);
  }
}

/** Takes a command line apart; undefined when it has flags of forms that tests don't use. */
function parse(args: readonly string[]): Command | undefined {
  const words: string[] = [];
  const flags = new Map<string, string>();
  for (let index = 0; index < args.length; index++) {
    const arg = args[index] ?? '';
    const long = /^--([a-z-]+)(?:=(.*))?$/s.exec(arg);
    const short = shortFlags[arg.slice(1) as keyof typeof shortFlags];
    if (long !== null) flags.set(long[1] ?? '', long[2] ?? 'true');
    else if (arg === '-A') flags.set(short, 'true');
    else if (/^-[a-z]$/.test(arg) && short !== undefined) flags.set(short, args[++index] ?? '');
    else if (arg.startsWith('-')) return undefined;
    else words.push(arg);
  }
  return { words, flags };
}

/** Seconds that a command waits; kubectl waits 30 by itself. */
function secondsOf(flags: Command['flags']): number {
  const [, count = 30, unit] = /^(\d+)([sm])$/.exec(flags.get('timeout') ?? '') ?? [];
  return Number(count) * (unit === 'm' ? 60 : 1);
}

const isGone: Condition = (object, uid) => object === undefined || object.metadata.uid !== uid;

/** What `--for` asks for. */
function conditionOf(text: string): Condition | undefined {
  if (text === 'create') return (object) => object !== undefined;
  if (text === 'delete') return isGone;
  const [, type, wanted = 'true'] = /^condition=([^=]+)(?:=(.+))?$/.exec(text) ?? [];
  if (type !== undefined) return (object) => hasCondition(there(object), type, wanted);
  const [, expression = '', value] = /^jsonpath=(\{[^{}]+\})(?:=(.+))?$/s.exec(text) ?? [];
  const path = parseJsonPath(expression)?.[1];
  if (path === undefined || typeof path === 'string') return undefined;
  return (object) => {
    const [found] = valuesAt(path, there(object));
    return found !== undefined && (value === undefined || textOf(found) === value.replace(/^(["'])(.*)\1$/, '$2'));
  };
}

/** kubectl refuses to wait for a condition of what is not there. */
function there(object: KubeObject | undefined): KubeObject {
  if (object === undefined) throw new Error('not found');
  return object;
}

function hasCondition({ metadata, status }: KubeObject, type: string, wanted: string): boolean {
  const conditions = (status?.conditions ?? []) as readonly {
    readonly type: string;
    readonly status: string;
    readonly observedGeneration?: number;
  }[];
  return conditions.some((condition) => {
    const observed = condition.observedGeneration ?? (status?.observedGeneration as number | undefined);
    const isCurrent = observed === undefined || observed >= Number(metadata.generation ?? 0);
    return (
      isCurrent &&
      condition.type.toLowerCase() === type.toLowerCase() &&
      condition.status.toLowerCase() === wanted.toLowerCase()
    );
  });
}

const isMap = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** What to change of an object so that it is as wanted, and without what is only in `before`; undefined when that is nothing. */
function mergePatch(before: unknown, present: unknown, wanted: unknown): Record<string, unknown> | undefined {
  const [old, now, next] = [before, present, wanted].map((value) => (isMap(value) ? value : {}));
  const patch: Record<string, unknown> = {};
  for (const [key, value] of Object.entries(next ?? {})) {
    const change = isMap(value) && isMap(now?.[key]) ? mergePatch(old?.[key], now[key], value) : value;
    if (change !== undefined && !isDeepStrictEqual(now?.[key], value)) patch[key] = change;
  }
  for (const key of Object.keys(old ?? {})) if (!(key in (next ?? {})) && key in (now ?? {})) patch[key] = null;
  return Object.keys(patch).length === 0 ? undefined : patch;
}

function collectionPath({ path, plural }: ApiResource, namespace: string | undefined): string {
  return [path, ...(namespace === undefined ? [] : ['namespaces', namespace]), plural].join('/');
}

/** `apiVersion` of a resource's objects. */
const versionOf = ({ group, version }: ApiResource): string => (group === '' ? version : `${group}/${version}`);

/** An object's name as `-o name` prints it. */
const nameOf = ({ kind, group }: ApiResource, { metadata }: KubeObject): string =>
  `${kind.toLowerCase()}${group === '' ? '' : `.${group}`}/${metadata.name}`;
