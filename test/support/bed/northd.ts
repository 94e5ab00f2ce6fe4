// ovn-northd between a northbound database of a test and a southbound one of its own, without nodes: what our rows cost it.
import { readFile } from 'node:fs/promises';
import { silentLog } from '../../../src/log.ts';
import { type Operation, OvsdbClient } from '../../../src/ovsdb/index.ts';
import { patient } from '../../../tools/patience.ts';
import type { OvsdbBed } from './ovsdb-server.ts';
import { Daemon } from './processes.ts';

/** A running ovn-northd. */
export class Northd {
  /** A client of the southbound database. */
  readonly southbound: OvsdbClient;
  /** The endpoint of that database. */
  readonly endpoint: string;
  readonly #bed: OvsdbBed;
  readonly #nb: string;
  readonly #control: string;
  readonly #daemon: Daemon;

  private constructor(
    bed: OvsdbBed,
    nb: string,
    control: string,
    daemon: Daemon,
    southbound: OvsdbClient,
    endpoint: string,
  ) {
    this.endpoint = endpoint;
    this.#bed = bed;
    this.#nb = nb;
    this.#control = control;
    this.#daemon = daemon;
    this.southbound = southbound;
  }

  /** Starts it, and a southbound database. `nb` is the endpoint of the northbound one. */
  static async start(bed: OvsdbBed, nb: string, program: readonly string[] = ['ovn-northd']): Promise<Northd> {
    const server = await bed.standalone({ file: bed.root.schema('ovn-sb') });
    const directory = bed.manifest.directory;
    const southbound = new OvsdbClient({
      database: 'OVN_Southbound',
      endpoints: [server.endpoint],
      tables: {},
      log: silentLog,
    });
    southbound.start();
    await southbound.synced(AbortSignal.timeout(patient(20_000)));
    await southbound.transact([{ op: 'insert', table: 'SB_Global', row: {} }], AbortSignal.timeout(patient(10_000)));
    const control = bed.path('northd.ctl');
    const daemon = await Daemon.start({
      name: control.slice(control.lastIndexOf('/') + 1),
      manifest: bed.manifest,
      command: [...program, `--ovnnb-db=${nb}`, `--ovnsb-db=${server.endpoint}`, `--unixctl=${control}`],
      env: { ...bed.root.env, OVN_RUNDIR: directory, OVS_RUNDIR: directory, OVN_LOGDIR: directory },
      ready: { kind: 'socket', path: control },
    });
    return new Northd(bed, nb, control, daemon, southbound, server.endpoint);
  }

  /** Its process id. */
  get pid(): number {
    return this.#daemon.program;
  }

  /** Resolves when the southbound database has everything that was committed before the call. */
  async sync(): Promise<void> {
    await this.#bed.tool('ovn-nbctl', [`--db=${this.#nb}`, '--timeout=120', '--wait=sb', 'sync']);
  }

  /** How many logical flows there are. */
  async flows(): Promise<number> {
    const select: Operation = { op: 'select', table: 'Logical_Flow', where: [], columns: ['_uuid'] };
    const [found] = await this.southbound.transact([select], AbortSignal.timeout(patient(60_000)));
    return (found as { readonly rows: readonly unknown[] }).rows.length;
  }

  /** How often a node of its engine has computed everything anew (`inc-engine/show-stats`, OVN 24.03). */
  async recomputations(node: string): Promise<number> {
    const args = ['-t', this.#control, 'inc-engine/show-stats', node, 'recompute'];
    return Number((await this.#bed.tool('ovn-appctl', args)).trim().replaceAll('"', ''));
  }

  /** Makes it compute everything again, and waits for the result. */
  async recompute(): Promise<void> {
    await this.#bed.tool('ovn-appctl', ['-t', this.#control, 'inc-engine/recompute']);
    await this.sync();
  }

  /** Holds it during some work, so that it reads all transactions of that work together, as a busy ovn-northd does. */
  async whileHeld(work: () => Promise<void>): Promise<void> {
    this.#daemon.signal('SIGSTOP');
    await work().finally(() => this.#daemon.signal('SIGCONT'));
  }

  /** Milliseconds that each node of its engine takes during some work, by its log. */
  async profile(work: () => Promise<void>): Promise<ReadonlyMap<string, number>> {
    const setLevel = (level: string) =>
      this.#bed.tool('ovn-appctl', ['-t', this.#control, 'vlog/set', `inc_proc_eng:console:${level}`]);
    const { length } = await readFile(this.#daemon.logFile, 'utf8');
    await setLevel('dbg');
    await work().finally(() => setLevel('info'));
    const log = (await readFile(this.#daemon.logFile, 'utf8')).slice(length);
    const times = new Map<string, number>();
    for (const [, node = '', milliseconds] of log.matchAll(/node: (\w+), .* took (\d+)ms/g))
      times.set(node, (times.get(node) ?? 0) + Number(milliseconds));
    return times;
  }

  async stop(): Promise<void> {
    await this.southbound.stop();
    await this.#daemon.kill();
  }
}
