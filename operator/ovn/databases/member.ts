/** One member of one database: reports the state of its server, and does what the plan says. */
import { randomUUID } from 'node:crypto';
import type { Log } from '../../../src/log.ts';
import { equal } from '../../../src/store/equal.ts';
import { type Duty, dutyOf, isOpen, type Orders, ordersOf } from './duties.ts';
import { isSettled, type Plan, type Report, type Server, type ServerState } from './plan.ts';

/** A node's disk and ovsdb-server. */
export interface Machine {
  readOrders(): Promise<Orders | undefined>;
  /** Resolves when they would survive a power failure. */
  storeOrders(orders: Orders): Promise<void>;
  observe(): Promise<ServerState>;
  /** Whether the mark that {@link found} leaves in the rows is gone. */
  isFilled(): Promise<boolean>;
  /** Starts the server unless it runs. */
  run(isOpen: boolean): Promise<void>;
  /** Resolves when the server has exited. */
  stop(): Promise<void>;
  found(address: string): Promise<void>;
  prepare(cluster: string, address: string, others: readonly string[]): Promise<void>;
  remove(server: Server): Promise<void>;
  leave(): Promise<void>;
}

export interface MemberOptions {
  readonly node: string;
  readonly machine: Machine;
  /** Stores the report, and returns the plan of that moment. */
  readonly exchange: (report: Report) => Promise<Plan | undefined>;
  readonly log: Log;
}

/** Milliseconds between two reports when nothing happens. */
const beatMs = 4_000;
/** Milliseconds for which a failure stays in the reports. */
const troubleMs = 30_000;

export class Member {
  readonly #options: MemberOptions;
  #orders: Orders | undefined;
  #hasReadOrders = false;
  #beat = { id: '', at: Number.NEGATIVE_INFINITY };
  #reported: Report | undefined;
  #isCutOff = false;
  #trouble: { readonly message: string; readonly at: number } | undefined;
  /** The duty for which this process wrote the present file. */
  #written: Duty | undefined;

  constructor(options: MemberOptions) {
    this.#options = options;
  }

  /** Looks, reports and acts once. @returns whether its server serves */
  async step(): Promise<boolean> {
    const { node, machine, log } = this.#options;
    if (!this.#hasReadOrders) this.#orders = await machine.readOrders();
    this.#hasReadOrders = true;
    const state = await machine.observe();
    const plan = await this.#exchange(await this.#report(state));
    try {
      if (plan && !equal(plan, this.#orders?.plan)) {
        const orders = ordersOf(plan, this.#orders, node, state);
        await machine.storeOrders(orders);
        this.#orders = orders;
      }
    } catch (error) {
      this.#failed(error as Error);
    }
    const duty = dutyOf(this.#orders, node, state, equal(plan, this.#orders?.plan));
    if (duty.is === 'stop' && state.isRunning) log.info('stopping the server, as the plan says');
    await this.#perform(duty, state).catch((error: Error) => this.#failed(error));
    return state.raft?.isConnected === true && (duty.is === 'run' || duty.is === 'remove');
  }

  async #report(state: ServerState): Promise<Report> {
    const now = performance.now();
    if (now - this.#beat.at >= beatMs) this.#beat = { id: randomUUID().slice(0, 8), at: now };
    const plan = this.#orders?.plan;
    const isFilled = plan?.isFilling && state.raft?.isConnected ? await this.#options.machine.isFilled() : undefined;
    return {
      node: this.#options.node,
      beat: this.#beat.id,
      revision: plan?.revision ?? 0,
      ...state,
      founded: this.#written?.is === 'found' ? this.#written.since : undefined,
      isFilled,
      trouble: this.#trouble && now - this.#trouble.at < troubleMs ? this.#trouble.message : undefined,
    };
  }

  /** The present plan; `undefined` if there is none, the API server does not answer, or nothing calls for a question. */
  async #exchange(report: Report): Promise<Plan | undefined> {
    const { exchange, log } = this.#options;
    if (this.#orders && isSettled(this.#orders.plan) && equal(report, this.#reported)) return undefined;
    try {
      const plan = await exchange(report);
      if (this.#isCutOff) log.info('reports are stored again');
      this.#isCutOff = false;
      this.#reported = report;
      return plan;
    } catch (error) {
      if (!this.#isCutOff) log.warn('the report was not stored; going on with the last plan', { error });
      this.#isCutOff = true;
      return undefined;
    }
  }

  async #perform(duty: Duty, { file }: ServerState): Promise<void> {
    const { machine, log } = this.#options;
    if (duty.is === 'stop') return machine.stop();
    if (duty.is === 'found' || duty.is === 'prepare') {
      await machine.stop();
      if (file && equal(duty, this.#written)) return;
      log.info(duty.is === 'found' ? 'creating a new cluster' : 'preparing to join the cluster', duty);
      this.#written = undefined;
      await (duty.is === 'found'
        ? machine.found(duty.address)
        : machine.prepare(duty.cluster, duty.address, duty.others));
      this.#written = duty;
      return;
    }
    this.#written = undefined;
    await machine.run(isOpen(this.#orders));
    if (duty.is === 'run') return;
    log.info(duty.is === 'leave' ? 'leaving the cluster' : 'removing a server from the cluster', duty);
    // The leader may have changed, or be busy with another server. The next step shows what is left to do.
    await (duty.is === 'leave' ? machine.leave() : machine.remove(duty.server)).catch((error: unknown) =>
      log.info('the cluster has not changed yet', { error }),
    );
  }

  #failed(error: Error): void {
    this.#options.log.warn('a step failed, and is tried again', { error });
    this.#trouble = { message: error.message.slice(0, 300), at: performance.now() };
  }
}
