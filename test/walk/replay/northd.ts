// A program: gives a new ovn-northd the transactions in the log of a northbound database, in seeded batches, as a busy ovn-northd would read them.
// After a few batches, and before every batch that could repair something, it asks for a full computation, which must change nothing.
// It needs no nodes and no API server. OVN_BUILD chooses the ovn-northd.
//
//   node --import tsx test/walk/replay.ts NB.DB [SEED…]
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createConnection } from 'node:net';
import { setTimeout as delay } from 'node:timers/promises';
import { JsonRpcConnection } from '../../../src/ovsdb/json-rpc.ts';
import { OvsdbBed } from '../../support/bed/ovsdb-server.ts';
import { Daemon } from '../../support/bed/processes.ts';
import { randomFrom } from '../../support/fuzz/random.ts';
import { differenceOf, elements, southboundOf, southboundTables } from '../../support/recomputation/dumps.ts';
import { withoutHarmless } from '../../support/recomputation/harmless.ts';
import type { Row } from '../../support/recomputation/rpc.ts';

interface Operation {
  readonly op: 'insert' | 'update' | 'delete';
  readonly table: string;
  readonly id: string;
  readonly row: Row;
}

type Schema = Record<
  string,
  { readonly columns: Record<string, { readonly type: { readonly max?: unknown; readonly value?: unknown } }> }
>;

/** The transactions of everyone but ovn-northd. For a set or a map, the log has only the difference: ovsdb(5). */
function transactionsIn(file: string): readonly (readonly Operation[])[] {
  const [first, ...records] = readFileSync(file, 'utf8')
    .split('\n')
    .filter((line) => line.startsWith('{'))
    .map((line) => JSON.parse(line));
  const schema: Schema = first.tables;
  const rows = new Map<string, Record<string, unknown>>();
  const merged = (table: string, column: string, old: unknown, change: unknown): unknown => {
    const { max = 1, value } = schema[table]!.columns[column]!.type;
    if (max === 1 || old === undefined) return change;
    const [had, changed] = [old, change].map((each) => (value ? (each as [string, unknown[]])[1] : elements(each)));
    const keyOf = (element: unknown): string => JSON.stringify(value ? (element as unknown[])[0] : element);
    const result = new Map(had!.map((element) => [keyOf(element), element]));
    for (const element of changed!)
      if (JSON.stringify(result.get(keyOf(element))) === JSON.stringify(element)) result.delete(keyOf(element));
      else result.set(keyOf(element), element);
    return [value ? 'map' : 'set', [...result.values()]];
  };
  const operationsOf = (record: Record<string, Record<string, Row | null>>): readonly Operation[] =>
    Object.entries(record)
      .filter(([table]) => !table.startsWith('_') && table !== 'NB_Global')
      .flatMap(([table, changes]) =>
        Object.entries(changes).map(([id, change]): Operation => {
          const old = rows.get(id);
          if (change === null) return { op: 'delete', table, id, row: (rows.delete(id) && old) || {} };
          const row = Object.fromEntries(
            Object.entries(change).map(([column, value]) => [column, merged(table, column, old?.[column], value)]),
          );
          rows.set(id, { ...old, ...row });
          return { op: old ? 'update' : 'insert', table, id, row };
        }),
      );
  return records.flatMap((record) => {
    const operations = operationsOf(record);
    return operations.length === 0 || record._comment === 'ovn-northd' ? [] : [operations];
  });
}

async function connect(path: string, onNotification: (method: string, params: readonly unknown[]) => void = () => {}) {
  const socket = createConnection(path.replace(/^unix:/, ''));
  await once(socket, 'connect');
  const connection = new JsonRpcConnection(socket, { onNotification, probeIntervalMs: 0 });
  return <T>(method: string, ...params: readonly unknown[]) =>
    connection.request(method, params, (result) => result as T);
}

/** What makes ovn-northd compute everything: docs/decisions/incremental-northd.md. */
const isRough = ({ table, op }: Operation): boolean =>
  /^(Logical_Router_|QoS|Chassis_Template_Var|HA_Chassis)/.test(table) ||
  (op !== 'update' && /^Logical_(Switch|Router)$/.test(table));

async function replay(bed: OvsdbBed, transactions: readonly (readonly Operation[])[], seed: number): Promise<number> {
  const random = randomFrom(seed);
  const [north, south] = await Promise.all(
    (['ovn-nb', 'ovn-sb'] as const).map((name) => bed.standalone({ file: bed.root.schema(name) })),
  );
  const replica = new Map(southboundTables().map((table) => [table, new Map<string, Row>()]));
  let writes = 0;
  const sb = await connect(south!.endpoint, (_, [, update]) => {
    writes += 1;
    for (const [table, rows] of Object.entries(update as Record<string, Record<string, { readonly new?: Row }>>))
      for (const [id, { new: row }] of Object.entries(rows))
        if (row) replica.get(table)!.set(id, { ...row, _uuid: ['uuid', id] });
        else replica.get(table)!.delete(id);
  });
  await sb('monitor', 'OVN_Southbound', null, Object.fromEntries(southboundTables().map((table) => [table, {}])));
  const nb = await connect(north!.endpoint);
  const write = async (...operations: readonly object[]) => {
    const results = await nb<readonly ({ readonly error?: string; readonly rows?: readonly Row[] } | null)[]>(
      'transact',
      'OVN_Northbound',
      ...operations,
    );
    if (results.some((result) => result?.error))
      throw new Error(JSON.stringify(results.filter((result) => result?.error)));
    return results;
  };
  await write({ op: 'insert', table: 'NB_Global', row: {} });
  const control = bed.path('northd.ctl');
  const { directory } = bed.manifest;
  const northd = await Daemon.start({
    name: `northd-${seed}`,
    manifest: bed.manifest,
    command: ['ovn-northd', `--ovnnb-db=${north!.endpoint}`, `--ovnsb-db=${south!.endpoint}`, `--unixctl=${control}`],
    env: { ...bed.root.env, OVN_RUNDIR: directory, OVS_RUNDIR: directory, OVN_LOGDIR: directory },
    ready: { kind: 'socket', path: control },
  });
  const ask = await connect(control);
  let number = 0;
  /** Twice, because ovn-northd reacts to its own writes. */
  const sync = async (): Promise<void> => {
    for (let before = -1; before !== writes; ) {
      before = writes;
      await write({ op: 'update', table: 'NB_Global', where: [], row: { nb_cfg: ++number } });
      const confirmed = async () =>
        (await write({ op: 'select', table: 'NB_Global', where: [], columns: ['sb_cfg'] }))[0]!.rows![0]!.sb_cfg ===
        number;
      while (northd.running && !(await confirmed())) await delay(25);
      if (!northd.running) throw new Error(`ovn-northd ended: ${readFileSync(northd.logFile, 'utf8').slice(-1500)}`);
      await sb('echo');
    }
  };
  const counts = { batches: 0, comparisons: 0, incremental: 0, withWrites: 0, divergences: 0 };
  let history: string[] = [];
  // A port that is disabled stays in the flood groups until the next full computation. The controller deletes such a port soon.
  const disabled = new Set(transactions.flat().flatMap(({ id, row }) => (row.enabled === false ? id : [])));
  const names = transactions.flat().flatMap(({ id, row }) => (disabled.has(id) && row.name ? String(row.name) : []));
  const comparable = (lines: readonly string[]): readonly string[] =>
    lines.flatMap((line) => {
      if (!line.startsWith('Multicast_Group')) return line;
      const rest = line
        .split(/[ ;]+/)
        .filter((word) => !names.includes(word) && word !== 'ports:')
        .join(' ');
      return /_MC_flood_l2 tunnel_key/.test(rest) ? [] : rest;
    });
  const compare = async (): Promise<void> => {
    const [snapshot, before] = [new Map([...replica].map(([table, rows]) => [table, [...rows.values()]])), writes];
    counts.comparisons += 1;
    counts.incremental += Number(Number(await ask('inc-engine/show-stats', 'lflow', 'recompute')) === 0);
    await ask('inc-engine/recompute');
    await sync();
    await ask('inc-engine/clear-stats');
    const batches = history;
    history = [];
    if (writes === before) return;
    counts.withWrites += 1;
    const fresh = comparable(southboundOf((table) => [...replica.get(table)!.values()]).lines);
    const { missing, stale } = withoutHarmless(
      differenceOf(comparable(southboundOf((table) => snapshot.get(table)!).lines), fresh),
      [],
    );
    if (missing.length + stale.length === 0) return;
    counts.divergences += 1;
    console.log(
      [
        `DIVERGENCE with seed ${seed}`,
        ...batches,
        ...missing.map((line) => `  missing ${line}`),
        ...stale.map((line) => `  stale   ${line}`),
      ].join('\n'),
    );
  };
  try {
    for (let next = 0; next < transactions.length; ) {
      const batch = [transactions[next]!];
      // Like the controller, it inserts no row again before ovn-northd has seen the deletion.
      const fits = (transaction: readonly Operation[]): boolean =>
        transaction.some(isRough) === batch[0]!.some(isRough) &&
        !transaction.some(({ op, id }) => op === 'insert' && batch.flat().some((each) => each.id === id));
      while (random() < 0.6 && transactions[next + batch.length] && fits(transactions[next + batch.length]!))
        batch.push(transactions[next + batch.length]!);
      if (history.some((line) => line.startsWith('  gentle')) && (batch[0]!.some(isRough) || random() < 0.4))
        await compare();
      northd.signal('SIGSTOP');
      for (const transaction of batch)
        await write(
          ...transaction.map(({ op, table, id, row }) =>
            op === 'insert'
              ? { op, table, uuid: id, row }
              : { op, table, where: [['_uuid', '==', ['uuid', id]]], ...(op === 'update' && { row }) },
          ),
        );
      northd.signal('SIGCONT');
      const summary = batch.map((transaction) =>
        transaction
          .map(({ op, table, row }) => `${op} ${table} ${op === 'update' ? Object.keys(row) : (row.name ?? '')}`)
          .join('; '),
      );
      history.push(
        `  ${batch[0]!.some(isRough) ? 'rough' : 'gentle'} transactions ${next} to ${next + batch.length - 1}: ${summary.join(' | ').slice(0, 1500)}`,
      );
      next += batch.length;
      counts.batches += 1;
      await sync();
    }
    await compare();
  } finally {
    console.log(`seed ${seed}, ${transactions.length} transactions:`, JSON.stringify(counts));
    await northd.kill();
  }
  return counts.divergences;
}

const [file = '', ...seeds] = process.argv.slice(2);
const all = transactionsIn(file);
let divergences = 0;
for (const seed of seeds.length > 0 ? seeds : ['1']) {
  const bed = await OvsdbBed.create();
  divergences += await replay(bed, all, Number(seed)).finally(() => bed.remove());
}
process.exit(divergences === 0 ? 0 : 1);
