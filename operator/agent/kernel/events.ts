/**
 * Tells the reconciler which parts may be damaged. One `ip monitor` reports links, addresses and routes of the node, and one those of all other
 * namespaces. One more program reports nftables of all namespaces. tc can watch one only, so each that needs it has its own.
 * A timer covers what the kernel does not announce.
 */

import { isOurTable } from '../../../src/kernel/marks.ts';
import type { KernelObject } from '../../../src/kernel/objects.ts';
import type { Log } from '../../../src/log.ts';
import { getOrCreate } from '../../../src/store/get-or-create.ts';
import { NetlinkMonitor, type NetlinkMonitorOptions } from '../host/netlink-monitor.ts';
import { pluginExecutable } from '../host/plugin-executable.ts';
import type { Driver } from './driver.ts';
import type { NetnsRunner } from './netns.ts';
import type { Part } from './parts.ts';

/** How {@link KernelEvents} is set up. */
export type KernelEventsOptions = {
  readonly drivers: readonly Driver[];
  readonly doubt: (parts: readonly Part[]) => void;
  readonly log: Log;
};

type Command = NetlinkMonitorOptions['command'];

interface Watch {
  readonly monitor: NetlinkMonitor;
  /** Resolves after its first attempt to listen. */
  readonly started: Promise<void>;
}

const tablesKey = 'nft';

/** Milliseconds between two calls of `Driver.poll`. */
const POLL_MS = 2_000;

/** The events of one node. */
export class KernelEvents {
  readonly #options: KernelEventsOptions;
  #timer: NodeJS.Timeout | undefined;
  /** Those that have objects. */
  #parts: readonly Part[] = [];
  /** Runs while the agent has objects behind veth pairs. */
  #inner: NetlinkMonitor | undefined;
  /** The monitor of nftables, and those of tc by their namespaces. */
  readonly #monitors = new Map<string, Watch & { readonly netns: string | undefined }>();
  /** The namespace behind each veth pair, by its end on the node. */
  #peers: ReadonlyMap<string, string> = new Map();
  #hasNewPeers = false;
  /** The namespaces by the number that the node's kernel has for each. */
  readonly #numbered = new Map<number, string>();
  /** Numbers that had events during this pass, and that its end may explain. */
  readonly #unknown = new Set<number>();

  constructor(options: KernelEventsOptions) {
    this.#options = options;
  }

  /** Starts the timer and the drivers' own watches. */
  start(): void {
    this.#timer = setInterval(
      () => this.#doubt((part) => part.driver.poll?.(objectsOf(part)) === true),
      POLL_MS,
    ).unref();
    for (const driver of this.#options.drivers)
      driver.start?.(() => this.#doubt((part) => part.driver === driver && part.netns === undefined));
  }

  /** Resolves when all monitors have ended. */
  async stop(): Promise<void> {
    clearInterval(this.#timer);
    await this.setParts([]);
    await this.#keepMonitors();
    for (const driver of this.#options.drivers) driver.stop?.();
  }

  /** Takes a line of the node's `ip monitor`, such as `[LINK]7: name@if2: <…>`. */
  receive(line: string): void {
    const words = line.split(/[\s@[\]]+/).map((word) => word.replace(/:$/, ''));
    const lost = line.startsWith('[LINK]Deleted') ? words.flatMap((word) => this.#peers.get(word) ?? []) : [];
    this.#doubt((part) => {
      const isNamed =
        part.netns === undefined ? words.some((word) => part.subjects.has(word)) : lost.includes(part.netns);
      return (isNamed || line === '') && hears(part, line);
    });
  }

  /** To be called before a pass with new parts. Resolves when `ip monitor` watches their namespaces. */
  async setParts(parts: readonly Part[]): Promise<void> {
    const gone = new Set(this.#parts.map(({ netns }) => netns));
    this.#parts = parts.filter(({ objects }) => objects.size > 0);
    for (const { netns } of this.#parts) gone.delete(netns);
    for (const netns of gone) if (netns !== undefined) await this.forget(netns);
    const peers = new Map(this.#parts.flatMap(objectsOf).flatMap(peerOf));
    this.#hasNewPeers ||= [...peers.keys()].some((peer) => !this.#peers.has(peer));
    this.#peers = peers;
    if (peers.size === 0) {
      await this.#inner?.stop();
      this.#inner = undefined;
    } else if (!this.#inner) {
      this.#inner = new NetlinkMonitor({
        command: ['ip', '-o', 'monitor', 'label', 'all-nsid', 'link', 'address', 'route'],
        subject: 'the namespaces of Vpcs and pods',
        protocol: 0,
        onChange: (line) => this.#receiveInner(line),
        log: this.#options.log,
      });
      await this.#inner.startSupervised();
    }
    // What is written before the monitor listens must be listed afterwards. For the table of Services that costs four times as much as writing it.
    if (this.#timer && this.#parts.flatMap(objectsOf).some((object) => object.kind === 'Table' && object.content))
      await getOrCreate(this.#monitors, tablesKey, () => ({ netns: undefined, ...this.#watchTables() })).started;
  }

  /** Drops what is kept open in a namespace that is no longer wanted, or that may have been replaced. */
  async forget(netns: string): Promise<void> {
    for (const driver of this.#options.drivers) driver.forget?.(netns);
    for (const [key, each] of this.#monitors) if (each.netns === netns) await this.#stopMonitor(key);
  }

  /** To be called after a pass: learns the numbers of namespaces from the node's links, and starts the monitors that are missing. */
  async afterPass(node: NetnsRunner): Promise<void> {
    if (this.#hasNewPeers) await node.network().catch(() => undefined);
    const links = (await node.networkIfRead())?.links;
    if (links) {
      this.#hasNewPeers = false;
      const known = new Map(this.#numbered);
      this.#numbered.clear();
      for (const [peer, netns] of this.#peers) {
        const number = links.get(peer)?.peer?.namespace;
        if (number !== undefined) this.#numbered.set(number, netns);
      }
      // The kernel reports nothing of a namespace before it has a number.
      for (const [number, netns] of this.#numbered) if (known.get(number) !== netns) this.#tell('nft', netns, '');
    }
    for (const number of [...this.#unknown]) this.#receiveInner(`[nsid ${number}]`);
    this.#unknown.clear();
    await this.#keepMonitors();
  }

  async #keepMonitors(): Promise<void> {
    if (!this.#timer) return;
    const unwanted = new Set(this.#monitors.keys());
    for (const part of this.#parts) {
      const { monitor } = part.driver;
      if (!monitor || !part.place || !objectsOf(part).some((object) => monitor.needs?.(object) ?? true)) continue;
      const netns = monitor.program === 'nft' ? undefined : part.netns;
      const key = monitor.program === 'nft' ? tablesKey : `tc ${netns}`;
      unwanted.delete(key);
      if (this.#monitors.has(key)) continue;
      this.#monitors.set(key, {
        netns,
        ...(monitor.program === 'nft' ? this.#watchTables() : this.#watchTc(part)),
      });
    }
    for (const key of unwanted) await this.#stopMonitor(key);
  }

  /** Lines such as `[nsid 3]rule inet NAME`. */
  #watchTables(): Watch {
    return this.#startMonitor([pluginExecutable, 'monitor'], 'nftables', 12, (line) => {
      const [, number, change = ''] = /^(?:\[nsid (\d+)\])?(.*)/.exec(line) ?? [];
      const netns = this.#numbered.get(Number(number));
      if (line === '') for (const each of new Set(this.#parts.map((part) => part.netns))) this.#tell('nft', each, '');
      else if (netns !== undefined) this.#tell('nft', netns, change);
      // Other programs change their sets often.
      else if (number === undefined && (/^(table|chain|rule) /.test(change) || isOurTable(change.split(' ')[2] ?? '')))
        this.#tell('nft', undefined, change);
    });
  }

  #watchTc({ netns, place }: Part): Watch {
    const command: Command =
      place?.path === undefined
        ? ['tc', 'monitor']
        : // It keeps the namespace alive, so it must end with an agent that is killed.
          ['nsenter', `--net=${place.path}`, 'setpriv', '--pdeathsig', 'KILL', 'tc', 'monitor'];
    const subject = `qdiscs and filters of ${netns ?? 'the node'}`;
    return this.#startMonitor(command, subject, 0, (line) => this.#tell('tc', netns, line));
  }

  /** No pass has to wait for its start: the objects are checked once more when it listens. */
  #startMonitor(command: Command, subject: string, protocol: number, onChange: (line: string) => void): Watch {
    const monitor = new NetlinkMonitor({ command, subject, protocol, onChange, log: this.#options.log });
    return { monitor, started: monitor.startSupervised().then(() => onChange('')) };
  }

  #tell(program: 'nft' | 'tc', netns: string | undefined, line: string): void {
    this.#doubt((part) => {
      const { monitor } = part.driver;
      return part.netns === netns && monitor?.program === program && monitor.hears(line, objectsOf(part));
    });
  }

  async #stopMonitor(key: string): Promise<void> {
    const found = this.#monitors.get(key);
    this.#monitors.delete(key);
    await found?.monitor.stop();
  }

  /** Lines such as `[nsid 3][ADDR]…`. Most are about pods in which the agent keeps nothing. */
  #receiveInner(line: string): void {
    const number = Number(/^\[nsid (\d+)\]/.exec(line)?.[1]);
    const netns = this.#numbered.get(number);
    if (line === '') this.#doubt((part) => part.netns !== undefined && hears(part, line));
    else if (netns !== undefined) this.#doubt((part) => part.netns === netns && hears(part, line));
    else if (number >= 0) this.#unknown.add(number);
  }

  #doubt(isConcerned: (part: Part) => boolean): void {
    this.#options.doubt(this.#parts.filter(isConcerned));
  }
}

const objectsOf = ({ objects }: Part): readonly KernelObject[] => [...objects.values()];

const hears = (part: Part, line: string): boolean =>
  (part.driver.hears?.(line, objectsOf(part)) ?? true) || line === '';

const peerOf = (object: KernelObject): readonly (readonly [peer: string, netns: string])[] =>
  'peer' in object && object.peer !== undefined && object.in !== undefined ? [[object.peer, object.in]] : [];
