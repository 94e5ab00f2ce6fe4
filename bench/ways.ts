// Item `ways`: what one more floating address, public Service and Egress costs ovn-northd beside many ports and floating addresses. Ceiling:
// the same rows of the product's own translation in a topology that has nothing else.

import { Northd } from '../test/support/bed/northd.ts';
import { OvsdbBed } from '../test/support/bed/ovsdb-server.ts';
import { ControllerLine } from '../test/support/laws/controller-line.ts';
import {
  type AnyObject,
  config,
  madeIp,
  namespace,
  node,
  object,
  pod,
  podEndpoint,
  service,
  slice,
  subnet,
  vpc,
} from '../test/support/laws/objects.ts';
import { NorthboundBed } from '../test/support/laws/server.ts';
import { chosenOvnVersion } from '../tools/ovn-root.ts';
import { activateGateway, externalIp, gatewayObjects } from './gateway-objects.ts';
import { type Finding, median } from './measurement.ts';
import { bundledNorthd, NorthdMeter } from './northd-meter.ts';
import { hex } from './ports.ts';
import { size } from './runner.ts';
import { ovsdbVersions } from './versions.ts';

const podsOfSubnet = 100;

/** What is added one by one: each for a pod of its own. */
const sorts = {
  'floating address': floating,
  'Service of type LoadBalancer': publicService,
  Egress: egress,
} as const;
type Sort = keyof typeof sorts;

/** This item. */
export async function ways(): Promise<readonly Finding[]> {
  const counts = { ports: size('PORTS_BESIDE', 5000), floating: size('FLOATING', 1000) };
  const each = size('WAYS', 10);
  const full = await measure(counts, each);
  const empty = await measure({ ports: 0, floating: 0 }, each);
  const versions = await ovsdbVersions();
  const sizes = { PORTS_BESIDE: counts.ports, FLOATING: counts.floating, WAYS: each };
  return (Object.keys(sorts) as Sort[]).map((sort) => ({
    item: 'ways',
    versions,
    sizes,
    unit: 'ms',
    value: median(full[sort].seconds) * 1000,
    what: `ovn-northd's CPU time for one more ${sort} beside ${counts.ports} ports and ${counts.floating} floating addresses`,
    ceiling: { what: 'in an empty topology', value: median(empty[sort].seconds) * 1000 },
    note: `The first of a Subnet: ${(full[sort].seconds[0]! * 1000).toFixed(0)} ms. ${full[sort].anew} of ${each} made ovn-northd compute all flows anew.`,
  }));
}

/** What some of one sort cost ovn-northd: processor time of each, and how many made it compute all flows. */
interface Costs {
  readonly seconds: readonly number[];
  readonly anew: number;
}

/** The costs of each sort. */
async function measure(
  beside: { readonly ports: number; readonly floating: number },
  each: number,
): Promise<Readonly<Record<Sort, Costs>>> {
  const bed = await NorthboundBed.create();
  const central = await OvsdbBed.create();
  const life = new ControllerLine({ endpoint: bed.endpoint });
  try {
    await bed.write({ op: 'insert', table: 'NB_Global', row: {} });
    const names = Object.keys(sorts) as Sort[];
    const spare = each * names.length;
    const ports = beside.ports + spare;
    life.put(...surroundings(Math.ceil(ports / podsOfSubnet)));
    life.put(...Array.from({ length: ports }, (_, index) => podNumber(index)).flat());
    // Those at the end are for what is measured.
    life.put(...Array.from({ length: beside.floating }, (_, index) => floating(index)).flat());
    activateGateway(life);
    await life.start();
    const northd = await Northd.start(central, bed.endpoint, await bundledNorthd(chosenOvnVersion()));
    const meter = new NorthdMeter(northd);
    await meter.synced();
    const costs = new Map<Sort, Costs>();
    for (const [place, sort] of names.entries()) {
      const first = beside.ports + place * each;
      const seconds: number[] = [];
      const before = await northd.recomputations('lflow');
      for (let index = 0; index < each; index++) {
        life.sent.length = 0;
        life.put(...sorts[sort](first + index));
        await life.settled();
        if (life.sent.length === 0) throw new Error(`no row for ${sort} ${index}`);
        seconds.push((await meter.synced()).cpu);
      }
      costs.set(sort, { seconds, anew: (await northd.recomputations('lflow')) - before });
    }
    await northd.stop();
    return Object.fromEntries(costs) as Record<Sort, Costs>;
  } finally {
    await life.stop();
    await Promise.all([bed.remove(), central.remove()]);
  }
}

/** A Vpc whose pods leave through their nodes, and a Gateway with addresses for all. */
function surroundings(subnets: number): readonly AnyObject[] {
  return [
    config(),
    vpc('a', { nodeAttachment: {} }),
    ...[1, 2].flatMap(nodeNumber),
    ...gatewayObjects(),
    object({ kind: 'LoadBalancerIPPool', metadata: { name: 'ext' }, spec: { subnet: 'ext' } }),
    namespace('t'),
    ...Array.from({ length: subnets }, (_, index) =>
      subnet(`s${index}`, 'a', [`10.${100 + (index >> 8)}.${index & 255}.0/24`]),
    ),
  ];
}

function nodeNumber(index: number): readonly AnyObject[] {
  const attachment = {
    vpc: 'a',
    interface: 'ovn0',
    mac: `0a:00:00:00:01:${hex(index)}`,
    addresses: [`100.64.0.${index + 1}`],
  };
  const providerNetworks = [{ name: 'ext', interface: 'eth1', bridge: 'br-ext', state: 'Ready' }];
  const status = { chassis: `n${index}`, attachments: [attachment], providerNetworks };
  return [
    node(`n${index}`, `203.0.113.${index}`),
    object({ kind: 'NodeNetwork', metadata: { name: `n${index}` }, status }),
  ];
}

const addressOf = (index: number): string => {
  const place = Math.floor(index / podsOfSubnet);
  return `10.${100 + (place >> 8)}.${place & 255}.${(index % podsOfSubnet) + 10}`;
};

function podNumber(index: number): readonly AnyObject[] {
  const [name, on] = [`p${index}`, `n${(index % 2) + 1}`];
  const made = pod('t', name, on);
  return [
    { ...made, metadata: { ...made.metadata, labels: { pod: name } } },
    madeIp('t', name, `s${Math.floor(index / podsOfSubnet)}`, [addressOf(index)], on),
  ];
}

const externalAddress = (block: number, index: number): string => `172.16.${block + (index >> 8)}.${index & 255}`;

function floating(index: number): readonly AnyObject[] {
  const spec = { subnet: 'ext', floating: true, addresses: [externalAddress(64, index)] };
  const target = { kind: 'Pod', name: `p${index}` };
  return [object({ kind: 'IP', metadata: { name: `f${index}`, namespace: 't' }, spec: { ...spec, target } })];
}

function publicService(index: number): readonly AnyObject[] {
  const name = `web${index}`;
  const clusterIP = `10.96.${index >> 8}.${index & 255}`;
  const ports = [{ name: 'http', port: 80, protocol: 'TCP', targetPort: 8080 }];
  return [
    service('t', name, { type: 'LoadBalancer', clusterIP, clusterIPs: [clusterIP], ipFamilies: ['IPv4'], ports }),
    externalIp('t', name, 'Service', externalAddress(128, index)),
    slice('t', `${name}-1`, name, {
      ports: [{ name: 'http', port: 8080, protocol: 'TCP' }],
      endpoints: [podEndpoint('t', `p${index}`, addressOf(index))],
    }),
  ];
}

function egress(index: number): readonly AnyObject[] {
  const selected = { namespaceSelector: {}, podSelector: { matchLabels: { pod: `p${index}` } } };
  const metadata = { name: `e${index}` };
  return [object({ kind: 'Egress', metadata, spec: { ...selected, gateways: ['edge'] }, status: { vpc: 'a' } })];
}
