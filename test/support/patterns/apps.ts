// cdk8s programs for the tests of the patterns, the checks and the assertions.
import { ApiObject, App, Chart } from 'cdk8s';
import type { Construct } from 'constructs';
import { parseAllDocuments } from 'yaml';
import { apiVersion } from '../../../src/api/index.ts';
import { ExternalNetwork, Network, type NetworkProps, Peer, Port } from '../../../src/patterns/index.ts';

export const campus = ExternalNetwork.fromName('campus');

/** The network admin's objects for {@link campus}, on VLAN 100 of a test bed, with a VpcClass of that name. */
export function campusObjects(router: string, moreOfClass: object = {}) {
  const named = (kind: string, spec: object) => ({ apiVersion, kind, metadata: { name: 'campus' }, spec });
  return [
    named('ProviderNetwork', { uplinks: [{ interface: 'eth1' }] }),
    named('Subnet', {
      type: 'External',
      physical: { providerNetwork: 'campus', vlan: 100 },
      cidrs: ['192.0.2.0/24'],
      gateways: [router],
      allowedNamespaces: { from: 'All' },
    }),
    named('VpcClass', {
      ranges: [{ cidr: '10.80.0.0/16', prefixLength: 24 }],
      limits: { claims: 1, subnets: 4, ipv4Addresses: 1024 },
      gateway: { external: { subnet: 'campus' } },
      ...moreOfClass,
    }),
  ];
}

export const newChart = () => new Chart(new App(), 'chart');

/** A tenant with three tiers, without workloads. */
export function threeTiers(chart = newChart(), name = 'shop', props: Partial<NetworkProps> = {}) {
  const shop = new Network(chart, name, { cidr: '10.20.0.0/16', gateway: campus, ...props });
  const web = shop.addTier('web', { pods: { tier: 'web' }, egress: true });
  const api = shop.addTier('api', { pods: { tier: 'api' }, egress: true });
  const db = shop.addTier('db', { pods: { tier: 'db' } });
  web.connections.allowFrom(Peer.any(), Port.tcp(443));
  api.connections.allowFrom(web, Port.tcp(8080));
  db.connections.allowFrom(api, Port.tcp(5432));
  db.addFixedAddress('db-0', 10);
  web.limit({ egress: '100M' });
  return { chart, shop, web, api, db };
}

/** A workload whose id is `namespace/name`, or only a name. */
export function workload(scope: Construct, id: string, labels: Record<string, string>, kind = 'Deployment') {
  const [name = '', namespace] = id.split('/').reverse();
  const template = { metadata: { labels }, spec: { containers: [{ name: 'main', image: 'example' }] } };
  const typed =
    kind === 'CronJob'
      ? { apiVersion: 'batch/v1', spec: { schedule: '@daily', jobTemplate: { spec: { template } } } }
      : { apiVersion: 'apps/v1', spec: { selector: { matchLabels: labels }, template } };
  return new ApiObject(scope, `${kind}-${name}`, {
    ...typed,
    kind,
    metadata: { name, ...(namespace && { namespace }) },
  });
}

/** Synthesizes the App of a construct, and returns its objects, in a list and by `Kind/name`, with the warnings that it printed. */
export function synthesize(scope: Construct) {
  const warnings: string[] = [];
  const original = console.warn;
  console.warn = (line) => warnings.push(line);
  try {
    const all = parseAllDocuments(App.of(scope).synthYaml()).map((document) => document.toJS());
    return { warnings, all, objects: new Map(all.map((each) => [`${each.kind}/${each.metadata.name}`, each])) };
  } finally {
    console.warn = original;
  }
}
