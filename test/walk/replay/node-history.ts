// Splits a southbound log into what happened on one node, and what everybody else wrote.
import { elements, type Row } from '../../support/recomputation/dumps.ts';
import { type Change, mapIn, rowOf, type Transaction } from './log.ts';

/** A node's row in the table Chassis. */
export interface Node {
  readonly id: string;
  readonly name: string;
}

/** A VIF appears on the node, or leaves it. The log shows that as a claim or a release. */
export interface PortEvent {
  readonly port: string;
  readonly isPlugged: boolean;
  /** The `iface-id-ver` that the port asks for. */
  readonly version: string | undefined;
}

const refersTo = (value: unknown, { id }: Node): boolean =>
  value !== undefined && elements(value).some((each) => (each as readonly string[])[1] === id);

const isBound = (row: Row | undefined, node: Node): boolean =>
  refersTo(row?.chassis, node) || refersTo(row?.additional_chassis, node);

export function portEventsOf({ changes }: Transaction, node: Node): readonly PortEvent[] {
  return changes.flatMap((change) => {
    const row = rowOf(change);
    if (change.table !== 'Port_Binding' || row.type) return [];
    const isPlugged = change.written !== undefined && isBound(row, node);
    if (isPlugged === isBound(change.before, node)) return [];
    return { port: String(row.logical_port), isPlugged, version: mapIn(row.options).get('iface-id-ver') };
  });
}

/** The nodes of a log. The one whose ports change most often comes first. */
export function nodesIn(log: readonly Transaction[]): readonly Node[] {
  return log
    .flatMap(({ changes }) => changes.filter(({ table, before }) => table === 'Chassis' && before === undefined))
    .map((change) => ({ id: change.id, name: String(rowOf(change).name) }))
    .map((node) => ({ node, events: log.flatMap((each) => portEventsOf(each, node)).length }))
    .sort((a, b) => b.events - a.events)
    .map(({ node }) => node);
}

/** The settings of the node's Open vSwitch that its ovn-controller has published in this transaction. */
export function settingsIn({ changes }: Transaction, node: Node): ReadonlyMap<string, string> {
  return new Map(
    changes.flatMap((change) => {
      const { table, id, written } = change;
      if (table === 'Encap' && written?.chassis_name === node.name)
        return [
          ['ovn-encap-type', String(written.type)],
          ['ovn-encap-ip', String(written.ip)],
        ];
      if (table !== 'Chassis' || id !== node.id || !written?.other_config) return [];
      const published = mapIn(written.other_config);
      return ['ovn-bridge-mappings', 'ovn-chassis-mac-mappings'].map((key) => [key, published.get(key) ?? ''] as const);
    }),
  );
}

/** The changes without those that the node's ovn-controller makes by itself, once it has registered, and without `nb_cfg`. */
export function foreignChanges({ changes }: Transaction, node: Node): readonly Change[] {
  return changes.flatMap((change) => {
    const { table, id, before, written } = change;
    const without = (...columns: readonly string[]): readonly Change[] => {
      const rest = Object.entries(written!).filter(([column]) => !columns.includes(column));
      return rest.length > 0 || before === undefined ? [{ ...change, written: Object.fromEntries(rest) }] : [];
    };
    if (['Chassis_Private', 'Connection', 'SSL'].includes(table)) return [];
    if (table === 'SB_Global') return without('nb_cfg', 'connections', 'ssl');
    if (table === 'Encap' && before?.chassis_name === node.name) return [];
    if (before === undefined || written === undefined) return change;
    if (table === 'Chassis' && id === node.id) return [];
    if (table !== 'Port_Binding') return change;
    const isOwn = (column: string): boolean =>
      refersTo(rowOf(change)[column], node) ||
      (refersTo(before[column], node) && elements(rowOf(change)[column]).length === 0);
    return without(
      ...(isOwn('chassis') ? ['chassis', 'encap', 'up'] : []),
      ...(isOwn('additional_chassis') ? ['additional_chassis', 'additional_encap'] : []),
    );
  });
}
