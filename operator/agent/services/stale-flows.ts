/**
 * Ends UDP flows whose endpoint is gone. The kernel chooses the endpoint once per flow, and a client that always sends from the same port is
 * one flow: it would keep sending to the old endpoint. TCP connections end by themselves.
 */
import type { Log } from '../../../src/log.ts';
import { familyOf } from '../../../src/net/address.ts';
import { localhost } from '../../../src/node/services/host-ports.ts';
import type { Forward, NodeServices, Way } from '../../../src/node/services/node-services.ts';
import { CommandError, runCommand } from '../host/command.ts';
import { deleteFlows } from './delete-flows.ts';

/** A flow as conntrack(8) lists it. */
interface Flow {
  readonly client: string;
  readonly destination: string;
  readonly port: string;
  /** The address that answers. */
  readonly replier: string;
  readonly replierPort: string;
}

/** The node's own flows have the default zone. OVN keeps those of pods in the same kernel table, in zones of their own (conntrack(8), --zone). */
const nodeZone = ['--zone', '0'] as const;

/**
 * Ends flows to ports of the node that no longer match what the node forwards. Without conntrack(8) it only logs a warning.
 * @param recent ports that the node has forwarded, from {@link udpPortsOf}. Flows to one that is gone would reach the next pod with the endpoint's address.
 * @param isExternal whether a client is neither this node nor a pod. With `externalTrafficPolicy: Local` it may use fewer endpoints than they.
 */
export async function endStaleFlows(
  services: NodeServices,
  log: Log,
  recent: readonly string[] = [],
  isExternal: (client: string) => boolean = () => false,
): Promise<void> {
  // Only a process of the node itself may answer there.
  const closed = recent.map((key) => [key, new Set([key])] as const);
  const rightful = new Map<string, ReadonlySet<string>>([...closed, ...repliersOf(services)]);
  if (rightful.size === 0) return;
  const forExternal = repliersOf(services, ({ inside, outside = inside }) => [outside]);
  try {
    for (const family of ['ipv4', 'ipv6'] as const) {
      const stale = new Map<string, Omit<Flow, 'client'> & { readonly client?: string }>();
      for (const { client, ...flow } of parseFlows(
        await runCommand('conntrack', ['-L', '-p', 'udp', '-f', family, ...nodeZone]),
      )) {
        const [asked, replier] = [`${flow.destination} ${flow.port}`, `${flow.replier} ${flow.replierPort}`];
        if (rightful.get(asked)?.has(replier) === false) stale.set(`${asked} ${replier}`, flow);
        else if (forExternal.get(asked)?.has(replier) === false && isExternal(client))
          stale.set(`${asked} ${replier} ${client}`, { ...flow, client });
      }
      for (const { client, destination, port, replier, replierPort } of stale.values()) {
        const whole = ['--orig-dst', destination, '--orig-port-dst', port, '--reply-src', replier];
        if (client !== undefined) whole.push('--orig-src', client);
        await deleteFlows(['-p', 'udp', '-f', family, ...nodeZone, ...whole, '--reply-port-src', replierPort]);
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

/** The addresses and ports that may answer, by `address port`. */
function repliersOf(
  { own, forwards }: NodeServices,
  waysOf = ({ inside, pods, outside }: Forward): readonly (Way | undefined)[] => [inside, pods, outside],
): ReadonlyMap<string, ReadonlySet<string>> {
  const found = new Map<string, Set<string>>();
  for (const forward of forwards) {
    const { family, protocol, address, port } = forward;
    if (protocol !== 'UDP') continue;
    const addresses =
      address === undefined ? [...own, localhost].filter((each) => familyOf(each) === family) : [address];
    for (const each of addresses) {
      const key = `${each} ${port}`;
      if (!found.has(key)) found.set(key, new Set(waysOf(forward).flatMap(targetsOf)));
    }
  }
  return found;
}

const targetsOf = (way: Way | undefined): readonly string[] =>
  way === undefined || typeof way === 'string'
    ? []
    : [...way.to, ...(way.withSnat?.to ?? [])].map(({ address, port }) => `${address} ${port}`);

/** Lines such as `udp 17 29 src=A dst=B sport=1 dport=2 [UNREPLIED] src=C dst=D sport=3 dport=4 mark=0 use=1`. */
export function parseFlows(text: string): readonly Flow[] {
  return text.split('\n').flatMap((line) => {
    const values = (name: string) =>
      [...line.matchAll(new RegExp(`\\b${name}=(\\S+)`, 'g'))].map(([, value = '']) => value);
    const [destination] = values('dst');
    const [port] = values('dport');
    const [client, replier] = values('src');
    const [, replierPort] = values('sport');
    return client && destination && port && replier && replierPort
      ? [{ client, destination, port, replier, replierPort }]
      : [];
  });
}
