/** The checks of `--nodes`, which confines an installation to the nodes with some labels. Pure. */
import { type NodeNetwork, systemNamespace } from '../../../../src/api/index.ts';
import type { PodObject } from '../../../../src/kube/objects.ts';
import { componentLabel } from '../../../install/programs.ts';
import { type InstallSettings, nodeSelectorOf, nodesAdvice } from '../../../install/settings.ts';
import type { ClusterFacts, NodeObject } from '../../cluster/cluster-facts.ts';
import { isOwn, nodeNames } from '../../cluster/node-states.ts';
import { withUnselectedAsForeign } from '../../cluster/own-nodes.ts';
import { UsageError } from '../../errors.ts';
import { error, type Finding } from '../preflight.ts';

/** The cluster, with the nodes outside the selector as foreign ones. @throws UsageError if the selector is lost, or selects no node */
export function withSelectedNodes(facts: ClusterFacts, settings: InstallSettings): ClusterFacts {
  if (settings.nodes === undefined) {
    if (facts.networkConfig?.nodeSelector) throw new UsageError(nodesAdvice.isLost);
    return facts;
  }
  const nodes = withUnselectedAsForeign(facts.nodes, nodeSelectorOf(settings));
  if (!nodes.some(isOwn))
    throw new UsageError(
      `nothing was changed: no node that can run Subnetes has the labels ${settings.nodes}. Add them with "kubectl label node", or correct --nodes`,
    );
  return { ...facts, nodes };
}

/** An agent that a new selector stops may still see the old selector, and would leave pods waiting for it. */
export function leftOutFindings(nodes: readonly NodeObject[], pods: readonly PodObject[]): readonly Finding[] {
  const agents = pods.filter(
    ({ metadata: { namespace, labels, deletionTimestamp } }) =>
      namespace === systemNamespace && labels?.[componentLabel] === 'agent' && deletionTimestamp === undefined,
  );
  const served = new Set(agents.map(({ spec }) => spec.nodeName));
  const leftOut = nodes.filter((node) => !isOwn(node) && served.has(node.metadata.name));
  return leftOut.length === 0 ? [] : [error('nodes', nodesAdvice.leavesOut(nodeNames(leftOut)))];
}

/** A warning about the nodes on which an agent has run, and which the uninstallation would not clean. */
export function formerNodesWarning(nodes: readonly NodeObject[], networks: readonly NodeNetwork[]): string | undefined {
  const reported = new Set(networks.flatMap(({ metadata, status }) => (status?.dropIn ? metadata.name : [])));
  const former = nodes.filter((node) => !isOwn(node) && reported.has(node.metadata.name));
  if (former.length === 0) return undefined;
  return `Subnetes no longer runs on ${nodeNames(former)}, and has left unused files and rules there: to have them removed, restore the labels before you uninstall`;
}
