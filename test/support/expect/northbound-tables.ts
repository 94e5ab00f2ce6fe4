// The tables of OVN_Northbound that the product writes, read by one process: one for each table costs more than all the rest of a look.
import { northbound } from '../../../src/northbound/ownership.ts';
import { chosenOvnVersion } from '../../../tools/ovn-root.ts';
import type { Cluster } from '../bed/cluster.ts';

/** A table as `ovn-nbctl --format=json` prints it, with all its columns. */
export interface PrintedTable {
  readonly table: string;
  readonly headings: readonly string[];
  readonly data: readonly (readonly unknown[])[];
}

/** Tables that ovn-nbctl knows from OVN 24.09 on. */
const later = ['Sample', 'Sample_Collector', 'Sampling_App'];

/** All of them at one moment. NB_Global is left out: its one row is OVN's, and a database that was lost gets another. */
export async function writtenTables({ bed }: Cluster): Promise<readonly PrintedTable[]> {
  const unknown = chosenOvnVersion() === '23.03' ? later : [];
  const tables = Object.entries(northbound.tables).flatMap(([table, { ours }]) =>
    ours.length > 0 && !unknown.includes(table) ? [table] : [],
  );
  const commands = tables.flatMap((table) => ['--', 'list', table]).slice(1);
  // One line for each command, in their order.
  const lines = (await bed.nbctl('--format=json', ...commands)).split('\n');
  return tables.map((table, index) => {
    const printed = JSON.parse(lines[index] ?? '') as Omit<PrintedTable, 'table'>;
    return { table, ...printed };
  });
}
