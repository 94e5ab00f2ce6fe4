/** The file of a node's Open vSwitch database. It can be read while no server runs. */
import { existsSync } from 'node:fs';
import { run } from './programs.ts';

export const switchFolder = '/var/lib/openvswitch';
export const switchFile = `${switchFolder}/conf.db`;

/** The rows of a table with some of their columns, in the notation of RFC 7047; none if there is no file. */
export async function storedRows<Row>(table: string, columns: readonly (keyof Row)[]): Promise<readonly Row[]> {
  if (!existsSync(switchFile)) return [];
  const request = JSON.stringify(['Open_vSwitch', { op: 'select', table, where: [], columns }]);
  const [result] = JSON.parse(await run('ovsdb-tool', ['query', switchFile, request])) as { readonly rows?: Row[] }[];
  return result?.rows ?? [];
}

export type StoredMap = readonly ['map', readonly (readonly [string, string])[]];
