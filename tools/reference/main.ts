/** Part of `make generate`: writes the generated pages of docs/reference, and a table of SECURITY.md. With `--check` it writes nothing, and fails if one is stale. */
import { readFile, writeFile } from 'node:fs/promises';
import { cdk8sPage } from './cdk8s.ts';
import { commandsPage } from './commands.ts';
import { compatibilityPage } from './compatibility.ts';
import { helmValuesPage } from './helm-values.ts';
import { metricsPage } from './metrics.ts';
import { ovnFaultsSection } from './ovn-faults.ts';
import { portsPage } from './ports.ts';

const pages: Readonly<Record<string, readonly string[]>> = {
  cdk8s: cdk8sPage(),
  commands: await commandsPage(),
  compatibility: compatibilityPage(),
  'helm-values': await helmValuesPage(),
  metrics: metricsPage(),
  ports: portsPage(),
};

const fileAt = (path: string): URL => new URL(`../../${path}`, import.meta.url);
const headerOf = (name: string): string =>
  `<!-- Generated from tools/reference/${name}.ts by \`make generate\`: do not edit. -->`;

/** A written page, in which the part from the header to the end mark is generated. */
async function withSection(path: string, name: string, blocks: readonly string[]): Promise<string> {
  const [text, header, end] = [
    await readFile(fileAt(path), 'utf8'),
    headerOf(name),
    '<!-- End of the generated part. -->',
  ];
  const [from, to] = [text.indexOf(header), text.indexOf(end)];
  if (from < 0 || to < from) throw new Error(`${path} needs the lines ${header} and ${end}`);
  return `${text.slice(0, from)}${[header, ...blocks].join('\n\n')}\n\n${text.slice(to)}`;
}

const files = new Map([
  ...Object.entries(pages).map(
    ([name, blocks]) => [`docs/reference/${name}.md`, `${[headerOf(name), ...blocks].join('\n\n')}\n`] as const,
  ),
  ['SECURITY.md', await withSection('SECURITY.md', 'ovn-faults', ovnFaultsSection())],
]);

for (const [path, text] of files) {
  const file = fileAt(path);
  if (text === (await readFile(file, 'utf8').catch(() => undefined))) continue;
  if (process.argv.includes('--check')) {
    console.error(`${path} is stale: run make generate and commit the result`);
    process.exitCode = 1;
  } else {
    await writeFile(file, text);
    console.log(`wrote ${path}`);
  }
}
