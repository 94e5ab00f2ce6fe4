/** Part of `make generate`: writes the generated pages of docs/reference. With `--check` it writes nothing, and fails if one is stale. */
import { readFile, writeFile } from 'node:fs/promises';
import { cdk8sPage } from './cdk8s.ts';
import { commandsPage } from './commands.ts';
import { compatibilityPage } from './compatibility.ts';
import { helmValuesPage } from './helm-values.ts';
import { metricsPage } from './metrics.ts';
import { portsPage } from './ports.ts';

const pages: Readonly<Record<string, readonly string[]>> = {
  cdk8s: cdk8sPage(),
  commands: await commandsPage(),
  compatibility: compatibilityPage(),
  'helm-values': await helmValuesPage(),
  metrics: metricsPage(),
  ports: portsPage(),
};

for (const [name, blocks] of Object.entries(pages)) {
  const path = `docs/reference/${name}.md`;
  const file = new URL(`../../${path}`, import.meta.url);
  const header = `<!-- Generated from tools/reference/${name}.ts by \`make generate\`: do not edit. -->`;
  const text = `${[header, ...blocks].join('\n\n')}\n`;
  if (text === (await readFile(file, 'utf8').catch(() => undefined))) continue;
  if (process.argv.includes('--check')) {
    console.error(`${path} is stale: run make generate and commit the result`);
    process.exitCode = 1;
  } else {
    await writeFile(file, text);
    console.log(`wrote ${path}`);
  }
}
