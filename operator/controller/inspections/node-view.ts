/**
 * The southbound database as one node sees it, for ovn-trace(8). `is_chassis_resident` is true on the node that has the port, but ovn-trace takes
 * it as true everywhere: every node would let its pods out, and reach the pods of all others. Here it is false for the ports of other nodes. ovn-trace
 * knows no template variables either, so their values on the node take their places. Nor does it know ranges in `port_security`, or the
 * memory of session affinity.
 */
import { once } from 'node:events';
import { createServer, type Socket } from 'node:net';
import { join } from 'node:path';
import { pipeline, Transform, type TransformCallback } from 'node:stream';
import { isInRanges, parseCidr } from '../../../src/net/cidr.ts';
import { openStream, parseEndpoint, type TlsMaterial } from '../../../src/ovsdb/endpoint.ts';

const connectMs = 10_000;

/** A node, and the template variables that it has (ovn-nb(5), Chassis_Template_Var). */
export interface TracedNode {
  readonly name: string | undefined;
  readonly variables: ReadonlyMap<string, string>;
  /** The addresses of the traced packet. */
  readonly addresses?: readonly string[];
}

/** A match about a node's port (src/model/port-names.ts), as JSON has it. */
const aboutNode = /is_chassis_resident\(\\"join\/[^"\\]+\/node\/([^"\\]+)\\"\)/g;

/** A variable, named as all rows are (`groupName`). */
const variable = /\^(s_[0-9a-f]{32})/g;

const portSecurity = /(?<="port_security":")[^"]*/g;

/** Rewrites what the server sends: a text without frames, cut anywhere. */
export class NodeView extends Transform {
  readonly #node: TracedNode;
  #rest = '';

  constructor(node: TracedNode) {
    super();
    this.#node = node;
  }

  override _transform(chunk: Buffer, _encoding: BufferEncoding, done: TransformCallback): void {
    // One character for each byte.
    const text = this.#rest + chunk.toString('latin1');
    // Each message ends with a brace, and nothing that is replaced has one.
    const cut = text.lastIndexOf('}') + 1;
    this.#rest = text.slice(cut);
    const seen = text
      .slice(0, cut)
      .replace(aboutNode, (match, node) => (node === this.#node.name ? match : '0'))
      .replace(variable, (match, name) => this.#node.variables.get(name) ?? match)
      .replace(portSecurity, (permitted) => withAddressesInRanges(permitted, this.#node.addresses ?? []))
      // OVN drops the first packet of a client that it does not know yet. The trace is about the second.
      .replaceAll('chk_lb_aff()', '1');
    done(null, Buffer.from(seen, 'latin1'));
  }
}

function withAddressesInRanges(permitted: string, addresses: readonly string[]): string {
  const ranges = permitted.split(' ').flatMap((text) => (text.includes('/') ? (parseCidr(text) ?? []) : []));
  return ranges.length === 0
    ? permitted
    : [permitted, ...addresses.filter((each) => isInRanges(ranges, each))].join(' ');
}

/** Addresses at which ovn-trace finds the view of a node. */
export interface ServedView {
  /** One for each endpoint of the database. */
  readonly endpoints: readonly string[];
  /** Endpoints that did not answer, with the reasons. */
  readonly failures: readonly string[];
  close(): void;
}

/** Serves the view of a node, by sockets in a folder of the caller's. */
export async function serveNodeView(
  database: readonly string[],
  tls: TlsMaterial | undefined,
  node: TracedNode,
  folder: string,
): Promise<ServedView> {
  const failures: string[] = [];
  const clients = new Set<Socket>();
  const servers = database.map((endpoint) =>
    createServer((client) => {
      clients.add(client);
      client.on('error', () => undefined).on('close', () => clients.delete(client));
      relay(client, endpoint, tls, node).catch((error: unknown) => {
        failures.push(`${endpoint}: ${error instanceof Error ? error.message : error}`);
        // ovn-trace tries the next endpoint.
        client.destroy();
      });
    }),
  );
  const endpoints = await Promise.all(
    servers.map(async (server, index) => {
      const path = join(folder, `${index}.sock`);
      await once(server.listen(path), 'listening');
      return `unix:${path}`;
    }),
  );
  return {
    endpoints,
    failures,
    close() {
      for (const server of servers) server.close();
      for (const client of clients) client.destroy();
    },
  };
}

async function relay(client: Socket, endpoint: string, tls: TlsMaterial | undefined, node: TracedNode) {
  const server = await openStream(parseEndpoint(endpoint), tls, connectMs, AbortSignal.timeout(connectMs));
  // Both end when ovn-trace has read what it needs.
  pipeline(client, server, () => undefined);
  pipeline(server, new NodeView(node), client, () => undefined);
}
