/** Turns the counters of flows, which start again whenever a flow is installed, into totals that only grow. */
import { getOrCreate } from '../../../src/store/get-or-create.ts';
import type { CountingFlow, Reading } from './flow-reader.ts';
import { type Crossing, gatewayParts, type Path } from './paths.ts';

export const units = ['bytes', 'packets'] as const;
type Amount = Record<(typeof units)[number], number>;

/** One series of each metric. */
export interface Total extends Crossing, Amount {
  readonly tenant: string;
}

interface Series extends Total {
  /** The time of the last reading in which the node had a flow for it. */
  seenAt: number;
  /** What the present reading adds. */
  readonly growth: Amount;
  /** What a policy had counted at the last reading, and the link to its Gateway had not counted yet. */
  ahead?: Amount;
}

/** The part of a flow's counters that the totals contain. */
interface Counted extends Amount {
  cookie: number;
  /** The flow was installed no later than this. */
  installedBy: number;
  seenAt: number;
}

/** The next agent reads this from a file, so it is a storage format. */
interface Stored {
  readonly totals: (readonly [
    vpc: string,
    tenant: string,
    direction: Crossing['direction'],
    path: Path,
    bytes: number,
    packets: number,
    seenAt: number,
  ])[];
  readonly flows: (readonly [id: string, cookie: number, installedBy: number, bytes: number, packets: number])[];
}

/** A series outlives its flows by this long, so that Prometheus gets its last value. */
const LINGER_MS = 15 * 60_000;
/** Open vSwitch and the agent both round their times to milliseconds. */
const ROUNDING_MS = 5;

const nothing = (): Amount => ({ bytes: 0, packets: 0 });
const uncounted = (): Counted => ({ cookie: 0, installedBy: 0, bytes: 0, packets: 0, seenAt: 0 });

/** The totals of one node. They change in place, because new objects for thousands of series would keep the garbage collector busy. */
export class Totals {
  readonly #byVpc = new Map<string, Series[]>();
  readonly #flows = new Map<string, Counted>();
  /** Without stored totals the first reading adds nothing, because an earlier agent may have reported what the flows have counted so far. */
  #hasBegun = false;

  /** @param text from {@link serialize}. Any other text gives empty totals */
  static parse(text: string): Totals {
    const parsed = new Totals();
    try {
      const { totals, flows } = JSON.parse(text) as Stored;
      for (const [vpc, tenant, direction, path, bytes, packets, seenAt] of totals)
        Object.assign(parsed.#seriesOf({ vpc, direction, path }, tenant, seenAt), checked({ bytes, packets }));
      for (const [id, cookie, installedBy, bytes, packets] of flows)
        parsed.#flows.set(id, checked({ cookie, installedBy, bytes, packets, seenAt: 0 }));
    } catch {
      return new Totals();
    }
    parsed.#hasBegun = true;
    return parsed;
  }

  serialize(): string {
    const stored: Stored = { totals: [], flows: [] };
    for (const list of this.#byVpc.values())
      for (const { vpc, tenant, direction, path, bytes, packets, seenAt } of list)
        stored.totals.push([vpc, tenant, direction, path, bytes, packets, seenAt]);
    for (const [id, { cookie, installedBy, bytes, packets }] of this.#flows)
      stored.flows.push([id, cookie, installedBy, bytes, packets]);
    return JSON.stringify(stored);
  }

  get all(): readonly Readonly<Total>[] {
    return [...this.#byVpc.values()].flat();
  }

  /** @param tenantOf returns `undefined` for a Vpc that the agent does not know. Unless it has series already, its traffic waits for a later reading */
  add(reading: Reading, tenantOf: (vpc: string) => string | undefined): void {
    const now = reading.askedAt;
    const tenant = ({ vpc }: Crossing): string | undefined => tenantOf(vpc) ?? this.#byVpc.get(vpc)?.at(-1)?.tenant;
    for (const { flow, crossings } of reading.flows) {
      const counted = flow.packets > 0 ? getOrCreate(this.#flows, flow.id, uncounted) : uncounted();
      counted.seenAt = now;
      if (!this.#hasBegun) advance(counted, flow, reading);
      const tenants = crossings.map(tenant);
      if (crossings.length === 0 || tenants.includes(undefined)) continue;
      const { bytes, packets } = advance(counted, flow, reading);
      crossings.forEach((crossing, index) => {
        const { growth } = this.#seriesOf(crossing, tenants[index]!, now);
        growth.bytes += bytes;
        growth.packets += packets;
      });
    }
    this.#hasBegun = true;
    for (const [id, { seenAt }] of this.#flows) if (seenAt !== now) this.#flows.delete(id);
    for (const [vpc, list] of this.#byVpc) this.#settle(vpc, list, now);
  }

  /** Adds the growth of a Vpc's series to their totals, and ends those that have had no flow for long. */
  #settle(vpc: string, list: readonly Series[], now: number): void {
    for (const whole of list.filter(({ path, seenAt }) => path === 'gateway' && seenAt === now))
      for (const path of gatewayParts)
        takePart(whole.growth, this.#seriesOf({ vpc, direction: whole.direction, path }, whole.tenant, now));
    for (const series of list)
      for (const unit of units) {
        series[unit] += series.growth[unit];
        series.growth[unit] = 0;
      }
    const kept = list.filter(({ seenAt }) => now - seenAt <= LINGER_MS);
    if (kept.length === 0) this.#byVpc.delete(vpc);
    else if (kept.length < list.length) this.#byVpc.set(vpc, kept);
  }

  #seriesOf({ vpc, direction, path }: Crossing, tenant: string, seenAt: number): Series {
    const list = getOrCreate(this.#byVpc, vpc, () => []);
    let series = list.find((each) => each.path === path && each.direction === direction && each.tenant === tenant);
    if (!series) {
      series = { vpc, tenant, direction, path, bytes: 0, packets: 0, seenAt, growth: nothing() };
      list.push(series);
    }
    series.seenAt = seenAt;
    return series;
  }
}

function checked<T extends Amount>(amount: T): T {
  if (units.every((unit) => Number.isFinite(amount[unit]) && amount[unit] >= 0)) return amount;
  throw new RangeError('a counter is negative or no number');
}

/** Marks a flow's present counters as counted, and returns what is new. */
function advance(counted: Counted, flow: CountingFlow['flow'], { askedAt, answeredAt }: Reading): Amount {
  const { bytes, packets, ageMs } = flow;
  const cookie = Number(flow.cookie);
  // When ovn-controller changes only a flow's cookie, Open vSwitch resets the flow's age but keeps its counters.
  const isReinstalled = askedAt - ageMs > counted.installedBy + ROUNDING_MS && cookie === counted.cookie;
  const start = isReinstalled || bytes < counted.bytes || packets < counted.packets ? nothing() : counted;
  const growth = { bytes: bytes - start.bytes, packets: packets - start.packets };
  counted.cookie = cookie;
  counted.installedBy = answeredAt - ageMs;
  counted.bytes = bytes;
  counted.packets = packets;
  return growth;
}

/**
 * Moves the traffic of floating IPs or load balancers out of their Gateway's traffic. The paths together never get more than the link has counted.
 * Open vSwitch can update its counters between the two requests of a reading, so a surplus of the part waits for one more reading.
 */
function takePart(whole: Amount, part: Series): void {
  part.ahead ??= nothing();
  const { growth, ahead } = part;
  for (const unit of units) {
    const wanted = ahead[unit] + growth[unit];
    const taken = Math.min(wanted, whole[unit]);
    ahead[unit] = Math.min(wanted - taken, growth[unit]);
    whole[unit] -= taken;
    growth[unit] = taken;
  }
}
