/** The reference of the chart's values: a section for each key of values.yaml, with its comment and its defaults. */
import { readFile } from 'node:fs/promises';
import { parse } from 'yaml';
import { fenced } from './markdown.ts';

export async function helmValuesPage(): Promise<readonly string[]> {
  const text = await readFile(new URL('../../charts/subnetes/values.yaml', import.meta.url), 'utf8');
  const blocks = text.replace(/^# Generated .*\n/, '').split('\n\n');
  return [
    '# Helm values',
    'This page lists the default values of [the Helm chart](../install/install.md#helm-kustomize-plain-yaml). `subnetes install -f` takes the same values. ' +
      'The value `networkConfig` has the same fields as the spec of [the NetworkConfig resource](../../crds/reference/network-config.md).',
    ...blocks.flatMap((block) => [`## ${Object.keys(parse(block)).join(', ')}`, fenced('yaml', block)]),
  ];
}
