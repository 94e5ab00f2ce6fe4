/** The `resources` of containers in the Helm chart. Templates repeat the defaults, because `helm upgrade --reuse-values` does not read the new values.yaml. */
import { dpdkDefaults } from './ovn-dpdk.ts';
import { otherRequests, ovnRequests } from './requests.ts';
import type { ContainerResources } from './settings.ts';

/** Resources whose YAML {@link withResources} replaces. @param name a key of `ovnRequests` or `otherRequests` */
export const resourcesPlaceholder = (name: string): ContainerResources => ({ limits: { placeholder: name } });

const pageSize = `((.Values.dpdk).hugePageSize | default "${dpdkDefaults.hugePageSize}")`;
const pageMemory = `(printf "%vGi" ((.Values.dpdk).memoryGiB | default ${dpdkDefaults.memoryGiB}))`;
const hugePages = `(ternary (dict) (dict "limits" (dict (print "hugepages-" ${pageSize}) ${pageMemory})) (eq ${pageSize} "None"))`;

function expressionOf(name: string): string {
  const defaults: Readonly<Record<string, { readonly cpu: string; readonly memory: string }>> = {
    ...ovnRequests,
    ...otherRequests,
  };
  const { cpu, memory } = defaults[name]!;
  const value =
    name in ovnRequests
      ? `(.Values.ovn.resources | default dict).${name}`
      : `(.Values.${name} | default dict).resources`;
  const parts = [`(dict "requests" (dict "cpu" "${cpu}" "memory" "${memory}"))`, `(${value} | default dict)`];
  return ['mergeOverwrite', ...parts, ...(name === 'dpdk' ? [hugePages] : [])].join(' ');
}

/** Replaces the placeholders in a template. */
export const withResources = (template: string): string =>
  template.replace(
    /^( +)limits:\n +placeholder: (\w+)(?:\n\1.*)+/gm,
    (_, indent: string, name: string) => `{{- ${expressionOf(name)} | toYaml | nindent ${indent.length} }}`,
  );
