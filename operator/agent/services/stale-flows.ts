/**
 * Ends UDP flows whose endpoint is gone. The kernel chooses the endpoint once per flow, and a client that always sends from the same port is
 * one flow: it would keep sending to the old endpoint. TCP connections end by themselves.
 */
import type { Log } from '../../../src/log.ts';
import { familyOf } from '../../../src/net/address.ts';
import { isInRanges, parseCidrs } from '../../../src/net/cidr.ts';
import { internalRanges } from '../../../src/net/internal-ranges.ts';
import { localhost } from '../../../src/node/services/host-ports.ts';
import type { NodeServices, Way } from '../../../src/node/services/node-services.ts';
import { CommandError, runCommand } from '../host/command.ts';
import { deleteFlows } from './delete-flows.ts';

/** A flow as conntrack(8) lists it. */
interface Flow {
  readonly destination: string;
  readonly port: string;
  /** The address that answers. */
  readonly replier: string;
  /** Present if that is the address of a link, where only the port tells the endpoints apart. */
  readonly relayPort?: string;
}

/** The node's own flows have the default zone. OVN keeps those of pods in the same kernel table, in zones of their own (conntrack(8), --zone). */
const nodeZone = ['--zone', '0'] as const;

/**
 * Ends flows to ports of the node that no longer match what the node forwards. Without conntrack(8) it only logs a warning.
 * @param recent ports that the node has forwarded, from {@link udpPortsOf}. Flows to one that is gone would reach the next pod with the endpoint's address.
 */
export async function endStaleFlows(services: NodeServices, log: Log, recent: readonly string[] = []): Promise<void> {
  // Only a process of the node itself may answer there.
  const closed = recent.map((key) => [key, new Set(key.split(' ', 1))] as const);
  const rightful = new Map<string, ReadonlySet<string>>([...closed, ...repliersOf(services)]);
  if (rightful.size === 0) return;
  try {
    for (const family of ['ipv4', 'ipv6'] as const) {
      const stale = new Map<string, Flow>();
      for (const flow of parseFlows(await runCommand('conntrack', ['-L', '-p', 'udp', '-f', family, ...nodeZone]))) {
        const repliers = rightful.get(`${flow.destination} ${flow.port}`);
        if (repliers && !repliers.has(replierKey(flow.replier, flow.relayPort)))
          stale.set(Object.values(flow).join(' '), flow);
      }
      for (const { destination, port, replier, relayPort } of stale.values()) {
        const whole = ['--orig-dst', destination, '--orig-port-dst', port, '--reply-src', replier];
        if (relayPort !== undefined) whole.push('--reply-port-src', relayPort);
        await deleteFlows(['-p', 'udp', '-f', family, ...nodeZone, ...whole]);
        log.info('ended UDP flows to an endpoint that is gone', { destination, port, replier });
      }
    }
  } catch (error) {
    if (!(error instanceof CommandError)) throw error;
    log.warn('cannot end UDP flows to endpoints that are gone. Is conntrack installed?', { error });
  }
}

/** The UDP ports that a node forwards, as `address port`. */
export const udpPortsOf = (services: NodeServices): readonly string[] => [...repliersOf(services).keys()];

/** The addresses that may answer, by `address port`. */
function repliersOf({ own, forwards }: NodeServices): ReadonlyMap<string, ReadonlySet<string>> {
  const found = new Map<string, Set<string>>();
  for (const { family, protocol, address, port, inside, pods, outside } of forwards) {
    if (protocol !== 'UDP') continue;
    const addresses =
      address === undefined ? [...own, localhost].filter((each) => familyOf(each) === family) : [address];
    for (const each of addresses) {
      const key = `${each} ${port}`;
      if (!found.has(key)) found.set(key, new Set([inside, pods, outside].flatMap(targetsOf)));
    }
  }
  return found;
}

const targetsOf = (way: Way | undefined): readonly string[] =>
  way === undefined || typeof way === 'string'
    ? []
    : [...way.to, ...(way.withSnat?.to ?? [])].map(({ address, port }) => replierKey(address, port));

const linkRanges = parseCidrs(Object.values(internalRanges.nodeCables));

const replierKey = (address: string, port: string | number | undefined): string =>
  isInRanges(linkRanges, address) ? `${address} ${port}` : address;

/** Lines such as `udp 17 29 src=A dst=B sport=1 dport=2 [UNREPLIED] src=C dst=D sport=3 dport=4 mark=0 use=1`. */
export function parseFlows(text: string): readonly Flow[] {
  return text.split('\n').flatMap((line) => {
    const values = (name: string) =>
      [...line.matchAll(new RegExp(`\\b${name}=(\\S+)`, 'g'))].map(([, value = '']) => value);
    const [destination] = values('dst');
    const [port] = values('dport');
    const [, replier] = values('src');
    if (!destination || !port || !replier) return [];
    const relayPort = isInRanges(linkRanges, replier) ? values('sport')[1] : undefined;
    return [{ destination, port, replier, ...(relayPort && { relayPort }) }];
  });
}
