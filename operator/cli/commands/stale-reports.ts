/** Tells whether what the controller and the keeper last wrote can still be believed. Pure. */
import { watchProblemAnnotation } from '../../../src/api/group.ts';
import type { Lease } from '../../../src/kube/index.ts';
import { ovnPrograms } from '../../install/ovn.ts';
import type { Rollout } from '../install/apply.ts';
import { isRenewed } from './processes.ts';

/** Why each report may be out of date; absent for one that is current. */
export interface StaleReports {
  /** The controller's report of its connection. */
  readonly connection?: string | undefined;
  /** The keeper's report of members and leaders. */
  readonly members?: string | undefined;
}

/** What the leading controller says about a watch that stays broken. A leader of an earlier release leaves the annotation of its predecessor in place. */
export function leadersWatchProblem(lease: Lease | undefined): string | undefined {
  const told = lease?.metadata.annotations?.[watchProblemAnnotation] ?? '{}';
  const { leader, problem } = JSON.parse(told) as { readonly leader?: string; readonly problem?: string };
  return leader === lease?.spec?.holderIdentity ? problem : undefined;
}

/** Whether the controllers' Lease once had a leader, who has released it or no longer renews it. */
export const isAbandoned = (lease: Lease | undefined): boolean =>
  lease?.spec?.renewTime !== undefined && (!lease.spec.holderIdentity || !isRenewed(lease));

/** A report is stale while its author does not run, and while the pods of the databases contradict it. */
export function staleReports(programs: readonly Rollout[], lease: Lease | undefined): StaleReports {
  const program = (name: string): Rollout | undefined => programs.find((each) => each.name === name);
  const central = program(ovnPrograms.central);
  if (central !== undefined && central.ready * 2 <= central.wanted) {
    const reason = `${central.ready} of ${central.wanted} pods of ${central.name} are ready`;
    return { connection: reason, members: reason };
  }
  const hasNoLeader = program('controller')?.ready === 0 || isAbandoned(lease);
  return {
    connection: hasNoLeader ? 'no controller is at work' : undefined,
    members: program(ovnPrograms.keeper)?.ready === 0 ? `${ovnPrograms.keeper} is not ready` : undefined,
  };
}
