// A real ovn-northd with its two databases, and the controller's check of it, without a controller.
import { Comparison, type Outcome } from '../../../operator/controller/northd-check/comparison.ts';
import { silentLog } from '../../../src/log.ts';
import { northboundTables } from '../../../src/northbound/ownership.ts';
import { patient } from '../../../tools/patience.ts';
import { TellingClient } from '../laws/controller-line.ts';
import { NorthboundBed } from '../laws/server.ts';
import { Northd } from './northd.ts';
import { OvsdbBed } from './ovsdb-server.ts';

export class CheckedNorthd {
  readonly bed: NorthboundBed;
  readonly central: OvsdbBed;
  readonly northd: Northd;
  /** The client with which the check writes. */
  readonly northbound: TellingClient;

  private constructor(bed: NorthboundBed, central: OvsdbBed, northd: Northd) {
    this.bed = bed;
    this.central = central;
    this.northd = northd;
    this.northbound = new TellingClient({
      database: 'OVN_Northbound',
      endpoints: [bed.endpoint],
      tables: northboundTables,
      log: silentLog,
    });
    this.northbound.start();
  }

  static async start(program?: readonly string[]): Promise<CheckedNorthd> {
    const [bed, central] = await Promise.all([NorthboundBed.create(), OvsdbBed.create()]);
    await bed.write({ op: 'insert', table: 'NB_Global', row: {} });
    const made = new CheckedNorthd(bed, central, await Northd.start(central, bed.endpoint, program));
    await made.northbound.synced(AbortSignal.timeout(patient(15_000)));
    await made.settled();
    return made;
  }

  /** Runs ovn-nbctl with these words. */
  nbctl(words: string): Promise<string> {
    return this.central.tool('ovn-nbctl', [`--db=${this.bed.endpoint}`, ...words.split(/\s+/)]);
  }

  sbctl(words: string): Promise<string> {
    return this.central.tool('ovn-sbctl', [`--db=${this.northd.endpoint}`, ...words.split(/\s+/)]);
  }

  /** Waits until ovn-northd has also processed its own writes. */
  async settled(): Promise<void> {
    await this.northd.sync();
    await this.northd.sync();
  }

  /** One check of a settled database. */
  async compare(southbound = this.northd.southbound): Promise<Outcome> {
    const comparison = new Comparison({ northbound: this.northbound, southbound, fence: () => [], quietMs: 0 });
    return comparison.run(AbortSignal.timeout(patient(60_000)));
  }

  async stop(): Promise<void> {
    await Promise.all([this.northbound.stop(), this.northd.stop()]);
    await Promise.all([this.bed.remove(), this.central.remove()]);
  }
}

/** The tables with differences, or else the result. */
export const summaryOf = (outcome: Outcome): string =>
  outcome.result === 'different'
    ? [...new Set(outcome.differences.map(({ table }) => table))].sort().join(' ')
    : outcome.result;
