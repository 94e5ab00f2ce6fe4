/** Reads what the caller may read of a cluster, in one namespace where no more is allowed. */
import type { ResourceType } from '../../../src/kube/index.ts';
import type { ManifestObject } from '../../../src/manifests/documents.ts';
import { previewedKinds, type SourceKind, sources } from '../../../src/model/sources.ts';
import { progress } from '../report.ts';
import { type Api, unlessForbidden } from './api.ts';
import { assumedConfig } from './installed-role.ts';
import { readKinds } from './reading.ts';

/** What the caller may read. */
export interface Readable {
  readonly objects: readonly ManifestObject[];
  /** Kinds of which objects may exist that are not here. */
  readonly hidden: ReadonlySet<string>;
}

/** Says which kinds are missing. */
export function tell(hidden: ReadonlySet<string>): void {
  if (hidden.size === 0) return;
  const plurals = [...hidden].map((kind) => sources[kind as SourceKind].type.plural);
  // A tenant may list next to nothing outside of its namespace.
  const names = hidden.size > previewedKinds.length / 2 ? `objects of ${hidden.size} kinds` : plurals.join(', ');
  progress('warning', `you may not list all ${names}: what follows from them is missing here`);
}

/**
 * Reads the objects.
 * @param namespace the one in which to look where the caller may not list a kind everywhere
 * @param wanted the kinds to read; absent: all
 */
export async function readableObjects(
  api: Api,
  namespace?: string,
  wanted: readonly SourceKind[] = previewedKinds,
): Promise<Readable> {
  const kinds = wanted.map((kind): [SourceKind, { readonly type: ResourceType }] => [kind, sources[kind]]);
  const hidden = new Set<string>();
  const lists = await readKinds(kinds, async ([kind, { type }]) => {
    const here = type.namespaced && namespace !== undefined ? { namespace } : undefined;
    const items =
      (await unlessForbidden(api.listAll<ManifestObject>(type))) ??
      (hidden.add(kind) && here && (await unlessForbidden(api.listAll<ManifestObject>(type, here))));
    return (items ?? []).map((item) => ({ ...item, kind }));
  });
  const assumed = hidden.has('NetworkConfig') && namespace !== undefined ? await assumedConfig(api, namespace) : [];
  return { objects: [...lists.flat(), ...assumed], hidden };
}
