/** What the node does for Services beside its nftables table (src/node/services/kernel.ts): it answers health checks, and ends stale flows. */
import type { Log } from '../../../src/log.ts';
import type { NodeServices } from '../../../src/node/services/node-services.ts';
import { equal } from '../../../src/store/equal.ts';
import { Retrigger } from '../host/retrigger.ts';
import { HealthChecks } from './health-checks.ts';
import { ProxyHealth, type ProxyHealthOptions } from './proxy-health.ts';
import { endStaleFlows, udpPortsOf } from './stale-flows.ts';

/** How a {@link ServiceProxy} is set up. */
export type ServiceProxyOptions = Pick<ProxyHealthOptions, 'healthy' | 'eligible'> & {
  readonly reachesOwnPods: () => boolean;
  readonly isExternal: (client: string) => boolean;
  readonly log: Log;
};

/** Milliseconds for which a closed port is checked after each write. The first writes may be of an older table, which still forwards it. */
const recentMs = 60_000;

/** A check reads the kernel's whole table of connections. While no UDP port changes, only a repair needs one, so they are this far apart. */
const quietMs = 15_000;

const udpPartOf = ({ own, forwards }: NodeServices): unknown => [
  own,
  forwards.filter(({ protocol }) => protocol === 'UDP'),
];

/** The Services of one node. */
export class ServiceProxy {
  readonly #healthChecks: HealthChecks;
  readonly #proxyHealth: ProxyHealth;
  readonly #staleFlows: Retrigger;
  #services: NodeServices | undefined;
  /** UDP ports that were forwarded before the latest changes, with the time of the last one. */
  readonly #recent = new Map<string, number>();
  #udpChangedAt = Number.NEGATIVE_INFINITY;
  #checkedAt = Number.NEGATIVE_INFINITY;
  #postponed: NodeJS.Timeout | undefined;

  constructor(options: ServiceProxyOptions) {
    this.#healthChecks = new HealthChecks(options.log, options.reachesOwnPods);
    this.#proxyHealth = new ProxyHealth(options);
    this.#staleFlows = new Retrigger(async () => {
      const recent = [...this.#recent.keys()];
      for (const [port, at] of this.#recent) if (performance.now() - at > recentMs) this.#recent.delete(port);
      if (this.#services) await endStaleFlows(this.#services, options.log, recent, options.isExternal);
    });
  }

  /** Begins to answer health checks. */
  start(): void {
    this.#proxyHealth.start();
  }

  /** Sets what is forwarded. */
  want(services: NodeServices): void {
    for (const port of this.#services ? udpPortsOf(this.#services) : []) this.#recent.set(port, performance.now());
    if (!this.#services || !equal(udpPartOf(this.#services), udpPartOf(services)))
      this.#udpChangedAt = performance.now();
    this.#services = services;
    this.#healthChecks.want(services.healthChecks);
  }

  /** To be called when the table was written. */
  tableWritten(): void {
    clearTimeout(this.#postponed);
    const now = performance.now();
    const waitMs = now - this.#udpChangedAt < recentMs ? 0 : this.#checkedAt + quietMs - now;
    if (waitMs > 0) this.#postponed = setTimeout(() => this.#check(), waitMs).unref();
    else this.#check();
  }

  #check(): void {
    this.#checkedAt = performance.now();
    this.#staleFlows.raise();
  }

  /** Resolves when nothing is under way any more. */
  async stop(): Promise<void> {
    clearTimeout(this.#postponed);
    await Promise.all([this.#healthChecks.stop(), this.#proxyHealth.stop(), this.#staleFlows.stop()]);
  }
}
