// The real Helm installs, changes and removes examples/tenant-chart. Helm creates the workloads before the Vpc, the Subnet and the fixed address.
import assert from 'node:assert/strict';
import { fileURLToPath } from 'node:url';
import { run } from '../../tools/command.ts';
import { helmBinary } from '../../tools/helm/build.ts';
import { patient } from '../../tools/patience.ts';
import type { Cluster } from '../support/bed/cluster.ts';
import { borrowCluster } from '../support/bed/shared-real-cluster.ts';
import { eventually, fetchHttp } from '../support/packets/traffic.ts';
import { extendedIt } from '../support/run/extended.ts';

const chart = fileURLToPath(new URL('../../examples/tenant-chart', import.meta.url));

/** Five Deployments, a StatefulSet, and a DaemonSet on three nodes. */
const POD_COUNT = 9;

describe('a tenant that Helm installs', function () {
  this.timeout(300_000);
  let cluster: Cluster;
  let program: string;

  before(async function () {
    this.timeout(1_200_000);
    program = await helmBinary();
    cluster = await borrowCluster(this);
  });

  const helm = (namespace: string, ...args: readonly string[]): Promise<unknown> =>
    run(
      program,
      [...args, '--wait', `--timeout=${patient(120)}s`, '-n', namespace, '--kubeconfig', cluster.bed.kube.kubeconfig],
      { timeout: 150_000 },
    );

  const list = async (namespace: string, ...args: readonly string[]) =>
    JSON.parse(await cluster.kubectl('get', '-n', namespace, '-o', 'json', ...args)).items;

  async function assertAllInVpc(namespace: string, count: number): Promise<void> {
    let addresses: Record<string, string> = {};
    await eventually(`${count} pods have addresses of their Subnet`, 30, async () => {
      addresses = {};
      for (const { metadata, status } of await list(namespace, 'pods')) addresses[metadata.name] = status.podIP ?? '';
      const all = Object.values(addresses);
      const isDone = all.length === count && all.every((address) => address.startsWith('10.60.0.'));
      return (isDone && addresses['db-0'] === '10.60.0.100') || undefined;
    }).catch((error) => assert.fail(`${error.message}: ${JSON.stringify(addresses)}`));
    await cluster.wait(`subnets.subnetes.io/${namespace}`, 'condition=Ready', 30);
    const client = await cluster.pod(Object.keys(addresses).find((name) => name.startsWith('web-'))!, namespace);
    await eventually('db-0 answers at its fixed address', 30, async () => {
      const answer = await fetchHttp(client.from, '10.60.0.100', 8080, '/hostname').catch(() => undefined);
      return answer === 'db-0' || undefined;
    });
  }

  async function uninstall(namespace: string): Promise<void> {
    await helm(namespace, 'uninstall', 'tenant');
    await cluster.wait(`vpcs.subnetes.io/${namespace}`, 'delete', 60);
    assert.deepEqual(await list(namespace, 'ips'), []);
  }

  extendedIt('ends with every pod in its Vpc, although the namespace has no label', async () => {
    await helm('plain', 'install', 'tenant', chart, '--create-namespace');
    await assertAllInVpc('plain', POD_COUNT);
    const evicted = await list('plain', 'events', '--field-selector=reason=MisplacedPodEvicted');
    console.log(`      ${evicted.length} of ${POD_COUNT} pods were evicted`);
    assert.ok(evicted.length <= POD_COUNT, 'no pod is replaced twice');
    await uninstall('plain');
  });

  it('never gives a pod an address of the default Subnet if the namespace has the label', async () => {
    await cluster.namespaces({ name: 'labelled', labels: { 'subnetes.io/default-subnet': 'never' } });
    const subnets = new Set<unknown>();
    const ended = new AbortController();
    const following = cluster.bed.kube.api.follow(
      '/apis/subnetes.io/v1alpha1/namespaces/labelled/ips',
      {},
      (_, ip) => void subnets.add(ip.spec?.subnet),
      ended.signal,
    );
    try {
      await helm('labelled', 'install', 'tenant', chart);
      await assertAllInVpc('labelled', POD_COUNT);
      await helm('labelled', 'upgrade', 'tenant', chart, '--set=egressRate=50M', '--set=deployments={web,news}');
      await assertAllInVpc('labelled', POD_COUNT - 3);
      assert.deepEqual(await list('labelled', 'events', '--field-selector=reason=MisplacedPodEvicted'), []);
      await uninstall('labelled');
    } finally {
      ended.abort();
      await following;
    }
    assert.deepEqual([...subnets], ['labelled']);
  });
});
