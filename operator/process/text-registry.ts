/** prom-client formats every label anew for each scrape. That is too slow for a metric with thousands of series, which can write its own lines here. */
import { type Metric, Registry } from 'prom-client';

/** Returns a metric's series in Prometheus' text format. Each must end its labels with `commonLabels`. */
type Lines = (commonLabels: string) => Promise<readonly string[]>;

const ownLines = new WeakMap<object, Lines>();

/** Replaces the series of a metric, in a {@link TextRegistry}. */
export const writeOwnLines = (metric: Metric, lines: Lines): void => void ownLines.set(metric, lines);

/** prom-client's types lack this method, through which it formats every metric. */
const FormattingRegistry = Registry as unknown as new () => Registry & {
  getMetricsAsString(metric: object): Promise<string>;
};

/** The registry of a program, whose name is a label of every series. */
export class TextRegistry extends FormattingRegistry {
  readonly #commonLabels: string;

  constructor(program: string) {
    super();
    this.setDefaultLabels({ program });
    this.#commonLabels = `program="${program}"`;
  }

  override async getMetricsAsString(metric: object): Promise<string> {
    const text = await super.getMetricsAsString(metric);
    const lines = await ownLines.get(metric)?.(this.#commonLabels);
    return lines?.length ? `${text}\n${lines.join('\n')}` : text;
  }
}
