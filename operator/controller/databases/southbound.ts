/**
 * The controller's connection to OVN_Southbound, from which it reads the chassis that carries each Gateway, who holds each virtual IP, and the
 * tunnel keys of switches and routers. The only write there is the chassis sweeper's.
 */

import type { Log } from '../../../src/log.ts';
import type { Inputs } from '../../../src/model/facts.ts';
import { borderPrefix, gatewayExternalPortName } from '../../../src/model/port-names.ts';
import { OvsdbClient, type OvsdbClientOptions, type Row } from '../../../src/ovsdb/index.ts';
import type { Line } from '../../../src/reconcile/line.ts';
import { type SouthboundTables, southboundDatabase } from '../../../src/southbound/tables.ts';
import { BorderClaims } from '../clusters/border-claims.ts';
import { type FeedTarget, feedDatapathKeys } from './datapaths.ts';

/** `Port_Binding.logical_port` of a gateway's router port is `cr-` and the `Logical_Router_Port.name`. */
const PREFIX = 'cr-';
const GATEWAYS = `${PREFIX}${gatewayExternalPortName('').split('/')[0]}/`;

/** Settings of {@link southboundClient}. */
export interface SouthboundOptions {
  readonly endpoints: readonly string[];
  readonly tls: OvsdbClientOptions['tls'] | undefined;
  readonly open?: OvsdbClientOptions['open'];
  readonly log: Log;
}

/** The connection; `undefined` if the database has no endpoint. Of all ports only those of gateways and virtual IPs are replicated. */
export function southboundClient({
  endpoints,
  tls,
  open,
  log,
}: SouthboundOptions): OvsdbClient<SouthboundTables> | undefined {
  if (endpoints.length === 0) return undefined;
  return new OvsdbClient<SouthboundTables>({
    database: southboundDatabase,
    endpoints,
    tables: {
      Chassis: { columns: ['name', 'hostname'], indexes: ['name'] },
      Chassis_Private: { columns: ['name'], indexes: ['name'] },
      Datapath_Binding: { columns: ['tunnel_key', 'external_ids'] },
      Port_Binding: {
        columns: ['logical_port', 'type', 'chassis', 'virtual_parent'],
        // A monitor shows the rows that meet any of its conditions (ovsdb-server(7), monitor_cond).
        where: [
          ['type', '==', 'chassisredirect'],
          ['type', '==', 'virtual'],
        ],
      },
    },
    open,
    log,
    // Relays scale this database out (ovsdb(7), Relay Service Model), and a relay is never a leader.
    leaderOnly: false,
    ...(tls ? { tls } : {}),
  });
}

/**
 * Puts the chassis of each gateway into the store. The last state stays while the database does not answer. Until
 * the first answer, the schema in its facts is empty.
 */
export function feedSouthbound(database: OvsdbClient, { line, store }: FeedTarget): void {
  feedVirtualPorts(database, line);
  feedDatapathKeys(database, { line, store });
  const told = new Set<string>();
  const everClaimed = new Set<string>();
  const put = (port: string, facts: Inputs['GatewayPort']): void => {
    if (facts.chassis !== undefined) everClaimed.add(port);
    const isReleased = facts.chassis === undefined && everClaimed.has(port);
    line.put('GatewayPort', port, isReleased ? { ...facts, isReleased } : facts);
  };
  const claims = new BorderClaims(put);
  const tell = (row: Row) => {
    const name = String(row.logical_port);
    if (!name.startsWith(GATEWAYS) && !name.startsWith(`${PREFIX}${borderPrefix}`)) return;
    told.add(name);
    const [port, chassis] = [name.slice(PREFIX.length), chassisOf(database, row)];
    if (name.startsWith(GATEWAYS)) put(port, { chassis });
    else claims.tell(port, chassis);
  };
  const tellAll = () => {
    const present = [...database.replica.table('Port_Binding').rows()];
    for (const row of present) tell(row);
    const names = new Set(present.map((row) => String(row.logical_port)));
    for (const name of [...told]) if (!names.has(name)) forget(name);
  };
  const forget = (name: string) => {
    claims.forget(name.slice(PREFIX.length));
    everClaimed.delete(name.slice(PREFIX.length));
    if (told.delete(name)) line.remove('GatewayPort', name.slice(PREFIX.length));
  };
  database.replica.on('changes', (changes) => {
    if (!database.connected) return;
    // A binding may be told before the chassis that it names, and the other way round.
    if (changes.some(({ table }) => table === 'Chassis')) return tellAll();
    for (const { table, kind, row } of changes) {
      if (table !== 'Port_Binding') continue;
      if (kind === 'delete') forget(String(row.logical_port));
      else tell(row);
    }
  });
  let schema = '';
  const report = (connected: boolean) => line.put('Database', 'southbound', { connected, schema });
  database.on('synced', () => {
    schema = database.schema.version;
    tellAll();
    report(true);
  });
  database.on('disconnected', () => report(false));
  report(false);
}

/** Puts the parent of each virtual port into the store. */
function feedVirtualPorts(database: OvsdbClient, line: Line<Inputs>): void {
  database.replica.on('changes', (changes) => {
    const own = changes.filter(({ table, row }) => table === 'Port_Binding' && row.type === 'virtual');
    // A row may be replaced by another of the same name.
    for (const { kind, row } of own) if (kind === 'delete') line.remove('VirtualPort', String(row.logical_port));
    for (const { kind, row } of own) {
      const parent = row.virtual_parent instanceof Set ? [...row.virtual_parent][0] : row.virtual_parent;
      if (kind !== 'delete')
        line.put('VirtualPort', String(row.logical_port), { parent: typeof parent === 'string' ? parent : undefined });
    }
  });
}

/** Name of the chassis that has claimed a port (`Port_Binding.chassis`). */
function chassisOf(database: OvsdbClient, { chassis }: Row): string | undefined {
  const uuid = chassis instanceof Set ? [...chassis][0] : chassis;
  const name = typeof uuid === 'string' ? database.replica.table('Chassis').get(uuid)?.name : undefined;
  return typeof name === 'string' ? name : undefined;
}
