// A real ovn-controller and Open vSwitch on the dummy datapath. A test injects frames into its ports, and reads what the ports send.
import { once } from 'node:events';
import { closeSync, mkdirSync, openSync, readFileSync } from 'node:fs';
import { createConnection, type Socket } from 'node:net';
import { join } from 'node:path';
import { JsonRpcConnection } from '../../../src/ovsdb/json-rpc.ts';
import { run } from '../../../tools/command.ts';
import type { OvnRoot } from '../../../tools/ovn-root.ts';
import { patient } from '../../../tools/patience.ts';
import { openVSwitchDaemon, openVSwitchEnvironment } from '../bed/open-vswitch.ts';
import type { OvsdbBed } from '../bed/ovsdb-server.ts';
import { Daemon, type DaemonOptions } from '../bed/processes.ts';

const addressOf = (number: number): string => `172.30.0.${10 + number}`;
const macOf = (number: number): string => `02:00:00:00:01:0${number}`;

export class DummyChassis {
  readonly name: string;
  readonly #number: number;
  readonly #bed: OvsdbBed;
  readonly #directory: string;
  /** By logical port, or `underlay` and `physnet`. Each device writes what it sends to a pcap file. */
  readonly #ports = new Map<string, { readonly device: string; readonly pcap: number }>();
  #devices = 0;
  #socket: Socket | undefined;
  #switch: JsonRpcConnection | undefined;
  #controller: Daemon | undefined;

  /** The number is also the last byte of its MAC address in the underlay. */
  constructor(bed: OvsdbBed, number: number) {
    this.name = `n${number}`;
    this.#number = number;
    this.#bed = bed;
    this.#directory = bed.path(this.name);
  }

  /** @returns ovs-vswitchd */
  async start(southbound: string, peers: readonly number[]): Promise<Daemon> {
    mkdirSync(this.#directory);
    const { root } = this.#bed;
    await this.#daemon('ovsdb-server', root, await openVSwitchDaemon('ovsdb-server', root, this.#directory));
    await this.tool('ovs-vsctl', '--no-wait', 'init');
    const path = join(this.#directory, 'switch.ctl');
    const command = [
      'ovs-vswitchd',
      '--enable-dummy=system',
      '--disable-system',
      '--disable-system-route',
      `--unixctl=${path}`,
    ];
    const daemon = await this.#daemon('ovs-vswitchd', root, { command, ready: { kind: 'socket', path } });
    this.#socket = createConnection(path);
    await once(this.#socket, 'connect');
    this.#switch = new JsonRpcConnection(this.#socket, { onNotification: () => {}, probeIntervalMs: 0 });
    const settings = {
      'system-id': this.name,
      hostname: this.name,
      'ovn-remote': southbound,
      'ovn-encap-type': 'geneve',
      'ovn-encap-ip': addressOf(this.#number),
      'ovn-bridge-mappings': 'physnet:br-physnet',
      'ovn-enable-lflow-cache': this.#number % 2 === 1,
    };
    await this.tool(
      'ovs-vsctl',
      ...[
        'set',
        'Open_vSwitch',
        '.',
        ...Object.entries(settings).map(([key, value]) => `external_ids:${key}="${value}"`),
      ],
      ...['int', 'underlay', 'physnet'].flatMap((name) => ['--', 'add-br', `br-${name}`]),
      ...['--', 'set', 'Bridge', 'br-int', 'fail_mode=secure'],
      ...['--', 'set', 'Bridge', 'br-underlay', `other_config:hwaddr="${macOf(this.#number)}"`],
    );
    for (const name of ['underlay', 'physnet']) await this.addDevice(name, `br-${name}`);
    await this.appctl('netdev-dummy/ip4addr', 'br-underlay', `${addressOf(this.#number)}/24`);
    await this.appctl('tnl/neigh/aging', '3600');
    for (const peer of peers) await this.appctl('tnl/neigh/set', 'br-underlay', addressOf(peer), macOf(peer));
    return daemon;
  }

  /** Starts the ovn-controller of a build, in the place of the one that runs. */
  async startController(root: OvnRoot): Promise<Daemon> {
    await this.#controller?.kill();
    const ready = { kind: 'line', pattern: /br-int.mgmt: connected/ } as const;
    this.#controller = await this.#daemon('ovn-controller', root, { command: ['ovn-controller', '--pidfile'], ready });
    return this.#controller;
  }

  /** A file in the folder with its sockets. */
  path(name: string): string {
    return join(this.#directory, name);
  }

  /** Adds the device for a port, without telling OVN about it. */
  async addDevice(port: string, bridge = 'br-int'): Promise<void> {
    const device = `p${this.#devices++}`;
    const file = join(this.#directory, `${device}.pcap`);
    await this.tool(
      'ovs-vsctl',
      'add-port',
      bridge,
      device,
      '--',
      'set',
      'Interface',
      device,
      `options:tx_pcap=${file}`,
    );
    const pcap = openSync(file, 'r');
    // Skips the file's header.
    readFileSync(pcap);
    this.#ports.set(port, { device, pcap });
  }

  /** Lets ovn-controller bind a logical port. */
  async plug(port: string, version = 'none'): Promise<void> {
    if (!this.#ports.has(port)) await this.addDevice(port);
    const ids = [`external_ids:iface-id="${port}"`, `external_ids:iface-id-ver="${version}"`];
    await this.tool('ovs-vsctl', 'set', 'Interface', this.#ports.get(port)!.device, ...ids);
  }

  /** Removes the device of a port. */
  async unplug(port: string): Promise<void> {
    const { device, pcap } = this.#ports.get(port)!;
    await this.tool('ovs-vsctl', 'del-port', device);
    closeSync(pcap);
    this.#ports.delete(port);
  }

  /** Waits for the mark after which the agent lets a pod start. */
  async installed(port: string): Promise<void> {
    await this.tool(
      'ovs-vsctl',
      'wait-until',
      'Interface',
      this.#ports.get(port)!.device,
      'external_ids:ovn-installed=true',
    );
  }

  /** Resolves when the datapath has processed the frame: ovs-vswitchd polls dummy ports after at most ten commands. */
  async receive(port: string, frame: Buffer): Promise<void> {
    await this.appctl('netdev-dummy/receive', this.#ports.get(port)!.device, frame.toString('hex'));
    await Promise.all(Array.from({ length: 10 }, () => this.appctl('version')));
  }

  /** The frames that the ports have sent since the last call. */
  *sent(): Iterable<{ readonly port: string; readonly frame: Buffer }> {
    for (const [port, { pcap }] of this.#ports)
      for (let rest = readFileSync(pcap); rest.length > 0; rest = rest.subarray(16 + rest.readUInt32LE(8)))
        yield { port, frame: rest.subarray(16, 16 + rest.readUInt32LE(8)) };
  }

  /** The flows of br-int, sorted, without learned flows and without the numbers that depend on the order of events. */
  async flows(): Promise<readonly string[]> {
    const text = await this.tool('ovs-ofctl', '-O', 'OpenFlow15', '--no-stats', 'dump-flows', 'br-int');
    return text
      .replace(/cookie=\w+, |(?<=conj_id=|conjunction\(|group:|meter:)\d+/g, '')
      .split('\n')
      .filter((flow) => !flow.includes(' table=69, '))
      .sort();
  }

  appctl(command: string, ...args: readonly string[]): Promise<string> {
    return this.#switch!.request(command, args, String, AbortSignal.timeout(patient(20_000)));
  }

  async tool(program: string, ...args: readonly string[]): Promise<string> {
    return (await run(program, args, { env: openVSwitchEnvironment(this.#bed.root, this.#directory) })).stdout;
  }

  /** The bed ends the daemons. */
  close(): void {
    this.#socket?.destroy();
    for (const { pcap } of this.#ports.values()) closeSync(pcap);
  }

  /** Each daemon gets an empty network namespace, so that it neither sees nor changes the links of this machine. */
  #daemon(
    name: string,
    root: OvnRoot,
    { command, ready }: Required<Pick<DaemonOptions, 'command' | 'ready'>>,
  ): Promise<Daemon> {
    return Daemon.start({
      name,
      command: ['unshare', '--net', ...command],
      ready,
      manifest: this.#bed.manifest,
      logDirectory: this.#directory,
      env: openVSwitchEnvironment(root, this.#directory),
    });
  }
}
