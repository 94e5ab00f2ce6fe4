/** What leaves a cluster in a bundle: nothing that could be a secret. */
import type { KubeObject } from '../../../src/kube/index.ts';
import { sources } from '../../../src/model/sources.ts';

type Fields = Readonly<Record<string, unknown>>;

const isFields = (value: unknown): value is Fields =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** Annotations may hold anything; these say how a network is made. */
const keptAnnotation = /^(subnetes\.io|kubernetes\.io\/(ingress|egress)-bandwidth|k8s\.v1\.cni\.cncf\.io)/;

/** Parts of a container that say something about its network. Commands, arguments and environment hold passwords. */
const containerParts: ReadonlySet<string> = new Set([
  'name',
  'image',
  'ports',
  'readinessProbe',
  'livenessProbe',
  'startupProbe',
]);
const podParts: ReadonlySet<string> = new Set([
  ...['nodeName', 'hostNetwork', 'dnsPolicy', 'restartPolicy', 'tolerations', 'nodeSelector', 'priorityClassName'],
]);

const only = (fields: Fields, keep: ReadonlySet<string>): Fields =>
  Object.fromEntries(Object.entries(fields).filter(([name]) => keep.has(name)));

/** An object without managed fields and foreign annotations; of the spec of a pod or workload only what concerns its network. */
export function redacted(object: Fields): Fields {
  const { managedFields: _, annotations, ...metadata } = isFields(object.metadata) ? object.metadata : {};
  const kept = Object.entries(isFields(annotations) ? annotations : {}).filter(([name]) => keptAnnotation.test(name));
  return {
    ...object,
    metadata: { ...metadata, ...(kept.length > 0 ? { annotations: Object.fromEntries(kept) } : {}) },
    ...(object.kind === 'Pod' && isFields(object.spec) ? { spec: podSpec(object.spec) } : {}),
    ...workloadSpec(object),
  };
}

/** Templates hold environments and cloud-init data, so only the fields that the controller reads stay. */
function workloadSpec(object: Fields): Fields {
  const { kind } = object;
  if (kind !== 'StatefulSet' && kind !== 'VirtualMachine' && kind !== 'VirtualMachineInstance') return {};
  const trimmed = sources[kind].trim(object as unknown as KubeObject);
  return { spec: 'spec' in trimmed ? trimmed.spec : undefined };
}

function podSpec(spec: Fields): Fields {
  const containers = Array.isArray(spec.containers) ? spec.containers.filter(isFields) : [];
  return {
    ...only(spec, podParts),
    containers: containers.map((container) => probesOf(only(container, containerParts))),
  };
}

/** Probes may send headers with credentials, and commands. */
function probesOf(container: Fields): Fields {
  return Object.fromEntries(
    Object.entries(container).map(([name, value]) => {
      if (!name.endsWith('Probe') || !isFields(value)) return [name, value];
      const { exec, httpGet, ...rest } = value;
      const http = isFields(httpGet) ? { httpGet: { port: httpGet.port, scheme: httpGet.scheme } } : {};
      return [name, { ...rest, ...http, ...(exec === undefined ? {} : { exec: 'removed' }) }];
    }),
  );
}

const secrets: readonly RegExp[] = [
  /-----BEGIN [A-Z ]*PRIVATE KEY-----[\s\S]*?(?:-----END [A-Z ]*PRIVATE KEY-----|$)/g,
  // JSON Web Tokens, such as those of ServiceAccounts.
  /\beyJ[\w-]{10,}\.[\w-]{10,}\.[\w-]{10,}/g,
  /(?<=\b(?:bearer|basic) )[\w.~+/=-]{12,}/gi,
  /(?<=\b(?:password|passwd|secret|token|api[-_]?key)["']?\s*[:=]\s*["']?)[^\s"',}]{4,}/gi,
  // User and password of a URL.
  /(?<=:\/\/)[^\s/@]+:[^\s/@]+(?=@)/g,
];

/** A text without keys, tokens and passwords, should a log have any. */
export const withoutSecrets = (text: string): string =>
  secrets.reduce((result, pattern) => result.replace(pattern, '[removed]'), text);
