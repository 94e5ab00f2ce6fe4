// Item `node-services`: the CPU time of an agent and its child processes for one changed Service, beside few and beside many Services.
import { setTimeout as delay } from 'node:timers/promises';
import { Cluster } from '../test/support/bed/cluster.ts';
import { allSeconds } from '../test/support/expect/cpu-time.ts';
import { eventually } from '../test/support/packets/traffic.ts';
import { installedAgent } from './bundled-node.ts';
import { eachOf } from './cluster.ts';
import { upTo } from './economy-world.ts';
import type { Finding } from './measurement.ts';
import { size, sizeList, step } from './runner.ts';

const services = '/api/v1/namespaces/default/services';
const slices = '/apis/discovery.k8s.io/v1/namespaces/default/endpointslices';

/** The types alternate, because the default range has fewer than 3,000 node ports. */
const types = ['ClusterIP', 'NodePort'] as const;

/** Long enough that the agent handles each change by itself. */
const PAUSE_MS = 150;

export async function nodeServices(): Promise<readonly Finding[]> {
  const [few = 500, many = 5000] = sizeList('SERVICES', [500, 5000]);
  const changes = size('SERVICE_CHANGES', 50);
  const cluster = await Cluster.up({ nodes: 1 });
  try {
    // OVN's work for the Services is not measured here, and would only take time.
    await cluster.controller.kill();
    const besideFew = await measure(cluster, 0, few, changes);
    const besideMany = await measure(cluster, few, many, changes);
    return types.map((type, index) => ({
      item: 'node-services',
      what: `An agent's CPU time for a changed port of a ${type} Service, beside ${many.toLocaleString('en')} Services`,
      unit: 'ms',
      value: besideMany[index]!,
      ceiling: { what: `beside ${few} Services`, value: besideFew[index]! },
      goal: { of: 'ratio', atMost: 1.5 },
      sizes: { SERVICES: `${few},${many}`, SERVICE_CHANGES: changes },
      versions: { OVN: cluster.bed.ovn.version },
    }));
  } finally {
    await cluster.down();
  }
}

/** Adds Services, starts a new agent, and returns the milliseconds for one change of each type. */
async function measure(cluster: Cluster, present: number, wanted: number, changes: number): Promise<readonly number[]> {
  step(`${wanted} Services`);
  await cluster.agents.get('n1')!.kill();
  await eachOf(
    upTo(wanted - present, (offset) => present + offset),
    16,
    (index) => createService(cluster, index),
  );
  await cluster.restartAgent('n1', await installedAgent());
  const { program } = cluster.agents.get('n1')!.daemon;
  const change = async (type: number, port: number): Promise<number> => {
    const before = allSeconds(program);
    for (const index of upTo(changes, (each) => each * types.length + type)) {
      await cluster.bed.kube.api.call('PATCH', `${services}/s${index}`, { spec: { ports: portsOf(index, port) } });
      await delay(PAUSE_MS);
    }
    return ((allSeconds(program) - before) * 1000) / changes;
  };
  // The first changes wait behind the agent's start, and let V8 compile the code.
  await change(1, wanted + 1);
  step('changing them');
  const port = wanted + 2;
  const times = [await change(0, port), await change(1, port)];
  await eventually("the node's table has the changed ports", 30, async () => {
    const { stdout } = await cluster.bed.node('n1').exec('nft', ['list', 'table', 'inet', 'subnetes-services']);
    return stdout.match(new RegExp(`\\. ${port}\\b`, 'g'))?.length === changes;
  });
  return times;
}

const typeOf = (index: number): string => types[index % types.length]!;

const portsOf = (index: number, port: number): readonly object[] => [
  { port, targetPort: 80, ...(typeOf(index) === 'NodePort' && { nodePort: 30_000 + (index >> 1) }) },
];

async function createService({ bed: { kube } }: Cluster, index: number): Promise<void> {
  const name = `s${index}`;
  await kube.api.call('POST', services, {
    metadata: { name },
    spec: { type: typeOf(index), ports: portsOf(index, 80) },
  });
  await kube.api.call('POST', slices, {
    metadata: { name, labels: { 'kubernetes.io/service-name': name } },
    addressType: 'IPv4',
    ports: [{ port: 80 }],
    endpoints: [10, 11, 12].map((host) => ({ addresses: [`10.244.${index % 250}.${host}`] })),
  });
}
