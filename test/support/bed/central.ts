// The OVN central part of a test bed: northbound and southbound database servers and ovn-northd, in the underlay namespace.

import { existsSync } from 'node:fs';
import { mkdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { run } from '../../../tools/command.ts';
import { chosenOvnBuild } from '../../../tools/ovn-packages.ts';
import type { OvnRoot } from '../../../tools/ovn-root.ts';
import { patient } from '../../../tools/patience.ts';
import type { BedLedger } from './bed-ledger.ts';
import type { CertificateAuthority, CertificateFiles } from './certificates.ts';
import { hasRole, roleFlag } from './chassis-role.ts';
import { Daemon } from './processes.ts';

/** Where one of the two databases is served. Endpoints are written as OVSDB clients take them. */
export interface DatabaseAddress {
  /** unix:PATH; reaches the database from every namespace of the machine. */
  readonly unix: string;
  /** tcp:… or, in a bed with TLS, ssl:… over IPv4; reaches it from the underlay and node namespaces only. */
  readonly underlay: string;
  /** The same over IPv6. */
  readonly underlay6: string;
}

/** The underlay's addresses of the central part. */
export const centralAddress = { ipv4: '172.30.0.1', ipv6: 'fd30::1' } as const;

type CentralDaemon = 'northbound' | 'southbound' | 'ovn-northd';

/** Options of {@link Central.start}. */
export interface CentralOptions {
  readonly manifest: BedLedger;
  readonly root: OvnRoot;
  /** Name of the underlay namespace. */
  readonly netns: string;
  /** When given, the databases are served over TLS with client certificates instead of plain TCP. */
  readonly authority?: CertificateAuthority;
}

/** Running databases and ovn-northd. */
export class Central {
  readonly northbound: DatabaseAddress;
  readonly southbound: DatabaseAddress;
  /** A client certificate that the databases accept; undefined without TLS. */
  readonly clientCertificate: CertificateFiles | undefined;
  readonly #options: CentralOptions;
  readonly #directory: string;
  readonly #serverCertificate: CertificateFiles | undefined;
  readonly #daemons = new Map<CentralDaemon, Daemon>();

  private constructor(
    options: CentralOptions,
    server: CertificateFiles | undefined,
    client: CertificateFiles | undefined,
  ) {
    this.#options = options;
    this.#directory = join(options.manifest.directory, 'c');
    this.#serverCertificate = server;
    this.clientCertificate = client;
    const scheme = options.authority === undefined ? 'tcp' : 'ssl';
    const address = (socket: string, port: number): DatabaseAddress => ({
      unix: `unix:${join(this.#directory, socket)}`,
      underlay: `${scheme}:${centralAddress.ipv4}:${port}`,
      underlay6: `${scheme}:[${centralAddress.ipv6}]:${port}`,
    });
    this.northbound = address('nb.sock', 6641);
    this.southbound = address('sb.sock', 6642);
  }

  /** Makes empty databases and starts all three daemons. */
  static async start(options: CentralOptions): Promise<Central> {
    const [server, client] = await Promise.all([
      options.authority?.issue('central', [centralAddress.ipv4, centralAddress.ipv6]),
      options.authority?.issue('client'),
    ]);
    const central = new Central(options, server, client);
    await mkdir(central.#directory, { recursive: true });
    await Promise.all([central.start('northbound'), central.start('southbound')]);
    await central.nbctl('init');
    await central.start('ovn-northd');
    return central;
  }

  /** Starts one daemon on the database files that are there (made empty when missing). */
  async start(name: CentralDaemon): Promise<Daemon> {
    const directory = this.#directory;
    const { manifest, netns } = this.#options;
    const command = name === 'ovn-northd' ? this.#northdCommand() : await this.#databaseCommand(name);
    const socket = { northbound: 'nb.sock', southbound: 'sb.sock', 'ovn-northd': 'northd.ctl' }[name];
    const daemon = await Daemon.start({
      name,
      command,
      manifest,
      netns,
      env: this.env,
      logDirectory: directory,
      ready: { kind: 'socket', path: join(directory, socket) },
    });
    this.#daemons.set(name, daemon);
    return daemon;
  }

  /** The running (or last) daemon of this name. */
  daemon(name: CentralDaemon): Daemon {
    const daemon = this.#daemons.get(name);
    if (daemon === undefined) throw new Error(`${name} was never started`);
    return daemon;
  }

  /** Kills one daemon as a crash would. */
  async kill(name: CentralDaemon): Promise<void> {
    await this.daemon(name).kill();
  }

  /** Kills one daemon and starts it again on the same data. */
  async restart(name: CentralDaemon): Promise<void> {
    await this.kill(name);
    await this.start(name);
  }

  /**
   * Replaces a database by an empty one, as after a lost disk. Its clients must write their rows again.
   * @param cluster the new one is a RAFT cluster of this name, with one member
   */
  async wipe(name: 'northbound' | 'southbound', cluster?: string): Promise<void> {
    await this.kill(name);
    const file = this.databaseFile(name);
    await rm(file);
    if (cluster !== undefined) {
      await this.#createDatabase(`${file}.${cluster}`, name);
      const address = `unix:${file}.${cluster}.raft`;
      await run('ovsdb-tool', ['create-cluster', file, `${file}.${cluster}`, address], { env: this.env });
    }
    await this.start(name);
  }

  /** A standalone database with the row that ovn-ctl(8) gives a southbound one before clients may come: ovn-controller crashes without it. */
  async #createDatabase(file: string, name: 'northbound' | 'southbound'): Promise<void> {
    const { env, root } = { env: this.env, root: this.#options.root };
    await run('ovsdb-tool', ['create', file, root.schema(name === 'northbound' ? 'ovn-nb' : 'ovn-sb')], { env });
    const insertion = JSON.stringify(['OVN_Southbound', { op: 'insert', table: 'SB_Global', row: {} }]);
    if (name === 'southbound') await run('ovsdb-tool', ['transact', file, insertion], { env });
  }

  /** Environment of every OVN program of this part. */
  get env(): Readonly<Record<string, string>> {
    const directory = this.#directory;
    return {
      ...this.#options.root.env,
      OVN_RUNDIR: directory,
      OVN_LOGDIR: directory,
      OVS_RUNDIR: directory,
      OVN_DBDIR: directory,
    };
  }

  /** Path of a database file, for tests that wipe or replace it. */
  databaseFile(name: 'northbound' | 'southbound'): string {
    return join(this.#directory, name === 'northbound' ? 'nb.db' : 'sb.db');
  }

  /** How often a node of ovn-northd's engine has computed everything anew. */
  async recomputations(node: string): Promise<number> {
    const args = ['-t', join(this.#directory, 'northd.ctl'), 'inc-engine/show-stats', node, 'recompute'];
    return Number((await run('ovn-appctl', args, { env: this.env })).stdout.trim().replaceAll('"', ''));
  }

  /** Runs ovn-nbctl and hands back what it printed, without the last newline. */
  async nbctl(...args: readonly string[]): Promise<string> {
    const { stdout } = await run('ovn-nbctl', [`--timeout=${patient(40)}`, `--db=${this.northbound.unix}`, ...args], {
      env: this.env,
    });
    return stdout.trimEnd();
  }

  /** Runs ovn-sbctl and hands back what it printed, without the last newline. */
  async sbctl(...args: readonly string[]): Promise<string> {
    const { stdout } = await run('ovn-sbctl', [`--timeout=${patient(40)}`, `--db=${this.southbound.unix}`, ...args], {
      env: this.env,
    });
    return stdout.trimEnd();
  }

  #northdCommand(): readonly string[] {
    return [
      ...['ovn-northd', `--ovnnb-db=${this.northbound.unix}`, `--ovnsb-db=${this.southbound.unix}`],
      ...[`--unixctl=${join(this.#directory, 'northd.ctl')}`],
      // Debian's package of 26.03 has a known abort. The monitor restarts ovn-northd, also in a demo whose own process has ended.
      ...(this.#options.root.version === '26.03' && chosenOvnBuild() === 'packages' ? ['--monitor'] : []),
    ];
  }

  async #databaseCommand(name: 'northbound' | 'southbound'): Promise<readonly string[]> {
    const [port, stem] = name === 'northbound' ? ([6641, 'nb'] as const) : ([6642, 'sb'] as const);
    const database = this.databaseFile(name);
    if (!existsSync(database)) await this.#createDatabase(database, name);
    const certificate = this.#serverCertificate;
    const scheme = certificate === undefined ? 'ptcp' : 'pssl';
    const tls =
      certificate === undefined
        ? []
        : [`--private-key=${certificate.key}`, `--certificate=${certificate.cert}`, `--ca-cert=${certificate.ca}`];
    const remotes = [
      `punix:${join(this.#directory, `${stem}.sock`)}`,
      `${scheme}:${port}:${centralAddress.ipv4}`,
      `${scheme}:${port}:[${centralAddress.ipv6}]`,
    ];
    const served =
      hasRole && name === 'southbound'
        ? [await roleFlag(database, remotes)]
        : [database, ...remotes.map((remote) => `--remote=${remote}`)];
    return ['ovsdb-server', ...served, ...tls, `--unixctl=${join(this.#directory, `${stem}.ctl`)}`];
  }
}
