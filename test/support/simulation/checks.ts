// What must hold in a simulated cluster.
import { labels } from '../../../src/api/index.ts';
import type { ApiServer, Stored } from './api-server.ts';
import { gatewayProblems } from './gateways.ts';
import type { Node, Sandbox } from './node.ts';
import type { OvsdbServer } from './ovsdb-server.ts';
import { nicProblems } from './second-nic.ts';

/** What is looked at. */
export interface Observed {
  readonly api: ApiServer;
  readonly northbound: OvsdbServer;
  readonly nodes: readonly Node[];
}

/** Rows of another client of OVN_Northbound: the controller must not change them. */
export const foreignRows = [
  {
    op: 'insert',
    table: 'Logical_Switch_Port',
    'uuid-name': 'port',
    row: { name: 'theirs', addresses: ['set', ['0a:00:00:00:00:01 10.244.0.77']] },
  },
  {
    op: 'insert',
    table: 'Logical_Switch',
    row: { name: 'their-switch', ports: ['set', [['named-uuid', 'port']]], external_ids: ['map', [['owner', 'them']]] },
  },
  { op: 'insert', table: 'Logical_Router', row: { name: 'their-router' } },
];

/** Those rows as they are, as text. */
export function findForeignRows({ northbound }: Observed): string {
  const rows = ['Logical_Switch', 'Logical_Switch_Port', 'Logical_Router'].flatMap((table) => [
    ...northbound.rows(table).values(),
  ]);
  const plain = (value: unknown): unknown => (value instanceof Set || value instanceof Map ? [...value] : value);
  return rows
    .filter(({ name }) => String(name).startsWith('their'))
    .map(({ name, ports, addresses, external_ids: ids }) => JSON.stringify([name, ports, addresses, ids].map(plain)))
    .sort()
    .join();
}

/** No address twice: the pods that exist and run with an address of this one. */
export function twins({ api, nodes }: Observed, sandbox: Sandbox): readonly string[] {
  const uids = new Set([...api.all('Pod').values()].map(({ metadata }) => metadata.uid));
  if (!uids.has(sandbox.uid)) return [];
  return nodes
    .flatMap(({ running }) => running)
    .filter((other) => other !== sandbox && uids.has(other.uid))
    .filter(({ addresses = [] }) => addresses.some((address) => sandbox.addresses?.includes(address)))
    .map(({ pod }) => `${sandbox.addresses} is given twice: to ${pod} and ${sandbox.pod}`);
}

/** What is not as it must be once all faults have ended, as sentences. */
export function problems(observed: Observed): readonly string[] {
  return [
    ...podProblems(observed),
    ...leftOvers(observed),
    ...unready(observed),
    ...lostRoutes(observed),
    ...gatewayProblems(observed.api),
    ...observed.nodes.flatMap((node) => nicProblems(node, observed.api)),
  ];
}

/** Each pod runs, and its IP and its port in OVN have the addresses that it has. */
function podProblems({ api, northbound, nodes }: Observed): readonly string[] {
  const sandboxes = nodes.flatMap(({ running }) => running);
  const ips = [...api.all('IP').values()];
  const ports = new Map([...northbound.rows('Logical_Switch_Port').values()].map((row) => [row.name, row]));
  return [...api.all('Pod')].flatMap(([key, { metadata, spec }]) => {
    const sandbox = sandboxes.find(({ uid }) => uid === metadata.uid);
    if (metadata.deletionTimestamp) return [`pod ${key} is still there`];
    if (!sandbox) return [`pod ${key} on ${spec.nodeName} has no network`];
    const has = sandbox.addresses!.join();
    const own = ips.filter((ip) => (ip.status?.uid ?? ip.spec.target?.uid) === metadata.uid);
    const given = own.map(addressesOf).join(' and ');
    const port = own.map((ip) => ports.get(`default.${ip.metadata.name}`))[0]?.addresses as ReadonlySet<string>;
    const allowed = [...(port ?? [])].join().split(' ').slice(1).join();
    return [
      ...(given === has ? [] : [`pod ${key} has ${has}, and its IP ${given || 'is missing'}`]),
      ...(allowed === has ? [] : [`pod ${key} has ${has}, and its port in OVN ${allowed || 'is missing'}`]),
    ];
  });
}

const addressesOf = ({ spec, status }: Stored): string =>
  (spec.addresses ?? [status?.ipv4, status?.ipv6].filter((each) => each !== undefined)).join();

function leftOvers({ api, northbound }: Observed): readonly string[] {
  const ips = [...api.all('IP').values()];
  const names = new Set(ips.map(({ metadata }) => `default.${metadata.name}`));
  const ports = [...northbound.rows('Logical_Switch_Port').values()].map(({ name }) => String(name));
  return [
    ...ports.filter((name) => name.startsWith('default.') && !names.has(name)).map((name) => `port ${name} has no IP`),
    ...ips
      .filter(
        ({ metadata, spec }) => metadata.labels?.[labels.managedBy] === 'controller' && spec.target?.kind === 'Pod',
      )
      .filter(({ spec }) => !api.all('Pod').has(`default/${spec.target?.name}`))
      // A restored one waits a day for its StatefulSet.
      .filter(({ metadata }) => metadata.ownerReferences || api.all('StatefulSet').size > 0)
      .map(({ metadata }) => `IP ${metadata.name} has no pod`),
  ];
}

function unready(observed: Observed): readonly string[] {
  const { api } = observed;
  return (['NetworkConfig', 'Vpc', 'Subnet', 'NodeNetwork', 'IP'] as const).flatMap((kind) => {
    const all = [...api.all(kind).values()];
    if (all.length === 0 && kind !== 'IP') return [`there is no ${kind}`];
    return all.flatMap((object) => {
      const { metadata, status } = object;
      const ready = status?.conditions?.find(({ type }: { readonly type: string }) => type === 'Ready');
      const isRight = ready?.reason === 'PodHasOtherAddress' ? cameLate(observed, object) : ready?.status === 'True';
      return isRight ? [] : [`${kind} ${metadata.name} is not Ready: ${ready?.reason} ${ready?.message}`];
    });
  });
}

/** Whether an address was reserved for a pod that runs with another one already: only a person can end that. */
function cameLate({ nodes }: Observed, ip: Stored): boolean {
  const { namespace } = ip.metadata;
  const pod = nodes
    .flatMap(({ running }) => running)
    .find((each) => each.pod === `${namespace}/${ip.spec.target?.name}`);
  return pod !== undefined && addressesOf(ip) !== pod.addresses?.join();
}

function lostRoutes({ nodes }: Observed): readonly string[] {
  return nodes.flatMap(({ name, host }) =>
    host.foreignRoutes
      .filter((route) => !host.root.routes.includes(route))
      .map(({ destination }) => `${name} lost its route to ${destination}`),
  );
}
