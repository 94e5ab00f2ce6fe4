// A model of a node's Linux for simulations: links, addresses, routes, packet filter and files, as far as the agent uses them through `ip`,
// `nft` and their like.
import { EventEmitter } from 'node:events';
import { type Duplex, PassThrough } from 'node:stream';
import type { LinkRequest } from '../../../operator/agent/pods/link-program.ts';
import { ownWriteTable } from '../../../src/kernel/marks.ts';
import type { Process, Time } from './time.ts';
import { WireGuard } from './wireguard.ts';

interface Link {
  readonly name: string;
  mac: string;
  mtu: number;
  up: boolean;
  hasNoArp?: boolean;
  readonly type: 'physical' | 'internal' | 'veth' | 'wireguard';
  readonly cidrs: Set<string>;
  /** The other end of a veth pair: its namespace and name. */
  peer?: readonly [namespace: string, name: string];
}

export interface Route {
  readonly destination: string;
  readonly gateway?: string | undefined;
  readonly device: string;
  readonly protocol: string;
  /** Absent: the main table. */
  readonly table?: string | undefined;
  readonly source?: string | undefined;
  readonly mtu?: number | undefined;
}

interface Rule {
  readonly family: string | undefined;
  readonly priority: number;
  readonly table: string | undefined;
  readonly protocol: string | undefined;
  readonly dport: number | undefined;
}

interface Namespace {
  readonly links: Map<string, Link>;
  routes: Route[];
}

class Failure extends Error {}

const familyOf = (text: string): '-4' | '-6' => (text.includes(':') ? '-6' : '-4');

/** One node. */
export class Host {
  readonly namespaces = new Map<string, Namespace>([['', { links: new Map(), routes: [] }]]);
  readonly tables = new Map<string, string>();
  readonly wireGuard = new WireGuard(this);
  /** The routing rules of the node's own namespace. */
  rules: readonly Rule[] = [];
  /** Called after each program that the agent has run. */
  onCommand: () => void = () => {};
  /** The least time that a program takes, in milliseconds. */
  commandMs = 0.5;
  readonly address: string;
  readonly files = new Map<string, string>();
  /** The working directories of processes that wait in another namespace, by their link in /proc. */
  readonly folders = new Map<string, string>();
  readonly listeners = new Map<string, (socket: Duplex) => void>();
  /** Models of programs that keep running, by the name of their file. */
  readonly daemons = new Map<string, (owner: Process, args: readonly string[]) => EventEmitter>();
  readonly #time: Time;
  readonly #monitors = new Map<number, { readonly protocol: string; readonly tell: (line: string) => void }>();
  #pids = 1000;
  /** Whether the kernel has Open vSwitch's datapath. */
  hasDatapath = true;
  /** The daemons of the node by process id. */
  readonly processes = new Map([['11', 'ovs-vswitchd']]);
  /** Routes of the administrator's. */
  readonly foreignRoutes: readonly Route[];

  constructor(time: Time, address: string) {
    this.#time = time;
    this.address = address;
    const eth0 = {
      name: 'eth0',
      mac: '02:00:00:00:00:01',
      mtu: 1500,
      up: true,
      type: 'physical' as const,
      cidrs: new Set([`${address}/24`]),
    };
    this.root.links.set('eth0', eth0);
    const network = `${address.split('.').slice(0, 3).join('.')}`;
    this.root.routes.push(
      { destination: 'default', gateway: `${network}.1`, device: 'eth0', protocol: 'static' },
      { destination: `${network}.0/24`, device: 'eth0', protocol: 'kernel' },
      { destination: '198.51.100.0/24', gateway: `${network}.9`, device: 'eth0', protocol: 'static' },
    );
    this.foreignRoutes = [...this.root.routes];
  }

  get root(): Namespace {
    return this.namespaces.get('')!;
  }

  /** Forgets what a reboot ends: all but the network card and the disk. */
  reboot(): void {
    for (const path of [...this.namespaces.keys()]) if (path !== '') this.namespaces.delete(path);
    for (const { name, type } of [...this.root.links.values()]) if (type !== 'physical') this.removeDevice(name);
    for (const path of [...this.files.keys()]) if (path.startsWith('/run/')) this.files.delete(path);
    this.tables.clear();
    this.rules = [];
    this.root.routes = this.root.routes.filter(({ device }) => device !== 'blackhole');
  }

  /** Creates the device of an internal port, as ovs-vswitchd does. */
  addDevice(name: string, mac: string, mtu = 1500): void {
    if (this.root.links.has(name)) return;
    this.root.links.set(name, { name, mac, mtu, up: false, type: 'internal', cidrs: new Set() });
    this.#tell('0', `[LINK]7: ${name}: <BROADCAST>`);
  }

  removeDevice(name: string, namespace = ''): void {
    const at = this.namespaces.get(namespace);
    const link = at?.links.get(name);
    if (!at || !link) return;
    at.links.delete(name);
    this.wireGuard.devices.delete(name);
    at.routes = at.routes.filter(({ device }) => device !== name);
    if (namespace === '') this.#tell('0', `[LINK]Deleted 7: ${name}: <BROADCAST>`);
    if (link.peer) this.removeDevice(link.peer[1], link.peer[0]);
  }

  /** Removes a pod's network namespace with its links. */
  removeNamespace(path: string): void {
    for (const name of [...(this.namespaces.get(path)?.links.keys() ?? [])]) this.removeDevice(name, path);
    this.namespaces.delete(path);
  }

  #tell(protocol: string, line: string): void {
    for (const monitor of this.#monitors.values()) if (monitor.protocol === protocol) monitor.tell(line);
  }

  /** `spawn` of node:child_process. */
  spawn(owner: Process, file: string, args: readonly string[]): EventEmitter {
    const daemon = this.daemons.get(file);
    if (daemon) return daemon(owner, args);
    const time = this.#time;
    const pid = ++this.#pids;
    const child = Object.assign(new EventEmitter(), {
      pid,
      exitCode: null as number | null,
      stdout: args.includes('monitor') ? new PassThrough() : new EventEmitter(),
      stderr: new EventEmitter(),
      stdin: Object.assign(new EventEmitter(), {
        end: (input: string) => run(input),
        destroy: () => this.folders.delete(`/proc/${pid}/cwd`),
      }),
      kill: (signal: string) => void time.after(0.1, () => end(null, signal), owner),
    });
    const end = (status: number | null, signal: string | null): void => {
      if (child.exitCode !== null) return;
      child.exitCode = status ?? 1;
      this.#monitors.delete(pid);
      if (child.stdout instanceof PassThrough) child.stdout.end();
      child.emit('close', status, signal);
    };
    const run = (input: string): void => {
      time.after(
        this.commandMs + time.random() * 4,
        () => {
          if (child.exitCode !== null) return;
          let output = '';
          let status = 0;
          try {
            output = this.#execute(file, args, input);
          } catch (error) {
            if (!(error instanceof Failure)) throw error;
            status = 1;
            child.stderr.emit('data', Buffer.from(`${error.message}\n`));
          }
          this.onCommand();
          if (output !== '') child.stdout.emit('data', Buffer.from(output));
          end(status, null);
        },
        owner,
      );
    };
    const folder = args.find((arg) => arg.startsWith('--wd='));
    if (folder) this.folders.set(`/proc/${pid}/cwd`, folder.slice('--wd='.length));
    if (args.includes('monitor')) {
      const tell = (line: string): void =>
        void time.after(0.2, () => (child.stdout as PassThrough).write(`${line}\n`), owner);
      this.#monitors.set(pid, { protocol: file.endsWith('/cni') ? '12' : '0', tell });
      owner.onKill.add(() => this.#monitors.delete(pid));
    }
    return child;
  }

  #execute(file: string, args: readonly string[], input: string): string {
    if (file.endsWith('/cni') && args[0] === 'link') return this.#podLink(JSON.parse(input) as LinkRequest);
    if (file === 'nsenter') {
      const [path = '', program = '', ...rest] = args;
      const namespace = path.startsWith('--net=') ? path.slice('--net='.length) : '';
      if (!this.namespaces.has(namespace))
        throw new Failure(`nsenter: cannot open ${namespace}: No such file or directory`);
      return program === 'ip' ? this.#ip(rest, input, namespace) : this.#other(program, rest, input);
    }
    return file === 'ip' ? this.#ip(args, input, '') : this.#other(file, args, input);
  }

  /** As operator/cni/link.go. */
  #podLink({ netns, ifname, hostInterface, mac, mtu, cidrs, defaultGateways }: LinkRequest): string {
    if (!this.namespaces.has(netns)) throw new Failure(`cannot enter the network namespace ${netns}`);
    const inPod = [
      'link set lo up',
      `link add ${ifname} mtu ${mtu} address ${mac} type veth peer name ${hostInterface} mtu ${mtu} netns /proc/${process.pid}/ns/net`,
      ...cidrs.map((cidr) => `address add ${cidr} dev ${ifname}`),
      `link set ${ifname} up`,
      ...defaultGateways.map(
        (via) => `route replace ${via.includes(':') ? '::' : '0.0.0.0'}/0 via ${via} dev ${ifname}`,
      ),
    ];
    this.#ip(['-batch'], inPod.join('\n'), netns);
    return this.#ip(['link', 'set', hostInterface, 'up'], '', '');
  }

  #other(file: string, args: readonly string[], input: string): string {
    if (file === 'ovn-controller') return 'ovn-controller 25.03.0\n';
    if (file === 'genl' && !this.hasDatapath) throw new Failure('Cannot talk to rtnetlink');
    if (file === 'wg' || file === 'dash') {
      const output = this.wireGuard.execute(file, args);
      if (output === undefined) throw new Failure('Unable to access interface: No such device');
      return output;
    }
    if (file === 'unshare') {
      const lo: Link = { name: 'lo', mac: '', mtu: 65_536, up: true, type: 'physical', cidrs: new Set() };
      this.namespaces.set(args.at(-1)!, { links: new Map([['lo', lo]]), routes: [] });
    }
    if (file === 'umount') this.removeNamespace(args.at(-1)!);
    if (file === 'tc') return args.includes('-j') ? '[]' : '';
    if (file !== 'nft') return '';
    if (args[0] === '-f') {
      for (const [, name = ''] of input.matchAll(/^delete table (\S+ \S+)/gm)) this.tables.delete(name);
      for (const [, name = ''] of input.matchAll(/^table (\S+ \S+) \{/gm)) {
        this.tables.set(name, input);
        // As operator/cni/monitor.go, which does not report the agent's own writes.
        if (!input.includes(ownWriteTable)) this.#tell('12', `rule ${name}`);
      }
      return '';
    }
    if (args.includes('chains')) return '{"nftables": []}';
    if (args.includes('tables')) return [...this.tables.keys()].map((name) => `table ${name}\n`).join('');
    const name = args.slice(-2).join(' ');
    const text = this.tables.get(name);
    if (text === undefined) throw new Failure(`Error: No such file or directory\nlist table ${name}`);
    return text;
  }

  #ip(args: readonly string[], input: string, namespace: string): string {
    if (args.includes('-batch')) {
      const lines = input.split('\n').filter((line) => line !== '');
      const answers = lines.map((line) => this.#ip(line.split(' '), '', namespace));
      return answers.filter((answer) => answer !== '').join('\n');
    }
    const at = this.namespaces.get(namespace)!;
    const words = args.filter((word) => !word.startsWith('-'));
    const [object = '', verb = ''] = words;
    const family = args.find((word): word is '-4' | '-6' => word === '-4' || word === '-6');
    const after = (word: string): string | undefined =>
      words.includes(word) ? words[words.indexOf(word) + 1] : undefined;
    const name = after('dev');
    const find = (): Link => {
      const link = at.links.get(name ?? '');
      if (!link)
        throw new Failure(verb === 'show' ? `Device "${name}" does not exist.` : `Cannot find device "${name}"`);
      return link;
    };
    if (object === 'rule') return namespace === '' ? this.#rule(family, verb, after) : '[]';
    if (object === 'neigh')
      return verb === 'show'
        ? JSON.stringify([...at.links].flatMap(() => this.#neighbours(name ?? '')))
        : this.#ask(name ?? '', words[2] ?? '');
    if (verb === 'show') {
      if (object === 'route') {
        const isShown = (route: Route): boolean => after('table') === 'all' || route.table === undefined;
        const routes = at.routes.filter(
          (route) =>
            isShown(route) &&
            (name === undefined || route.device === name) &&
            (family === undefined || familyOf(route.gateway ?? route.destination) === family),
        );
        if (name !== undefined) find();
        return JSON.stringify(
          routes.map(({ destination, gateway, device, protocol, table, source, mtu }) => ({
            dst: destination,
            gateway,
            dev: device,
            protocol,
            table,
            prefsrc: source,
            metrics: mtu && [{ mtu }],
            pref: familyOf(gateway ?? destination) === '-6' ? 'medium' : undefined,
          })),
        );
      }
      const links = name === undefined ? [...at.links.values()] : [find()];
      const type = after('type');
      return JSON.stringify(
        links
          .filter((link) => type === undefined || link.type === type)
          .map(({ name: ifname, mac: address, mtu, up, hasNoArp, cidrs }) => ({
            ifname,
            address,
            mtu,
            flags: [...(up ? ['UP'] : []), ...(hasNoArp ? ['NOARP'] : [])],
            addr_info: [...cidrs].map((cidr) => ({
              local: cidr.split('/')[0],
              prefixlen: Number(cidr.split('/')[1]),
              scope: 'global',
            })),
          })),
      );
    }
    // The agent flushes only learnt routes, and no simulated speaker learns any.
    if (object === 'route' && verb === 'flush') return '';
    if (object === 'link') this.#link(at, namespace, verb, words, after, find);
    if (object === 'address') this.#address(at, verb, words[2] ?? '', find());
    if (object === 'route') this.#route(at, verb, words, after, find);
    if (namespace === '')
      this.#tell('0', `[${object === 'address' ? 'ADDR' : object.toUpperCase()}]7: ${name}    changed`);
    return '';
  }

  #rule(family: string | undefined, verb: string, after: (word: string) => string | undefined): string {
    const priority = Number(after('priority'));
    const dport = Number(after('dport')) || undefined;
    if (verb === 'add')
      this.rules = [...this.rules, { family, priority, table: after('table'), protocol: after('protocol'), dport }];
    if (verb === 'delete')
      this.rules = this.rules.filter((rule) => rule.family !== family || rule.priority !== priority);
    return JSON.stringify(this.rules.filter((rule) => rule.family === family));
  }

  readonly #neighboursAsked = new Set<string>();
  #neighbours(device: string): readonly object[] {
    return [...this.#neighboursAsked].flatMap((entry) => {
      const [dev, dst] = entry.split(' ');
      return dev === device ? [{ dst, lladdr: '0a:58:00:00:00:01', state: ['REACHABLE'] }] : [];
    });
  }

  #ask(device: string, address: string): string {
    this.#neighboursAsked.add(`${device} ${address}`);
    return '';
  }

  #link(
    at: Namespace,
    namespace: string,
    verb: string,
    words: readonly string[],
    after: (word: string) => string | undefined,
    find: () => Link,
  ): void {
    if (verb === 'delete') {
      this.removeDevice(find().name, namespace);
    } else if (verb === 'add' && after('type') === 'wireguard') {
      if (!this.wireGuard.hasModule) throw new Failure('Error: Unknown device type.');
      const name = after('name')!;
      at.links.set(name, { name, mac: '', mtu: 1420, up: false, type: 'wireguard', cidrs: new Set() });
      this.wireGuard.devices.set(name, { port: 0, peers: new Map() });
    } else if (verb === 'add') {
      const name = words[words[2] === 'name' ? 3 : 2]!;
      const host = words[words.indexOf('peer') + 2]!;
      if (at.links.has(name) || this.root.links.has(host)) throw new Failure('RTNETLINK answers: File exists');
      const common = { mtu: Number(after('mtu') ?? 1500), up: false, type: 'veth' as const };
      at.links.set(name, { ...common, name, mac: after('address')!, cidrs: new Set(), peer: ['', host] });
      this.root.links.set(host, {
        ...common,
        name: host,
        mac: '02:00:00:00:00:02',
        cidrs: new Set(),
        peer: [namespace, name],
      });
    } else if (words[2] !== 'lo') {
      const link = words[2] === 'dev' ? find() : at.links.get(words[2]!);
      if (!link) throw new Failure(`Cannot find device "${words[2]}"`);
      if (words.includes('up')) link.up = true;
      if (after('arp') === 'off') link.hasNoArp = true;
      link.mac = after('address') ?? link.mac;
      link.mtu = Number(after('mtu') ?? link.mtu);
    }
  }

  #address(at: Namespace, verb: string, cidr: string, link: Link): void {
    const bare = (each: Route): boolean => each.device === link.name && each.destination === cidr;
    // The agent flushes IPv6 only.
    if (verb === 'flush')
      for (const each of [...link.cidrs].filter((text) => text.includes(':'))) link.cidrs.delete(each);
    else if (verb === 'delete') {
      link.cidrs.delete(cidr);
      at.routes = at.routes.filter((route) => !bare(route));
    } else link.cidrs.add(cidr);
  }

  #route(
    at: Namespace,
    verb: string,
    words: readonly string[],
    after: (word: string) => string | undefined,
    find: () => Link,
  ): void {
    const isBlackhole = words[2] === 'blackhole';
    const text = words[isBlackhole ? 3 : 2]!;
    const isAnyDevice = verb === 'delete' && after('dev') === undefined;
    const destination = text === '0.0.0.0/0' || text === '::/0' ? 'default' : text;
    const route: Route = {
      destination,
      gateway: after('via'),
      device: isBlackhole || isAnyDevice ? 'blackhole' : find().name,
      protocol: after('proto') ?? 'boot',
      table: after('table') === 'main' ? undefined : after('table'),
      source: after('src'),
      mtu: Number(after('mtu')) || undefined,
    };
    const isSame = (other: Route): boolean =>
      other.table === route.table &&
      other.destination === destination &&
      familyOf(other.gateway ?? other.destination) === familyOf(text);
    const present = at.routes.find(
      (other) => isSame(other) && (verb !== 'delete' || isAnyDevice || other.device === route.device),
    );
    if (verb === 'delete') {
      if (!present || (after('proto') !== undefined && present.protocol !== after('proto')))
        throw new Failure('RTNETLINK answers: No such process');
      at.routes = at.routes.filter((other) => other !== present);
      return;
    }
    if (present && verb === 'add') throw new Failure('RTNETLINK answers: File exists');
    at.routes = [...at.routes.filter((other) => other !== present), route];
  }

  /** `readFile` of node:fs/promises. */
  read(path: string): string {
    if (/^\/proc\/\d+\/net\/netlink$/.test(path))
      return [...this.#monitors]
        .map(([pid, { protocol }]) => `0 ${protocol} ${pid} 00000001 0 0 0 2 0 ${pid}`)
        .join('\n');
    const name = /^\/proc\/([0-9]+)\/comm$/.exec(path)?.[1];
    const text =
      this.files.get(path) ??
      (name === undefined ? undefined : this.processes.get(name)) ??
      (path.startsWith('/proc/sys/net/') ? '0' : undefined);
    if (text === undefined) throw missing(path);
    return text;
  }
}

/** The error of a missing file. */
export const missing = (path: string): Error =>
  Object.assign(new Error(`ENOENT: no such file or directory, ${path}`), { code: 'ENOENT' });
