/** Where the pods of the bundled databases and of their helpers run. */
import { databaseLabel } from '../ovn/databases/plan.ts';
import { expressionsOf } from '../ovn/databases/selector.ts';
import { notForeign, onNodes, programDefaults } from './programs.ts';
import type { BundledOvnSettings, InstallSettings } from './settings.ts';

/** An `affinity` for the named nodes, and for those that meet a selector. */
function namedOr({ databaseNodes = [] }: BundledOvnSettings, selector: string | undefined) {
  const named = databaseNodes.map(({ name }) => ({
    matchFields: [{ key: 'metadata.name', operator: 'In', values: [name] }],
    matchExpressions: [notForeign],
  }));
  const selected = selector ? [{ matchExpressions: [...expressionsOf(selector), notForeign] }] : [];
  return onNodes([...named, ...selected]);
}

/** The nodes that hold the databases. The named ones need no label: an upgrade must not delete their pods before the keeper has set it. */
export const onDatabaseNodes = (settings: BundledOvnSettings) => namedOr(settings, databaseLabel);

/** The nodes that may hold them. */
export const onEligibleNodes = (settings: BundledOvnSettings) => namedOr(settings, settings.databaseSelector);

/** The flag of `ovn-keeper` and `ovn-certificates` in an installation that is confined to some nodes. */
export const ownNodesArgs = ({ nodes }: InstallSettings): readonly string[] => (nodes ? [`--own-nodes=${nodes}`] : []);

const unreachable = 'node.kubernetes.io/unreachable';

/**
 * The tolerations of a Deployment that runs beside the databases. They name each taint, because a pod that tolerates all of them returns to a node
 * that is being drained.
 */
export const besideDatabases = ({
  tolerations = [],
}: BundledOvnSettings): readonly Readonly<Record<string, unknown>>[] => [
  ...programDefaults.controller.tolerations.filter(({ key }) => key !== unreachable),
  ...['disk', 'memory', 'pid'].map((resource) => ({
    key: `node.kubernetes.io/${resource}-pressure`,
    operator: 'Exists',
  })),
  // It matches no taint. Without it the API server adds one that does, and the scheduler may choose such a node.
  { key: unreachable, operator: 'Equal', value: 'never', effect: 'NoExecute' },
  ...tolerations,
];

/**
 * The beginnings of the taint keys that an installation does not tolerate just because a database node has them. They say that the node is
 * unwell or about to be removed, or {@link besideDatabases} has them already.
 */
export const systemTaintPrefixes: readonly string[] = [
  'node.kubernetes.io/',
  'node.cloudprovider.kubernetes.io/',
  'node.cluster.x-k8s.io/',
  'ToBeDeletedByClusterAutoscaler',
  'karpenter.sh/',
  'eks.amazonaws.com/nodegroup',
  'aws-node-termination-handler/',
  'cloud.google.com/impending-node-termination',
  ...programDefaults.controller.tolerations.map(({ key }) => key).filter((key) => !key.startsWith('node.')),
];
