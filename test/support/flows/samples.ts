// Flows and manifests of a shop with three tiers, for the tests of plans, suggestions and the map.

import { Observation } from '../../../src/flows/traffic/observation.ts';
import { type ManifestObject, readManifest } from '../../../src/manifests/documents.ts';
import type { Flow, FlowEnd } from '../../../src/model/flows/flow.ts';

/** Objects from YAML texts. */
export const objects = (...texts: readonly string[]): readonly ManifestObject[] =>
  readManifest('test.yaml', texts.join('\n---\n')).documents.map(({ object }) => object);

export const deployment = (name: string, namespace = 'shop', labels = `app: ${name}`, ports = ''): string =>
  `{apiVersion: apps/v1, kind: Deployment, metadata: {name: ${name}, namespace: ${namespace}}, spec: {replicas: 2, selector: {matchLabels: {app: ${name}}},
    template: {metadata: {labels: {${labels}}}, spec: {containers: [{name: main, image: main, ports: [${ports}]}]}}}}`;

export const policy = (name: string, spec: string): string =>
  `{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: ${name}, namespace: shop}, spec: {${spec}}}`;

export const service = (name: string, port: number, targetPort = port, selector = `app: ${name}`): string =>
  `{apiVersion: v1, kind: Service, metadata: {name: ${name}, namespace: shop}, spec: {selector: {${selector}}, ports: [{port: ${port}, targetPort: ${targetPort}}]}}`;

/** A pod of a Deployment, with the name and the labels that Kubernetes gives it. */
export const pod = (app: string, last: number, namespace = 'shop', labels: FlowEnd['labels'] = { app }): FlowEnd => ({
  kind: 'Pod',
  address: `10.244.0.${last}`,
  namespace,
  name: `${app}-7d9f8-x${last}`,
  workload: { kind: 'Deployment', name: app },
  labels: { ...labels, 'pod-template-hash': '7d9f8' },
  node: 'n1',
  vpc: 'default',
});

export const [web, api, db, batch] = [pod('web', 10), pod('api', 20), pod('db', 30), pod('batch', 40)];
export const coredns = pod('coredns', 2, 'kube-system', { 'k8s-app': 'kube-dns' });
export const outside = (address: string): FlowEnd => ({ kind: 'Address', address });
export const node = (name: string, address: string): FlowEnd => ({ kind: 'Node', name, address });

/** An allowed connection over TCP, unless `more` says something else. */
export const flow = (from: FlowEnd, to: FlowEnd, port: number, more: Partial<Flow> = {}): Flow => ({
  time: '2026-01-31T12:00:30.000Z',
  from,
  to,
  protocol: 'TCP',
  port,
  verdict: 'Allowed',
  decidedBy: [],
  ...more,
});

export const through = (name: string, port: number): Partial<Flow> => ({
  service: { namespace: 'shop', name, address: '10.96.0.9', port },
});

export const droppedBy = (name: string): Partial<Flow> => ({
  verdict: 'Dropped',
  cause: 'NoRuleAllows',
  decidedBy: [{ kind: 'NetworkPolicy', namespace: 'shop', name, direction: 'ingress' }],
});

/** The flows, in a watch of five minutes. */
export function observed(...flows: readonly Flow[]): Observation {
  const observation = new Observation();
  observation.add({ type: 'watching', since: '2026-01-31T12:00:00.000Z', silent: [] });
  for (const each of flows) observation.add({ type: 'flow', flow: each });
  observation.add({ type: 'watched', until: '2026-01-31T12:05:00.000Z' });
  return observation;
}

export const dbOnly = policy(
  'db-only',
  'podSelector: {matchLabels: {app: db}}, ingress: [{from: [{podSelector: {matchLabels: {app: api}}}], ports: [{port: 5432}]}]',
);

export const shop = ['web', 'api', 'db', 'batch'].map((name) => deployment(name));
