// Law 18: no two northbound rows of one datapath have the same match and priority, but different results. OVN leaves undefined which of them applies.
import type { Value } from '../../../src/ovsdb/index.ts';
import { getOrCreate } from '../../../src/store/get-or-create.ts';

type Row = Readonly<Record<string, unknown>>;
type RowsOf = (table: string) => readonly Row[];

/** One thing that a row does to the packets of a match. */
interface Rule {
  readonly table: string;
  readonly row: Row;
  /** The stage and the priority: only rules with the same place compete. */
  readonly place: string;
  readonly match: string;
  readonly result: string;
  /** The names of the switches and routers. */
  readonly datapaths: ReadonlySet<string>;
}

const atom = (wire: unknown): string => String(Array.isArray(wire) ? wire[1] : wire);

function elements(wire: unknown): readonly string[] {
  if (wire === undefined) return [];
  return Array.isArray(wire) && wire[0] === 'set' ? (wire[1] as readonly unknown[]).map(atom).sort() : [atom(wire)];
}

const pairs = (wire: unknown): readonly (readonly [string, string])[] =>
  Array.isArray(wire)
    ? (wire[1] as readonly unknown[][]).map(([key, value]) => [atom(key), atom(value)] as const).sort()
    : [];

const text = (wire: unknown): string =>
  Array.isArray(wire) && wire[0] === 'map'
    ? pairs(wire)
        .map((pair) => pair.join('='))
        .join(',')
    : elements(wire).join(',');

const columns = (row: Row, ...names: readonly string[]): string =>
  names.flatMap((name) => (text(row[name]) === '' ? [] : `${name}=${text(row[name])}`)).join(' ');

const ownerOf = (row: Row): string => new Map(pairs(row.external_ids)).get('subnetes-owner') ?? atom(row._uuid);

/** For each row that a switch or router refers to, directly or through a group, the names of these datapaths. */
function datapathsByRow(rowsOf: RowsOf): ReadonlyMap<string, ReadonlySet<string>> {
  const found = new Map<string, Set<string>>();
  const add = (row: Row, names: readonly string[], datapaths: Iterable<string>): void => {
    for (const datapath of datapaths)
      for (const uuid of names.flatMap((name) => elements(row[name])))
        getOrCreate(found, uuid, () => new Set()).add(datapath);
  };
  const children = [
    'ports',
    'acls',
    'qos_rules',
    'nat',
    'policies',
    'static_routes',
    'load_balancer',
    'load_balancer_group',
  ];
  for (const row of [...rowsOf('Logical_Switch'), ...rowsOf('Logical_Router')]) add(row, children, [text(row.name)]);
  for (const row of rowsOf('Load_Balancer_Group')) add(row, ['load_balancer'], found.get(atom(row._uuid)) ?? []);
  for (const row of rowsOf('Port_Group'))
    add(row, ['acls'], new Set(elements(row.ports).flatMap((port) => [...(found.get(port) ?? [])])));
  return found;
}

type Effect = Pick<Rule, 'place' | 'match' | 'result'>;

const effects: Readonly<Record<string, (row: Row) => readonly Effect[]>> = {
  NAT(row) {
    const [type, match] = [text(row.type), text(row.match)];
    const rest = columns(row, 'gateway_port', 'allowed_ext_ips', 'exempted_ext_ips');
    // Without a match, the length of the prefix is the priority.
    const place = (stage: string): string => `${stage} ${match === '' ? '' : columns(row, 'priority')}`;
    const source = {
      place: place('snat'),
      match: `${columns(row, 'logical_ip')} ${rest} ${match}`,
      result: columns(row, 'external_ip', 'external_port_range'),
    };
    const destination = {
      place: place('dnat'),
      match: `${columns(row, 'external_ip')} ${rest} ${match}`,
      result: columns(row, 'logical_ip'),
    };
    return [...(type === 'dnat' ? [] : [source]), ...(type === 'snat' ? [] : [destination])];
  },
  Logical_Router_Policy: (row) => [
    {
      place: columns(row, 'chain', 'priority'),
      match: text(row.match),
      result: columns(row, 'action', 'nexthop', 'nexthops', 'jump_chain', 'options'),
    },
  ],
  ACL: (row) => [
    {
      place: `${columns(row, 'direction', 'tier', 'priority')} ${new Map(pairs(row.options)).get('apply-after-lb') ?? 'false'}`,
      match: text(row.match),
      // On a switch with one stateful ACL, OVN treats both alike.
      result: text(row.action).replace('allow-related', 'allow'),
    },
  ],
  // Marking and metering are separate stages.
  QoS: (row) =>
    ['action', 'bandwidth']
      .filter((stage) => text(row[stage]) !== '')
      .map((stage) => ({
        place: `${stage} ${columns(row, 'direction', 'priority')}`,
        match: text(row.match),
        result: text(row[stage]),
      })),
  // Equal routes of one owner are meant as ECMP, unless one of them discards.
  Logical_Router_Static_Route: (row) => [
    {
      place: `${columns(row, 'route_table')} ${text(row.policy) || 'dst-ip'}`,
      match: text(row.ip_prefix),
      result: text(row.nexthop) === 'discard' ? 'discard' : `the next hops of ${ownerOf(row)}`,
    },
  ],
  Load_Balancer: (row) =>
    pairs(row.vips).map(([vip, backends]) => ({
      place: text(row.protocol) || 'tcp',
      match: vip,
      result: `${backends} ${columns(row, 'selection_fields', 'options')}`,
    })),
};

/** The members of each set that a match can name. The addresses of a port group stand for its ports. */
function namedSets(rowsOf: RowsOf): ReadonlyMap<string, readonly string[]> {
  const sets = new Map<string, readonly string[]>();
  const portNames = new Map(rowsOf('Logical_Switch_Port').map((row) => [atom(row._uuid), `"${text(row.name)}"`]));
  const portsWith = (column: string, value: string): ReadonlySet<string> =>
    new Set(rowsOf('Logical_Switch_Port').flatMap((row) => (text(row[column]) === value ? `"${text(row.name)}"` : [])));
  // A port to a router adds no address to a group, and a disabled port has no packets.
  const [toRouters, disabled] = [portsWith('type', 'router'), portsWith('enabled', 'false')];
  for (const row of rowsOf('Address_Set')) sets.set(`$${text(row.name)}`, elements(row.addresses));
  for (const row of rowsOf('Port_Group')) {
    const [name, ports] = [text(row.name), elements(row.ports).map((port) => portNames.get(port) ?? port)];
    sets.set(
      `@${name}`,
      ports.filter((port) => !disabled.has(port)),
    );
    for (const family of ['ip4', 'ip6'])
      sets.set(
        `$${name}_${family}`,
        ports.filter((port) => !toRouters.has(port) && !disabled.has(port)),
      );
  }
  return sets;
}

/** The right side of a comparison for equality: a list, a named set or one value. */
const operand = /(?<=== )(\{[^}]*\}|[^\s()]+)/g;

/**
 * Describes each pair of rows that breaks the law. Two matches count as the same if they differ only in sets of values, and each pair of these sets
 * has a common member. Ranges that merely overlap are not found.
 *
 * @param rowsOf the rows of a northbound table in OVSDB's wire format, with `_uuid`
 */
export function ambiguousRows(rowsOf: (table: string) => readonly Record<string, unknown>[]): readonly string[] {
  const [datapaths, sets] = [datapathsByRow(rowsOf), namedSets(rowsOf)];
  const rivals = new Map<string, Rule[]>();
  // A NAT row that allows no address matches no packet.
  const emptySets = new Set(
    rowsOf('Address_Set').flatMap((row) => (text(row.addresses) === '' ? atom(row._uuid) : [])),
  );
  for (const [table, effectsOf] of Object.entries(effects))
    for (const row of rowsOf(table).filter((each) => !emptySets.has(text(each.allowed_ext_ips))))
      for (const effect of effectsOf(row))
        getOrCreate(rivals, `${table} ${effect.place} ${effect.match.replace(operand, '')}`, () => []).push({
          ...effect,
          table,
          row,
          datapaths: datapaths.get(atom(row._uuid)) ?? new Set(),
        });
  const valuesOf = ({ match }: Rule): readonly (readonly string[])[] =>
    (match.match(operand) ?? []).map((list) =>
      list
        .split(/[{},\s]+/)
        .filter(Boolean)
        .flatMap((value) => sets.get(value) ?? value),
    );
  const overlap = (one: Rule, other: Rule): boolean => {
    const theirs = valuesOf(other);
    return valuesOf(one).every((values, index) => values.some((value) => theirs[index]!.includes(value)));
  };
  const said = ({ row, match, result }: Rule): string => `${ownerOf(row)} (${match.trim()}: ${result.trim()})`;
  return [...rivals.values()]
    .flatMap((rules) =>
      rules.flatMap((one, index) =>
        rules.slice(index + 1).flatMap((other) => {
          const datapath =
            one.result === other.result ? undefined : [...one.datapaths].find((name) => other.datapaths.has(name));
          if (datapath === undefined || !overlap(one, other)) return [];
          return `${one.table} on ${datapath}, ${one.place.trim()}: ${[said(one), said(other)].sort().join(' and ')}`;
        }),
      ),
    )
    .sort();
}

/** Makes the argument of {@link ambiguousRows} from the rows of a replica or a simulation, each with its table. */
export function inWireFormat(rows: Iterable<readonly [table: string, row: Readonly<Record<string, Value>>]>): RowsOf {
  const wire = (value: Value): unknown =>
    value instanceof Map ? ['map', [...value]] : value instanceof Set ? ['set', [...value]] : value;
  const tables = new Map<string, Row[]>();
  for (const [table, row] of rows)
    getOrCreate(tables, table, () => []).push(
      Object.fromEntries(Object.entries(row).map(([name, value]) => [name, wire(value)])),
    );
  return (table) => tables.get(table) ?? [];
}
