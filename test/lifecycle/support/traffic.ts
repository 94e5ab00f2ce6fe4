// The story's pods: a server on the worker, a client on the control plane that talks to its Service all the time, and short-lived probes.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { transform } from 'esbuild';
import { patient } from '../../../tools/patience.ts';
import { kernelDatapath } from '../../support/bed/datapath.ts';
import { controlPlane, type KindCluster, worker } from './cluster.ts';
import type { Counts } from './pod-program.ts';
import { progress, until } from './progress.ts';
import { inSystem } from './subnetes.ts';

const clusterIP = '10.96.0.80';
const nodePort = 30080;

const service = {
  apiVersion: 'v1',
  kind: 'Service',
  metadata: { name: 'server' },
  spec: {
    type: 'NodePort',
    clusterIP,
    selector: { app: 'server' },
    ports: [
      { name: 'http', port: 8080, nodePort },
      { name: 'echo', port: 7000 },
    ],
  },
};

/** Starts the server and the client, unless they exist. */
export async function startTraffic(cluster: KindCluster): Promise<void> {
  if ((await cluster.kubectl('get', 'pod/client', '--ignore-not-found')) !== '') return;
  await cluster.apply(service);
  await runPod(cluster, 'server', worker);
  const [server] = await cluster.get('.status.podIP', 'pod/server');
  await runPod(cluster, 'client', controlPlane, `${clusterIP} ${server}`);
  await assertTrafficFlows(cluster);
}

export async function stopTraffic(cluster: KindCluster): Promise<void> {
  await cluster.kubectl('delete', 'pod/client', 'pod/server', 'service/server');
}

/** Replaces the pods of cluster DNS, which lose their network when Subnetes is uninstalled. */
export async function recreateDnsPods(cluster: KindCluster): Promise<void> {
  await cluster.kubectl('delete', 'pods', '--namespace=kube-system', '--selector=k8s-app=kube-dns', '--wait=false');
}

/** Starts a pod, and waits until it answers. It takes Node.js from the image of the installed agent. */
export async function runPod(cluster: KindCluster, name: string, nodeName: string, target = ''): Promise<void> {
  const [image] = await cluster.get('.spec.template.spec.containers[0].image', inSystem, 'daemonset/agent');
  const source = await readFile(new URL('pod-program.ts', import.meta.url), 'utf8');
  const { code } = await transform(source, { loader: 'ts', format: 'cjs' });
  const env = [
    { name: 'TARGET', value: target },
    { name: 'TIMEOUT', value: String(patient(5000)) },
  ];
  // A pod without a request gets next to no processor time on a busy node.
  const container = { name, image, command: ['node', '-e', code], env, resources: { requests: { cpu: '100m' } } };
  await cluster.kubectl('delete', `pod/${name}`, '--ignore-not-found');
  await cluster.apply({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name, labels: { app: name } },
    spec: { nodeName, containers: [container], tolerations: [{ operator: 'Exists' }] },
  });
  await until(`the pod ${name} on ${nodeName} answers`, 180, async () =>
    assert.equal(await ask(cluster, name, 'name'), name),
  );
}

/** Returns the addresses of the client and the server. */
export function podAddresses(cluster: KindCluster): Promise<readonly string[]> {
  return cluster.get('.items[*].status.podIP', 'pod/client', 'pod/server');
}

/** Waits until both the kept connections and new ones get further answers, and returns the counts. */
export async function assertTrafficFlows(cluster: KindCluster): Promise<Counts> {
  let first: Counts | undefined;
  return until('the traffic flows', 180, async () => {
    const counts = JSON.parse(await ask(cluster, 'client', 'counts')) as Counts;
    first ??= counts;
    const echoed = counts.echoes.service > first.echoes.service && counts.echoes.pod > first.echoes.pod;
    assert.ok(echoed && counts.answered > first.answered, JSON.stringify(counts));
    return counts;
  });
}

/** Runs an action that may replace Open vSwitch. The kept connections must survive it, and the pods must neither restart nor change addresses. */
export async function survives(cluster: KindCluster, action: () => Promise<unknown>): Promise<Counts> {
  const identities = async (): Promise<readonly string[]> => [
    ...(await podAddresses(cluster)),
    ...(await cluster.get('.items[*].status.containerStatuses[0].containerID', 'pod/client', 'pod/server')),
  ];
  const before = await identities();
  await ask(cluster, 'client', 'reset');
  await action();
  const counts = await assertTrafficFlows(cluster);
  const pause = (counts.longestPause / 1000).toFixed(1);
  progress(`new connections: ${counts.answered} answered, ${counts.failed} failed, longest pause ${pause} s`);
  assert.deepEqual(await identities(), before);
  assert.equal(counts.broken.pod, 0, 'the kept connection to the pod broke');
  // The userspace datapath tracks connections in ovs-vswitchd, so their translations end with it.
  if (kernelDatapath) assert.equal(counts.broken.service, 0, 'the kept connection to the Service broke');
  return counts;
}

/** Like {@link survives}, and no new connection may fail either. */
export async function undisturbed(cluster: KindCluster, action: () => Promise<unknown>): Promise<void> {
  const { failed, broken } = await survives(cluster, action);
  assert.equal(broken.service, 0, 'the kept connection to the Service broke');
  assert.equal(failed, 0, `${failed} new connections failed`);
}

/** Checks that a new pod on the node reaches other pods, a Service and cluster DNS, and that the node serves a NodePort. */
export async function assertNetworkOn(cluster: KindCluster, node: string): Promise<void> {
  await runPod(cluster, 'probe', node);
  const [client, server] = await podAddresses(cluster);
  const fetchFromProbe = (host: string | undefined): Promise<string> => ask(cluster, 'probe', `fetch?host=${host}`);
  // CoreDNS may still be starting, or moving to another node.
  await until('cluster DNS answers', 120, async () =>
    assert.equal(await fetchFromProbe('server.default.svc.cluster.local.'), 'server'),
  );
  assert.equal(await fetchFromProbe(client), 'client');
  assert.equal(await fetchFromProbe(server), 'server');
  assert.equal(await fetchFromProbe(clusterIP), 'server');
  const curl = ['curl', '--silent', '--show-error', '--max-time', String(patient(10))];
  assert.equal((await cluster.on(node, ...curl, `http://${clusterIP}:8080`)).trim(), 'server');
  const address = await cluster.addressOf(node);
  assert.equal((await cluster.host.run([...curl, `http://${address}:${nodePort}`])).trim(), 'server');
  await cluster.kubectl('delete', 'pod/probe');
}

/** Waits until the machine answers the host, and checks that it has a default route. */
export async function assertOnNetwork(cluster: KindCluster, machine: string): Promise<void> {
  const address = await cluster.addressOf(machine);
  await until(`${machine} answers at ${address}`, 30, () => cluster.host.run(['ping', '-c1', '-W2', address]));
  assert.match(await cluster.on(machine, 'ip', 'route', 'show', 'default'), / dev eth0 /);
}

/** Sends a request to a pod through the API server, which so has to reach the pod, as it does for a webhook. */
async function ask(cluster: KindCluster, pod: string, path: string): Promise<string> {
  const url = `/api/v1/namespaces/default/pods/${pod}:8080/proxy/${path}`;
  return (await cluster.kubectl('get', `--request-timeout=${patient(10)}s`, '--raw', url)).trim();
}
