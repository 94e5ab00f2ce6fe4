// A model of the tunnels between simulated nodes, and of how ovn-controller claims the ports of Gateways and links by BFD in them.
import assert from 'node:assert/strict';
import type { Cluster } from '../cluster.ts';
import type { Json } from '../json.ts';
import type { Node } from '../node.ts';
import { fateOfPacket } from '../wireguard.ts';

export class Overlay {
  /** Nodes whose tunnel packets are dropped. */
  readonly cut = new Set<Node>();
  /** Nodes that answer no BFD, although no other check finds a fault. */
  readonly withoutBfd = new Set<Node>();
  /** Nodes whose ovs-vswitchd hangs. It forwards nothing, and the states of its BFD sessions stay as they were. */
  readonly hung = new Set<Node>();
  /** The nodes with a port behind the routers (`HA_Chassis_Group.ref_chassis`). */
  witnesses: readonly Node[];
  readonly #cluster: Cluster;
  readonly #bfdUp = new Map<Node, readonly Node[]>();
  /** The members of each router port's group, by falling priority. */
  #groups: ReadonlyMap<string, readonly Node[]> = new Map();

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
    this.witnesses = cluster.nodes;
    cluster.time.every(1_000, cluster.time.world, () => this.#settle());
  }

  /** Whether packets pass both ways between the switches of two nodes. */
  connects(a: Node, b: Node): boolean {
    if (this.hung.has(a) || this.hung.has(b)) return false;
    const passes = (from: Node, to: Node) =>
      !this.cut.has(from) && ['clear', 'encrypted'].includes(fateOfPacket(from.host, to.host));
    return a === b || (passes(a, b) && passes(b, a));
  }

  /** Where a node takes a port to be. A chassis without a BFD session to a member or a witness takes itself for cut off, unless the group has one member. */
  activeFor(node: Node, port: string): Node | undefined {
    const group = this.#groups.get(port) ?? [];
    const up = (this.#bfdUp.get(node) ?? []).filter((each) => group.includes(each) || this.witnesses.includes(each));
    if (group.length === 1) return group[0];
    return up.length === 0 ? undefined : group.find((each) => each === node || up.includes(each));
  }

  /** The node through which the pods of a node reach a port, if they do. */
  carrierFor(node: Node, port: string): Node | undefined {
    const active = this.activeFor(node, port);
    return active && this.activeFor(active, port) === active && this.connects(node, active) ? active : undefined;
  }

  #settle(): void {
    const { nodes, northbound, time } = this.#cluster;
    for (const node of nodes)
      if (!this.hung.has(node))
        this.#bfdUp.set(
          node,
          nodes.filter(
            (other) =>
              other !== node && this.connects(node, other) && !this.withoutBfd.has(node) && !this.withoutBfd.has(other),
          ),
        );
    const ports = [...northbound.rows('Logical_Router_Port').values()].flatMap(({ name, ha_chassis_group: uuid }) => {
      const group = northbound.rows('HA_Chassis_Group').get(String(uuid));
      const members = [...((group?.ha_chassis ?? []) as Iterable<string>)]
        .map((each) => northbound.rows('HA_Chassis').get(each)!)
        .sort((a, b) => Number(b.priority) - Number(a.priority))
        .flatMap((row) => nodes.filter((node) => node.setting('system-id') === row.chassis_name));
      return group ? [[String(name), members, group.name] as const] : [];
    });
    this.#groups = new Map(ports.map(([port, members]) => [port, members]));
    for (const [port, members, group] of ports) {
      this.#listWitnesses(group);
      // Two chassis that both take themselves for the active one overwrite each other's claim.
      const claimants = members.filter((node) => this.activeFor(node, port) === node);
      this.#bind(`cr-${port}`, claimants[Math.floor(time.random() * claimants.length)]);
    }
  }

  /** The UUID of a southbound row, which the operations create if it is missing. */
  #uuidOf(table: string, column: string, value: unknown, create: readonly Json[]): string {
    const southbound = this.#cluster.southbound!;
    const find = () => [...southbound.rows(table)].find(([, row]) => row[column] === value)?.[0];
    const results = find() === undefined ? southbound.transact(create) : [];
    return find() ?? assert.fail(JSON.stringify(results));
  }

  #chassisOf(node: Node): string {
    const name = node.setting('system-id');
    return this.#uuidOf('Chassis', 'name', name, [
      {
        op: 'insert',
        table: 'Encap',
        'uuid-name': 'e',
        row: { type: 'geneve', ip: node.host.address, chassis_name: name },
      },
      { op: 'insert', table: 'Chassis', row: { name, hostname: node.name, encaps: ['set', [['named-uuid', 'e']]] } },
    ]);
  }

  #listWitnesses(name: unknown): void {
    const table = 'HA_Chassis_Group';
    this.#uuidOf(table, 'name', name, [{ op: 'insert', table, row: { name } }]);
    const row = { ref_chassis: ['set', this.witnesses.map((node) => ['uuid', this.#chassisOf(node)])] };
    this.#cluster.southbound!.transact([{ op: 'update', table, where: [['name', '==', name]], row }]);
  }

  #bind(port: string, node: Node | undefined): void {
    const southbound = this.#cluster.southbound!;
    const key = southbound.rows('Port_Binding').size + 1;
    const binding = this.#uuidOf('Port_Binding', 'logical_port', port, [
      { op: 'insert', table: 'Datapath_Binding', 'uuid-name': 'd', row: { tunnel_key: key } },
      {
        op: 'insert',
        table: 'Port_Binding',
        row: { logical_port: port, type: 'chassisredirect', tunnel_key: key, datapath: ['named-uuid', 'd'] },
      },
    ]);
    const chassis = node && this.#chassisOf(node);
    if ((southbound.rows('Port_Binding').get(binding)?.chassis ?? undefined) === chassis) return;
    const row = { chassis: ['set', chassis ? [['uuid', chassis]] : []] };
    southbound.transact([{ op: 'update', table: 'Port_Binding', where: [['_uuid', '==', ['uuid', binding]]], row }]);
  }
}
