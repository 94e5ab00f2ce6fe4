/**
 * Keeps IPs that belong to one pod, Gateway, Service or router out of Velero's backups. Only the controller may create such an IP,
 * so Velero would report every restore as PartiallyFailed.
 */
import { labels } from '../api/group.ts';

export const excludeFromBackupLabel = 'velero.io/exclude-from-backup';

/** The labels of an IP that the controller creates again after a restore. */
export const recreatedIPLabels = { [labels.managedBy]: 'controller', [excludeFromBackupLabel]: 'true' } as const;
