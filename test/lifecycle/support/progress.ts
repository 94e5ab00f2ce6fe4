// The steps of a cluster's life take minutes, so they say what they do and what they wait for.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { setTimeout as delay } from 'node:timers/promises';
import { patient } from '../../../tools/patience.ts';

/** Milliseconds between two attempts of {@link until}. Each starts programs, which take processor time from the cluster. */
const POLL_INTERVAL = 2000;

/** Prints a line with the time since the run began. */
export function progress(line: string): void {
  console.log(`      ${new Date(performance.now()).toISOString().slice(11, 19)} ${line}`);
}

/** Runs a program, shows each line that it prints, and returns all of them. It must exit with 0. */
export async function runAloud(program: string, args: readonly string[]): Promise<string> {
  progress(`$ ${args.join(' ')}`);
  const child = spawn(program, args, { stdio: ['ignore', 'pipe', 'pipe'] });
  const lines: string[] = [];
  for (const input of [child.stdout, child.stderr])
    createInterface({ input }).on('line', (line) => {
      lines.push(line);
      progress(`  ${line}`);
    });
  const [code] = await once(child, 'close');
  if (code !== 0) throw new Error(`${args.join(' ')}: exit code ${code}\n${lines.slice(-10).join('\n')}`);
  return lines.join('\n');
}

/** Repeats a check until it no longer throws, and returns its result. After the deadline, the error has its last complaint. */
export async function until<T>(what: string, seconds: number, check: () => Promise<T>): Promise<T> {
  progress(`waiting until ${what}`);
  const deadline = performance.now() + patient(seconds * 1000);
  for (;;) {
    try {
      return await check();
    } catch (error) {
      if (performance.now() > deadline) throw new Error(`not within ${patient(seconds)} s: ${what}: ${error}`);
    }
    await delay(POLL_INTERVAL);
  }
}
