/**
 * Ends UDP flows that OVN still sends to a removed endpoint. ovn-controller flushes them once (`ct_flush`), but the datapath keeps its old flows
 * a moment longer. A packet in that moment creates the entry again, and a client that keeps sending never gets another endpoint.
 */
import type { Log } from '../../../src/log.ts';
import { familyOf } from '../../../src/net/address.ts';
import type { UdpEndpoint } from '../../../src/node/services/udp-endpoints.ts';

/**
 * Pauses before each flush. The agent cannot see when OVN has applied the change: the later ones are for a slow or absent
 * controller. They double, so that a client waits at most as long again as OVN took.
 */
const pausesMs = [1_000, 2_000, 4_000, 8_000, 16_000, 32_000];

/** The endpoints that were removed lately. */
export class RemovedEndpoints {
  readonly #flush: (match: readonly string[]) => Promise<unknown>;
  readonly #log: Log;
  readonly #timers = new Map<string, NodeJS.Timeout>();
  #current: ReadonlyMap<string, readonly UdpEndpoint[]> = new Map();
  /** One flush at a time: each walks the whole connection table. */
  #flushing = Promise.resolve();

  constructor(flush: (match: readonly string[]) => Promise<unknown>, log: Log) {
    this.#flush = flush;
    this.#log = log;
  }

  /** Sets the endpoints of all Services. */
  want(services: ReadonlyMap<string, readonly UdpEndpoint[]>): void {
    const previous = this.#current;
    this.#current = services;
    for (const [key, endpoints] of previous)
      if (services.get(key) !== endpoints) for (const each of endpoints) this.#flushLater(tuplesOf(each), 0);
    for (const [key, endpoints] of services) {
      if (previous.get(key) === endpoints) continue;
      // An endpoint that every client could use counts as removed when the traffic policy becomes Local.
      const wasForAll = new Set(
        previous
          .get(key)
          ?.filter(({ isLocal }) => !isLocal)
          .map(tuplesOf),
      );
      for (const each of endpoints) if (!each.isLocal || !wasForAll.has(tuplesOf(each))) this.#forget(tuplesOf(each));
    }
  }

  /** Resolves when no flush is under way. */
  async stop(): Promise<void> {
    for (const tuples of this.#timers.keys()) this.#forget(tuples);
    await this.#flushing;
  }

  #forget(tuples: string): void {
    clearTimeout(this.#timers.get(tuples));
    this.#timers.delete(tuples);
  }

  #flushLater(tuples: string, round: number): void {
    this.#forget(tuples);
    if (round === pausesMs.length) return;
    const timer = setTimeout(() => {
      this.#flushing = this.#flushing.then(async () => {
        const isDue = () => this.#timers.get(tuples) === timer;
        if (!isDue()) return;
        await this.#flush(tuples.split(' ')).catch((error: unknown) =>
          this.#log.warn('cannot end UDP flows to a removed endpoint', { tuples, error }),
        );
        if (isDue()) this.#flushLater(tuples, round + 1);
      });
    }, pausesMs[round]);
    this.#timers.set(tuples, timer);
  }
}

/** The two arguments of `dpctl/flush-conntrack`, with a space between: parts of the original tuple and of the reply's (Open vSwitch 3.1). */
function tuplesOf({ service, endpoint }: UdpEndpoint): string {
  const ip = familyOf(endpoint.address) === 'ipv4' ? 'ct_nw' : 'ct_ipv6';
  const address = service.address === undefined ? '' : `${ip}_dst=${service.address},`;
  return `${address}ct_tp_dst=${service.port},ct_nw_proto=17 ${ip}_src=${endpoint.address},ct_tp_src=${endpoint.port}`;
}
