// The replay of a southbound log into the ovn-controller of one node, on the dummy datapath.
import { setTimeout as delay } from 'node:timers/promises';
import type { OvsdbBed } from '../../support/bed/ovsdb-server.ts';
import type { Daemon } from '../../support/bed/processes.ts';
import { DummyChassis } from '../../support/dummy/chassis.ts';
import { Channel } from '../../support/recomputation/channel.ts';
import { type Difference, differenceOf, openFlowOf, southboundOf } from '../../support/recomputation/dumps.ts';
import { withoutHarmless } from '../../support/recomputation/harmless.ts';
import { Database } from './database.ts';
import { type Change, isUpdate, rowOf, type Transaction } from './log.ts';
import { foreignChanges, type Node, portEventsOf, settingsIn } from './node-history.ts';
import type { Plan, Subject } from './replay.ts';

/** ovn-controller postpones a second claim of a port for up to this long, and nothing shows that it does. */
const CLAIM_INTERVAL_MS = 2_000;

/** ovn-controller starts after the transaction in which the node registered, and the replay ends before the node is removed. */
export function controllerPlan(log: readonly Transaction[], node: Node): Plan {
  const touching = (has: 'before' | 'written'): number =>
    log.findIndex(({ changes }) => changes.some((change) => change.id === node.id && change[has] === undefined));
  const [first, end] = [touching('before') + 1, touching('written')];
  return {
    transactions: log
      .slice(first, end < 0 ? undefined : end)
      .filter(
        (each) => foreignChanges(each, node).length + portEventsOf(each, node).length + settingsIn(each, node).size > 0,
      ),
    comparisonRate: 0.1,
    start: (bed) => Controller.start(bed, node, log.slice(0, first)),
  };
}

/** ovn-controller writes MAC bindings for the addresses that it announces. The log has them under other UUIDs, so ours must make room. */
function withoutRivalBindings({ table, id, before, written }: Change): readonly object[] {
  const deletion = (...where: readonly (readonly unknown[])[]) => [{ op: 'delete', table: 'MAC_Binding', where }];
  if (table === 'Datapath_Binding' && written === undefined) return deletion(['datapath', '==', ['uuid', id]]);
  if (table !== 'MAC_Binding' || before !== undefined) return [];
  return deletion(['logical_port', '==', written?.logical_port], ['ip', '==', written?.ip]);
}

/** The output of ovs-ofctl. */
interface Tables {
  readonly flows: string;
  readonly groups: string;
}

class Controller implements Subject {
  daemon!: Daemon;
  readonly #bed: OvsdbBed;
  readonly #node: Node;
  readonly #chassis: DummyChassis;
  readonly #southbound: Database;
  readonly #local: Database;
  #control!: Channel;
  #recomputed!: Tables;
  #sequence = 0;
  readonly #everPlugged = new Set<string>();
  #mayClaimAgain = false;

  private constructor(bed: OvsdbBed, node: Node, chassis: DummyChassis, southbound: string) {
    this.#bed = bed;
    this.#node = node;
    this.#chassis = chassis;
    this.#southbound = new Database('OVN_Southbound', southbound);
    this.#local = new Database('Open_vSwitch', chassis.path('db.sock'));
  }

  static async start(bed: OvsdbBed, node: Node, earlier: readonly Transaction[]): Promise<Controller> {
    const { endpoint } = await bed.standalone({ file: bed.root.schema('ovn-sb') });
    const chassis = new DummyChassis(bed, 1);
    await chassis.start(endpoint, []);
    const controller = new Controller(bed, node, chassis, endpoint);
    await controller.#configure(new Map(['system-id', 'hostname'].map((key) => [key, node.name])));
    for (const transaction of earlier) await controller.write(transaction);
    await controller.#southbound.watch(['Datapath_Binding', 'Port_Binding']);
    await controller.#local.watch(['Port']);
    await controller.#startDaemon();
    await controller.settle();
    return controller;
  }

  causesRecomputation(transaction: Transaction): boolean {
    return transaction.changes.some(
      (change) =>
        change.table === 'Chassis' ||
        (change.table === 'Datapath_Binding' && !isUpdate(change)) ||
        (change.table === 'Port_Binding' && Boolean(rowOf(change).type) && !isUpdate(change)),
    );
  }

  canJoin(): boolean {
    return true;
  }

  async write(transaction: Transaction): Promise<void> {
    const changes = foreignChanges(transaction, this.#node);
    await this.#southbound.write(changes, changes.flatMap(withoutRivalBindings));
    await this.#configure(settingsIn(transaction, this.#node));
    this.#mayClaimAgain ||= changes.some((change) => rowOf(change).type === 'chassisredirect');
    for (const { port, isPlugged, version } of portEventsOf(transaction, this.#node)) {
      this.#mayClaimAgain ||= isPlugged && this.#everPlugged.has(port);
      this.#everPlugged.add(port);
      await (isPlugged ? this.#chassis.plug(port, version) : this.#chassis.unplug(port));
    }
  }

  /** ovn-controller also reacts to its own claims, and to the tunnels and patch ports that it has added. */
  async settle(): Promise<void> {
    const updates = (): number => this.#southbound.updates + this.#local.updates;
    for (let seen = -1; seen !== updates(); ) {
      seen = updates();
      await this.#local.waitFor('Interface', 'ofport', ['set', []], 'none');
      await this.#southbound.transact({
        op: 'update',
        table: 'SB_Global',
        where: [],
        row: { nb_cfg: ++this.#sequence },
      });
      await this.#southbound.waitFor('Chassis_Private', 'nb_cfg', this.#sequence, 'some');
      await Promise.all([this.#southbound.catchUp(), this.#local.catchUp()]);
    }
  }

  async recomputations(): Promise<number> {
    return Number(await this.#control.call('inc-engine/show-stats', 'lflow_output', 'recompute'));
  }

  async compare(): Promise<Difference> {
    if (this.#mayClaimAgain) await delay(CLAIM_INTERVAL_MS);
    this.#mayClaimAgain = false;
    await this.settle();
    const before = await this.#tables();
    // Unlike inc-engine/recompute, this also forgets the cached expressions.
    await this.#control.call('lflow-cache/flush');
    await this.settle();
    this.#recomputed = await this.#tables();
    return this.#difference(before, this.#recomputed);
  }

  /** Conntrack zones and groups must keep their numbers too, because tracked connections and cached flows outlast the process. */
  async compareWithRestart(): Promise<Difference> {
    const before = this.#recomputed;
    await this.#startDaemon();
    await this.settle();
    const after = await this.#tables();
    const { missing, stale } = this.#difference(before, after);
    const groupsOf = ({ groups }: Tables): readonly string[] => groups.match(/group_id=.*/g) ?? [];
    return { missing: [...missing, ...differenceOf(groupsOf(before), groupsOf(after)).missing], stale };
  }

  #difference(before: Tables, after: Tables): Difference {
    const { missing, stale } = differenceOf(before.flows.split('\n'), after.flows.split('\n'));
    if (missing.length + stale.length === 0) return { missing, stale };
    const { datapaths } = southboundOf(this.#southbound.snapshot());
    const fresh = openFlowOf(after, datapaths);
    return withoutHarmless(differenceOf(openFlowOf(before, datapaths), fresh), fresh);
  }

  async #tables(): Promise<Tables> {
    const dump = (...command: readonly string[]): Promise<string> =>
      this.#chassis.tool('ovs-ofctl', '-O', 'OpenFlow15', '--no-names', ...command, 'br-int');
    return { flows: await dump('--no-stats', 'dump-flows'), groups: await dump('dump-groups') };
  }

  async #configure(settings: ReadonlyMap<string, string>): Promise<void> {
    if (settings.size === 0) return;
    const bridges = settings.get('ovn-bridge-mappings')?.match(/(?<=:)[^,]+/g) ?? [];
    await this.#chassis.tool(
      'ovs-vsctl',
      ...['set', 'Open_vSwitch', '.', ...[...settings].map(([key, value]) => `external_ids:${key}="${value}"`)],
      ...bridges.flatMap((bridge) => ['--', '--may-exist', 'add-br', bridge]),
    );
  }

  async #startDaemon(): Promise<void> {
    this.daemon = await this.#chassis.startController(this.#bed.root);
    this.#control = new Channel(this.#chassis.path(`ovn-controller.${this.daemon.pid}.ctl`));
  }
}
