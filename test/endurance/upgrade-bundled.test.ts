// An installation of commit 08fcdc4 with the bundled OVN is upgraded on real nodes, and then gets an image that does not work.
import assert from 'node:assert/strict';
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { defaultOvnImage } from '../../operator/install/ovn.ts';
import { run } from '../../tools/command.ts';
import { ovnImage } from '../../tools/ovn-image.ts';
import { systemNamespace } from '../bed/bed-kubernetes.ts';
import { bundledImages, inOvn, rolledOut } from '../bed/bundled.ts';
import { Cluster } from '../bed/cluster.ts';
import { kernelDatapath } from '../bed/datapath.ts';
import { builtRelease } from '../bed/release.ts';
import { runSubnetes } from '../bed/subnetes.ts';
import { assertReaches, eventually } from '../packets/traffic.ts';

interface Pod {
  readonly metadata: { readonly uid: string; readonly creationTimestamp: string };
  readonly spec: { readonly containers: readonly { readonly image: string }[] };
  readonly status: { readonly conditions: readonly Readonly<Record<string, string>>[] };
}

describe('upgrading the bundled OVN of the last release', function () {
  this.timeout(900_000);
  this.bail(true);
  let cluster: Cluster;
  let address: string;
  let newest: string;

  const inSystem = (...args: readonly string[]) => cluster.kubectl('-n', systemNamespace, ...args);
  const podsOf = async (program: string): Promise<readonly Pod[]> =>
    JSON.parse(await inSystem('get', 'pods', '-l', `app.kubernetes.io/component=${program}`, '-o', 'json')).items;
  const setImage = (program: string, image: string) => inSystem('set', 'image', `daemonset/${program}`, `*=${image}`);

  /** All pods have the image, those of the databases were created after the others were ready, and a new pod reaches an old one. */
  async function assertUpgradedInOrder(image: string, pod: string): Promise<void> {
    const [central, nodes] = [await podsOf('ovn-central'), await podsOf('ovn-controller')];
    for (const { spec } of [...central, ...nodes]) assert.equal(spec.containers[0]?.image, image);
    for (const { status } of nodes) {
      const ready = status.conditions.find(({ type }) => type === 'Ready')?.lastTransitionTime ?? assert.fail();
      for (const { metadata } of central) assert.ok(ready < metadata.creationTimestamp, `${ready} is too late`);
    }
    await assertReaches((await cluster.runPod(pod, { node: 'n1' })).from, address);
  }

  before(async () => {
    const dist = join(await builtRelease(2, console.log), 'dist');
    const earlier = ['subnetes', 'subnetes-ovn'].map((name) => async () => ({
      name: `${name}:0.1.0`,
      archive: join(dist, `${name}-image.tar`),
    }));
    const next = await ovnImage(console.log, undefined, 'sid');
    newest = next.name;
    const preloaded = [...earlier, ...bundledImages, async () => next];
    cluster = await Cluster.bare({ kubelets: true, openVSwitch: false, preloaded });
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

  it('replaces the nodes before the databases with "subnetes install"', async () => {
    const { code, stderr } = await runSubnetes(cluster.bed.kube.kubeconfig, ['install']);
    assert.equal(code, 0, stderr);
    await assertUpgradedInOrder(defaultOvnImage, 'new');
  });

  it('replaces the authorities, as the upgrade notes advise', async () => {
    const { nodes } = cluster.bed;
    const certificates = () =>
      Promise.all(
        nodes.map(
          async ({ machine }) => (await machine?.exec('cat', ['/var/lib/subnetes/chassis/chassis.pem']))?.stdout,
        ),
      );
    const before = await certificates();
    await inSystem('delete', 'secret', 'ovn-authority', 'ovn-nodes');
    await eventually('all nodes have new certificates', 240, async () =>
      (await certificates()).every((each) => !before.includes(each)),
    );
    await inSystem('rollout', 'restart', 'daemonset/ovn-central');
    await eventually('the databases are replaced', 120, () => rolledOut(cluster.bed, 'ovn-central'));
    await assertReaches((await cluster.runPod('trusted', { node: 'n1' })).from, address);
  });

  it('stops at the first node whose new ovn-controller runs and does not work', async () => {
    const uids = async (program: string) => (await podsOf(program)).map(({ metadata }) => metadata.uid);
    const [central, nodes] = [await uids('ovn-central'), await uids('ovn-controller')];
    // It trusts the wrong authority, so it never connects.
    const items = '[{"key":"nodes.crt","path":"ca.crt"},{"key":"nodes.crt","path":"nodes.crt"}]';
    const patch = `[{"op":"add","path":"/spec/template/spec/volumes/0/secret/items","value":${items}}]`;
    await inSystem('patch', 'daemonset/ovn-controller', '--type=json', '-p', patch);
    await inSystem('rollout', 'restart', 'daemonset/ovn-central');
    await eventually('the new pod says why it is not ready', 90, async () => {
      const log = await inSystem('logs', '-l', 'app.kubernetes.io/component=ovn-controller').catch(String);
      return /not ready: ovn-controller does not reach OVN_Southbound/.test(log);
    });
    assert.equal((await uids('ovn-controller')).filter((uid) => nodes.includes(uid)).length, 1);
    assert.deepEqual(await uids('ovn-central'), central);
    await inSystem('rollout', 'undo', 'daemonset/ovn-controller');
    await eventually('the databases are replaced', 120, () => rolledOut(cluster.bed, 'ovn-central'));
  });

  it('keeps the order on the way to the next OVN when the databases are changed first, as Helm does', async () => {
    for (const program of ['ovn-central', 'openvswitch', 'ovn-controller']) await setImage(program, newest);
    await eventually('the databases are replaced', 240, () => rolledOut(cluster.bed, 'ovn-central'));
    await assertUpgradedInOrder(newest, 'newer');
    assert.match(await inOvn(cluster.bed, 'ovn-central', 'n1', 'northd', 'ovn-northd', '--version'), /26\.03/);
  });
});
