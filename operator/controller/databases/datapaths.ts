/** Feeds the logical switches and routers, and their tunnel keys, into the store. Both have the UUID of the northbound row as their key. */
import type { Inputs } from '../../../src/model/facts.ts';
import type { OvsdbClient } from '../../../src/ovsdb/index.ts';
import type { Line } from '../../../src/reconcile/line.ts';
import { readStamp } from '../../../src/reconcile/ownership.ts';

/** Follows OVN_Northbound. The rows of other programs count too, because they take keys from the same range. */
export function feedDatapaths(northbound: OvsdbClient, line: Line<Inputs>, installation: string): void {
  northbound.replica.on('changes', (changes) => {
    for (const change of changes) {
      const { table, kind, row } = change;
      if (table !== 'Logical_Switch' && table !== 'Logical_Router') continue;
      if (change.kind === 'modify' && !change.columns.includes('external_ids')) continue;
      if (kind === 'delete') line.remove('Datapath', String(row._uuid));
      else line.put('Datapath', String(row._uuid), { owner: readStamp(row.external_ids, installation)?.owner });
    }
  });
}

/** Follows OVN_Southbound, where ovn-northd writes a `Datapath_Binding` only for what has got a key. */
export function feedDatapathKeys(southbound: OvsdbClient, line: Line<Inputs>): void {
  southbound.replica.on('changes', (changes) => {
    const bindings = changes.flatMap(({ table, kind, row }) => {
      const ids = table === 'Datapath_Binding' && row.external_ids instanceof Map ? row.external_ids : undefined;
      const uuid = ids?.get('logical-switch') ?? ids?.get('logical-router');
      return uuid === undefined ? [] : [{ kind, uuid: String(uuid), key: Number(row.tunnel_key) }];
    });
    // A row may be replaced by another for the same switch or router.
    for (const { kind, uuid } of bindings) if (kind === 'delete') line.remove('DatapathKey', uuid);
    for (const { kind, uuid, key } of bindings) if (kind !== 'delete') line.put('DatapathKey', uuid, key);
  });
}
