/** Checks a whole cdk8s App at synthesis, with the code of `subnetes lint` and with checks that need to know all workloads. */
import { Construct, type IConstruct } from 'constructs';
import { stopWarningOfEqualNames } from '../constructs/equal-names.ts';
import { validateOnce, warn } from '../constructs/synthesis.ts';
import { getOrCreate } from '../store/get-or-create.ts';
import { type AppFinding, modelOf } from './app-model.ts';
import { dnsFindings } from './dns-findings.ts';
import { egressFindings } from './egress-findings.ts';
import { equalNameFindings, lintFindings } from './lint-findings.ts';
import { checkOptions, listOf } from './options.ts';
import { ruleFindings } from './rule-findings.ts';
import { settingsOf } from './settings.ts';
import { workloadFindings } from './workload-findings.ts';

/** The options of {@link enableChecks}. If you call the function several times, the lists from all calls are combined. */
export interface CheckOptions {
  /** Objects that the cluster has and the App only refers to, as `Kind/name` or `Kind/namespace/name`. */
  readonly existing?: readonly string[];
  /** Paths of YAML or JSON files with objects that the cluster has, such as a VpcClass. The App is checked together with them. */
  readonly existingManifests?: readonly string[];
  /** Whether warnings fail the synthesis too. A later release may add warnings. Default: false. */
  readonly strict?: boolean;
}

/**
 * Makes each synthesis check all charts of the App together. Errors fail the synthesis, and warnings go to the standard error. Call this
 * function before `app.synth()`, with the App or any of its constructs. `Network` and `ClaimedNetwork` call it automatically.
 */
export function enableChecks(scope: IConstruct, options: CheckOptions = {}): void {
  if (!Construct.isConstruct(scope)) throw new Error('enableChecks takes the App, or one of its constructs.');
  checkOptions('enableChecks', options, ['existing', 'existingManifests', 'strict']);
  const settings = settingsOf(scope);
  for (const id of listOf(options.existing)) {
    if (!/^[A-Z]\w*(\/[^/\s]+){1,2}$/.test(id))
      throw new Error(`enableChecks: write "${id}" as Kind/name or Kind/namespace/name, for example Vpc/shared.`);
    settings.existing.add(id);
  }
  for (const file of listOf(options.existingManifests)) settings.manifests.add(file);
  settings.isStrict = options.strict ?? settings.isStrict;
  if (settings.isEnabled) return;
  settings.isEnabled = true;
  const app = scope.node.root;
  stopWarningOfEqualNames(app);
  validateOnce(app, () => report(app));
}

/**
 * Suppresses the errors and warnings of `enableChecks` that have a given code, such as `NoMatchingPods`, in a construct and its
 * children. Each message ends with its code.
 */
export function ignoreFinding(scope: IConstruct, code: string): void {
  if (!Construct.isConstruct(scope) || typeof code !== 'string')
    throw new Error("ignoreFinding takes a construct and a code, for example ignoreFinding(db, 'NoMatchingPods').");
  getOrCreate(settingsOf(scope).ignored, scope, () => new Set()).add(code);
}

/** Prints the warnings, and returns the errors as one text for cdk8s. */
function report(app: IConstruct): string[] {
  const errors = new Set<string>();
  for (const { construct, severity, code, message } of findingsOf(app)) {
    const text = `${message} (${code})`;
    if (severity === 'error' || settingsOf(app).isStrict) errors.add(`[${construct.node.path}] ${text}`);
    else warn(construct, text);
  }
  return errors.size === 0 ? [] : [['The checks of Subnetes failed:', ...errors].join('\n  ')];
}

/** Stops after the first stage with an error, because the findings of later stages would mostly be its consequences. */
function findingsOf(app: IConstruct): readonly AppFinding[] {
  const { existing, ignored } = settingsOf(app);
  const found: AppFinding[] = [];
  const passes = (findings: readonly AppFinding[]): boolean => {
    for (const finding of findings) {
      const isIgnored = finding.construct.node.scopes.some((scope) => ignored.get(scope)?.has(finding.code));
      if (!isIgnored && finding.severity !== 'note') found.push(finding);
    }
    return found.every(({ severity }) => severity !== 'error');
  };
  const model = modelOf(app);
  if (!passes(equalNameFindings(model))) return found;
  const { findings, simulation } = lintFindings(model, existing);
  if (!passes(findings) || model.refused.some(({ construct }) => construct?.node.validate().length)) return found;
  passes([
    ...workloadFindings(model, simulation),
    ...ruleFindings(model, simulation),
    ...egressFindings(model, simulation),
    ...dnsFindings(model),
  ]);
  return found;
}
