/** Whether cluster DNS has a server. It is no part of Subnetes, but people judge a network by it. */
import type { NetworkConfig } from '../../../src/api/index.ts';
import { sources } from '../../../src/model/sources.ts';
import type { Api } from './api.ts';

interface EndpointSlice {
  readonly endpoints?: readonly { readonly conditions?: { readonly ready?: boolean } }[] | null;
}

/** The Service of cluster DNS. */
export interface ClusterDns {
  readonly namespace: string;
  readonly name: string;
  /** Whether it has a ready endpoint. */
  readonly ready: boolean;
}

/** Reads the state of the DNS Service that the NetworkConfig names; `undefined` if there is no such Service. */
export async function clusterDns(api: Api, config: NetworkConfig['spec'] | undefined): Promise<ClusterDns | undefined> {
  const { namespace = 'kube-system', name = 'kube-dns' } = config?.dns?.service ?? {};
  if ((await api.find(sources.Service.type, name, namespace)) === undefined) return undefined;
  const slices = await api.listAll<EndpointSlice>(sources.EndpointSlice.type, {
    namespace,
    labelSelector: `kubernetes.io/service-name=${name}`,
  });
  const ready = slices.some(({ endpoints }) => endpoints?.some(({ conditions }) => conditions?.ready !== false));
  return { namespace, name, ready };
}

/** Says where to look when pods resolve no names. */
export const dnsAdvice = ({ namespace, name, ready }: ClusterDns): string =>
  ready
    ? `Service ${namespace}/${name} has ready pods: see their logs, and "subnetes check connectivity"`
    : `Service ${namespace}/${name} has no ready pod: see "kubectl -n ${namespace} get pods"`;
