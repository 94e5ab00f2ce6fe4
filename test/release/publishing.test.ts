// Pushes and signs a release with the workflow's scripts. The registry runs in a network namespace that has only loopback, so a key
// replaces Sigstore's services.
import assert from 'node:assert/strict';
import { appendFile, copyFile, writeFile } from 'node:fs/promises';
import { dirname, join, resolve } from 'node:path';
import { run, searchPath } from '../../tools/command.ts';
import { fetchedOnce } from '../../tools/download.ts';
import { helmBinary } from '../../tools/helm/build.ts';
import { condaFolder, condaForge } from '../../tools/lock/conda.ts';
import { installPackages } from '../../tools/packages.ts';
import { BedLedger } from '../support/bed/bed-ledger.ts';
import { Daemon } from '../support/bed/processes.ts';
import { release, version } from './support/files.ts';

const registry = 'localhost:5000/net';
const script = (name: string) => resolve('tools/release', name);

describe('a published release', function () {
  this.timeout(900_000);
  let ledger: BedLedger;
  let call: (command: readonly string[], input?: string) => Promise<string>;
  const verify = (verb: string, ...args: readonly string[]) =>
    call(['cosign', verb, '--key', 'cosign.pub', '--insecure-ignore-tlog', ...args]);

  before(async () => {
    await installPackages(console.log, ['skopeo', 'docker-registry']);
    const cosign = await fetchedOnce('cosign', condaFolder('cosign'), condaForge('cosign', ['cosign']), console.log);
    const PATH = [dirname(await helmBinary()), cosign ?? [], searchPath].flat().join(':');
    ledger = BedLedger.create();
    const { directory: cwd, prefix: netns } = ledger;
    const options = { cwd, netns, env: { PATH, HOME: cwd, COSIGN_PASSWORD: '' }, timeout: 600_000 };
    call = async ([program, ...args], input = '') => (await run(program!, args, { ...options, input })).stdout;
    ledger.recordNetns(netns);
    await run('ip', ['netns', 'add', netns]);
    await call(['ip', 'link', 'set', 'lo', 'up']);
    const storage = { filesystem: { rootdirectory: join(cwd, 'registry') } };
    await writeFile(join(cwd, 'registry.json'), JSON.stringify({ version: '0.1', storage, http: { addr: ':5000' } }));
    const command = ['docker-registry', 'serve', 'registry.json'];
    const ready = { kind: 'line', pattern: /listening on/ } as const;
    await Daemon.start({ name: 'registry', command, manifest: ledger, cwd, netns, ready });

    const pushed = await call(['sh', script('push.sh'), release, registry]);
    await call(['cosign', 'generate-key-pair']);
    await copyFile(join(release, 'SHA256SUMS'), join(cwd, 'SHA256SUMS'));
    const offline = ['--key', 'cosign.key', '--use-signing-config=false', '--tlog-upload=false'];
    await call(['sh', script('sign.sh'), cwd, ...offline], pushed);
  });

  after(() => ledger?.remove());

  const images = ['subnetes', 'subnetes-ovn', 'subnetes-bgp', 'subnetes-dpdk'].map((name) => `${name}:${version}`);
  for (const image of [...images, `subnetes-ovn:${version}-26.03`])
    it(`has ${image} for both architectures, with a signature`, async () => {
      const index = await call(['skopeo', 'inspect', '--raw', '--tls-verify=false', `docker://${registry}/${image}`]);
      assert.deepEqual(index.match(/(?<="architecture":")\w+/g), ['amd64', 'arm64']);
      await verify('verify', `${registry}/${image}`);
    });

  it('has the chart, with a signature', async () => {
    const chart = `${registry}/charts/subnetes`;
    assert.match(await call(['helm', 'show', 'chart', '--plain-http', `oci://${chart}:${version}`]), /name: subnetes/);
    await verify('verify', `${chart}:${version}`);
  });

  it('has signed checksums, which nobody can change', async () => {
    const check = () => verify('verify-blob', '--bundle', 'SHA256SUMS.sigstore.json', 'SHA256SUMS');
    await check();
    await appendFile(join(ledger.directory, 'SHA256SUMS'), '\n');
    await assert.rejects(check(), /signature/);
  });
});
