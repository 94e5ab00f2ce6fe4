/** What `subnetes status` and `subnetes why` say about other clusters, and about exported and imported Services. */
import type { Condition } from '../../../src/api/index.ts';
import type { ClusterEntry } from '../../../src/explain/clusters.ts';
import type { Explanation } from '../../../src/explain/why.ts';
import { sources } from '../../../src/model/sources.ts';
import { type Api, unlessForbidden } from '../cluster/api.ts';
import { UsageError } from '../errors.ts';
import { marked } from '../report.ts';

const linkText = ({ link, nodes }: ClusterEntry): string =>
  `${link === undefined ? 'no link' : `${link.toLowerCase()} link`}, border nodes ${nodes.join(', ') || 'none'}`;

const servicesText = ({ exported, imported }: ClusterEntry): string => `${exported} exported, ${imported} imported`;

/** The lines of `status`. It lists the causes with the other objects that are not Ready. */
export const remoteClusterLines = (all: readonly ClusterEntry[]): readonly string[] =>
  all.map((cluster) => {
    const { name, ready, reason, peerings, exported, imported } = cluster;
    const working = peerings.filter((each) => each.ready).length;
    const parts = [
      ...(ready ? [] : [reason]),
      linkText(cluster),
      `${working} of ${peerings.length} peerings Ready`,
      ...(exported + imported === 0 ? [] : [`Services: ${servicesText(cluster)}`]),
    ];
    return marked(
      ready ? (working === peerings.length ? 'ok' : 'warning') : 'error',
      `cluster ${name}: ${parts.join('; ')}`,
    );
  });

/** The lines of `why`. */
export const remoteClusterFacts = (cluster: ClusterEntry | undefined): readonly string[] =>
  cluster
    ? [
        `  cluster    ${cluster.name} at ${cluster.server}`,
        `  link       ${linkText(cluster)}; over there ${cluster.remoteAddresses.join(', ') || 'none'}`,
        ...cluster.peerings.map(
          ({ name, vpc, peer, peerCidrs, ready, reason, activeNode }) =>
            `  peering    ${name}: Vpc ${vpc} with its Vpc ${peer} (${peerCidrs.join(', ')}), ${ready && activeNode ? `through node ${activeNode}` : reason}`,
        ),
        `  Services   ${servicesText(cluster)}`,
      ]
    : [];

/** Whether an id names a ServiceExport or a ServiceImport. */
export const isOfClusterSet = (id: string): boolean => /^Service(Export|Import)\//.test(id);

const isMissing = async (api: Api, namespace: string): Promise<boolean> =>
  !(await api.find(sources.Namespace.type, namespace));

/** Explains one by its conditions; `undefined` if it does not exist. */
export async function explainByConditions(api: Api, id: string): Promise<Explanation | undefined> {
  const [kind, namespace = '', name = ''] = id.split('/');
  const object = await api.find(sources[kind as 'ServiceExport' | 'ServiceImport'].type, name, namespace);
  if (!object && kind === 'ServiceImport' && (await unlessForbidden(isMissing(api, namespace))))
    throw new UsageError(
      `there is no namespace ${namespace}, and the controller creates none for an import: kubectl create namespace ${namespace}`,
    );
  if (!object) return undefined;
  const { conditions = [] } = (object.status ?? {}) as { readonly conditions?: readonly Condition[] };
  const having = (type: string, status: string) =>
    conditions.find((each) => each.type === type && each.status === status);
  const cause = having('Valid', 'False') ?? having('Ready', 'False') ?? having('Conflict', 'True');
  const ready = having('Ready', 'True');
  if (cause) return { causes: [{ object: id, reason: cause.reason, message: cause.message }] };
  if (ready) return { causes: [], note: ready.message };
  const message =
    'The controller has not reported on it. It serves exports once the cluster has a name: subnetes connect';
  return { causes: [{ object: id, reason: 'Pending', message }] };
}
