// How slow this machine is at the moment. A virtual machine on a busy host can be three times as slow as an hour before, above all at
// starting processes, of which a test run starts tens of thousands. An old processor is slow at computing instead.
import { run } from '../../../tools/command.ts';

/** Milliseconds of processor time for starting a process, on the machines for which the tests' deadlines were chosen. */
const usualStart = 1.3;

/** Processes that one measurement starts. */
const starts = 40;

/** Milliseconds of processor time for one copy of {@link objects} through JSON. Derived: a machine that needs 3.6 ms takes about 2.5 times as long for all tests. */
const usualCopy = 1.45;
const objects = Array.from({ length: 2000 }, (_, index) => ({ a: `x${index}`, b: [index, index] }));

/** Copies that one measurement makes. */
const copies = 30;

/** Beyond this factor something else is wrong, and waiting longer only hides it. */
const most = 5;

/** How many measurements are kept. Their median counts. */
const kept = 3;

/** The slowness of this machine, by the latest measurements. */
export class Slowness {
  #samples: readonly number[] = [];

  /** 1 on an ordinary machine, 3 on one that takes three times as long; in halves. */
  get factor(): number {
    const median = this.#samples.toSorted((a, b) => a - b)[this.#samples.length >> 1] ?? 0;
    return Math.min(most, Math.max(1, Math.round(2 * median) / 2));
  }

  /** Measures processor time: unlike time on the clock, it does not grow with the number of other processes. */
  async measure(): Promise<void> {
    do {
      const sample = Math.max((await startMs()) / usualStart, copyMs() / usualCopy);
      this.#samples = [...this.#samples, sample].slice(-kept);
    } while (this.#samples.length < kept);
  }
}

async function startMs(): Promise<number> {
  const script = `TIMEFORMAT='%U %S'; time for _ in {1..${starts}}; do /bin/true; done`;
  const { stderr } = await run('bash', ['-c', script], { env: { LC_ALL: 'C' } });
  const [user = 0, system = 0] = stderr.split(' ').map(Number);
  return ((user + system) * 1000) / starts;
}

function copyMs(): number {
  const before = process.cpuUsage();
  for (let count = 0; count < copies; count++) JSON.parse(JSON.stringify(objects));
  const { user, system } = process.cpuUsage(before);
  return (user + system) / 1000 / copies;
}
