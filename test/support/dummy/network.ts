// The rows of some objects in a real OVN with four chassis on the dummy datapath. This class carries the frames of the underlay between them.
import { basename } from 'node:path';
import type { OvnRoot } from '../../../tools/ovn-root.ts';
import { OvsdbBed } from '../bed/ovsdb-server.ts';
import { Daemon } from '../bed/processes.ts';
import { ControllerLine } from '../laws/controller-line.ts';
import type { AnyObject } from '../laws/objects.ts';
import { DummyChassis } from './chassis.ts';
import { answerTo, labelOf, tunnelTooBig } from './frames.ts';

export const nodeNumbers: readonly number[] = [1, 2, 3, 4];

/** A frame at a port of a node. */
export interface PortFrame {
  readonly node: string;
  readonly port: string;
  readonly frame: Buffer;
}

export class DummyNetwork {
  readonly chassis: readonly DummyChassis[];
  readonly line: ControllerLine;
  /** The labelled frames that have left OVN. */
  readonly delivered: (PortFrame & { readonly label: string })[] = [];
  readonly #bed: OvsdbBed;
  readonly #northbound: string;
  readonly #southbound: string;
  /** A tunnel refuses each label once, because the ICMP error quotes the label. */
  readonly #refused = new Set<string>();
  #northd: Daemon | undefined;

  private constructor(bed: OvsdbBed, northbound: string, southbound: string) {
    this.#bed = bed;
    this.#northbound = northbound;
    this.#southbound = southbound;
    this.chassis = nodeNumbers.map((number) => new DummyChassis(bed, number));
    this.line = new ControllerLine({ endpoint: northbound });
  }

  static async create(): Promise<DummyNetwork> {
    const bed = await OvsdbBed.create();
    const northbound = await bed.standalone({ file: bed.root.schema('ovn-nb') });
    const southbound = await bed.standalone({ file: bed.root.schema('ovn-sb') });
    return new DummyNetwork(bed, northbound.endpoint, southbound.endpoint);
  }

  /** @param root the build of ovn-northd and ovn-controller */
  async start(root: OvnRoot, objects: readonly AnyObject[]): Promise<void> {
    await this.nbctl('init');
    await this.sbctl('init');
    this.line.put(...objects);
    await this.line.start();
    for (const chassis of this.chassis) {
      await chassis.start(this.#southbound, nodeNumbers);
      await chassis.startController(root);
      await this.sbctl('wait-until', 'Chassis', chassis.name);
    }
    await this.startNorthd(root);
    await this.settled();
  }

  /** Starts the ovn-northd of a build, in the place of the one that runs. */
  async startNorthd({ env }: OvnRoot): Promise<void> {
    await this.#northd?.kill();
    const path = this.#bed.path('ovn-northd');
    this.#northd = await Daemon.start({
      name: basename(path),
      manifest: this.#bed.manifest,
      command: ['ovn-northd', `--ovnnb-db=${this.#northbound}`, `--ovnsb-db=${this.#southbound}`, `--unixctl=${path}`],
      env,
      ready: { kind: 'socket', path },
    });
  }

  node(name: string): DummyChassis {
    return this.chassis.find((each) => each.name === name)!;
  }

  nbctl(...args: readonly string[]): Promise<string> {
    return this.#bed.tool('ovn-nbctl', [`--db=${this.#northbound}`, ...args]);
  }

  sbctl(...args: readonly string[]): Promise<string> {
    return this.#bed.tool('ovn-sbctl', [`--db=${this.#southbound}`, ...args]);
  }

  /** Waits until all datapaths follow the databases. The second round is for what the chassis wrote during the first. */
  async settled(): Promise<void> {
    for (let round = 0; round < 2; round++) await this.nbctl('--wait=hv', 'sync');
    for (const chassis of this.chassis) await chassis.appctl('revalidator/purge');
  }

  /** Injects a frame and follows it. Each receiver answers it, and a tunnel refuses it if its label begins with `oversized`. */
  async send({ node, port, frame }: PortFrame): Promise<void> {
    await this.node(node).receive(port, frame);
    await this.#carryFrom(this.node(node));
  }

  /** Follows the frames that an ovn-controller has created or released meanwhile. */
  async carry(): Promise<void> {
    for (const chassis of this.chassis) await this.#carryFrom(chassis);
  }

  async #carryFrom(chassis: DummyChassis): Promise<void> {
    const node = chassis.name;
    for (const { port, frame } of [...chassis.sent()]) {
      const label = labelOf(frame);
      if (port === 'underlay') {
        if (label?.startsWith('oversized') && !this.#refused.has(label)) {
          this.#refused.add(label);
          await this.send({ node, port, frame: tunnelTooBig(frame) });
        } else await this.send({ node: `n${frame[5]}`, port, frame });
      } else if (label) {
        this.delivered.push({ node, port, frame, label });
        const answer = label.startsWith('answer') ? undefined : answerTo(frame);
        if (answer) await this.send({ node, port, frame: answer });
      }
    }
  }

  async stop(): Promise<void> {
    await this.line.stop();
    for (const chassis of this.chassis) chassis.close();
    await this.#bed.remove();
  }
}
