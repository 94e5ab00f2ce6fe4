// The bundled databases follow real nodes. docs/operations.md has the times that this prints.
import assert from 'node:assert/strict';
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { controlOf, listeners } from '../../operator/ovn/databases/listeners.ts';
import { both, type Database, databases } from '../../operator/ovn/databases/plan.ts';
import { run } from '../../tools/command.ts';
import { bundledImages, inOvn } from '../bed/bundled.ts';
import { Cluster } from '../bed/cluster.ts';
import { builtRelease } from '../bed/release.ts';
import { DatabaseBed, datapathFlags, secondsSince } from './database-bed.ts';

/** Tests that share a cluster. */
function scenario(title: string, up: () => Promise<DatabaseBed>, tests: (bed: () => DatabaseBed) => void): void {
  describe(`the bundled databases ${title}`, function () {
    this.timeout(900_000);
    this.bail(true);
    let bed: DatabaseBed;
    before(async () => {
      bed = await up();
      await bed.startTalking();
    });
    after(() => bed?.down());
    tests(() => bed);
  });
}

/** The id of the cluster that a node's server is in. */
const clusterOf = async ({ cluster }: DatabaseBed, node: string, database: Database): Promise<string> =>
  (
    await inOvn(
      cluster.bed,
      'ovn-central',
      node,
      database,
      'ovs-appctl',
      '-t',
      controlOf(database),
      'cluster/cid',
      listeners[database].name,
    )
  ).trim();

async function lastRelease(): Promise<DatabaseBed> {
  const dist = join(await builtRelease(2, console.log), 'dist');
  const earlier = ['subnetes', 'subnetes-ovn'].map((name) => async () => ({
    name: `${name}:0.1.0`,
    archive: join(dist, `${name}-image.tar`),
  }));
  const cluster = await Cluster.bare({
    kubelets: true,
    openVSwitch: false,
    nodes: 3,
    preloaded: [...earlier, ...bundledImages],
  });
  // That release needs the plugin loopback, which stays.
  for (const { binDirectory } of cluster.bed.nodes) await rm(join(binDirectory, 'subnetes'), { force: true });
  const env = { KUBECONFIG: cluster.bed.kube.kubeconfig };
  await run(process.execPath, [join(dist, 'cli/subnetes.js'), 'install', ...datapathFlags], { env, timeout: 600_000 });
  return new DatabaseBed(cluster);
}

scenario('of commit 08fcdc4', lastRelease, (the) => {
  const all = ['n1', 'n2', 'n3'];

  it('are taken over in place', async () => {
    const bed = the();
    const ids = await Promise.all(databases.map((database) => clusterOf(bed, 'n1', database)));
    await bed.subnetes('install');
    await bed.assertStatus(...all);
    assert.deepEqual(
      await bed.clusterIds(),
      both((database) => ids[databases.indexOf(database)]),
    );
    await bed.assertStillTalking();
  });

  it('come back when all nodes restart with new addresses', async () => {
    const bed = the();
    const { addresses } = await bed.cluster.pod('b');
    await Promise.all(bed.cluster.bed.nodes.map((node) => node.powerOff()));
    const started = performance.now();
    await bed.powerOn(...all);
    await bed.membersAre(...all);
    console.log(`      three members after ${secondsSince(started)} s`);
    await bed.assertNewPod(120);
    console.log(`      a new pod has a network after ${secondsSince(started)} s`);
    assert.deepEqual((await bed.cluster.pod('b')).addresses, addresses);
  });
});

const pool = ['n3', 'n4', 'n5'];

scenario(
  'in a node group',
  () => DatabaseBed.install(5),
  (the) => {
    for (const name of pool)
      it(`stay one cluster when ${name} is replaced`, async () => {
        const bed = the();
        const ids = await bed.clusterIds();
        const started = performance.now();
        await bed.destroy(name);
        await Promise.all([
          bed
            .assertNewPod(60)
            .then(() => console.log(`      a new pod has a network after ${secondsSince(started)} s`)),
          bed.powerOn(name),
        ]);
        await bed.membersAre(...pool);
        console.log(
          `      three members after ${secondsSince(started)} s; longest pause ${await bed.assertStillTalking()} ms`,
        );
        assert.deepEqual(await bed.clusterIds(), ids);
      });

    it('serve new pods when none of the first nodes is left', async () => {
      await the().assertNewPod(60);
      await the().assertStatus(...pool);
    });

    for (const lost of [pool.slice(1), pool])
      it(`are rebuilt when ${lost.length} nodes are destroyed at once`, async () => {
        const bed = the();
        const ids = await bed.clusterIds();
        const started = performance.now();
        await bed.destroy(...lost);
        await bed.powerOn(...lost);
        await bed.until(
          'new clusters serve',
          ({ plans, summaries }, database) =>
            plans?.[database].cluster !== ids[database] && summaries?.[database].serves,
        );
        console.log(`      the databases serve after ${secondsSince(started)} s`);
        await bed.assertNewPod(90);
        console.log(`      a new pod has a network after ${secondsSince(started)} s`);
        await bed.membersAre(...pool);
        console.log(`      longest pause ${await bed.assertStillTalking()} ms`);
      });
  },
);

scenario(
  'with a member cut off',
  () => DatabaseBed.install(3),
  (the) => {
    it('are one cluster when it returns after five minutes', async () => {
      const bed = the();
      const ids = await bed.clusterIds();
      const node = bed.cluster.bed.node('n3');
      await node.setUnderlay('down');
      await Promise.all([bed.assertNewPod(90), delay(300_000)]);
      assert.match(String((await bed.record()).summaries?.southbound.activities), /n3 does not report/);
      await node.setUnderlay('up');
      const started = performance.now();
      await bed.membersAre('n1', 'n2', 'n3');
      console.log(
        `      a member again after ${secondsSince(started)} s; longest pause ${await bed.assertStillTalking()} ms`,
      );
      assert.deepEqual(await bed.clusterIds(), ids);
      for (const database of databases) assert.equal(await clusterOf(bed, 'n3', database), ids[database]);
    });
  },
);
