/** Logs the `Warning` headers of the API server. They announce, among other things, that a later Kubernetes removes an API or a field. */
import type { Log } from '../log.ts';

/** Texts can name objects, so their number has no bound of its own. */
const MOST_TEXTS = 100;

/** The API server sends each warning as `299 - "text"` (RFC 7234, section 5.5). */
const WARNING = /(?:^|, ?)299 \S+ "((?:[^"\\]|\\.)*)"/g;

/** Logs each text once. */
export class ServerWarnings {
  readonly #log: Log;
  readonly #logged = new Set<string>();

  constructor(log: Log) {
    this.#log = log;
  }

  /** @param header the `Warning` headers of one answer, joined by commas */
  note(request: string, header: string | undefined): void {
    if (header === undefined) return;
    for (const [, quoted = ''] of header.matchAll(WARNING)) {
      const warning = quoted.replace(/\\(.)/g, '$1');
      if (this.#logged.has(warning) || this.#logged.size >= MOST_TEXTS) continue;
      this.#logged.add(warning);
      this.#log.warn('the API server sent a warning', { request, warning });
    }
  }
}
