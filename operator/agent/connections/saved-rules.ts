/** Keeps translation rules in a file, so that the next agent finds the edits that happened while no agent ran. A boot empties the folder, as it does connection tracking. */
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { deserialize, serialize } from 'node:v8';
import type { Log } from '../../../src/log.ts';
import { gather, Retrigger } from '../host/retrigger.ts';

/** One file. A release that changes the type `Rules` must choose another name. */
export class SavedRules<Rules> {
  readonly #file: string;
  readonly #saving: Retrigger;
  #rules: (() => Rules) | undefined;

  constructor(folder: string, name: string, log: Log) {
    this.#file = join(folder, `${name}.rules`);
    // Rules contain maps and big integers, which JSON does not have.
    const write = () => writeFile(this.#file, serialize(this.#rules?.()).toString('base64'), { mode: 0o600 });
    const onError = (error: unknown) => log.warn(`cannot write ${this.#file}; retrying`, { error });
    this.#saving = new Retrigger(write, { onError, gatherMs: gather.atLeisure });
  }

  /** The rules of the previous agent; `undefined` if the file is missing or damaged. */
  read(): Promise<Rules | undefined> {
    return readFile(this.#file, 'utf8')
      .then((text) => deserialize(Buffer.from(text, 'base64')) as Rules)
      .catch(() => undefined);
  }

  /** Many changes cause one write, and only that write calls `rules`. */
  save(rules: () => Rules): void {
    this.#rules = rules;
    this.#saving.raise();
  }

  /** Resolves when no write is under way. */
  stop(): Promise<void> {
    return this.#saving.stop();
  }
}
