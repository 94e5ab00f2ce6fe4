// What ovn-northd has computed, in a form in which two computations can be compared.
import type { Operation } from '../../../src/ovsdb/index.ts';
import type { Northd } from '../bed/northd.ts';

/** Columns of the southbound database that decide what happens to packets. */
const compared = {
  Port_Group: ['name', 'ports'],
  Address_Set: ['name', 'addresses'],
  Port_Binding: ['logical_port', 'mac', 'port_security', 'nat_addresses'],
  Load_Balancer: ['name', 'vips'],
  Logical_Flow: ['pipeline', 'table_id', 'priority', 'match', 'actions'],
};

function plain(column: string, value: unknown): unknown {
  if (!(value instanceof Set || value instanceof Map)) return value;
  // The addresses within one entry have no fixed order.
  if (column === 'nat_addresses') return [...value].map((each) => String(each).split(' ').sort().join(' ')).sort();
  return [...value].sort();
}

/** One line of JSON for each row. */
export async function southboundRows(northd: Northd): Promise<ReadonlySet<string>> {
  const selects = Object.entries(compared).map(
    ([table, columns]): Operation => ({ op: 'select', table, where: [], columns }),
  );
  const results = (await northd.southbound.transact(selects)) as unknown as { rows: object[] }[];
  // The names of port groups and one action contain tunnel keys, which a new switch or port may not get again.
  return new Set(
    results.flatMap(({ rows }) =>
      rows.map((row) =>
        JSON.stringify(row, plain)
          .replace(/"name":"\d+_/, '"name":"')
          .replace(/ecmp_reply_port = \d+/, ''),
      ),
    ),
  );
}
