// The objects that tests create, for those who clean up after them.
import { kinds } from '../../../src/api/generated/kinds.ts';
import { apiVersion } from '../../../src/api/group.ts';
import type { KubeApi, KubeObject } from './kube-api.ts';

/** Where objects are listed, and the resource under which they are deleted. */
export interface Collection {
  readonly path: string;
  readonly resource: string;
}

/** Where tests create objects, namespaces excepted. */
export const collections: readonly Collection[] = [
  { path: '/api/v1', resource: 'pods' },
  { path: '/api/v1', resource: 'services' },
  { path: '/api/v1', resource: 'events' },
  { path: '/apis/discovery.k8s.io/v1', resource: 'endpointslices' },
  { path: '/apis/networking.k8s.io/v1', resource: 'networkpolicies' },
  ...Object.values(kinds).map(({ plural }) => ({ path: `/apis/${apiVersion}`, resource: plural })),
];

/** Paths of the objects of a collection. */
export async function pathsIn(api: KubeApi, { path, resource }: Collection): Promise<readonly string[]> {
  const { items } = await api.call<{ readonly items: readonly KubeObject[] }>('GET', `${path}/${resource}`);
  return items.map(({ metadata: { namespace, name } }) =>
    [path, ...(namespace === undefined ? [] : ['namespaces', namespace]), resource, name].join('/'),
  );
}

/** Names of all namespaces. */
export async function namespaceNames(api: KubeApi): Promise<readonly string[]> {
  const { items } = await api.call<{ readonly items: readonly KubeObject[] }>('GET', '/api/v1/namespaces');
  return items.map(({ metadata }) => metadata.name);
}

/** Deletes namespaces that hold nothing, where no controller manager runs that would finalize them. */
export async function deleteNamespaces(api: KubeApi, names: readonly string[]): Promise<void> {
  for (const name of names) {
    const namespace = await api.call('DELETE', `/api/v1/namespaces/${name}`);
    await api.callIfThere('PUT', `/api/v1/namespaces/${name}/finalize`, { ...namespace, spec: { finalizers: [] } });
  }
}
