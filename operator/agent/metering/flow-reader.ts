/**
 * Reads the counters of OVN's flows at the borders of Vpcs. One flow of the output table takes packets from a datapath, which is a logical switch
 * or router, to the next one. It loads that datapath's number into `metadata`, and its conntrack zone into `reg11` (ovn-architecture(7)).
 * ovn-controller records each zone under the datapath's name, so the agent needs no connection to the southbound database.
 */
import { datapathZoneSuffix } from '../../../src/node/host/conntrack-zones.ts';
import { ctStates, decodeFields, hasBits } from '../../../src/openflow/fields.ts';
import { tables } from '../../../src/openflow/ids.ts';
import type { InstalledFlow } from '../../../src/openflow/installed-flow.ts';
import { flowsRequest } from '../../../src/openflow/messages.ts';
import { forEachFlow, readFlows } from '../../../src/openflow/replies.ts';
import { type Allocate, ReusedMemory } from '../../../src/openflow/stream.ts';
import { gatewayRouterPriority } from '../../../src/topology/egress/priorities.ts';
import { type Crossing, meteringPolicies } from './paths.ts';
import { ZoneCrossings } from './zone-crossings.ts';

export interface CountingFlow {
  readonly flow: Pick<InstalledFlow, 'id' | 'cookie' | 'ageMs' | 'packets' | 'bytes'>;
  /** Empty while ovn-controller has not recorded the names of the flow's datapaths. */
  readonly crossings: readonly Crossing[];
}

/** The times are milliseconds of the kernel's monotonic clock, which Open vSwitch and the next agent have too. */
export interface Reading {
  readonly askedAt: number;
  readonly answeredAt: number;
  readonly flows: readonly CountingFlow[];
}

export interface FlowSources {
  ask(request: Buffer, allocate?: Allocate): Promise<readonly Buffer[]>;
  /** ovn-controller's conntrack zones, by name. */
  zones(): ReadonlyMap<string, number>;
}

/** Selects the flows that match a logical input port, whose key has 16 bits. All policies that count do so, and few others. */
const anyInputPort = { reg14: { value: 0, mask: 0xffff_0000 } } as const;

const monotonicMs = (): number => Number(process.hrtime.bigint() / 1_000_000n);

/** Whether OVN is so old that it records the zones under UUIDs. */
export const lacksDatapathNames = (zones: ReadonlyMap<string, number>): boolean => {
  const names = [...zones.keys()].filter((name) => name.endsWith(datapathZoneSuffix));
  return names.length > 0 && !names.some((name) => name.includes('/'));
};

/** The reader of one node. */
export class FlowReader {
  readonly #sources: FlowSources;
  readonly #memory = new ReusedMemory();
  /** The table of router policies, whose number depends on OVN's version. Absent while the node has no Gateway's router. */
  #policyTable: number | undefined;
  #crossings: ZoneCrossings | undefined;

  constructor(sources: FlowSources) {
    this.#sources = sources;
  }

  /** The flows of a reading are valid until the next one begins. */
  async read(): Promise<Reading> {
    const { reading, gateway, hasPolicies } = await this.#readTables();
    if (hasPolicies) return reading;
    this.#policyTable = gateway === undefined ? undefined : await this.#findPolicyTable(gateway);
    return this.#policyTable === undefined ? reading : (await this.#readTables()).reading;
  }

  async #readTables(): Promise<{ reading: Reading; gateway: number | undefined; hasPolicies: boolean }> {
    const table = this.#policyTable;
    // The policies come last, so their counters are never behind those of the output table.
    const requests = [
      flowsRequest({ table: tables.output }),
      ...(table === undefined ? [] : [flowsRequest({ table, match: anyInputPort })]),
    ];
    const askedAt = monotonicMs();
    const replies = await this.#sources.ask(Buffer.concat(requests), this.#memory.allocator());
    const answeredAt = monotonicMs();
    const zones = this.#sources.zones();
    if (this.#crossings?.zones !== zones) this.#crossings = new ZoneCrossings(zones);
    const { flows, vpcsByGateway } = borderFlows(replies, this.#crossings);
    let hasPolicies = false;
    forEachFlow(replies, (flow) => {
      const vpc = flow.table === table && vpcsByGateway.get(flow.metadata ?? 0);
      if (!vpc) return;
      hasPolicies ||= isInwardPolicy(flow);
      const part = meteringPolicies.get(flow.priority);
      if (part && flow.packets > 0) flows.push({ flow, crossings: [{ vpc, ...part }] });
    });
    const [gateway] = vpcsByGateway.keys();
    return { reading: { askedAt, answeredAt, flows }, gateway, hasPolicies };
  }

  /** Open vSwitch searches all its flows for this request. */
  async #findPolicyTable(gateway: number): Promise<number | undefined> {
    const request = flowsRequest({ match: { metadata: gateway, ctState: hasBits(ctStates.tracked) } });
    return readFlows(await this.#sources.ask(request)).find(isInwardPolicy)?.table;
  }
}

/** Every Gateway has a policy for translated packets. A NAT rule can have the same priority, but matches no input port. */
function isInwardPolicy({ priority, match }: InstalledFlow): boolean {
  if (priority !== gatewayRouterPriority.translated) return false;
  const { reg14, ctState } = decodeFields(match).values;
  return reg14 !== undefined && ctState !== undefined;
}

const nextDatapath = (flow: InstalledFlow): number | undefined =>
  flow.table === tables.output ? flow.lastValueSet('metadata') : undefined;

/** The named zones of the datapaths, by their numbers. */
function datapathZones(replies: readonly Buffer[], known: ZoneCrossings): ReadonlyMap<number, number> {
  const zones = new Map<number, number>();
  forEachFlow(replies, (flow) => {
    const next = nextDatapath(flow);
    if (next === undefined || zones.has(next)) return;
    const zone = flow.lastValueSet('reg11');
    if (zone !== undefined && known.has(zone)) zones.set(next, zone);
  });
  return zones;
}

/** The flows into and out of the Vpcs' routers, and the Vpc of each Gateway's router by its number. */
function borderFlows(
  replies: readonly Buffer[],
  known: ZoneCrossings,
): { readonly flows: CountingFlow[]; readonly vpcsByGateway: ReadonlyMap<number, string> } {
  const zones = datapathZones(replies, known);
  const flows: CountingFlow[] = [];
  const vpcsByGateway = new Map<number, string>();
  forEachFlow(replies, (flow) => {
    const next = nextDatapath(flow);
    if (next === undefined) return;
    const from = zones.get(flow.metadata ?? 0);
    const to = zones.get(next);
    const isNamed = from !== undefined && to !== undefined;
    const crossings = isNamed ? known.between(from, to) : [];
    const first = crossings[0];
    if (first || !isNamed) flows.push({ flow, crossings });
    if (first?.path === 'gateway' && first.direction === 'egress') vpcsByGateway.set(next, first.vpc);
  });
  return { flows, vpcsByGateway };
}
