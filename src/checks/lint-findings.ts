/** Runs `subnetes lint` on an App, and gives each finding to the construct that causes it. */
import type { IConstruct } from 'constructs';
import { equalNameMessage } from '../constructs/equal-names.ts';
import { NetworkResource } from '../constructs/network-resource.ts';
import { groupOf, nameOf, ownKind } from '../manifests/complete.ts';
import { examine, type LintFinding } from '../preview/lint/lint.ts';
import type { Simulation } from '../preview/simulation.ts';
import { equal } from '../store/equal.ts';
import { getOrCreate } from '../store/get-or-create.ts';
import { type AppFinding, type AppModel, documentOf } from './app-model.ts';
import type { AppObject } from './app-objects.ts';
import { externalUse } from './assumed-network.ts';

/** Codes of `lint` that a check of the App replaces. */
const replaced: ReadonlySet<string> = new Set(['Duplicate', 'IdenticalCopy']);

/** @param existing the ids of the objects that may be missing from the App */
export function lintFindings(
  { objects, refused, assumed }: AppModel,
  existing: ReadonlySet<string>,
): { readonly findings: readonly AppFinding[]; readonly simulation: Simulation } {
  const entries: readonly AppObject[] = [...objects, ...refused, ...assumed.map((object) => ({ object }))];
  const documents = entries.map(({ object }, index) => documentOf(object, index));
  const { findings, simulation } = examine([{ documents, unreadable: [], ignored: [], others: 0 }]);
  const constructs = new Map(objects.map(({ object, construct }) => [nameOf(object), construct]));
  const converted = findings.flatMap((finding): readonly AppFinding[] => {
    const { code, place } = finding;
    const own = entries[place.line]?.construct;
    // Each of our constructs reports its invalid fields by itself.
    if (replaced.has(code) || (code === 'InvalidField' && own instanceof NetworkResource)) return [];
    const other = referenceOf(simulation, finding);
    // In a conflict with an object of the cluster, the preview may refuse either of the two.
    const construct: IConstruct | undefined = own ?? (other === undefined ? undefined : constructs.get(other));
    if (!construct) return [];
    const external = own && `Subnet/${externalUse(entries[place.line]!.object)?.subnet}`;
    const isAssumed = code === 'Overlap' && assumed.some((each) => nameOf(each) === external);
    const message = isAssumed
      ? `${finding.object}: the addresses that this App names in ${external} overlap a range of the Vpc or its peers. Give Gateways and floating addresses only addresses of the external network.`
      : `${finding.object}: ${finding.message}`;
    if (code === 'RefNotFound' && other !== undefined) {
      if (existing.has(other)) return [];
      const advice = `If the cluster already has it, call enableChecks(app, { existing: ['${other}'] }).`;
      // People often start the sink pod of a mirror by hand.
      const severity = other.startsWith('Pod/') ? 'warning' : 'error';
      return [{ construct, severity, code, message: `${message}\n    ${advice}` }];
    }
    // Stand-ins permit everything, so a VpcClass or Namespace that refuses a claim is the real one.
    const isRefusedClaim = own?.kind === 'VpcClaim' && (code === 'RefNotPermitted' || code === 'NoClass');
    const hint =
      isRefusedClaim && code === 'RefNotPermitted'
        ? " In a tier, egress: true writes egress: Gateway, and egress: 'nodes' writes egress: Nodes."
        : '';
    return [{ construct, severity: isRefusedClaim ? 'error' : finding.severity, code, message: message + hint }];
  });
  return { findings: converted, simulation };
}

/** The id of the other object that a finding is about. */
const referenceOf = ({ findings }: Simulation, { object = '', code }: LintFinding): string | undefined =>
  Object.values(findings.get(object) ?? {}).find((each) => each?.reason === code)?.refs?.[0];

/** Constructs with one kind and name. Identical copies of another project's kind only get a warning, because they do no harm. */
export function equalNameFindings({ objects, refused }: AppModel): readonly AppFinding[] {
  const first = new Map<string, Required<AppObject>>();
  return [...objects, ...refused].flatMap(({ object, construct }): readonly AppFinding[] => {
    if (!construct) return [];
    const id = nameOf(object);
    const other = getOrCreate(first, `${groupOf(object)} ${id}`, () => ({ object, construct }));
    if (other.construct === construct) return [];
    const isHarmless = ownKind(object) === undefined && equal(object, other.object);
    const advice =
      object.kind === 'Namespace'
        ? 'Remove one. A Network creates its Namespace unless its option namespace is the Namespace construct.'
        : 'Give one of them another name: the option name of a Network, or metadata.name of a plain construct.';
    const message = `${equalNameMessage(id, other.construct.node.path)} ${advice}`;
    return [{ construct, severity: isHarmless ? 'warning' : 'error', code: 'Duplicate', message }];
  });
}
