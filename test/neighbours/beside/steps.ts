// What the tests of an installation's life do again and again.
import assert from 'node:assert/strict';
import { patient } from '../../../tools/patience.ts';
import { attachment, redSubnet } from '../../support/bed/beside.ts';
import { type Cluster, type RunningPod, testServer } from '../../support/bed/cluster.ts';
import { runSubnetes } from '../../support/bed/subnetes.ts';
import { vpc } from '../../support/expect/objects.ts';

/** Runs the command, checks its exit code, and returns all that it printed. */
export async function subnetes({ bed }: Cluster, expected: number, ...args: readonly string[]): Promise<string> {
  const { code, stdout, stderr } = await runSubnetes(bed.kube.kubeconfig, [...args, `--timeout=${patient(180)}s`]);
  assert.equal(code, expected, stderr + stdout);
  return stderr + stdout;
}

/** Creates the Vpc for the pods of {@link selectedPod}. */
export async function createNetwork(cluster: Cluster): Promise<void> {
  await cluster.apply(vpc('red'), redSubnet({ egress: { mode: 'Distributed' } }), attachment('db'));
  await cluster.wait('vsub/red', 'condition=Ready', 90);
  await cluster.wait('vatt/db', 'condition=Ready', 90, '-n', 'shop');
}

export async function selectedPod(cluster: Cluster, name: string, nodeName: string): Promise<RunningPod> {
  const metadata = { name, namespace: 'shop', labels: { app: 'db' } };
  const spec = { nodeName, containers: [testServer(cluster.bed.images.agnhost)], terminationGracePeriodSeconds: 1 };
  await cluster.apply({ apiVersion: 'v1', kind: 'Pod', metadata, spec });
  return cluster.pod(name, 'shop', 120);
}

export async function explainFailure(cluster: Cluster, { currentTest }: Mocha.Context): Promise<void> {
  if (currentTest?.state !== 'failed') return;
  console.log(currentTest.err?.message);
  console.log(await cluster.kubectl('get', 'pods', '-A', '-o', 'wide'));
  console.log(await cluster.kubectl('get', 'events', '-A', '--field-selector=type=Warning'));
}
