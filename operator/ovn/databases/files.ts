/** A member's files: its database, and its orders. Each is replaced in one step. */

import { execFile } from 'node:child_process';
import { createHash } from 'node:crypto';
import { link, open, readFile, rename, rm, stat, writeFile } from 'node:fs/promises';
import { dirname } from 'node:path';
import type { Log } from '../../../src/log.ts';
import { unfilledKey } from '../../../src/northbound/unfilled.ts';
import { intactLength } from '../state/records.ts';
import { readTimers } from '../timers.ts';
import type { Orders } from './duties.ts';
import { addressOf, endpoint, listeners } from './listeners.ts';
import type { Both, Database, DatabaseFile } from './plan.ts';
import { parsed } from './record.ts';

export const fileOf = (database: Database): string => `/var/lib/ovn/${listeners[database].stem}.db`;
const ordersFileOf = (database: Database): string => `/var/lib/ovn/${listeners[database].stem}.orders`;

/** Where a new cluster has its mark. The controller removes the northbound one; ovn-northd writes the southbound column anew. */
export const marks: Both<{ readonly table: string; readonly column: string }> = {
  northbound: { table: 'NB_Global', column: 'external_ids' },
  southbound: { table: 'SB_Global', column: 'options' },
};

/** Runs a tool, and returns what it printed. @throws Error with the tool's message */
export function tool(program: string, ...args: readonly string[]): Promise<string> {
  return new Promise((resolve, reject) => {
    execFile(program, args, (error, stdout, stderr) =>
      error ? reject(new Error(stderr.trim() || error.message)) : resolve(stdout.trim()),
    );
  });
}

const ovsdbTool = (...args: readonly string[]): Promise<string> => tool('ovsdb-tool', ...args);

const unlessMissing = (error: NodeJS.ErrnoException): undefined => {
  if (error.code !== 'ENOENT') throw error;
  return undefined;
};

export const readOrders = async (database: Database): Promise<Orders | undefined> =>
  parsed<Orders>(await readFile(ordersFileOf(database), 'utf8').catch(unlessMissing));

export const storeOrders = (database: Database, orders: Orders): Promise<void> =>
  replace(ordersFileOf(database), JSON.stringify(orders));

async function replace(path: string, content: string | Buffer): Promise<void> {
  const file = await open(`${path}.new`, 'w', 0o640);
  await file
    .writeFile(content)
    .then(() => file.sync())
    .finally(() => file.close());
  await rename(`${path}.new`, path);
  const folder = await open(dirname(path), 'r');
  await folder.sync().finally(() => folder.close());
}

/** A file that only names the servers to join is smaller than this, in bytes; any schema is larger. */
const stubBytes = 4_096;

/** Reads what identifies a member's file. */
export class FileReader {
  readonly #path: string;
  #known: { readonly version: string; readonly names: Omit<DatabaseFile, 'hasRows'> | undefined } | undefined;

  constructor(database: Database) {
    this.#path = fileOf(database);
  }

  /**
   * `undefined` if there is no file, or it is damaged.
   * @param isInUse whether a server has it open. That replaces it at each compaction, and reading it anew would parse all rows.
   */
  async read(isInUse: boolean): Promise<DatabaseFile | undefined> {
    const found = await stat(this.#path).catch(unlessMissing);
    if (found === undefined) {
      if ((await stat(dirname(this.#path))).nlink > 0) return undefined;
      throw new Error("the node's folder of the databases was deleted; the next container gets a new one");
    }
    const version = `${found.ino} ${found.mtimeMs}`;
    if (!this.#known?.names || (!isInUse && this.#known.version !== version))
      this.#known = { version, names: await this.#names() };
    return this.#known.names && { ...this.#known.names, hasRows: found.size > stubBytes };
  }

  async #names(): Promise<Omit<DatabaseFile, 'hasRows'> | undefined> {
    const named = (what: string): Promise<string> => ovsdbTool(what, this.#path);
    try {
      const server = (await named('db-sid')).slice(0, 4);
      const address = addressOf(await named('db-local-address'));
      // A file of an earlier release that has not joined yet knows no cluster.
      return { cluster: await named('db-cid').catch(() => ''), server, address };
    } catch {
      return undefined;
    }
  }
}

/** Gives work a path for a file that nobody else uses. */
async function withScratch(path: string, work: (scratch: string) => Promise<void>): Promise<void> {
  await rm(path, { force: true });
  await work(path).finally(() => rm(path, { force: true }));
}

/** Keeps a file with rows under a second name, in the place of the last one. That needs no room on the disk. */
async function keepCopy(file: string): Promise<void> {
  if (((await stat(file).catch(unlessMissing))?.size ?? 0) <= stubBytes) return;
  await rm(`${file}.replaced`, { force: true });
  await link(file, `${file}.replaced`);
}

/**
 * Writes the rows of a member's file into a standalone database.
 * @returns false if the file has none, or its contents are invalid
 * @throws Error for any other failure, such as a full disk or a tool that was killed. The keeper then chooses a founder again.
 */
async function extractRows(file: string, rows: string, log: Log): Promise<boolean> {
  const content = (await readFile(file).catch(unlessMissing)) ?? Buffer.alloc(0);
  const intact = intactLength(content);
  const keepDamaged = async (reason: string): Promise<void> => {
    log.warn('the database is damaged; its rows are used as far as they can be read', {
      reason,
      copy: `${file}.replaced`,
    });
    await keepCopy(file);
  };
  if (intact < content.length) await keepDamaged(`no valid record at byte ${intact}`);
  if (intact <= stubBytes) return false;
  try {
    await withScratch(`${file}.intact`, async (scratch) => {
      if (intact < content.length) await writeFile(scratch, content.subarray(0, intact));
      await ovsdbTool('cluster-to-standalone', rows, intact < content.length ? scratch : file);
    });
    // Reading it back finds rows that break the schema, and a file that had only votes.
    if ((await stat(rows)).size === 0) return false;
    await ovsdbTool('compact', rows);
    return true;
  } catch (error) {
    const { message } = error as Error;
    if (!/syntax error|(constraint|integrity) violation/.test(message)) throw error;
    await keepDamaged(message);
    return false;
  }
}

/** Replaces the file by one that joins a cluster when it is run. */
export function writeJoining(
  database: Database,
  cluster: string,
  address: string,
  others: readonly string[],
): Promise<void> {
  const { name, raftPort } = listeners[database];
  const endpoints = [address, ...others].map((each) => endpoint(each, raftPort));
  return withScratch(`${fileOf(database)}.joining`, async (scratch) => {
    await ovsdbTool(`--cid=${cluster}`, 'join-cluster', scratch, name, ...endpoints);
    // The new cluster may have been founded without this copy, for example because this disk was full.
    if ((await ovsdbTool('db-cid', fileOf(database)).catch(() => '')) !== cluster) await keepCopy(fileOf(database));
    await replace(fileOf(database), await readFile(scratch));
  });
}

/** Replaces the file by that of a new cluster with one server. It has the rows of the old file, if that can be read, and the mark. */
export function writeFounding(database: Database, address: string, log: Log): Promise<void> {
  const { name, schema, raftPort } = listeners[database];
  const { table, column } = marks[database];
  const file = fileOf(database);
  const mark = ['map', [[unfilledKey, 'true']]];
  return withScratch(`${file}.rows`, async (rows) => {
    const transact = async (operation: object): Promise<{ readonly count?: number }> => {
      const [result] = JSON.parse(await ovsdbTool('transact', rows, JSON.stringify([name, { table, ...operation }])));
      if (result.error) throw new Error(`${table} can't be marked: ${JSON.stringify(result)}`);
      return result;
    };
    if (!(await extractRows(file, rows, log))) {
      await rm(rows, { force: true });
      await ovsdbTool('create', rows, schema);
    }
    const { count } = await transact({ op: 'mutate', where: [], mutations: [[column, 'insert', mark]] });
    if (count === 0) await transact({ op: 'insert', row: { [column]: mark } });
    await withScratch(`${file}.founding`, async (scratch) => {
      await ovsdbTool(
        `--election-timer=${readTimers().electionMs}`,
        'create-cluster',
        scratch,
        rows,
        endpoint(address, raftPort),
      );
      await replace(file, withLogFrom(await readFile(scratch), Date.now() * 10));
    });
  });
}

/**
 * Moves the log of a new cluster to higher indexes (ovsdb(5), "Clustered Format"). OVN's programs refuse a server whose index is lower than one that
 * they have seen, even of another cluster. Indexes that follow the clock are higher than those of every earlier cluster.
 */
function withLogFrom(file: Buffer, offset: number): Buffer {
  const records: Buffer[] = [];
  for (let at = 0; at < file.length; ) {
    const start = file.indexOf('\n', at) + 1;
    const length = Number(/^OVSDB CLUSTER (\d+) /.exec(file.toString('latin1', at, start))?.[1]);
    if (!length) throw new Error(`the new database has no record at byte ${at}`);
    // As text, because rows may have integers of 64 bits. No table has a column of this name, and quotes in values are escaped.
    const field = at === 0 ? /(?<=[{,]"prev_index":)\d+/ : /(?<=[{,]"index":)\d+/;
    const text = file
      .toString('latin1', start, start + length)
      .replace(field, (index) => String(Number(index) + offset));
    const body = Buffer.from(text, 'latin1');
    records.push(Buffer.from(`OVSDB CLUSTER ${body.length} ${createHash('sha1').update(body).digest('hex')}\n`), body);
    at = start + length;
  }
  return Buffer.concat(records);
}
