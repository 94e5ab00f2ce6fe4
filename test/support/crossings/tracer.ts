// The rows of some objects in real databases, with ovn-northd and a resident ovn-trace, which answers a question in a millisecond.
// ovn-trace takes every port for one of the node that it is asked about, so the objects must have one node only.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import { createConnection } from 'node:net';
import { JsonRpcConnection } from '../../../src/ovsdb/json-rpc.ts';
import { patient } from '../../../tools/patience.ts';
import { Northd } from '../bed/northd.ts';
import { OvsdbBed } from '../bed/ovsdb-server.ts';
import { ControllerLine } from '../laws/controller-line.ts';
import type { AnyObject } from '../laws/objects.ts';
import { NorthboundBed } from '../laws/server.ts';

/** A neighbour that a router has learned. ovn-trace follows the ARP request instead of the packet if it has none. */
export interface Neighbour {
  readonly port: string;
  readonly address: string;
  readonly mac: string;
}

/** The first packet of a connection, and an answer. */
const states = ['new', 'est,rpl'] as const;
export type State = (typeof states)[number];

export class Tracer {
  readonly #stops: (() => Promise<unknown> | undefined)[] = [];
  readonly #connections = new Map<State, JsonRpcConnection>();

  async start(objects: readonly AnyObject[], neighbours: readonly Neighbour[]): Promise<void> {
    const [northbound, bed] = await Promise.all([NorthboundBed.create(), OvsdbBed.create()]);
    this.#stops.push(
      () => northbound.remove(),
      () => bed.remove(),
    );
    await northbound.write({ op: 'insert', table: 'NB_Global', row: {} });
    const line = new ControllerLine({ endpoint: northbound.endpoint });
    this.#stops.push(() => line.stop());
    line.put(...objects);
    await line.start();
    const northd = await Northd.start(bed, northbound.endpoint);
    this.#stops.push(() => northd.stop());
    await northd.sync();
    const database = `--db=${northd.endpoint}`;
    for (const { port, address, mac } of neighbours) {
      const datapath = await bed.tool('ovn-sbctl', [
        database,
        '--bare',
        '--columns=datapath',
        'find',
        'Port_Binding',
        `logical_port="${port}"`,
      ]);
      const columns = [`logical_port="${port}"`, `ip="${address}"`, `mac="${mac}"`, `datapath=${datapath.trim()}`];
      await bed.tool('ovn-sbctl', [database, 'create', 'MAC_Binding', ...columns]);
    }
    for (const state of states) await this.#startTrace(bed, database, state);
  }

  /** A resident ovn-trace takes the states of connection tracking at its start, and uses up one for each lookup. */
  async #startTrace(bed: OvsdbBed, database: string, state: State): Promise<void> {
    const [control, pidFile] = [bed.path('trace.ctl'), bed.path('trace.pid')];
    const lookups = Array.from({ length: 20_000 }, () => `--ct=${state}`);
    await bed.tool('ovn-trace', [
      database,
      '--detach',
      '--no-friendly-names',
      `--unixctl=${control}`,
      `--pidfile=${pidFile}`,
      ...lookups,
    ]);
    bed.manifest.recordProcess('ovn-trace', Number(await readFile(pidFile, 'utf8')));
    const socket = createConnection(control);
    await once(socket, 'connect');
    this.#connections.set(state, new JsonRpcConnection(socket, { onNotification: () => {}, probeIntervalMs: 0 }));
    this.#stops.push(() => void socket.destroy());
  }

  /** What ovn-trace prints for a packet, which has the same state in every zone of connection tracking. */
  async trace(flow: string, state: State): Promise<string> {
    const text = await this.#connections
      .get(state)!
      .request('trace', [flow], String, AbortSignal.timeout(patient(20_000)));
    assert.doesNotMatch(text, /use --ct to customize/, 'ovn-trace has used up its states');
    return text;
  }

  async stop(): Promise<void> {
    for (const stop of this.#stops.splice(0).reverse()) await stop();
  }
}
