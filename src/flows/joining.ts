/** Makes one flow of the two halves of a connection between pods. The sender's node knows the Service, and the receiver's the verdict. */
import type { Flow } from '../model/flows/flow.ts';
import type { Half } from './naming.ts';

/** Milliseconds that a half waits for the other, beyond the time between two reports. A drop is certain without the other half. */
const patienceMs = { Dropped: 750, Allowed: 10_000 } as const;

/** Halves that wait at most. */
const MOST = 20_000;

interface Waiting {
  readonly half: Half;
  readonly since: number;
  /** It was passed on alone. It stays, so that the other half does not become a second flow. */
  isOut: boolean;
}

/** The halves that wait. */
export class Joining {
  readonly #waiting = new Map<string, Waiting>();
  /** The node that first reported each recent connection to a virtual machine, the oldest first. */
  readonly #reporters = new Map<string, { readonly node: string; readonly since: number }>();

  /** The flows that are complete with this half. */
  add(half: Half, now: number): readonly Flow[] {
    if (this.#isCopy(half, now)) return [];
    const other = this.#waiting.get(half.key);
    this.#waiting.delete(half.key);
    if (other && other.half.side !== half.side) {
      const [sent, received] = half.side === 'egress' ? [half, other.half] : [other.half, half];
      if (sent.flow.verdict === 'Allowed') {
        const isKnown = other.isOut && other.half.flow.verdict === received.flow.verdict;
        return isKnown ? [] : [joined(sent.flow, received.flow)];
      }
    }
    const flows = other && !other.isOut ? [alone(other.half)] : [];
    if (!half.hasOther) return [...flows, half.flow];
    const isOut = isToItself(half.flow);
    this.#waiting.set(half.key, { half, since: now, isOut });
    if (isOut) flows.push(half.flow);
    if (this.#waiting.size > MOST) {
      const [key, oldest] = this.#waiting.entries().next().value!;
      this.#waiting.delete(key);
      if (!oldest.isOut) flows.push(alone(oldest.half));
    }
    return flows;
  }

  /** Whether the other node of a migrating machine has already reported this half. */
  #isCopy({ key, flow, machineNode }: Half, now: number): boolean {
    if (machineNode === undefined) return false;
    const id = `${key} ${flow.verdict}`;
    const first = this.#reporters.get(id);
    if (!first && this.#reporters.size < MOST) this.#reporters.set(id, { node: machineNode, since: now });
    return first !== undefined && first.node !== machineNode;
  }

  /** The flows whose other half did not come in time. @param intervalMs the time between two reports of a node */
  overdue(now: number, intervalMs: number): readonly Flow[] {
    for (const [id, { since }] of this.#reporters) {
      if (now - since - intervalMs < patienceMs.Allowed) break;
      this.#reporters.delete(id);
    }
    const flows: Flow[] = [];
    for (const [key, waiting] of this.#waiting) {
      const late = now - waiting.since - intervalMs;
      if (late < patienceMs.Dropped) break;
      if (late < patienceMs[waiting.half.flow.verdict]) continue;
      if (!waiting.isOut) flows.push(alone(waiting.half));
      waiting.isOut = true;
      if (late >= patienceMs.Allowed) this.#waiting.delete(key);
    }
    return flows;
  }
}

/** OVN does not ask all ACLs about a pod that reaches itself, so one half may be all. */
const isToItself = ({ from, to }: Flow): boolean => from === to;

const alone = ({ side, flow }: Half): Flow => (side === 'egress' ? { ...flow, unconfirmed: true } : flow);

function joined(sent: Flow, received: Flow): Flow {
  const { verdict, decidedBy, cause } = received;
  if (verdict === 'Allowed') return { ...sent, decidedBy: [...sent.decidedBy, ...decidedBy] };
  return { ...sent, verdict, decidedBy, ...(cause ? { cause } : {}) };
}
