/** What the keeper needs to know of Nodes. Pure. */

import type { LabelSelector } from '../../../src/api/index.ts';
import type { NodeObject } from '../../../src/kube/objects.ts';
import { hasForeignLabels } from '../../../src/model/hybrid/foreign-nodes.ts';
import { matches } from './selector.ts';

export type { NodeObject };

export interface NodeView {
  readonly name: string;
  /** Its first InternalIP. */
  readonly address: string | undefined;
  readonly zone: string | undefined;
  /** Whether the admin has named it for the databases. */
  readonly isNamed: boolean;
  /** Whether it is named, or matches the selector. */
  readonly isEligible: boolean;
  readonly isDown: boolean;
  /** Cordoned, or about to be deleted. */
  readonly isDraining: boolean;
}

/** Where the admin wants the databases. */
export interface Wishes {
  /** Nodes that hold them while they exist. Their number is that of the members. */
  readonly nodes: readonly string[];
  readonly selector: string | undefined;
  /** The nodes to which the installation is confined. */
  readonly ownNodes?: LabelSelector;
}

const hasTaint = ({ spec }: NodeObject, key: string): boolean =>
  spec?.taints?.some((each) => each.key === key) ?? false;

/** The taints by which autoscalers and clouds announce that they are removing a node, as `key` or `key=value`. */
const removalTaints: ReadonlySet<string> = new Set([
  'ToBeDeletedByClusterAutoscaler',
  'karpenter.sh/disrupted',
  'karpenter.sh/disruption=disrupting',
  'eks.amazonaws.com/nodegroup=unschedulable',
  'cloud.google.com/impending-node-termination',
]);

const isBeingRemoved = ({ spec }: NodeObject): boolean =>
  spec?.taints?.some(({ key, value }) => removalTaints.has(key) || removalTaints.has(`${key}=${value}`)) ?? false;

/** The nodes by name, without those of which the admin says that they are shut down. No member runs on a foreign node either. */
export function viewsOf(nodes: Iterable<NodeObject>, wishes: Wishes): ReadonlyMap<string, NodeView> {
  const inService = [...nodes].filter(
    (node) =>
      !hasTaint(node, 'node.kubernetes.io/out-of-service') && !hasForeignLabels(node.metadata.labels, wishes.ownNodes),
  );
  return new Map(inService.map((node) => [node.metadata.name, viewOf(node, wishes)]));
}

function viewOf(node: NodeObject, { nodes, selector }: Wishes): NodeView {
  const { name, labels = {}, deletionTimestamp } = node.metadata;
  const isNamed = nodes.includes(name);
  const isSelected = selector !== undefined && matches(selector, labels);
  return {
    name,
    address: node.status?.addresses?.find(({ type }) => type === 'InternalIP')?.address,
    zone: labels['topology.kubernetes.io/zone'],
    isNamed,
    isEligible: isNamed || isSelected,
    // A node without a network plugin is not Ready either, but it starts pods in its own network.
    isDown: node.status?.conditions?.find(({ type }) => type === 'Ready')?.status === 'Unknown',
    isDraining: node.spec?.unschedulable === true || deletionTimestamp !== undefined || isBeingRemoved(node),
  };
}
