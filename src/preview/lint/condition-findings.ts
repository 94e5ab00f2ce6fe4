/** The mistakes that the controller would report in conditions, each at the field that causes it. */
import type { Condition } from '../../api/index.ts';
import { mostWrong, nearest } from '../../api/nearest.ts';
import { hasTrait, isEndedByPerson } from '../../api/reason-lookup.ts';
import { nameOf, ownKind } from '../../manifests/complete.ts';
import type { ManifestDocument, ManifestObject } from '../../manifests/documents.ts';
import { subnetsOfVpc } from '../../model/indexes.ts';
import type { ObjectId } from '../../model/verdict.ts';
import { servingNamespace } from '../../topology/subnets/subnet-selection.ts';
import type { Simulation } from '../simulation.ts';
import { unknownSurroundings } from '../surroundings.ts';
import type { LintFinding } from './field-findings.ts';

/** What is known of all files together. */
export interface LintContext {
  readonly simulation: Simulation;
  /** The objects of the files that the API server would accept. */
  readonly present: readonly ManifestObject[];
  /** The ids of the objects that were assumed. The cluster's own may differ, so a conflict with one is not certain. */
  readonly assumed: ReadonlySet<string>;
  /** The names of the objects that the API server would refuse. That others miss them is no mistake of its own. */
  readonly unsound: ReadonlySet<string>;
}

/** A finding, and the id of the object that it refers to. */
type ConditionFinding = LintFinding & { readonly refersTo: string | undefined };

/** The first condition of an object that only a person can end, or by which it has no effect. */
export function conditionFindings(
  { simulation, present, assumed, unsound }: LintContext,
  { object, place }: ManifestDocument,
): readonly ConditionFinding[] {
  const id = nameOf(object);
  const conditions = (simulation.objects.get(id)?.status?.conditions ?? []) as readonly Condition[];
  const condition = conditions.find(({ type, status, reason }) =>
    type === 'Ready' ? isWithoutEffect(reason, object) : status === 'False' && isEndedByPerson(reason),
  );
  if (!condition || ownKind(object) === undefined) return [];
  const { reason: code } = condition;
  const { refs = [], value } = simulation.findings.get(id)?.[condition.type] ?? {};
  const [refersTo] = refs;
  const missing = code === 'RefNotFound' ? refersTo : undefined;
  if (missing && (unsound.has(nameIn(missing)) || unknownSurroundings.has(missing))) return [];
  // A Service without endpoints is in the Vpc whose Subnets serve its namespace, and other files may have these Subnets.
  const namespace = code === 'ServiceOutOfReach' ? value : undefined;
  const isUnplaced = namespace !== undefined && simulation.world.derive(servingNamespace, namespace).length === 0;
  const hasSubnets = simulation.world.count(subnetsOfVpc, object.metadata.name) > 0;
  if (isUnplaced && !(hasSubnets && present.some((each) => nameOf(each) === `Namespace/${namespace}`))) return [];
  const isDoubtful =
    isUnplaced ||
    (code === 'NextHopUnreachable' && !hasSubnets) ||
    hasTrait(code, 'mayBeElsewhere') ||
    hasTrait(code, 'withoutEffect') ||
    refs.some((ref) => assumed.has(ref));
  const meant = missing && meantObject(missing, present);
  const message = meant === undefined ? condition.message : `${condition.message} These files have ${meant}.`;
  const field = fieldWith(object, [value, ...refs.map(nameIn)]);
  return [{ severity: isDoubtful ? 'warning' : 'error', code, object: id, message, place: place(field), refersTo }];
}

/** Leaves out the objects whose only mistake is a reference to an object that has a finding itself. */
export function firstCauses(findings: readonly ConditionFinding[]): readonly LintFinding[] {
  const told = new Set(findings.map(({ object }) => object));
  return findings
    .filter(({ code, refersTo }) => code !== 'RefNotAccepted' || !told.has(refersTo))
    .map(({ refersTo: _, ...finding }) => finding);
}

/** Without `cidrs`, the Subnets to reach may be in the cluster. */
const isWithoutEffect = (reason: string, { spec }: ManifestObject): boolean =>
  hasTrait(reason, 'withoutEffect') && (reason !== 'NothingToReach' || Boolean(spec?.cidrs ?? spec?.peerCidrs));

const nameIn = (id: ObjectId): string => id.slice(id.lastIndexOf('/') + 1);

/** An object of the missing one's kind whose name is nearly the same, or the same in another namespace. */
function meantObject(missing: ObjectId, present: readonly ManifestObject[]): string | undefined {
  const name = nameIn(missing);
  const candidates = present.filter((each) => ownKind(each) !== undefined && missing.startsWith(`${each.kind}/`));
  const names = candidates.map(({ metadata }) => metadata.name);
  const found = candidates[names.indexOf(nearest(name, names, mostWrong(name)) ?? '')];
  return found && nameOf(found);
}

/** The first field of the spec that has the first of these texts; empty if it has none of them. */
function fieldWith({ spec }: ManifestObject, texts: readonly (string | undefined)[]): string {
  const fields = [...textFields(spec, 'spec')];
  const [first] = texts.flatMap((wanted) => fields.find(({ text }) => text === wanted) ?? []);
  return first?.field ?? '';
}

function* textFields(value: unknown, field: string): Iterable<{ readonly field: string; readonly text: string }> {
  if (typeof value === 'string') yield { field, text: value };
  if (typeof value !== 'object' || value === null) return;
  for (const [key, each] of Object.entries(value))
    yield* textFields(each, Array.isArray(value) ? `${field}[${key}]` : `${field}.${key}`);
}
