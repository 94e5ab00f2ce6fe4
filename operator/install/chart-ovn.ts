/** The parts of the Helm chart that compute the image, the tolerations and the resources of the bundled OVN. */
import { systemNamespace } from '../../src/api/group.ts';
import { databaseLabel } from '../ovn/databases/plan.ts';
import { resourcesPlaceholder } from './chart-resources.ts';
import { systemTaintPrefixes } from './ovn-placement.ts';
import { defaultOvnVersion } from './ovn-versions.ts';
import { ovnPrograms } from './ovn-workloads.ts';
import { ovnRequests } from './requests.ts';

const releaseTag = ':[0-9]+[.][0-9]+[.][0-9]+';
const versionSuffix = '-[0-9]{2}[.][0-9]{2}';

/**
 * Sets `$ovnImage` from the values alone, because Argo CD renders every upgrade as a first installation. Where Helm can ask the cluster, it also
 * refuses values that have lost the installed version.
 */
const image = `{{- $ovnImage := .Values.ovn.image | default (printf "subnetes-ovn:%s" .Chart.AppVersion) }}
{{- if .Values.ovn.version }}
{{- if not (regexMatch "${releaseTag}(${versionSuffix})?$" $ovnImage) }}
{{- fail "ovn.image does not have the tag of a release, so ovn.version cannot choose its variant: leave ovn.version out" }}
{{- end }}
{{- $ovnImage = printf "%s-%v" (regexReplaceAll "${versionSuffix}$" $ovnImage "") .Values.ovn.version | trimSuffix "-${defaultOvnVersion}" }}
{{- end }}
{{- if regexMatch "${releaseTag}(@|$)" $ovnImage }}
{{- with (lookup "apps/v1" "DaemonSet" "${systemNamespace}" "${ovnPrograms.central}").spec }}
{{- with (first .template.spec.containers).image | regexFind "${releaseTag}${versionSuffix}" | splitList "-" | last }}
{{- fail (printf "this cluster has OVN %s, whose databases do not go back to ${defaultOvnVersion}: set ovn.version to %s" . .) }}
{{- end }}
{{- end }}
{{- end }}`;

/**
 * Sets `$ovnTolerations`. Where Helm can ask the cluster, it adds the admin's own taints of the nodes that may hold the databases. Where it can't,
 * values that were written for 0.2.0 go on tolerating every taint: without that, an upgrade by Argo CD could leave both pods Pending.
 */
const tolerations = `{{- $ovnTolerations := .Values.ovn.tolerations | default list }}
{{- range $node := (lookup "v1" "Node" "" "").items }}
{{- $labels := $node.metadata.labels | default dict }}
{{- $isEligible := true }}
{{- range splitList "," ($.Values.ovn.databaseSelector | default "") }}
{{- $key := splitList "=" . | first }}
{{- $isEligible = and $isEligible (hasKey $labels $key) (has . (list $key (printf "%s=%s" $key (get $labels $key)))) }}
{{- end }}
{{- range $.Values.ovn.databaseNodes | default list }}
{{- $isEligible = or $isEligible (eq .name $node.metadata.name) }}
{{- end }}
{{- if or $isEligible (hasKey $labels "${databaseLabel}") }}
{{- range ($node.spec).taints }}
{{- if and (eq .effect "NoSchedule") (not (regexMatch "^(${systemTaintPrefixes.join('|').replaceAll('.', '[.]')})" .key)) }}
{{- $ovnTolerations = append $ovnTolerations (dict "key" .key "operator" "Exists" "effect" "NoSchedule") | uniq }}
{{- end }}
{{- end }}
{{- end }}
{{- else }}
{{- if not (or $ovnTolerations .Values.ovn.version) }}
{{- $ovnTolerations = list (dict "operator" "Exists" "effect" "NoSchedule") }}
{{- end }}
{{- end }}`;

/** The default of the value `ovn.resources`. */
export const defaultResources = Object.fromEntries(
  Object.entries(ovnRequests).map(([name, requests]) => [name, { requests }]),
);

/** The definitions of the variables that the template of the bundled OVN uses. */
export const ovnVariables = [image, tolerations].join('\n');

/** Settings whose YAML {@link withOvnVariables} replaces. */
export const ovnPlaceholders = {
  tolerations: [{ placeholder: 'tolerations' }],
  resources: Object.fromEntries(Object.keys(ovnRequests).map((name) => [name, resourcesPlaceholder(name)])),
  electionTimerSeconds: 0,
} as const;

/** Replaces the placeholders in a template with the variables. */
export const withOvnVariables = (template: string): string =>
  template
    .replace(
      /^( +)- placeholder: tolerations$/gm,
      (_, indent: string) => `{{- with $ovnTolerations }}\n{{- toYaml . | nindent ${indent.length} }}\n{{- end }}`,
    )
    .replace(
      /^( +- name: ELECTION_TIMER_SECONDS\n +value:).*$/gm,
      '{{- with .Values.ovn.electionTimerSeconds }}\n$1 {{ quote . }}\n{{- end }}',
    );
