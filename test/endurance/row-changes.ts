// What was changed in OVN_Northbound, and when: from the log that a database server without a cluster keeps in its file.
import { run } from '../../tools/command.ts';
import type { Bed } from '../support/bed/bed.ts';

/** One change of one row. */
export interface RowChange {
  readonly table: string;
  readonly kind: 'insert' | 'update' | 'delete';
  /** The first part of its UUID. */
  readonly row: string;
  /** The columns that were written, with their new values; of sets and maps only what is new or gone. */
  readonly columns: string;
}

/**
 * Changes by the product since a record of the log. Not told: those of ovn-northd and ovn-nbctl, which sign their transactions, and those of
 * the row of NB_Global, where every new leader leaves its mark.
 */
export async function rowChanges(
  bed: Bed,
  from = 0,
): Promise<{ readonly records: number; readonly changes: readonly RowChange[] }> {
  const file = bed.central.databaseFile('northbound');
  const { stdout } = await run('ovsdb-tool', ['-m', '-m', 'show-log', file], { env: bed.central.env });
  const records = stdout.split(/^record /m).slice(1);
  const ours = records.slice(from).filter((record) => !/^\d+: \S+ \S+ "/.test(record));
  return { records: records.length, changes: ours.flatMap(changesOf) };
}

function changesOf(record: string): readonly RowChange[] {
  return record
    .split(/^ {2}table /m)
    .slice(1)
    .map((text): RowChange => {
      const [heading = '', ...lines] = text.trimEnd().split('\n');
      const [, table = '', insert, row = ''] =
        /^(\S+) (insert )?row .*?([0-9a-f]{8})\)?(?: diff)?:$/.exec(heading) ?? [];
      const columns = lines.map((line) => line.trim()).join('; ');
      return { table, kind: insert ? 'insert' : columns === 'delete row' ? 'delete' : 'update', row, columns };
    })
    .filter(({ table }) => table !== 'NB_Global');
}
