/** The variables that Flux replaces after a build: `spec.postBuild` of its Kustomization. */
import type { ManifestObject } from '../../../src/manifests/documents.ts';
import { type Fields, isFields } from '../../../src/manifests/server/shape.ts';

export interface Variables {
  /** The namespace and name of the Kustomization. */
  readonly owner: string;
  readonly values: Fields;
  /** The Secrets, and the ConfigMaps that the files lack. */
  readonly unread: readonly string[];
}

/** A later source wins, and `substitute` wins over all. */
export function variablesOf(
  { metadata }: ManifestObject,
  { substitute, substituteFrom }: Fields,
  objects: readonly ManifestObject[],
): Variables {
  const values = {};
  const unread: string[] = [];
  for (const { kind, name } of [substituteFrom].flat().filter(isFields)) {
    const named = objects.filter((each) => each.kind === kind && each.metadata.name === name);
    // Flux looks in the Kustomization's namespace. A manifest without a namespace may be applied to any.
    const source =
      named.find((each) => each.metadata.namespace === metadata.namespace) ??
      named.find((each) => !each.metadata.namespace || !metadata.namespace);
    if (kind === 'ConfigMap' && isFields(source?.data)) Object.assign(values, source.data);
    else unread.push(`${kind} ${name}`);
  }
  return {
    owner: `${metadata.namespace ?? ''}/${metadata.name}`,
    values: { ...values, ...(isFields(substitute) ? substitute : {}) },
    unread,
  };
}

/** Replaces variables and their defaults in the output of kustomize. A variable without either stays, so that messages show its name. */
export function substituted(text: string, { values }: Variables): string {
  const replace = (whole: string, name: string | undefined, fallback: string | undefined): string => {
    if (name === undefined) return '$';
    return Object.hasOwn(values, name)
      ? String(values[name]).replaceAll('\n', '') || (fallback ?? '')
      : (fallback ?? whole);
  };
  const isExempt = (object: string): boolean =>
    /^ {4}kustomize\.toolkit\.fluxcd\.io\/substitute: disabled$/m.test(object);
  return text
    .split(/^(?=---$)/m)
    .map((object) => (isExempt(object) ? object : object.replace(/\$\$|\$\{(\w+)(?::?[=-]([^{}\n]*))?\}/g, replace)))
    .join('');
}
