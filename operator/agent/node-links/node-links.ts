/**
 * Keeps the node links of this node: the namespace of each Vpc with its interfaces, addresses, routes and packet filter. They stay when the
 * agent ends, so that pods keep their Services. The port on the integration bridge is the line's (`src/node/node-links.ts`).
 */
import { setTimeout as delay } from 'node:timers/promises';
import type { Log } from '../../../src/log.ts';
import { parseAddress } from '../../../src/net/address.ts';
import { linkEnds } from '../../../src/net/internal-ranges.ts';
import { macOf } from '../../../src/net/mac.ts';
import type { DeviceFacts, ProbeSteeringState } from '../../../src/node/facts.ts';
import { isLinkDevice, linkLossesOf, type NodeLink } from '../../../src/node/node-links.ts';
import { equal } from '../../../src/store/equal.ts';
import { CommandError, runCommand } from '../host/command.ts';
import { type IpCommand, runBatch } from '../host/ip-batch.ts';
import { isAboutNeighbour, isNewRoute } from '../host/link-monitor.ts';
import { gather, Retrigger, settleEach } from '../host/retrigger.ts';
import { agentProtocol, parseRoutes } from '../host/routing-table.ts';
import { enableForwarding } from '../host/sysctl.ts';
import type { DevicePort } from '../interfaces/attachment-devices.ts';
import type { NodeFilter } from '../packet-filter/node-filter.ts';
import { Condition } from '../pods/condition.ts';
import type { Datapath } from '../pods/pod-link.ts';
import { setFallbackRoute } from './fallback-route.ts';
import { insideDevices, linkRulesetOf, linksRulesetOf, linksTable } from './link-rulesets.ts';
import { kubeletPortOf, ProbeSteering } from './probe-steering.ts';
import { VpcNamespaces } from './vpc-namespace.ts';

/** How {@link NodeLinks} is set up. */
export type NodeLinksOptions = {
  readonly filter: NodeFilter;
  readonly datapath: () => Datapath;
  /** The port of a link's interface, as the database shows it; `undefined` while it has none. */
  readonly portOf: (device: string) => DevicePort | undefined;
  /** Called when the port of a link was lost; with `undefined` when the link is no longer wanted. */
  readonly onPort: (device: string, facts: DeviceFacts | undefined) => void;
  /** Whether a pod of a Vpc has a port. Until then ovn-controller has no flows for a private Vpc, and its router is silent. */
  readonly hasPods: (vpc: string) => boolean;
  /** The Node as the API server has it. */
  readonly nodeObject: () => unknown;
  /** Called when it is known whether probes can use the links. */
  readonly onProbes: (state: ProbeSteeringState) => void;
  readonly log: Log;
  /** How long a pod waits for the link of its Vpc, in milliseconds. */
  readonly patienceMs?: number;
};

/** Milliseconds between the first two questions to a router. */
const firstPauseMs = 10;

/** The links of one node. */
export class NodeLinks {
  readonly #options: NodeLinksOptions;
  readonly #due: Retrigger;
  readonly #namespaces = new VpcNamespaces();
  readonly #probes: ProbeSteering;
  readonly #waiters = new Condition();
  #wanted: readonly NodeLink[] | undefined;
  /** The links as they were set up last, by Vpc. */
  readonly #present = new Map<string, NodeLink>();
  /** The Vpcs whose router has answered. */
  readonly #answered = new Set<string>();
  /** Questions to routers that have not answered yet, by Vpc. */
  readonly #asking = new Map<string, Promise<void>>();
  /** How often each link's port was lost, by interface; absent if never. */
  readonly #losses = new Map<string, number>();
  readonly #stop = new AbortController();

  constructor(options: NodeLinksOptions) {
    this.#options = options;
    this.#due = new Retrigger(() => this.#settleAll(), { gatherMs: gather.briefly });
    this.#probes = new ProbeSteering({
      kubeletPort: () => kubeletPortOf(options.nodeObject()),
      onState: options.onProbes,
      log: options.log,
    });
  }

  /** Takes over what the agent requested before a restart. Must be called before the line compares it with what is wanted. */
  recall(devices: readonly string[]): void {
    for (const device of devices) this.#lose(device, linkLossesOf(this.#options.portOf(device)?.requested));
  }

  /** Sets the wanted links. */
  want(links: readonly NodeLink[]): void {
    this.#wanted = links;
    this.#options.filter.want({ table: linksTable, ruleset: linksRulesetOf(links.length > 0) });
    this.#due.raise();
  }

  /**
   * Takes a line of `ip monitor`. If an interface of a link may have lost something, all links are checked.
   * @returns whether the line is about such an interface
   */
  hear(line: string): boolean {
    const isOurs = line.split(/[\s:@]+/).some(isLinkDevice);
    // Neighbours change all the time. A new route is no loss, and each check sets one: the kernel reports that even if nothing changed.
    const isHarmless = isAboutNeighbour(line) || isNewRoute(line);
    if (isOurs && !isHarmless && this.#present.size > 0) this.#due.raise();
    return isOurs;
  }

  /**
   * Resolves when the pods of a Vpc can use its link, or when it has none. After half a minute it resolves anyway: a pod without cluster DNS is
   * better than no pod.
   */
  async ready(vpc: string): Promise<void> {
    const isReady = () => this.#answered.has(vpc) || !this.#wanted?.some((link) => link.vpc === vpc);
    if (isReady()) return;
    this.#waiters.changed();
    const late = AbortSignal.timeout(this.#options.patienceMs ?? 30_000);
    await this.#waiters.until(isReady, late).catch(() => {
      this.#options.log.warn('a pod starts without the Services of other Vpcs: the node link does not work yet', {
        vpc,
      });
    });
  }

  /** Whether the link of a Vpc works. */
  works(vpc: string): boolean {
    return this.#answered.has(vpc);
  }

  /** Resolves when nothing is under way any more. The links stay. */
  async stop(): Promise<void> {
    this.#stop.abort();
    this.#waiters.changed();
    await this.#due.stop();
    await Promise.all([...this.#asking.values(), this.#probes.stop()]);
  }

  async #settleAll(): Promise<void> {
    const wanted = this.#wanted;
    if (!wanted) return;
    const namespaces = this.#namespaces;
    const existing = new Set(await namespaces.list());
    for (const vpc of existing) {
      if (wanted.some((link) => link.vpc === vpc)) continue;
      this.#forget(vpc);
      await namespaces.remove(vpc);
    }
    for (const device of [...this.#losses.keys()]) {
      if (wanted.some(({ devices }) => devices.port === device)) continue;
      this.#losses.delete(device);
      this.#options.onPort(device, undefined);
    }
    await settleEach(wanted, (link) => this.#settle(link, existing.has(link.vpc)));
    await setFallbackRoute(wanted.find(({ probes }) => probes.length > 0));
    this.#probes.want(wanted);
    this.#waiters.changed();
  }

  async #settle(link: NodeLink, exists: boolean): Promise<void> {
    const namespaces = this.#namespaces;
    const { log } = this.#options;
    const { vpc } = link;
    try {
      const netns = await namespaces.pathOf(vpc);
      const whole = exists && (await isWired(link, netns));
      const before = this.#present.get(vpc);
      // An agent that was restarted has no memory, but the namespace may be as it left it.
      if (!whole || (before && !equal(before.cable, link.cable))) {
        this.#forget(vpc);
        if (exists) await namespaces.remove(vpc);
        this.#reopen(link);
        await enableForwarding();
        await namespaces.create(vpc);
        await this.#wire(link, netns);
        log.info('the node link of a Vpc was created', { vpc, devices: link.devices });
      }
      if (!equal(this.#present.get(vpc), link)) await this.#configure(link, netns);
      this.#present.set(vpc, link);
      if (!this.#answered.has(vpc) && !this.#asking.has(vpc)) {
        this.#asking.set(
          vpc,
          this.#ask(vpc, netns).finally(() => this.#asking.delete(vpc)),
        );
      }
    } catch (error) {
      if (error instanceof CommandError) log.warn('cannot set up the node link of a Vpc; retrying', { vpc, error });
      throw error;
    }
  }

  /** Asks the Vpc's router until it answers. Links do not wait for each other. */
  async #ask(vpc: string, netns: string): Promise<void> {
    const { datapath, hasPods, log } = this.#options;
    let reopens = datapath() === 'Userspace';
    for (
      let pause = firstPauseMs;
      !this.#stop.signal.aborted && this.#present.has(vpc);
      pause = Math.min(pause * 1.5, 5_000)
    ) {
      const answers = await routerAnswers(netns).catch((error: unknown) => {
        if (error instanceof CommandError) return false; // the namespace is being replaced
        throw error;
      });
      if (answers) {
        this.#answered.add(vpc);
        this.#waiters.changed();
        return;
      }
      if (!hasPods(vpc)) {
        const isDue = () => hasPods(vpc) || this.#stop.signal.aborted;
        await this.#waiters.until(isDue, AbortSignal.timeout(Math.round(pause))).catch(() => undefined);
        if (hasPods(vpc)) pause = firstPauseMs;
        continue;
      }
      if (pause === 5_000) {
        log.warn('the router of a Vpc does not answer on its node link: check that ovn-controller runs', { vpc });
        const link = this.#present.get(vpc);
        // The agent that made the interface anew may have been killed before it requested another port number, or be one that never did.
        if (link && reopens) this.#reopen(link);
        reopens = false;
      }
      await delay(pause, undefined, { signal: this.#stop.signal, ref: false }).catch(() => undefined);
    }
  }

  #lose(device: string, times: number): void {
    if (times === 0) return;
    const losses = (this.#losses.get(device) ?? 0) + times;
    this.#losses.set(device, losses);
    this.#options.onPort(device, { losses, problem: undefined });
  }

  /** Makes ovs-vswitchd open the interface that has taken the place of one that is gone. Its userspace datapath would not notice that. */
  #reopen({ devices: { port } }: NodeLink): void {
    if ((this.#options.portOf(port)?.number ?? 0) > 0) this.#lose(port, 1);
  }

  #forget(vpc: string): void {
    this.#present.delete(vpc);
    this.#answered.delete(vpc);
  }

  /** Creates both interfaces of a new namespace. */
  async #wire({ devices, cable, mtu }: NodeLink, netns: string): Promise<void> {
    // What is left of an earlier namespace under these names.
    for (const device of Object.values(devices)) await runCommand('ip', ['link', 'delete', device]).catch(() => '');
    const conf = 'net.ipv6.conf';
    const settings = [
      ...['net.ipv4.ip_forward=1', 'net.ipv4.conf.all.rp_filter=0', 'net.ipv4.conf.default.rp_filter=0'],
      ...[`${conf}.all.disable_ipv6=0`, `${conf}.default.disable_ipv6=0`, `${conf}.all.forwarding=1`],
      ...[`${conf}.default.accept_dad=0`, `${conf}.default.accept_ra=0`],
    ];
    await runCommand('nsenter', [`--net=${netns}`, 'sysctl', '-q', '-w', ...settings]);
    const own = `/proc/${process.pid}/ns/net`;
    const pair = (name: string, peer: string, mac: readonly string[]): IpCommand => [
      ...['link', 'add', name, 'mtu', String(mtu), ...mac, 'type', 'veth'],
      ...['peer', 'name', peer, 'mtu', String(mtu), 'netns', own],
    ];
    const address = (text: string, prefix: number, device: string): IpCommand => [
      ...['address', 'add', `${text}/${prefix}`, 'dev', device, ...(text.includes(':') ? ['nodad'] : [])],
    ];
    const { vpc, node } = insideDevices;
    const inVpc = linkEnds.ipv4.node;
    await runBatch(
      [
        ['link', 'set', 'lo', 'up'],
        pair(vpc, devices.port, ['address', macOf(parseAddress(inVpc)!)]),
        pair(node, devices.cable, []),
        address(inVpc, 30, vpc),
        address(linkEnds.ipv6.node, 126, vpc),
        address(cable.link.ipv4, 30, node),
        address(cable.link.ipv6, 126, node),
        ['link', 'set', vpc, 'up'],
        ['link', 'set', node, 'up'],
      ],
      { netns },
    );
    await runBatch([
      ['link', 'set', devices.port, 'addrgenmode', 'none', 'up'],
      ['link', 'set', devices.cable, 'addrgenmode', 'none', 'up'],
      address(cable.node.ipv4, 30, devices.cable),
      address(cable.node.ipv6, 126, devices.cable),
    ]);
    // As for pods: Open vSwitch's userspace datapath takes packets as they are, checksums included.
    if (this.#options.datapath() === 'Userspace')
      await runCommand('nsenter', [`--net=${netns}`, 'ethtool', '-K', vpc, 'tx', 'off']);
  }

  /** Sets what changes while a link is in use: MTU, routes and packet filter. */
  async #configure(link: NodeLink, netns: string): Promise<void> {
    const inside = [`--net=${netns}`];
    // The filter first: no packet passes through a namespace without one.
    await runCommand('nsenter', [...inside, 'nft', '-f', '-'], { input: linkRulesetOf(link) });
    const wanted = routesOf(link);
    const present = await Promise.all(
      (['-4', '-6'] as const).map(async (family) => {
        const json = await runCommand('nsenter', [
          ...inside,
          'ip',
          family,
          '-j',
          'route',
          'show',
          'proto',
          agentProtocol,
        ]);
        return parseRoutes(json, family === '-4' ? '0.0.0.0/0' : '::/0');
      }),
    );
    const obsolete = present
      .flat()
      .filter(({ destination }) => !wanted.some((route) => route.destination === destination));
    const mtu = String(link.mtu);
    const proto = ['proto', agentProtocol];
    await runBatch(
      [
        ...Object.values(insideDevices).map((device) => ['link', 'set', device, 'mtu', mtu]),
        ...wanted.map(({ destination, via, device }) => [
          'route',
          'replace',
          destination,
          'via',
          via,
          'dev',
          device,
          ...proto,
        ]),
        ...obsolete.map(({ destination }) => ['route', 'delete', destination, ...proto]),
      ],
      { netns },
    );
    await runBatch(Object.values(link.devices).map((device) => ['link', 'set', device, 'mtu', mtu]));
  }
}

/** The routes of a namespace. There is no default route: what the Vpc may not use can't leave. */
function routesOf({ networks, ports, cable }: NodeLink) {
  const familyOf = (text: string) => (text.includes(':') ? 'ipv6' : 'ipv4');
  return [
    ...networks.map((destination) => ({
      ...{ destination, via: linkEnds[familyOf(destination)].router, device: insideDevices.vpc },
    })),
    ...[...new Set(ports.map(({ address }) => address))].map((address) => ({
      destination: `${address}/${address.includes(':') ? 128 : 32}`,
      ...{ via: cable.node[familyOf(address)], device: insideDevices.node },
    })),
  ];
}

/** Whether a namespace has its interfaces, and the node their other ends. */
async function isWired({ devices }: NodeLink, netns: string): Promise<boolean> {
  const names = async (command: string, args: readonly string[]): Promise<readonly string[]> => {
    const links = JSON.parse((await runCommand(command, args)) || '[]') as readonly { readonly ifname?: string }[];
    return links.flatMap(({ ifname }) => ifname ?? []);
  };
  const show = ['-j', 'link', 'show', 'type', 'veth'];
  try {
    const [inside, outside] = await Promise.all([
      names('nsenter', [`--net=${netns}`, 'ip', ...show]),
      names('ip', show),
    ]);
    return (
      Object.values(insideDevices).every((name) => inside.includes(name)) &&
      Object.values(devices).every((name) => outside.includes(name))
    );
  } catch (error) {
    if (error instanceof CommandError) return false;
    throw error;
  }
}

/** Whether the Vpc's router has answered for all its addresses. Those that have not are asked. */
async function routerAnswers(netns: string): Promise<boolean> {
  const device = insideDevices.vpc;
  const json = await runCommand('nsenter', [`--net=${netns}`, 'ip', '-j', 'neigh', 'show', 'dev', device]);
  const seen = JSON.parse(json || '[]') as readonly { readonly dst: string; readonly lladdr?: string }[];
  const silent = [linkEnds.ipv4.router, linkEnds.ipv6.router].filter(
    (router) => !seen.some(({ dst, lladdr }) => dst === router && lladdr !== undefined),
  );
  if (silent.length === 0) return true;
  await runBatch(
    silent.map((router) => ['neigh', 'replace', router, 'dev', device, 'nud', 'none', 'use']),
    { netns },
  );
  return false;
}
