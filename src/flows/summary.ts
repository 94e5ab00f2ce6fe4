/** Counts flows by workload, port and verdict. */
import { columns } from '../explain/lines.ts';
import type { Flow, FlowEnd } from '../model/flows/flow.ts';
import { compare } from '../model/precedence.ts';
import { interfaceSuffix, verdictText, workloadName } from './text.ts';

/** The connections that have everything in common but their pods. */
export interface SummaryRow {
  readonly from: string;
  readonly to: string;
  readonly protocol: Flow['protocol'];
  readonly port?: number;
  readonly verdict: Flow['verdict'];
  /** The verdict with the policies, in words. */
  readonly decision: string;
  readonly connections: number;
}

/** Rows at most: a scan makes one for each port. */
const MOST = 10_000;

const nameOf = (end: FlowEnd): string => `${workloadName(end)}${interfaceSuffix(end)}`;

/** The rows so far. */
export class Summary {
  readonly #rows = new Map<string, SummaryRow>();

  /** Returns false if there is no room for the flow. */
  add(flow: Flow): boolean {
    const { unconfirmed: _, ...certain } = flow;
    const { protocol, port, verdict } = flow;
    const [from, to, decision] = [nameOf(flow.from), nameOf(flow.to), verdictText(certain)];
    const key = [from, to, protocol, port, decision].join('\n');
    const before = this.#rows.get(key)?.connections ?? 0;
    if (before === 0 && this.#rows.size >= MOST) return false;
    const ports = port === undefined ? {} : { port };
    this.#rows.set(key, { from, to, protocol, ...ports, verdict, decision, connections: before + 1 });
    return true;
  }

  /** Drops first, then the most frequent. */
  get rows(): readonly SummaryRow[] {
    return [...this.#rows]
      .sort(([a, x], [b, y]) => compare(y.verdict, x.verdict) || y.connections - x.connections || compare(a, b))
      .map(([, row]) => row);
  }
}

/** The rows as a table. */
export function summaryText(rows: readonly SummaryRow[]): string {
  const lines = [
    ['FROM', 'TO', 'PORT', 'CONNECTIONS', 'VERDICT'],
    ...rows.map(({ from, to, protocol, port, connections, decision }) => [
      ...[from, to, port === undefined ? protocol : `${protocol} ${port}`],
      ...[String(connections), decision],
    ]),
  ];
  return columns(lines);
}
