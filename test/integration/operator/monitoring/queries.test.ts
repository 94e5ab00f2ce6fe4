// Alerts and dashboard against a real Prometheus that reads the metrics of the programs: a query that names no metric is never noticed
// otherwise, because it returns nothing, as a well system does.
import assert from 'node:assert/strict';
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { Gauge } from 'prom-client';
import { stringify } from 'yaml';
import { bgpMetrics } from '../../../../operator/agent/bgp/metrics.ts';
import { dropMetrics } from '../../../../operator/agent/flows/metrics.ts';
import { probeMetrics } from '../../../../operator/agent/join-network/tunnel-metrics.ts';
import { lineMetrics as agentLine } from '../../../../operator/agent/line-metrics.ts';
import { addMetrics } from '../../../../operator/agent/pods/metrics.ts';
import { lineMetrics as controllerLine } from '../../../../operator/controller/line-metrics.ts';
import { alerts } from '../../../../operator/monitoring/alerts.ts';
import { panels } from '../../../../operator/monitoring/dashboard.ts';
import { createMetrics, HealthServer, watchMetrics } from '../../../../operator/process/index.ts';
import { run } from '../../../../tools/command.ts';
import { prometheusPrograms } from '../../../../tools/prometheus.ts';
import { eventually } from '../../../support/packets/traffic.ts';

const rules = fileURLToPath(new URL('../../../../operator/monitoring/alerts.yaml', import.meta.url));
const log = { debug() {}, info() {}, warn() {}, error() {} };

describe('alerts and dashboard', function () {
  this.timeout(120_000);
  let folder: string;
  let bin: string;
  let prometheus: ChildProcess | undefined;
  let address: string;
  const servers: HealthServer[] = [];

  before(async () => {
    folder = await mkdtemp(join(tmpdir(), 'prometheus-'));
    bin = await prometheusPrograms();
    const targets = [await serveController(), await serveAgent()].map((port) => `127.0.0.1:${port}`);
    const labels = { namespace: 'subnetes-system', pod: 'test' };
    const config = {
      global: { scrape_interval: '200ms', scrape_timeout: '200ms', evaluation_interval: '200ms' },
      rule_files: [rules],
      scrape_configs: [{ job_name: 'subnetes', static_configs: [{ targets, labels }] }],
    };
    await writeFile(join(folder, 'prometheus.yaml'), stringify(config));
    address = `127.0.0.1:${await freePort()}`;
    const flags = [`--config.file=${folder}/prometheus.yaml`, `--storage.tsdb.path=${folder}/data`];
    prometheus = spawn(join(bin, 'prometheus'), [...flags, `--web.listen-address=${address}`], { stdio: 'ignore' });
  });
  after(async () => {
    if (prometheus?.exitCode === null) {
      prometheus.kill();
      await once(prometheus, 'exit');
    }
    await Promise.all(servers.map((server) => server.stop()));
    await rm(folder, { recursive: true, force: true });
  });

  /** The metrics of a controller at work; each number moves, so that rates are there. */
  async function serveController(): Promise<number> {
    const metrics = createMetrics('controller');
    const line = controllerLine(metrics.registry, log);
    metrics.leading.set(1);
    const broken = { resource: 'pods', forMs: 61_000, cause: 'refused' };
    watchMetrics(metrics.registry, [{ watches: [{ resource: 'pods', broken }, { resource: 'nodes' }] } as never]);
    return serve(metrics.registry, () => {
      const change = { table: 'Logical_Switch', kind: 'insert', uuid: 'x', owner: 'subnet/a' } as never;
      line.committed?.(1, [change], 3);
      line.failed?.('subnet/a' as never, new Error('test'));
      line.healed?.('subnet/a' as never, change);
      metrics.observeCall({ verb: 'get', resource: 'pods', status: 200, seconds: 0.01 });
      metrics.observeCall({ verb: 'get', resource: 'pods', status: 0, seconds: 0.01 });
    });
  }

  async function serveAgent(): Promise<number> {
    const metrics = createMetrics('agent');
    const line = agentLine(metrics.registry);
    const add = addMetrics(metrics.registry);
    probeMetrics(metrics.registry);
    bgpMetrics(metrics.registry, () => [{ peer: 'rack', router: '192.0.2.1', state: 'Down' }]);
    const drop = dropMetrics(metrics.registry);
    new Gauge({
      name: 'subnetes_agent_sandboxes',
      help: 'as in operator/agent/main.ts',
      registers: [metrics.registry],
    }).set(3);
    return serve(metrics.registry, () => {
      line.committed?.(1, [], 3);
      line.healed?.('x' as never, {} as never);
      add({ address: 0.02 } as never);
      drop({ namespace: 'shop', policy: 'NetworkPolicy/db', direction: 'ingress', packets: 1 });
    });
  }

  async function serve(registry: ReturnType<typeof createMetrics>['registry'], work: () => void): Promise<number> {
    const timer = setInterval(work, 50);
    timer.unref();
    const server = new HealthServer({ host: '127.0.0.1', port: 0, registry });
    servers.push(server);
    return server.start();
  }

  const ask = async (path: string, query?: string): Promise<readonly unknown[]> => {
    const search = query === undefined ? '' : `?${new URLSearchParams({ query })}`;
    const answer = await fetch(`http://${address}/api/v1/${path}${search}`).catch(() => undefined);
    if (answer === undefined || answer.status === 503) return [];
    const body = (await answer.json()) as {
      readonly status: string;
      readonly error?: string;
      readonly data?: { readonly result?: readonly unknown[]; readonly groups?: readonly unknown[] };
    };
    if (body.status === 'error') assert.fail(`${query}: ${body.error}`);
    return body.data?.result ?? body.data?.groups ?? [];
  };

  it('have rules that Prometheus accepts', async () => {
    await run(join(bin, 'promtool'), ['check', 'rules', rules]);
    await eventually('the rules are loaded', 60, async () => (await ask('rules')).length === 1);
  });

  it('get an answer to every query of the dashboard', async () => {
    for (const { title, queries } of panels)
      for (const { query } of queries)
        await eventually(
          title,
          30,
          async () => (await ask('query', query.replaceAll('$__rate_interval', '1m'))).length > 0,
        );
  });

  it('fire on what they are about, and only then', async () => {
    // The programs of this test are refused, put rows back, lack a BGP session and a watch, and miss every second answer; they lead, run, and are quick.
    const firing = [
      'SubnetesDatabaseRefuses',
      'SubnetesRowsContested',
      'SubnetesApiErrors',
      'SubnetesBGPSessionDown',
      'SubnetesWatchBroken',
    ];
    for (const { name, query } of alerts) {
      const holds = async (asked = query) => (await ask('query', asked)).length > 0;
      if (firing.includes(name)) await eventually(name, 30, holds);
      // A busy machine misses scrapes, and then alerts rightly hold. So a moment counts only if every program was read.
      else await eventually(`${name} is silent`, 30, async () => !(await holds(`(${query}) or (up == 0)`)));
    }
  });
});

async function freePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  server.close();
  await once(server, 'close');
  return port;
}
