// Runs the command `subnetes`, and checks what it has installed.
import assert from 'node:assert/strict';
import type { Status } from '../../../operator/cli/commands/status.ts';
import type { BundledOvnVersion } from '../../../operator/install/ovn-versions.ts';
import { patient } from '../../../tools/patience.ts';
import { kernelDatapath } from '../../support/bed/datapath.ts';
import { artifacts } from './artifacts.ts';
import type { KindCluster } from './cluster.ts';
import { runAloud, until } from './progress.ts';

export const inSystem = '--namespace=subnetes-system';

/** What a first installation must be told on this machine. */
export const datapathFlags: readonly string[] = kernelDatapath ? [] : ['--datapath=userspace'];

export const timeout = `--timeout=${patient(5)}m`;

/** Runs the command, which must succeed, and returns all that it printed. */
export function subnetes(cluster: KindCluster, ...args: readonly string[]): Promise<string> {
  return runAloud(cluster.host.enter, ['subnetes', ...args]);
}

export function install(cluster: KindCluster, ...flags: readonly string[]): Promise<string> {
  return subnetes(cluster, 'install', timeout, ...flags);
}

/** Uninstalls, and checks that no object and no CNI file stays. */
export async function uninstall(cluster: KindCluster): Promise<void> {
  await subnetes(cluster, 'uninstall', '--yes');
  const kinds = 'crds,clusterroles,clusterrolebindings,validatingadmissionpolicies,namespaces';
  await until('its objects are gone', 60, async () =>
    assert.doesNotMatch(await cluster.kubectl('get', kinds, '--output=name'), /subnetes/),
  );
  assert.doesNotMatch(String(await cluster.get('.items[*].metadata', 'nodes')), /subnetes\.io|autoscaler|karpenter/);
  for (const node of await cluster.nodes())
    assert.equal(await cluster.on(node, 'find', '/etc/cni', '/opt/cni', '-name', '*subnetes*'), '');
}

/** Waits until all containers run the images under test. Two builds may share a tag, so only the IDs tell which one runs. */
export async function assertImages(cluster: KindCluster, ovn: BundledOvnVersion): Promise<void> {
  const expected = new Set(await artifacts.imageIds(cluster, ovn));
  await until(`all containers run ${[...expected].join(' or ')}`, 60, async () => {
    const running = await cluster.get('.items[*].status.containerStatuses[*].imageID', 'pods', inSystem);
    assert.deepEqual(new Set(running), expected);
  });
}

/** Waits until `subnetes status` finds everything Ready. */
export async function assertReady(cluster: KindCluster): Promise<void> {
  await subnetes(cluster, 'status', '--wait', timeout);
}

/** Waits until both databases serve, with members on exactly these nodes and nothing left to do. */
export async function assertMembers(cluster: KindCluster, nodes: readonly string[]): Promise<void> {
  await until(`the databases are on ${nodes.join(', ')}`, 300, async () => {
    const status = await cluster.host.run(['subnetes', 'status', '--wait', '--timeout=1m', '--output=json']);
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
