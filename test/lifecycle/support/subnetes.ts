// The command `subnetes` and its images, of this checkout and of the previous release.
import assert from 'node:assert/strict';
import { join } from 'node:path';
import type { Status } from '../../../operator/cli/commands/status.ts';
import type { BundledOvnVersion } from '../../../operator/install/ovn-versions.ts';
import { dist } from '../../../tools/bundles.ts';
import { ownArchitecture } from '../../../tools/debian-programs.ts';
import { ovnImage } from '../../../tools/ovn-image.ts';
import { patient } from '../../../tools/patience.ts';
import { productImage } from '../../../tools/product-image.ts';
import { kernelDatapath } from '../../support/bed/datapath.ts';
import { builtRelease } from '../../support/bed/release.ts';
import type { KindCluster } from './cluster.ts';
import { progress, runAloud, until } from './progress.ts';

export const inSystem = '--namespace=subnetes-system';

/** What a first installation must be told on this machine. */
export const datapathFlags: readonly string[] = kernelDatapath ? [] : ['--datapath=userspace'];

const command = dist('cli/subnetes.js');
const timeout = `--timeout=${patient(5)}m`;

/** Returns the archives of the two images that every node needs. */
export async function currentImages(ovn: BundledOvnVersion): Promise<readonly [product: string, ovn: string]> {
  return [(await productImage(progress)).archive, (await ovnImage(progress, ownArchitecture, ovn)).archive];
}

/** Runs this checkout's command, which must succeed, and returns all that it printed. */
export function subnetes(cluster: KindCluster, ...args: readonly string[]): Promise<string> {
  return runAloud(cluster.host.enter, ['node', command, ...args]);
}

export function install(cluster: KindCluster, ...flags: readonly string[]): Promise<string> {
  return subnetes(cluster, 'install', timeout, ...flags);
}

/** Installs commit fdd602e with its own command and images, and returns all that the command printed. */
export async function installPreviousRelease(cluster: KindCluster): Promise<string> {
  const folder = join(await builtRelease(3, progress), 'dist');
  const archives = ['subnetes-image.tar', 'subnetes-ovn-image.tar'].map((file) => join(folder, file));
  await cluster.loadImages(archives, await cluster.nodes());
  return runAloud(cluster.host.enter, ['node', join(folder, 'cli/subnetes.js'), 'install', timeout, ...datapathFlags]);
}

/** Waits until `subnetes status` finds everything Ready. */
export async function assertReady(cluster: KindCluster): Promise<void> {
  await subnetes(cluster, 'status', '--wait', timeout);
}

/** Waits until both databases serve, with members on exactly these nodes and nothing left to do. */
export async function assertMembers(cluster: KindCluster, nodes: readonly string[]): Promise<void> {
  await until(`the databases are on ${nodes.join(', ')}`, 300, async () => {
    const status = await cluster.host.run(['node', command, 'status', '--wait', '--timeout=1m', '--output=json']);
    const { clusters } = (JSON.parse(status) as Status).database;
    assert.ok(clusters, 'the status names no bundled databases');
    for (const { serves, members, activities } of [clusters.northbound, clusters.southbound])
      assert.deepEqual(
        { serves, members: members.toSorted(), activities },
        { serves: true, members: nodes, activities: [] },
      );
  });
}

/** Asks every running ovn-controller and ovn-northd for its version. */
export async function assertOvnVersion(cluster: KindCluster, version: BundledOvnVersion): Promise<void> {
  const programs = [
    { component: 'ovn-controller', container: 'ovn-controller', program: 'ovn-controller' },
    { component: 'ovn-central', container: 'northd', program: 'ovn-northd' },
  ];
  for (const { component, container, program } of programs) {
    const selector = `--selector=app.kubernetes.io/component=${component}`;
    const pods = await cluster.get('.items[*].metadata.name', 'pods', inSystem, selector);
    assert.notEqual(pods.length, 0, `${component} has no pod`);
    for (const pod of pods) {
      const answer = await cluster.kubectl('exec', inSystem, pod, '-c', container, '--', program, '--version');
      assert.ok(answer.startsWith(`${program} ${version}.`), `${pod} runs ${answer}`);
    }
  }
}

/** Returns the names of the chassis in OVN_Southbound, sorted. */
export async function chassisNames(cluster: KindCluster, member: string): Promise<readonly string[]> {
  const selectors = ['--selector=app.kubernetes.io/component=ovn-central', `--field-selector=spec.nodeName=${member}`];
  const pod = await cluster.get('.items[0].metadata.name', 'pods', inSystem, ...selectors);
  const query = ['ovn-sbctl', '--no-leader-only', '--bare', '--columns=name', 'list', 'Chassis'];
  const names = await cluster.kubectl('exec', inSystem, ...pod, '-c', 'southbound', '--', ...query);
  return names.match(/\S+/g)?.sort() ?? [];
}
