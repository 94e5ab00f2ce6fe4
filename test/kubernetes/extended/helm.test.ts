// Helm on a cluster whose nodes have no network yet: an installation that waits for its pods ends, and an upgrade adopts the NetworkConfig.
import assert from 'node:assert/strict';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { run } from '../../../tools/command.ts';
import { GoBuildError } from '../../../tools/go-build.ts';
import { helmBinary } from '../../../tools/helm/build.ts';
import { bundledImages, ovnSettings } from '../../support/bed/bundled.ts';
import { Cluster } from '../../support/bed/cluster.ts';
import { removePlugins } from '../../support/bed/installed.ts';
import { isUnavailable } from '../../support/bed/real-cluster.ts';
import { runSubnetes } from '../../support/bed/subnetes.ts';
import { assertReaches } from '../../support/packets/traffic.ts';

const chart = fileURLToPath(new URL('../../../charts/subnetes', import.meta.url));

describe('the Helm chart on a cluster of one node', function () {
  this.timeout(420_000);
  let cluster: Cluster;
  let program: string;

  before(async function () {
    this.timeout(1_200_000);
    try {
      program = await helmBinary();
      cluster = await Cluster.bare({ nodes: 1, kubelets: true, openVSwitch: false, preloaded: bundledImages });
    } catch (error) {
      if (process.env.CI || !(error instanceof GoBuildError || isUnavailable(error))) throw error;
      console.log(`      ${error.message}`);
      this.skip();
    }
    await removePlugins(cluster.bed);
    // The bed makes them for programs that run beside the cluster, and Helm refuses objects that are not its own.
    await cluster.kubectl('delete', '-n', 'subnetes-system', 'serviceaccount/controller', 'serviceaccount/agent');
  });
  after(() => cluster?.down());

  async function release(
    verb: 'install' | 'upgrade',
    networkConfig: object,
    ...flags: readonly string[]
  ): Promise<void> {
    const { bed } = cluster;
    const { hostname: host, port } = new URL(bed.kube.underlayUrl);
    const file = join(bed.directory, 'values.json');
    await writeFile(
      file,
      JSON.stringify({
        apiServer: { host, port },
        ovn: ovnSettings(bed, 1),
        controller: { replicas: 1 },
        networkConfig,
      }),
    );
    const place = ['--namespace', 'subnetes-system', '--kubeconfig', bed.kube.kubeconfig];
    await run(
      program,
      [verb, 'net', chart, '--values', file, '--wait', '--wait-for-jobs', '--timeout', '6m', ...place, ...flags],
      {
        env: { HOME: bed.directory },
        timeout: 400_000,
      },
    );
  }

  const config = (path: string) => cluster.kubectl('get', 'networkconfig/default', '-o', `jsonpath={${path}}`);

  it('is installed with --wait, after which pods reach each other', async () => {
    await release('install', { quarantineSeconds: 7 }, '--create-namespace');
    assert.equal(await config('.spec.quarantineSeconds'), '7');
    await cluster.kubectl('wait', '--for=condition=Ready', '--timeout=120s', 'node/n1');
    const [a, b] = await Promise.all([cluster.runPod('a', { node: 'n1' }), cluster.runPod('b', { node: 'n1' })]);
    for (const address of b.addresses) await assertReaches(a.from, address);
  });

  it('changes the same NetworkConfig in an upgrade', async () => {
    const uid = await config('.metadata.uid');
    await release('upgrade', { quarantineSeconds: 8 });
    assert.deepEqual([await config('.metadata.uid'), await config('.spec.quarantineSeconds')], [uid, '8']);
  });

  it('is left alone by "subnetes install", and removed from the node by "subnetes uninstall"', async () => {
    const { kube, nodes } = cluster.bed;
    const refused = await runSubnetes(kube.kubeconfig, ['install']);
    assert.equal(refused.code, 1);
    assert.match(refused.stderr, /the Helm release net owns this installation/);
    for (const name of ['a', 'b']) await cluster.deletePod(name);
    const { code, stderr } = await runSubnetes(kube.kubeconfig, ['uninstall', '--yes']);
    assert.equal(code, 0, stderr);
    assert.equal((await nodes[0]!.machine!.exec('sh', ['-c', 'ls -A /var/lib/subnetes 2>/dev/null; true'])).stdout, '');
  });
});
