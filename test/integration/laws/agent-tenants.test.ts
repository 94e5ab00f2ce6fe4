// Law 15 in an agent: what a tenant without pods on the node costs, counted in reads of the store.
import assert from 'node:assert/strict';
import { keyOf } from '../../../src/model/facts.ts';
import { type SourceKind, sources } from '../../../src/model/sources.ts';
import { connectionChecks } from '../../../src/node/connections/index.ts';
import { type AgentInputs, local } from '../../../src/node/facts.ts';
import { kernelFeatures, kernelOfFeature } from '../../../src/node/kernel-features.ts';
import { nodeKinds } from '../../../src/node/kinds.ts';
import { watchNeeds } from '../../../src/node/watch-needs.ts';
import { simulate } from '../../../src/preview/simulation.ts';
import type { Store, World } from '../../../src/store/store.ts';
import { storeOf } from '../../support/laws/controller-line.ts';
import { host } from '../../support/node/node-line.ts';
import { campus, sketch } from '../../support/topology/history.ts';

function tenant(number: number) {
  const [name, bytes] = [`t${number}`, `${1 + (number >> 8)}.${number & 255}`];
  return [
    `Vpc ${name} {}`,
    `Subnet ${name} {vpc: ${name}, cidrs: [10.${bytes}.0/24], egress: {mode: Distributed}, namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: ${name}}}}`,
    `Service ${name}/${name} {clusterIPs: [10.96.${bytes}], ports: [{name: web, port: 80}]}`,
    `EndpointSlice ${name}/${name} with {labels: {kubernetes.io/service-name: ${name}}, addressType: IPv4, ports: [{name: web, port: 80}],
      endpoints: [{addresses: [10.${bytes}.2], nodeName: n2, targetRef: {kind: Pod, namespace: ${name}, name: web}}]}`,
  ];
}

/** The reads for the last of so many tenants. The node has a pod of the first one. */
function readsForLast(count: number) {
  const lines = [
    ...campus,
    'Pod t0/here {nodeName: n1}',
    ...Array.from({ length: count }, (_, number) => tenant(number)).flat(),
  ];
  const objects = [...simulate(lines.map(sketch)).objects.values()];
  const last = objects.filter(({ metadata }) => metadata.name === `t${count - 1}`);
  const store = storeOf(objects.filter((each) => !last.includes(each))) as unknown as Store<AgentInputs>;
  store.put('Host', local, host);
  const readers: ((world: World<AgentInputs>) => unknown)[] = [
    (world) => watchNeeds(world, 'n1'),
    ...kernelFeatures.map(
      ({ name }) =>
        (world: World<AgentInputs>) =>
          world.derive(kernelOfFeature, 'n1', name),
    ),
    ...connectionChecks.map((check) => (world: World<AgentInputs>) => check.state(world, 'n1')),
    ...nodeKinds.flatMap(({ kind, translate }) =>
      [...store.keys(kind)].map((key) => (world: World<AgentInputs>) => translate(world, key)),
    ),
  ];
  const roots = readers.map((compute) => store.root('test', compute, () => {}));
  const { graph } = store;
  const pass = () => roots.map((root) => graph.value(root));
  pass();
  const [record, computations] = [graph.record.bind(graph), graph.computations];
  let reads = 0;
  graph.record = (cell) => {
    if (cell.type.name !== 'test') reads++;
    record(cell);
  };
  for (const each of last) {
    const kind = each.kind as SourceKind;
    store.put(kind, keyOf(each.metadata), sources[kind].facts(each as never) as never, each);
    pass();
  }
  return { reads, computations: graph.computations - computations };
}

describe("a new tenant without pods on an agent's node", () => {
  it('costs that agent about as much beside 200 tenants as beside 20', () => {
    const [few, many] = [readsForLast(20), readsForLast(200)];
    assert.ok(
      few.reads > 0 && many.reads <= 1.2 * few.reads && many.computations <= 1.2 * few.computations,
      JSON.stringify({ few, many }),
    );
  });
});
