/** Where the pods of the bundled databases and of their helpers run. */
import { databaseLabel } from '../ovn/databases/plan.ts';
import { requirementsOf } from '../ovn/databases/selector.ts';
import { notForeign, onNodes, programDefaults } from './programs.ts';
import type { BundledOvnSettings } from './settings.ts';

/** An `affinity` for the named nodes, and for those that meet a selector. */
function namedOr({ databaseNodes = [] }: BundledOvnSettings, selector: string | undefined) {
  const named = databaseNodes.map(({ name }) => ({
    matchFields: [{ key: 'metadata.name', operator: 'In', values: [name] }],
    matchExpressions: [notForeign],
  }));
  const matchExpressions = (selector === undefined ? [] : requirementsOf(selector)).map(({ key, value }) =>
    value === undefined ? { key, operator: 'Exists' } : { key, operator: 'In', values: [value] },
  );
  const selected = selector === undefined ? [] : [{ matchExpressions: [...matchExpressions, notForeign] }];
  return onNodes([...named, ...selected]);
}

/** The nodes that hold the databases. The named ones need no label: an upgrade must not delete their pods before the keeper has set it. */
export const onDatabaseNodes = (settings: BundledOvnSettings) => namedOr(settings, databaseLabel);

/** The nodes that may hold them. */
export const onEligibleNodes = (settings: BundledOvnSettings) => namedOr(settings, settings.databaseSelector);

const unreachable = 'node.kubernetes.io/unreachable';

/** For a Deployment that follows the databases to tainted nodes, but never runs on one that is down. */
export const besideDatabases = [
  ...programDefaults.controller.tolerations.filter(({ key }) => key !== unreachable),
  { operator: 'Exists', effect: 'NoSchedule' },
  // It matches no taint. Without it the API server adds one that does, and the scheduler may choose such a node.
  { key: unreachable, operator: 'Equal', value: 'never', effect: 'NoExecute' },
] as const;
