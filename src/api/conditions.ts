/**
 * From verdicts to `status.conditions`: always the same four in the same order, and what people's tools (kubectl wait, kstatus, Flux,
 * Argo CD) read out of them. Pure: the time comes from the caller.
 */
import type { Condition } from './generated/types.ts';
import { hasTrait, isEndedByPerson } from './reason-lookup.ts';
import { type ConditionStatus, type ConditionType, conditionTypes, type Reason } from './reasons.ts';
import { stallsAt } from './stall-grace.ts';

export type { Condition } from './generated/types.ts';
export * from './reasons.ts';

/** The content of one condition. */
export interface Verdict {
  readonly status: ConditionStatus;
  readonly reason: Reason;
  /** What, because of which object, and what to do. Cut at 1024 characters. */
  readonly message: string;
  /** The generation that this describes; absent means the present one. `Held` names the generation in force. */
  readonly generation?: number;
}

/** The conditions of a resource. `Ready` counts only when the other three are True, or when it says that a deletion waits. */
export type Verdicts = Readonly<Record<ConditionType, Verdict>> & {
  /** A further condition that is present only while older pods run in another Vpc than the one that selects them. It does not affect `Ready`. */
  readonly PodsElsewhere?: Verdict;
  /** A further condition of a NetworkConfig with `mirroring.nodeMirror`. It does not affect `Ready`. */
  readonly NodesMirrored?: Verdict;
};

/** What conditions depend on besides the verdicts. */
export interface ConditionContext {
  /** `metadata.generation` of the object that was looked at. */
  readonly generation: number;
  /** The conditions that the object has now. */
  readonly previous: readonly Condition[];
  readonly now: Date;
  /** Report a new problem as Reconciling during the grace period. The caller must build the conditions again when that period ends. */
  readonly delaysStalled?: boolean;
}

/** The longest message that the schema allows. */
const messageLimit = 1024;

/**
 * Builds the conditions of a resource: Accepted, ResolvedRefs, Programmed, Ready, and while Ready is not True either Reconciling
 * (it resolves by itself) or Stalled (a person must act).
 *
 * Ready repeats reason and message of the first of the others that is not True, so that the REASON column is always the cause. Only a deletion that
 * waits goes before these, because no correction of the object would make it Ready again.
 * `lastTransitionTime` moves only when `status` does, or when a grace period starts.
 */
export function buildConditions(verdicts: Verdicts, context: ConditionContext): readonly Condition[] {
  const cause = [verdicts.Accepted, verdicts.ResolvedRefs, verdicts.Programmed].find(({ status }) => status !== 'True');
  const ready = verdicts.Ready.reason === 'InUse' ? verdicts.Ready : (cause ?? verdicts.Ready);
  const built = conditionTypes.map((type) => condition(type, type === 'Ready' ? ready : verdicts[type], context));
  if (verdicts.PodsElsewhere) built.push(condition('PodsElsewhere', verdicts.PodsElsewhere, context));
  if (verdicts.NodesMirrored) built.push(condition('NodesMirrored', verdicts.NodesMirrored, context));
  if (ready.status === 'True') return built;
  return [...built, progressCondition({ ...ready, status: 'True' }, context)];
}

/** Reconciling or Stalled. The time of Reconciling stores the start of the grace period, so a restart of the controller does not prolong it. */
function progressCondition(problem: Verdict, context: ConditionContext): Condition {
  if (!isEndedByPerson(problem.reason)) return condition('Reconciling', problem, context);
  const stalled = condition('Stalled', problem, context);
  if (!context.delaysStalled || hasTrait(problem.reason, 'stallsAtOnce')) return stalled;
  // An edit starts a new grace period.
  const previous = context.previous.filter(
    ({ observedGeneration }) => observedGeneration === stalled.observedGeneration,
  );
  if (findCondition(previous, 'Stalled')) return stalled;
  const end = stallsAt(previous);
  if (end === undefined) return condition('Reconciling', problem, { ...context, previous: [] });
  return context.now.getTime() < end ? condition('Reconciling', problem, context) : stalled;
}

/** Whether two lists are equal except for their times: then there is nothing to write. */
export function sameConditions(left: readonly Condition[], right: readonly Condition[]): boolean {
  return (
    left.length === right.length &&
    left.every((condition) => {
      const other = findCondition(right, condition.type);
      return (
        other !== undefined &&
        other.status === condition.status &&
        other.reason === condition.reason &&
        other.message === condition.message &&
        other.observedGeneration === condition.observedGeneration
      );
    })
  );
}

/** The condition of a type, if the list has one. */
export function findCondition(conditions: readonly Condition[] | undefined, type: string): Condition | undefined {
  return conditions?.find((condition) => condition.type === type);
}

/** Whether a condition Ready says that the object has ended as planned. Earlier releases wrote it as False. */
export const hasEndedAsPlanned = (ready: Condition | undefined): boolean => ready?.reason === 'Expired';

/** Whether the condition is True for the present generation of the object; a True of an older one does not count. */
export function isConditionTrue(
  object: {
    readonly metadata: { readonly generation: number };
    readonly status?: { readonly conditions?: readonly Condition[] };
  },
  type: ConditionType,
): boolean {
  const condition = findCondition(object.status?.conditions, type);
  return condition?.status === 'True' && condition.observedGeneration === object.metadata.generation;
}

function condition(type: string, verdict: Verdict, { generation, previous, now }: ConditionContext): Condition {
  const before = findCondition(previous, type);
  const { status, reason, message } = verdict;
  return {
    type,
    status,
    observedGeneration: verdict.generation ?? generation,
    lastTransitionTime: before?.status === status ? before.lastTransitionTime : timestamp(now),
    reason,
    message: message.length <= messageLimit ? message : `${message.slice(0, messageLimit - 1)}…`,
  };
}

/** RFC 3339 in whole seconds, as metav1 `Time` is stored. */
export function timestamp(time: Date): string {
  return `${time.toISOString().slice(0, 19)}Z`;
}
