// Talks to OVN's daemons from this process. A walk makes thousands of calls, and starting a program for each would dominate its time.
import { join } from 'node:path';
import type { Bed } from '../../support/bed/bed.ts';
import type { BedNode } from '../../support/bed/bed-node.ts';
import { eventually } from '../../support/packets/traffic.ts';
import { Channel } from '../../support/recomputation/channel.ts';
import type { Row } from '../../support/recomputation/dumps.ts';

function control(path: string, command: string): Promise<string> {
  const channel = new Channel(path);
  const [method = '', ...args] = command.split(' ');
  return channel.call(method, ...args).finally(() => channel.close());
}

export const askNorthd = (bed: Bed, command: string): Promise<string> =>
  control(join(bed.directory, 'c', 'northd.ctl'), command);

export const askController = (node: BedNode, command: string): Promise<string> =>
  control(join(node.directory, `ovn-controller.${node.daemon('ovn-controller').pid}.ctl`), command);

/** Resolves after two turns of ovs-vswitchd's main loop. */
export async function awaitMainLoop(node: BedNode): Promise<void> {
  for (const _turn of [1, 2]) await control(join(node.directory, 'ovs-vswitchd.ctl'), 'version');
}

/** Tables that change when the walk waits for OVN, or when packets flow. */
const restless = ['NB_Global', 'SB_Global', 'Chassis_Private', 'MAC_Binding', 'FDB'];

/** A connection to one of OVN's databases, which counts the transactions that change it. */
export class Database {
  writes = 0;
  readonly #name: string;
  #channel!: Channel;
  #tables: readonly string[] = [];

  constructor(name: 'OVN_Northbound' | 'OVN_Southbound') {
    this.#name = name;
  }

  async open(path: string): Promise<void> {
    this.#channel = new Channel(path, () => {
      this.writes += 1;
    });
    const { tables } = await this.#channel.call<{ readonly tables: object }>('get_schema', this.#name);
    this.#tables = Object.keys(tables).filter((table) => !restless.includes(table));
    const requests = Object.fromEntries(this.#tables.map((table) => [table, { select: { initial: false } }]));
    await this.#channel.call('monitor_cond', this.#name, null, requests);
  }

  close(): void {
    this.#channel?.close();
  }

  transact(...operations: readonly object[]): Promise<readonly { readonly rows: readonly Row[] }[]> {
    return this.#channel.call('transact', this.#name, ...operations);
  }

  /** The rows of each table, all at one moment. */
  async dump(): Promise<(table: string) => readonly Row[]> {
    const results = await this.transact(...this.#tables.map((table) => ({ op: 'select', table, where: [] })));
    return (table) => results[this.#tables.indexOf(table)]?.rows ?? [];
  }
}

export class Ovn {
  readonly northbound = new Database('OVN_Northbound');
  readonly southbound = new Database('OVN_Southbound');

  async open(bed: Bed): Promise<void> {
    await Promise.all([this.northbound.open(bed.northbound.unix), this.southbound.open(bed.southbound.unix)]);
  }

  close(): void {
    this.northbound.close();
    this.southbound.close();
  }

  /** Resolves when the OpenFlow rules of these nodes follow what the northbound database says now. */
  async flowsInForce(nodes: readonly BedNode[]): Promise<void> {
    const raise = { op: 'mutate', table: 'NB_Global', where: [], mutations: [['nb_cfg', '+=', 1]] };
    const read = { op: 'select', table: 'NB_Global', where: [], columns: ['nb_cfg'] };
    const wanted = Number((await this.northbound.transact(raise, read))[1]!.rows[0]!.nb_cfg);
    const confirmations = { op: 'select', table: 'Chassis_Private', where: [], columns: ['name', 'nb_cfg'] };
    await eventually('every ovn-controller confirms the northbound database', 60, async () => {
      const { rows } = (await this.southbound.transact(confirmations))[0]!;
      return nodes.every(({ name }) => rows.some((row) => row.name === name && Number(row.nb_cfg) >= wanted));
    });
  }
}
