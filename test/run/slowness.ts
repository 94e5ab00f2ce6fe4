// How slow this machine is at the moment. A virtual machine on a busy host can be four times as slow as an hour before.
import { run } from '../../tools/command.ts';

/** Milliseconds of processor time in which Node.js starts on the machines for which the tests' deadlines were chosen. */
const usualStart = 50;

/** Beyond this, something else is wrong, and waiting longer only hides it. */
const most = 5;

/** The latest measurements, of which the median counts. */
const kept = 5;

/** Measures again and again. */
export class Slowness {
  #samples: readonly number[] = [];

  /** 1 on an ordinary machine, 3 on one that takes three times as long. */
  get factor(): number {
    const median = this.#samples.toSorted((a, b) => a - b)[this.#samples.length >> 1] ?? 0;
    return Math.min(most, Math.max(1, Math.round((2 * median) / usualStart) / 2));
  }

  /** Starts Node.js, and asks what that cost. Processor time does not grow with the number of other processes, as time on the clock does. */
  async measure(): Promise<void> {
    do {
      const { stdout } = await run(process.execPath, [
        '-p',
        'const { user, system } = process.cpuUsage(); user + system',
      ]);
      this.#samples = [...this.#samples, Number(stdout) / 1000].slice(-kept);
    } while (this.#samples.length < kept);
  }
}
