/** What "subnetes check connectivity" tries: who asks whom, how, and whether that must work. */
import { familyOf } from '../../../src/net/address.ts';

/** A pod that asks: nothing limits it, a policy lets it in, or a policy lets it send nothing. */
export type Client = 'anyone' | 'friend' | 'silent';

/** One attempt. The script in the pod reads the fields after `expected`. */
export interface Check {
  readonly id: string;
  readonly from: Client;
  readonly what: string;
  readonly expected: boolean;
  readonly kind: 'tcp' | 'http' | 'udp' | 'dns';
  readonly host: string;
  readonly port?: number;
  readonly path?: string;
  /** For UDP: as large as one packet can be. */
  readonly full?: boolean;
  /** The interface that the attempt uses, if the pod has several. */
  readonly device?: string;
  /** For what must work: how long it is tried again; 10 when absent. */
  readonly seconds?: number;
}

/** What the pod reports about a check. */
export interface Outcome {
  readonly id: string;
  /** Whether the connection worked, whatever was expected. */
  readonly passed: boolean;
  readonly detail: string;
}

/** A server. */
export interface Server {
  readonly node: string;
  readonly addresses: readonly string[];
}

/** The servers of a run, and how they are called. */
export interface Servers {
  /** The node of all clients. */
  readonly home: string;
  readonly open: readonly Server[];
  /** Lets in friends only. */
  readonly closed: Server;
  /** Addresses of the Service before the open ones. */
  readonly service: readonly string[];
  /** Name of that Service. */
  readonly name: string;
  /** Addresses of the API server's Service. */
  readonly apiServer: readonly string[];
  /** The interface through which pods and Service are reached, if eth0 belongs to another network plugin. */
  readonly device?: string;
  /** `host:port` outside, if the user named one. */
  readonly outside?: { readonly host: string; readonly port: number };
}

/** Where the servers and their Service listen. */
export const ports = { http: 8080, udp: 8081, service: 80 } as const;
const familyName = (address: string): string => (familyOf(address) === 'ipv6' ? 'IPv6' : 'IPv4');

/** All attempts of a run. */
export function checksOf({ home, open, closed, service, name, apiServer, outside, device }: Servers): readonly Check[] {
  const checks: Omit<Check, 'id'>[] = [];
  const add = (from: Client, what: string, expected: boolean, how: Omit<Check, 'id' | 'from' | 'what' | 'expected'>) =>
    checks.push({ from, what, expected, ...how });
  for (const { node, addresses } of open)
    for (const host of addresses) {
      const where = `pod on ${node === home ? 'the same node' : `node ${node}`}, ${familyName(host)}`;
      add('anyone', `TCP to a ${where}`, true, { kind: 'http', host, port: ports.http });
      add('anyone', `UDP to a ${where}`, true, { kind: 'udp', host, port: ports.udp });
      if (node === home) continue;
      add('anyone', `full-size packets (MTU) to a ${where}`, true, { kind: 'udp', host, port: ports.udp, full: true });
      add('anyone', `1 MiB from a ${where}`, true, { kind: 'http', host, port: ports.http, path: '/large' });
    }
  for (const host of service)
    add('anyone', `Service, ${familyName(host)}`, true, { kind: 'http', host, port: ports.service });
  add('anyone', 'DNS: name of a Service', true, { kind: 'dns', host: name });
  add('anyone', 'Service by its name', true, { kind: 'http', host: name, port: ports.service });
  for (const host of apiServer) add('anyone', 'API server', true, { kind: 'tcp', host, port: 443 });
  if (outside) add('anyone', `${outside.host} outside`, true, { kind: 'tcp', ...outside });
  for (const host of closed.addresses) {
    const to = { kind: 'http', host, port: ports.http } as const;
    add('friend', `NetworkPolicy lets a friend in, ${familyName(host)}`, true, to);
    add('anyone', `NetworkPolicy keeps others out, ${familyName(host)}`, false, to);
  }
  for (const host of open[0]?.addresses ?? [])
    add('silent', `NetworkPolicy lets nothing out, ${familyName(host)}`, false, {
      kind: 'http',
      host,
      port: ports.http,
    });
  const inVpc = [...open, closed].flatMap(({ addresses }) => addresses).concat(service, name);
  return checks.map((check, index) => {
    const used = device && (check.kind !== 'dns' && inVpc.includes(check.host) ? device : 'eth0');
    return { id: String(index), ...check, ...(used && { device: used, what: `${used}: ${check.what}` }) };
  });
}
