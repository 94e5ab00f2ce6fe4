// BGP in a bed: the speaker of a node, from the files of its image and with the capabilities of its pod, and BIRD as the router.
import { createHash } from 'node:crypto';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { connect } from 'node:net';
import { dirname, join } from 'node:path';
import { speakerCapabilities, speakerScript } from '../../../operator/install/speaker.ts';
import { speakerFolder } from '../../../src/node/bgp/frr-config.ts';
import { fillBgpRoot } from '../../../tools/bgp-image.ts';
import { cachePath, madeOnce } from '../../../tools/cached-folder.ts';
import { run } from '../../../tools/command.ts';
import { DebianPrograms } from '../../../tools/debian-programs.ts';
import { eventually } from '../packets/traffic.ts';
import type { BedLedger } from './bed-ledger.ts';
import type { BedNode } from './bed-node.ts';
import { Daemon, DaemonError } from './processes.ts';

let root: Promise<string> | undefined;

/** The files of the speaker's image, and BIRD beside them. */
export function speakerRoot(): Promise<string> {
  root ??= (async () => {
    const hash = createHash('sha256');
    for (const file of ['../../../tools/bgp-image.ts', '../../../operator/bgp/speaker.sh'])
      hash.update(await readFile(new URL(file, import.meta.url)));
    for (const name of ['bgp', 'bird'] as const) hash.update((await DebianPrograms.of(name)).key);
    return madeOnce(cachePath('bgp', hash.digest('hex').slice(0, 16)), async (folder) => {
      await fillBgpRoot(folder);
      await (await DebianPrograms.of('bird')).copyPrograms(folder, ['usr/sbin/bird']);
    });
  })();
  return root;
}

/** A command in that root, which is read-only, with a folder at /run/frr. */
async function inRoot(folder: string, command: readonly string[]): Promise<readonly string[]> {
  await mkdir(folder, { recursive: true });
  const capabilities = ['-all', '+sys_chroot', ...speakerCapabilities.map((name) => `+${name.toLowerCase()}`)].join();
  const script = `set -e; root=$1; mount --bind $root $root; mount -o remount,bind,ro $root
    mount --bind "$2" $root/run/frr; mount -t tmpfs tmpfs $root/var/tmp; mount --rbind /dev $root/dev; mount --rbind /proc $root/proc
    shift 2; exec setpriv --bounding-set=${capabilities} chroot $root "$@"`;
  return ['unshare', '--mount', 'sh', '-c', script, 'sh', await speakerRoot(), folder, ...command];
}

/** Starts the speaker's pod on a node, or in any namespace whose agent would have this socket. `signal('SIGTERM')` ends it as a kubelet does. */
export async function startSpeaker(
  manifest: BedLedger,
  node: Pick<BedNode, 'name' | 'netns' | 'cniSocket'>,
  program: readonly string[] = [speakerScript],
): Promise<Daemon> {
  const command = await inRoot(join(dirname(node.cniSocket), speakerFolder), program);
  return Daemon.start({ name: `speaker-${node.name}`, manifest, netns: node.netns, command });
}

/** One session of the router. It waits for the node to dial. */
export interface RouterSession {
  /** Letters, digits and underscores. */
  readonly name: string;
  /** The node's address. A link-local one needs `interface`, on which the router then advertises itself. */
  readonly address: string;
  readonly interface?: string;
  /** 65001 when absent. */
  readonly asn?: number;
  readonly password?: string;
  readonly bfd?: boolean;
  /** Whether the node may be several hops away. */
  readonly isFar?: boolean;
  /** Further statements of BIRD's `protocol bgp`. */
  readonly more?: string;
}

/** What the router is. Its AS number is 65000. */
export interface RouterOptions {
  readonly sessions: readonly RouterSession[];
  /** Prefixes that it announces to all. */
  readonly announces?: readonly string[];
}

/** One path to a prefix. */
export interface RouterRoute {
  readonly prefix: string;
  readonly session: string;
  /** BGP attributes by BIRD's names: `next_hop`, `as_path`, `community`, `large_community`, `local_pref`. */
  readonly attributes: Readonly<Record<string, string>>;
}

/** BIRD in a namespace. It puts what it learns into that kernel's main table, with ECMP by ports. */
export class Router {
  readonly #folder: string;
  readonly daemon: Daemon;

  private constructor(folder: string, daemon: Daemon) {
    this.#folder = folder;
    this.daemon = daemon;
  }

  static async start(manifest: BedLedger, netns: string, options: RouterOptions, name = 'router'): Promise<Router> {
    const folder = join(manifest.directory, name);
    const bird = ['/usr/sbin/bird', '-f', '-c', '/run/frr/bird.conf', '-s', '/run/frr/bird.ctl'];
    const command = await inRoot(folder, bird);
    await writeFile(join(folder, 'bird.conf'), configOf(options));
    await writeFile(join(folder, 'bird.log'), '');
    const hashing = ['ipv4', 'ipv6'].map((family) => `net.${family}.fib_multipath_hash_policy=1`);
    await run('sysctl', ['-q', '-e', '-w', ...hashing], { netns });
    const ready = { kind: 'socket', path: join(folder, 'bird.ctl') } as const;
    const router = new Router(folder, await Daemon.start({ name, manifest, netns, command, ready }));
    // BIRD listens before it reads its configuration, and exits if `configure` empties the file in between.
    await router.ask('show status');
    return router;
  }

  /** Changes it. Sessions that stay the same stay up. */
  async configure(options: RouterOptions): Promise<void> {
    await writeFile(join(this.#folder, 'bird.conf'), configOf(options));
    const answer = await this.ask('configure');
    if (!/Reconfigur/.test(answer)) throw new Error(answer);
  }

  /** The answer to a command of birdc. */
  ask(command: string): Promise<string> {
    return new Promise((resolve, reject) => {
      const socket = connect(join(this.#folder, 'bird.ctl'), () => socket.write(`${command}\n`));
      let text = '';
      const fail = (why: string) =>
        reject(new DaemonError('BIRD', `did not answer "${command}": ${why}`, this.daemon.logFile));
      socket.on('error', ({ message }) => fail(message)).on('end', () => fail('it closed the connection'));
      socket.on('data', (chunk: Buffer) => {
        text += chunk.toString();
        // The greeting ends in the same way.
        if (!/\n[089]\d{3} .*\n$/.test(text.slice(-1000))) return;
        socket.destroy();
        resolve(text.replace(/^(\d{4}[- ]| )/gm, ''));
      });
    });
  }

  /** The paths that nodes have announced, to one prefix or to all. */
  async routes(prefix = ''): Promise<readonly RouterRoute[]> {
    const routes: { prefix: string; session: string; attributes: Record<string, string> }[] = [];
    for (const line of (await this.ask(`show route ${prefix} all where source = RTS_BGP`)).split('\n')) {
      const [, own, session] = /^(\S*) +\w+ \[(\w+) /.exec(line) ?? [];
      if (session) routes.push({ prefix: own || routes.at(-1)!.prefix, session, attributes: {} });
      const [, name, value = ''] = /^\s+BGP\.(\w+): (.*)$/.exec(line) ?? [];
      if (name) routes.at(-1)!.attributes[name] = value;
    }
    return routes;
  }

  /** Waits until exactly these sessions have a path to a prefix. */
  async hears(prefix: string, sessions: readonly string[], seconds = 30): Promise<void> {
    let now = '';
    await eventually(`the router has ${prefix} from ${sessions.join() || 'no node'}`, seconds, async () => {
      now = (await this.routes(prefix))
        .map(({ session }) => session)
        .sort()
        .join();
      return now === [...sessions].sort().join();
    }).catch(async (error: unknown) => {
      throw new Error(`${error}, but from: ${now}\n${await this.ask('show protocols')}`);
    });
  }

  /** Every removal of a path, and every session that came up, since the start. */
  async history(): Promise<{ readonly withdrawals: readonly string[]; readonly starts: readonly string[] }> {
    const log = await readFile(join(this.#folder, 'bird.log'), 'utf8');
    return {
      withdrawals: log.match(/\S+ > removed .*/g) ?? [],
      starts: log.match(/\S+ BGP session established/g) ?? [],
    };
  }
}

function configOf({ sessions, announces = [] }: RouterOptions): string {
  const families = ['ipv4', 'ipv6'].map((family) => {
    const routes = announces.filter((prefix) => prefix.includes(':') === (family === 'ipv6'));
    return `protocol kernel { merge paths on; ${family} { import none; export where source = RTS_BGP; }; }
protocol static { ${family}; ${routes.map((prefix) => `route ${prefix} blackhole;`).join(' ')} }`;
  });
  const advertised = sessions.flatMap((each) => each.interface ?? []);
  return [
    'log "/run/frr/bird.log" all; router id 192.0.2.254; protocol device { scan time 1; }',
    'protocol bfd { debug { events }; interface "*" { interval 300 ms; multiplier 3; }; }',
    ...families,
    ...advertised.map((name) => `protocol radv { interface "${name}" { max ra interval 4; default lifetime 0; }; }`),
    ...sessions.map(({ name, address, interface: device, asn = 65001, password, bfd, isFar, more = '' }) => {
      const own = device ? ['ipv4', 'ipv6'] : [address.includes(':') ? 'ipv6' : 'ipv4'];
      const channel = `import all; export where source = RTS_STATIC; ${device ? 'extended next hop on;' : ''}`;
      return `protocol bgp ${name} {
  local as 65000; neighbor ${address} as ${asn}; ${device ? `interface "${device}";` : ''} ${isFar ? 'multihop' : 'direct'}; passive on; debug { events, routes };
  graceful restart on; long lived graceful restart off; error wait time 1, 2; ${bfd ? 'bfd on;' : ''}
  ${password === undefined ? '' : `password "${password}";`} ${more}
  ${own.map((family) => `${family} { ${channel} };`).join(' ')}
}`;
    }),
  ].join('\n');
}
