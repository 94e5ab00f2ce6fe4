/** Where the topology page reads from: a cluster that it watches, or manifests that it reads again when they are saved. */
import { setMaxListeners } from 'node:events';
import { Reflector } from '../../../src/kube/index.ts';
import type { KubeObject, ResourceType } from '../../../src/kube/resource.ts';
import { isOptional, type SourceKind, sources } from '../../../src/model/sources.ts';
import type { ManifestObject } from '../../../src/preview/documents.ts';
import type { Api } from '../cluster/api.ts';
import { mayList } from '../cluster/cluster-objects.ts';
import { readKinds } from '../cluster/reading.ts';
import { readObjects, versionOf } from '../manifests/manifest-files.ts';

/** Objects, and whether they are still the same. */
export interface ObjectSource {
  /** Another text after each change. */
  version(): Promise<string>;
  objects(): Promise<readonly ManifestObject[]>;
  close(): Promise<void>;
}

/** Manifests below some paths. */
export function manifestSource(paths: readonly string[]): ObjectSource {
  let read: { readonly version: string; readonly objects: Promise<readonly ManifestObject[]> } | undefined;
  return {
    version: () => versionOf(paths),
    objects: async () => {
      const version = await versionOf(paths);
      if (read?.version !== version) read = { version, objects: readObjects(paths) };
      return read.objects;
    },
    close: async () => {},
  };
}

/** Objects that stay as they are. */
export const fixedSource = (objects: readonly ManifestObject[]): ObjectSource => ({
  version: async () => '',
  objects: async () => objects,
  close: async () => {},
});

/** Watches everything in a cluster that its network follows from, as far as the caller may read it. */
export async function clusterSource(api: Api, signal: AbortSignal): Promise<ObjectSource> {
  let changes = 0;
  const kinds = Object.entries(sources) as [SourceKind, { readonly type: ResourceType }][];
  const permitted = await readKinds(kinds, async ([kind, { type }]) =>
    (await mayList(api, type)) ? [{ kind, type }] : [],
  );
  const watched = permitted.flat().map(({ kind, type }) => {
    const reflector = new Reflector<KubeObject>(api.client, type, {
      optional: isOptional(kind),
      onEvent: () => {
        changes++;
      },
    });
    reflector.start();
    return { kind, reflector };
  });
  // One listener for each kind; Node.js warns about more than ten.
  setMaxListeners(0, signal);
  await readKinds(watched, ({ reflector }) => reflector.synced(signal));
  return {
    version: async () => String(changes),
    objects: async () =>
      watched.flatMap(({ kind, reflector }) =>
        [...reflector.objects()].map((object) => ({ ...(object as unknown as ManifestObject), kind })),
      ),
    close: async () => {
      await Promise.all(watched.map(({ reflector }) => reflector.stop()));
    },
  };
}
