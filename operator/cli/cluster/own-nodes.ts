/** Reads the Nodes so that `isOwn` also knows which of them the installation has selected. */
import { defaultName, foreignLabel, kinds, type LabelSelector, type NetworkConfig } from '../../../src/api/index.ts';
import { nodes } from '../../../src/kube/built-in.ts';
import { selects } from '../../../src/model/kubernetes/selector.ts';
import { type InstallSettings, nodeSelectorOf } from '../../install/settings.ts';
import { type Api, unlessForbidden } from './api.ts';
import type { NodeObject } from './cluster-facts.ts';

/** Copies of the Nodes, in which those outside the selector have the label of foreign nodes. The cluster's Nodes never get it. */
export const withUnselectedAsForeign = (
  all: readonly NodeObject[],
  selector: LabelSelector = {},
): readonly NodeObject[] =>
  all.map((node) => {
    const { labels = {} } = node.metadata;
    if (selects(selector, labels)) return node;
    return { ...node, metadata: { ...node.metadata, labels: { ...labels, [foreignLabel]: 'unselected' } } };
  });

/** The selector in the NetworkConfig, if the user may read it. */
export async function installedNodeSelector(api: Pick<Api, 'find'>): Promise<LabelSelector | undefined> {
  const config = await unlessForbidden(api.find(kinds.NetworkConfig, defaultName));
  return (config as NetworkConfig | undefined)?.spec?.nodeSelector;
}

/** All Nodes. @param settings for commands that also run while there is no NetworkConfig */
export async function listNodes(api: Api, settings?: InstallSettings): Promise<readonly NodeObject[]> {
  const selector = settings ? nodeSelectorOf(settings) : await installedNodeSelector(api);
  return withUnselectedAsForeign(await api.listAll<NodeObject>(nodes), selector);
}
