// Calls to control sockets and databases from this process. A walk makes thousands, and starting a program for each would dominate its time.
import { once } from 'node:events';
import { createConnection } from 'node:net';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { JsonRpcConnection } from '../../../src/ovsdb/json-rpc.ts';
import { patient } from '../../../tools/patience.ts';
import type { Bed } from '../bed/bed.ts';
import type { BedNode } from '../bed/bed-node.ts';

async function call<T>(path: string, method: string, params: readonly unknown[]): Promise<T> {
  const socket = createConnection(path);
  await once(socket, 'connect');
  const connection = new JsonRpcConnection(socket, { onNotification: () => {}, probeIntervalMs: 0 });
  try {
    return await connection.request(method, params, (result) => result as T, AbortSignal.timeout(patient(60_000)));
  } finally {
    socket.destroy();
  }
}

export type Row = Readonly<Record<string, unknown>>;

export function transact(bed: Bed, database: 'northbound' | 'southbound', ...operations: readonly object[]) {
  const name = database === 'northbound' ? 'OVN_Northbound' : 'OVN_Southbound';
  return call<readonly { readonly rows: readonly Row[] }[]>(bed[database].unix.slice('unix:'.length), 'transact', [
    name,
    ...operations,
  ]);
}

export const askNorthd = (bed: Bed, command: string, ...args: readonly string[]): Promise<string> =>
  call(join(bed.directory, 'c', 'northd.ctl'), command, args);

export const askController = (node: BedNode, command: string, ...args: readonly string[]): Promise<string> =>
  call(join(node.directory, `ovn-controller.${node.daemon('ovn-controller').pid}.ctl`), command, args);

/** The same as `Bed.flowsInForce`. */
export async function flowsInForce(bed: Bed): Promise<void> {
  const read = { op: 'select', table: 'NB_Global', where: [], columns: ['nb_cfg', 'hv_cfg'] };
  const raise = { op: 'mutate', table: 'NB_Global', where: [], mutations: [['nb_cfg', '+=', 1]] };
  const wanted = Number((await transact(bed, 'northbound', raise, read))[1]!.rows[0]!.nb_cfg);
  const deadline = performance.now() + patient(60_000);
  while (Number((await transact(bed, 'northbound', read))[0]!.rows[0]!.hv_cfg) < wanted) {
    if (performance.now() > deadline) throw new Error('the nodes do not confirm the northbound database');
    await delay(100);
  }
  await Promise.all(bed.nodes.map((node) => call(join(node.directory, 'ovs-vswitchd.ctl'), 'revalidator/purge', [])));
}
