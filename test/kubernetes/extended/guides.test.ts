// Follows the guides on the demo, with the manifests and commands of their pages. docs/contribute/writing.md has the conventions.
// DEMO=1 uses the demo that this shell's KUBECONFIG and PATH name. The guides undo their steps, also a rate limit, the FlowExport and the BGPPeer of the examples.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { mkdir, mkdtemp, rm, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseAllDocuments } from 'yaml';
import { CommandError, run, searchPath } from '../../../tools/command.ts';
import { helmBinary } from '../../../tools/helm/build.ts';
import { buildPackage } from '../../../tools/package.ts';
import { patient } from '../../../tools/patience.ts';
import { Bed } from '../../support/bed/bed.ts';

const repository = fileURLToPath(new URL('../../../', import.meta.url));

/** What some commands of each page must print, by their first words. Later guides build on earlier ones. */
const guides: Readonly<Record<string, Readonly<Record<string, RegExp>>>> = {
  'start/first-tenant': {
    'kubectl get ips': /10\.20\.0\.\d+/,
    'kubectl exec': /^web$/,
    'subnetes trace books/client books/web 22': /NetworkPolicy books\/web/,
  },
  'guides/vpcs': { 'subnetes why': /team-web/ },
  'guides/fixed-addresses': { 'kubectl -n team get ips': /10\.30\.0\.10 .* PortUp/ },
  'guides/gateways': { 'kubectl get vgw': / n\d /, 'subnetes trace': /Gateway edge/ },
  'guides/egress': { 'kubectl get vout': /192\.0\.2\.172/ },
  'guides/floating-ips': {},
  'guides/load-balancers': {},
  'guides/rate-limits': {
    'kubectl -n studio get vqos': /render +500 +20M +10M +8 +[1-9] +True +InForce/,
    'kubectl -n studio exec render-0': / (\d|1[0-4])\.\d+ Mbits\/sec +receiver/,
  },
  'guides/traffic-mirroring': {},
  'guides/cdk8s': {},
  'guides/creation-order': { 'kubectl -n outlet exec': /^db-0$/ },
  'guides/through-the-nodes': {},
  'guides/private-vpcs': {},
  'guides/self-service': {},
  'guides/interfaces': {},
  'guides/services': {},
  'guides/network-policies': {},
  'guides/security-groups': {},
  'guides/domain-names': {},
  'guides/policies-from-traffic': {},
  'guides/tenants': {},
  'guides/peerings': {},
  'guides/physical-networks': {},
  'guides/unmanaged-subnets': {},
  'guides/virtual-ips': {},
  'guides/flow-export': {},
  'guides/bgp': { 'subnetes why': /198\.19\.3\./ },
  'guides/routed-gateways': {},
};

/** One shell command: a line with its continuation lines or its here-document. */
const commands = /.*<<'?(\w+)'?.*\n[\s\S]*?\n\1$|(?:.*\\\n)*.+/gm;

interface Block {
  readonly language: string;
  readonly text: string;
}

/** The code blocks of a page before its heading Undo, and those under it. */
function partsOf(page: string): Readonly<Record<'steps' | 'undo', readonly Block[]>> {
  const [steps = '', rest] = readFileSync(join(repository, `docs/${page}.md`), 'utf8').split(/^##+ Undo$/m);
  const blocksIn = (markdown: string): readonly Block[] =>
    [...markdown.matchAll(/(<!-- not on the demo -->\n+)?^( *)```(\w*)\n(.*?)^ *```$/gms)]
      .filter(([, skipped]) => !skipped)
      .map(([, , indent, language = '', text = '']) => ({
        language,
        text: text.replaceAll(new RegExp(`^${indent}`, 'gm'), ''),
      }));
  const undo = blocksIn(rest?.split(/^## /m)[0] ?? '');
  return { steps: blocksIn(steps), undo };
}

describe('the guides, on the demo', function () {
  this.timeout(patient(660_000));
  const label = `guides-${process.pid}`;
  const env: Record<string, string> = { npm_config_offline: 'true' };
  let cwd: string;

  const kubectl = (args: readonly string[], input = ''): Promise<unknown> =>
    run('kubectl', args, { env, input, timeout: 150_000 });

  before(async () => {
    cwd = await mkdtemp(join(tmpdir(), 'subnetes-guides-'));
    // This is the project of the guide to cdk8s after its "npm install", which test/integration/package runs.
    await buildPackage();
    await mkdir(join(cwd, 'node_modules/.bin'), { recursive: true });
    for (const name of ['cdk8s', 'cdk8s-plus-33', 'constructs', '.bin/tsx'])
      await symlink(join(repository, 'node_modules', name), join(cwd, 'node_modules', name));
    const cli = join(cwd, 'cli');
    await run(
      'npm',
      ['install', '--prefix', cli, '--prefer-offline', '--ignore-scripts', '--no-audit', 'cdk8s-cli@2.207.60'],
      { timeout: 300_000 },
    );
    await symlink(join(cli, 'node_modules/.bin/cdk8s'), join(cwd, 'node_modules/.bin/cdk8s'));
    await symlink(repository, join(cwd, 'node_modules/subnetes'));
    await symlink(join(repository, 'dist/cli/subnetes.js'), join(cwd, 'node_modules/.bin/subnetes'));
    await symlink(join(repository, 'examples'), join(cwd, 'examples'));
    await writeFile(join(cwd, 'variables'), '');
    env.PATH = `${searchPath}:${dirname(await helmBinary())}`;
    if (process.env.DEMO === '1') return;
    const options = { cwd: repository, env: { DEMO_LABEL: label, DEMO_LOG: join(cwd, 'demo.log') }, timeout: 600_000 };
    const { stdout } = await run(process.execPath, ['--import', 'tsx', 'examples/demo.ts'], options);
    const [, kubeconfig, folder] = /export KUBECONFIG=(\S+) PATH=(\S+):\$PATH/.exec(stdout) ?? assert.fail(stdout);
    Object.assign(env, { KUBECONFIG: kubeconfig, PATH: `${folder}:${env.PATH}` });
  });

  after(async () => {
    await Bed.sweep({ label });
    await rm(cwd, { recursive: true });
  });

  /** A line must succeed, unless its comment says "exits with N". It must print what its comment quotes after "prints". */
  async function type(line: string): Promise<string> {
    // The file carries the shell's variables from one command to the next.
    const script = `set -a; . ./variables; trap 'export -p > ${cwd}/variables' EXIT\n${line}`;
    const { exitCode, stdout, stderr } = await run('bash', ['-c', script], { cwd, env, timeout: 150_000 }).then(
      (output) => ({ ...output, exitCode: 0 }),
      (error: unknown) => (error instanceof CommandError ? error : Promise.reject(error)),
    );
    assert.equal(exitCode, Number(/#.*exits with (\d+)/.exec(line)?.[1] ?? 0), `${line}\n${stdout}${stderr}`);
    const promised = /#.*prints "([^"]*)"/.exec(line)?.[1] ?? '';
    assert.ok(`${stdout}${stderr}`.includes(promised), `${line}\n${stdout}${stderr}`);
    return stdout;
  }

  /** A reader takes a moment before the next step. The test waits until the objects are Ready instead. */
  async function apply(manifest: string): Promise<void> {
    await kubectl(['apply', '-f', '-'], manifest);
    const own = parseAllDocuments(manifest).filter(
      (each) => each.get('kind') === 'Pod' || String(each.get('apiVersion')).startsWith('subnetes.io/'),
    );
    if (own.length === 0) return;
    await kubectl(
      ['wait', '--for=condition=Ready', '--timeout=2m', '-f', '-'],
      own.map((each) => JSON.stringify(each)).join('\n'),
    );
  }

  /** Returns the output of each command. */
  async function follow(blocks: readonly Block[]): Promise<ReadonlyMap<string, string>> {
    const outputs = new Map<string, string>();
    for (const { language, text } of blocks) {
      const file = /^(?:#|\/\/) ([\w.-]+\.(?:yaml|mts))\n/.exec(text)?.[1];
      if (file !== undefined) await writeFile(join(cwd, file), text);
      else if (language === 'yaml') await apply(text);
      else if (language === 'sh' || language === 'console')
        for (const line of text.match(language === 'sh' ? commands : /(?<=^\$ ).+/gm) ?? [])
          outputs.set(line, await type(line));
    }
    return outputs;
  }

  it('start/tour works as it is written', async () => {
    const output = [...(await follow(partsOf('start/tour').steps)).values()].join('\n');
    for (const answer of [/^red-web-\d$/m, /^blue-web-\d$/m, /^bank-vault-0$/m, /not Ready: Overlap/])
      assert.match(output, answer);
  });

  for (const [page, expected] of Object.entries(guides))
    it(`${page} works as it is written`, async () => {
      const outputs = [...(await follow(partsOf(page).steps))];
      for (const [start, pattern] of Object.entries(expected))
        assert.match(outputs.find(([line]) => line.startsWith(start))?.[1] ?? `the page has no ${start}`, pattern);
    });

  for (const page of Object.keys(guides).reverse())
    it(`${page} is undone`, async () => {
      assert.match([...(await follow(partsOf(page).undo)).values()].join(''), / deleted/);
    });
});
