// A real Prometheus with the shipped alerts.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { stringify } from 'yaml';
import { prometheusPrograms } from '../../../tools/prometheus.ts';
import { freePorts } from './free-ports.ts';

export const rulesPath = fileURLToPath(new URL('../../../operator/monitoring/alerts.yaml', import.meta.url));

type Labels = Readonly<Record<string, string>>;

export interface Prometheus {
  readonly url: string;
  /** The result of a query, also of a panel's. It is empty while Prometheus starts. */
  query(text: string): Promise<readonly { readonly labels: Labels; readonly value: number }[]>;
  /** The pending and firing alerts. */
  alerts(): Promise<readonly { readonly state: string; readonly labels: Labels; readonly annotations: Labels }[]>;
  stop(): Promise<void>;
}

/**
 * Starts it. A relay serves the targets, because the programs of a bed listen in other network namespaces.
 * @param targets by the label `instance`, a function that returns the metrics, or `undefined` if the program is down
 */
export async function startPrometheus(
  targets: Readonly<Record<string, () => Promise<string | undefined>>>,
  interval = '1s',
): Promise<Prometheus> {
  const program = join(await prometheusPrograms(), 'prometheus');
  const relay = createServer(async ({ url = '' }, response) => {
    const text = await targets[url.slice(1)]?.();
    response.writeHead(text === undefined ? 503 : 200, { 'content-type': 'text/plain; version=0.0.4' }).end(text);
  }).listen(0, '127.0.0.1');
  await once(relay, 'listening');
  const configs = Object.keys(targets).map((name) => ({
    targets: [`127.0.0.1:${(relay.address() as AddressInfo).port}`],
    labels: { __metrics_path__: `/${name}`, namespace: 'subnetes-system', pod: name, instance: name },
  }));
  const config = {
    global: { scrape_interval: interval, scrape_timeout: interval, evaluation_interval: interval },
    rule_files: [rulesPath],
    scrape_configs: [{ job_name: 'subnetes', static_configs: configs }],
  };
  const folder = await mkdtemp(join(tmpdir(), 'prometheus-'));
  await writeFile(join(folder, 'prometheus.yaml'), stringify(config));
  const address = `127.0.0.1:${(await freePorts())[0]}`;
  const url = `http://${address}`;
  const flags = [
    `--config.file=${folder}/prometheus.yaml`,
    `--storage.tsdb.path=${folder}/data`,
    `--web.listen-address=${address}`,
    `--web.external-url=${url}`,
  ];
  const server = spawn(program, flags, { stdio: 'ignore' });
  const ended = once(server, 'exit');

  async function ask<T>(path: string): Promise<T | undefined> {
    const answer = await fetch(`${url}/api/v1/${path}`).catch(() => undefined);
    if (answer === undefined || answer.status === 503) return undefined;
    const { error, data } = (await answer.json()) as { readonly error?: string; readonly data?: T };
    assert.equal(error, undefined, `${decodeURIComponent(path)}: ${error}`);
    return data;
  }

  return {
    url,
    async query(text) {
      const query = encodeURIComponent(text.replace(/\$__(rate_interval|range)/g, '1m'));
      const data = await ask<{ result: { metric: Labels; value: [number, string] }[] }>(`query?query=${query}`);
      return data?.result.map(({ metric, value }) => ({ labels: metric, value: Number(value[1]) })) ?? [];
    },
    alerts: async () => (await ask<{ alerts: Awaited<ReturnType<Prometheus['alerts']>> }>('alerts'))?.alerts ?? [],
    async stop() {
      server.kill();
      await ended;
      relay.close().closeAllConnections();
      await rm(folder, { recursive: true, force: true });
    },
  };
}
