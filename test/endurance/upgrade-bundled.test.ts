// An installation of commit 08fcdc4 with the bundled OVN is upgraded by "subnetes install", on real nodes.
import assert from 'node:assert/strict';
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { run } from '../../tools/command.ts';
import { bundledImages } from '../bed/bundled.ts';
import { Cluster } from '../bed/cluster.ts';
import { kernelDatapath } from '../bed/datapath.ts';
import { builtRelease } from '../bed/release.ts';
import { runSubnetes } from '../bed/subnetes.ts';
import { assertReaches } from '../packets/traffic.ts';

describe('upgrading the bundled OVN of the last release', function () {
  this.timeout(900_000);
  this.bail(true);
  let cluster: Cluster;
  let address: string;

  before(async () => {
    const dist = join(await builtRelease(2, console.log), 'dist');
    const earlier = ['subnetes', 'subnetes-ovn'].map((name) => async () => ({
      name: `${name}:0.1.0`,
      archive: join(dist, `${name}-image.tar`),
    }));
    cluster = await Cluster.bare({ kubelets: true, openVSwitch: false, preloaded: [...earlier, ...bundledImages] });
    // That release needs the plugin loopback, which stays.
    for (const { binDirectory } of cluster.bed.nodes) await rm(join(binDirectory, 'subnetes'), { force: true });
    const install = ['install', '--datapath', kernelDatapath ? 'kernel' : 'userspace'];
    await run(process.execPath, [join(dist, 'cli/subnetes.js'), ...install], {
      env: { KUBECONFIG: cluster.bed.kube.kubeconfig },
      timeout: 600_000,
    });
    address = (await cluster.runPod('old', { node: 'n2' })).ipv4 ?? assert.fail('the pod has no IPv4 address');
  });
  after(() => cluster?.down());

  it('keeps the pods, and serves new ones', async () => {
    const { code, stderr } = await runSubnetes(cluster.bed.kube.kubeconfig, ['install']);
    assert.equal(code, 0, stderr);
    await assertReaches((await cluster.runPod('new', { node: 'n1' })).from, address);
  });
});
