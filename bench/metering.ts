// What a scrape of the traffic counters costs on a node that has the routers of all tenants. A real ovs-vswitchd gets flows of the form that OVN 26.03 writes.
// Run it with: OVN_BUILD=source TENANTS=1000 node --optimize-for-size --import tsx bench/metering.ts
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { setTimeout as delay } from 'node:timers/promises';
import { exchange } from '../operator/agent/host/bridge-socket.ts';
import { TrafficMeter } from '../operator/agent/metering/meter.ts';
import { trafficMetrics } from '../operator/agent/metering/metrics.ts';
import { createMetrics } from '../operator/process/metrics.ts';
import { metricsText } from '../operator/process/metrics-text.ts';
import { silentLog } from '../src/log.ts';
import { getOrCreate } from '../src/store/get-or-create.ts';
import { OvsdbBed } from '../test/support/bed/ovsdb-server.ts';
import { DummyChassis } from '../test/support/dummy/chassis.ts';
import { median } from './measurement.ts';

const zones = new Map<string, number>();
const numberOf = (datapath: string): number => getOrCreate(zones, `${datapath}_dnat`, () => zones.size + 1);
const cleared = [10, 15, 0, 1, 2, 3, 4, 5, 6, 7, 8, 9].map((register) => `set_field:0->reg${register}`).join();

const flow = (from: number, to: number): string =>
  `table=65,priority=100,reg15=${to},metadata=${from},actions=clone(ct_clear,set_field:0->reg11,set_field:0->reg12,set_field:0/0xffff->reg13,` +
  `set_field:${to}->reg11,set_field:${to}->reg12,set_field:${to}->metadata,set_field:${from}->reg14,${cleared},resubmit(,8))`;

const link = (one: string, other: string): readonly string[] => [
  flow(numberOf(one), numberOf(other)),
  flow(numberOf(other), numberOf(one)),
];

/** Two Subnets, a node link and platform access. Every tenth tenant has a Gateway. */
function tenant(number: number): readonly string[] {
  const name = `tenant-${number}--main`;
  const neighbours = [`subnet/${name}--a`, `subnet/${name}--b`, `link/${name}`, `platform-link/${name}`];
  const flows = [
    ...neighbours.flatMap((each) => link(`vpc/${name}`, each)),
    ...link('platform/n1', `platform-link/${name}`),
  ];
  const policy = (router: string, match: string): string =>
    `table=26,metadata=${numberOf(router)},${match},actions=resubmit(,27)`;
  for (let rule = 0; rule < 10; rule++) flows.push(policy(`vpc/${name}`, `priority=17000,ip,nw_dst=10.0.${rule}.0/24`));
  if (number % 10 > 0) return flows;
  const gateway = `gateway/${name}`;
  return [
    ...flows,
    ...link(`vpc/${name}`, gateway),
    ...link(gateway, 'subnet/campus'),
    policy(gateway, 'priority=1000,ip,reg14=1,ct_state=+trk'),
  ];
}

const bed = await OvsdbBed.create();
const chassis = new DummyChassis(bed, 1);
try {
  const ovs = await chassis.start('unix:none', []);
  const flows = Array.from({ length: Number(process.env.TENANTS ?? 1000) }, (_, number) => tenant(number)).flat();
  await writeFile(chassis.path('flows'), flows.join('\n'));
  await chassis.tool('ovs-ofctl', '-O', 'OpenFlow15', '--bundle', 'add-flows', 'br-int', chassis.path('flows'));
  process.env.OVS_RUNDIR = chassis.path('');
  let round = 0;
  const meter = new TrafficMeter({
    file: chassis.path('traffic.json'),
    ask: async (request, allocate) =>
      (await exchange('br-int', request, 60_000, allocate)).map((reply) => withTraffic(reply, round)),
    zones: () => zones,
    tenantOf: (vpc) => vpc.split('--')[0],
    onBug: assert.ifError,
    log: silentLog,
  });
  const { registry } = createMetrics('agent', 1000);
  trafficMetrics(registry, meter);
  await meter.start();
  const switchMs = (): number => Number(readFileSync(`/proc/${ovs.program}/schedstat`, 'utf8').split(' ')[0]) / 1e6;
  const samples: { readonly agent: number; readonly ovs: number }[] = [];
  for (round = 1; round <= 15; round++) {
    await delay(600);
    const [cpu, before] = [process.cpuUsage(), switchMs()];
    await meter.update(0);
    await metricsText(registry);
    const { user, system } = process.cpuUsage(cpu);
    samples.push({ agent: (user + system) / 1000, ovs: switchMs() - before });
  }
  assert.ok(meter.isWorking);
  const ms = (program: 'agent' | 'ovs'): number => Math.round(median(samples.map((each) => each[program])));
  console.log({
    flows: flows.length,
    series: 2 * meter.totals.length,
    agentCpuMs: ms('agent'),
    switchCpuMs: ms('ovs'),
  });
} finally {
  chassis.close();
  await bed.remove();
}

/** Writes growing counters into the flows of a reply, so that every series changes in every round. */
function withTraffic(reply: Buffer, round: number): Buffer {
  for (let at = 16; at + 48 <= reply.length; at += reply.readUInt16BE(at)) {
    reply.writeUInt32BE(round * 1000, at + 36);
    reply.writeUInt32BE(round * 1_000_000, at + 44);
  }
  return reply;
}
