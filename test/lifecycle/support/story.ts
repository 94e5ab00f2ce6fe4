// The files of this tier are chapters of one story. They share one cluster, and the first failure ends the run.
// With KEEP=1 the cluster stays, and the next run with KEEP=1 goes on with it.
import assert from 'node:assert/strict';
import { newInstallationOvnVersion } from '../../../operator/install/ovn-versions.ts';
import { artifacts } from './artifacts.ts';
import { KindCluster, spare } from './cluster.ts';
import { Host } from './host.ts';
import { progress, runAloud } from './progress.ts';
import { differences, sharedKernelSettings } from './settings.ts';
import { assertReady, datapathFlags, inSystem, install } from './subnetes.ts';
import { startTraffic } from './traffic.ts';

/** Milliseconds for a step, which may have to compile OVN first. Each wait in it has a shorter deadline of its own. */
const STEP_TIMEOUT = 45 * 60_000;

const keep = process.env.KEEP === '1';
let cluster: KindCluster | undefined;
let kernelSettings: readonly string[] = [];

before('start the cluster', async function () {
  this.timeout(STEP_TIMEOUT);
  assert.equal(process.getuid?.(), 0, 'the lifecycle test creates namespaces: run it as root');
  kernelSettings = await sharedKernelSettings();
  const kept = keep ? Host.kept() : undefined;
  cluster = new KindCluster(kept ?? (await Host.start()));
  progress(`a shell with kubectl, kind and podman: ${cluster.host.enter}`);
  if (kept !== undefined) return;
  if (keep) cluster.host.keep();
  await artifacts.installCommand(cluster);
  await cluster.create();
});

after('remove the cluster', async function () {
  this.timeout(STEP_TIMEOUT);
  if (cluster === undefined) return;
  if (keep) progress(`KEEP=1: the cluster stays. ${cluster.host.enter} opens a shell, and "make sweep" removes it`);
  else await cluster.host.remove();
  assert.deepEqual(differences(kernelSettings, await sharedKernelSettings()), [], 'the shared kernel was changed');
});

/** Like mocha's `describe`, but nothing more runs after a failure. */
export function chapter(title: string, steps: () => void): void {
  describe(title, function () {
    this.bail(true);
    this.timeout(STEP_TIMEOUT);
    steps();
  });
}

/** Like mocha's `it`, with the cluster. A failure prints the cluster's state. */
export function step(title: string, body: (cluster: KindCluster) => Promise<void>): void {
  it(title, async () => {
    assert.ok(cluster);
    try {
      await body(cluster);
    } catch (error) {
      await printState(cluster);
      throw error;
    }
  });
}

/** Installs Subnetes and starts the traffic, unless earlier steps have. This lets a step run alone. */
export async function ensureInstalled(cluster: KindCluster): Promise<void> {
  if ((await cluster.kubectl('get', inSystem, 'daemonset/agent', '--ignore-not-found')) === '') {
    await artifacts.provideImages(cluster, newInstallationOvnVersion);
    await install(cluster, ...datapathFlags);
  }
  await startTraffic(cluster);
}

/** Like {@link ensureInstalled}, and the spare machine is a node too. */
export async function ensureThreeNodes(cluster: KindCluster): Promise<void> {
  await ensureInstalled(cluster);
  if ((await cluster.nodes()).includes(spare)) return;
  await cluster.join(spare);
  await assertReady(cluster);
}

async function printState({ host }: KindCluster): Promise<void> {
  const queries = [
    ['get', 'nodes,pods', '--all-namespaces', '--output=wide'],
    ['logs', inSystem, 'deployment/ovn-keeper', '--tail=8'],
    ['logs', 'client', '--timestamps', '--tail=10'],
  ];
  // A query that fails has printed why, and must not hide the failure of the step.
  for (const query of queries)
    await runAloud(host.enter, ['kubectl', '--request-timeout=20s', ...query]).catch(() => {});
}
