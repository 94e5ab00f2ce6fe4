// Everything of ours in OVN_Northbound as text, for comparing before and after: the columns that the product writes and no others,
// because OVN and other people write the rest.
import { northbound } from '../../../src/northbound/ownership.ts';
import type { Cluster } from '../bed/cluster.ts';
import { writtenTables } from './northbound-tables.ts';

/** The rows of every table that the product writes, each as one line of text, sorted; the UUIDs are in them. */
export async function northboundSnapshot(cluster: Cluster): Promise<readonly string[]> {
  return (await writtenTables(cluster))
    .flatMap(({ table, headings, data }) => {
      const { ours = [], references = {} } = northbound.tables[table] ?? {};
      const columns = new Set(['_uuid', ...ours, ...Object.keys(references)]);
      // Older versions lack some columns (ACL:tier), and then the product does not write them.
      return data.map((row) => {
        const written = row.filter((_, index) => columns.has(headings[index] ?? ''));
        return `${table} ${JSON.stringify(written.map(sorted))}`;
      });
    })
    .sort();
}

// Sets and maps have no order; the server sends them in any.
function sorted(value: unknown): unknown {
  if (!Array.isArray(value) || (value[0] !== 'set' && value[0] !== 'map')) return value;
  return [value[0], [...(value[1] as readonly unknown[])].map((element) => JSON.stringify(element)).sort()];
}
