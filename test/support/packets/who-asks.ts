// Whose address a server sees: what tells masquerading from routing.
import assert from 'node:assert/strict';
import { formatAddress, parseAddress } from '../../../src/net/address.ts';
import type { BedLedger } from '../bed/bed-ledger.ts';
import { Daemon } from '../bed/processes.ts';
import { onLoopback, tcp, untilBlocked } from './blocked.ts';
import { eventually, fetchTcp, type Runner, socatServer } from './traffic.ts';

/** A TCP server in a namespace, over IPv4 and IPv6, that answers each connection with the address that it comes from. */
export async function serveWhoAsks(manifest: BedLedger, netns: string, port: number): Promise<void> {
  const listeners = { 4: `TCP4-LISTEN:${port},fork,reuseaddr`, 6: `TCP6-LISTEN:${port},ipv6only=1,fork,reuseaddr` };
  await Promise.all(
    Object.entries(listeners).map(([family, listener]) =>
      Daemon.start({
        name: `who-asks-${netns}-${port}-${family}`,
        manifest,
        netns,
        command: [...socatServer, listener, 'EXEC:printenv SOCAT_PEERADDR'],
        ready: { kind: 'line', pattern: /listening on/ },
      }),
    ),
  );
}

/** The address that a server of {@link serveWhoAsks} sees; undefined when it is not reached within `seconds`. */
export async function seenAs(from: Runner, address: string, port: number, seconds = 2): Promise<string | undefined> {
  const answer = (await fetchTcp(from, address, port, seconds))?.trim().replace(/^\[|\]$/g, '');
  // socat writes IPv6 addresses in full: 0000:0000:…
  const short = answer?.replace(/(^|:)0+(?=[0-9a-f])/gi, '$1');
  const parsed = short === undefined ? undefined : parseAddress(short);
  return parsed ? formatAddress(parsed) : short;
}

/** A server of {@link serveWhoAsks}, with the addresses at which a client asks it. */
export interface AskedServer {
  readonly netns: string;
  readonly addresses: readonly string[];
  readonly port: number;
}

/** Waits until the server sees the client with these source addresses, one for each of its own. `undefined` demands that the path is blocked. */
export async function untilSeen(
  what: string,
  seconds: number,
  from: Runner,
  server: AskedServer,
  sources: readonly (string | undefined)[],
): Promise<void> {
  const { addresses, port } = server;
  let seen: readonly (string | undefined)[] = [];
  await eventually(what, seconds, async () => {
    seen = await Promise.all(addresses.map((address) => seenAs(from, address, port, 1)));
    return seen.every((source, index) => source === sources[index]);
  }).catch(() => {});
  assert.deepEqual(seen, sources, what);
  for (const address of addresses.filter((_, index) => sources[index] === undefined))
    await untilBlocked(what, 20, tcp(from, address, port), onLoopback(server, port));
}

/** The address behind which a node hides the clients that it forwards, by its own in the default join network. */
export function forwardedFrom(join: string): string {
  const address = parseAddress(join) ?? assert.fail(`${join} is no address`);
  return formatAddress({ ...address, value: address.value + 0x8000n });
}
