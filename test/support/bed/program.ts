// One of the programs under test, running in a bed: the controller or an agent, bundled by "make build".
import { readFileSync } from 'node:fs';
import { CommandError, run } from '../../../tools/command.ts';
import type { Machine } from './machine.ts';
import { Daemon, DaemonError, type DaemonOptions, type Exit } from './processes.ts';

/** How {@link Program.start} starts a program. */
export interface ProgramOptions extends Omit<DaemonOptions, 'ready' | 'patience' | 'netns' | 'entered'> {
  readonly netns: string;
  /** The machine that it runs on, when its network namespace belongs to one. */
  readonly machine?: Machine | undefined;
  /** Port on the namespace's loopback at which the program serves /healthz, /readyz and /metrics. */
  readonly healthPort: number;
}

/** The command that runs a bundle. The runner of "make test" adds flags of Node.js (test/support/run/lean.ts). */
export const nodeCommand = (bundle: string, node: readonly string[] = nodeOfTests()): readonly string[] => [
  ...node,
  bundle,
];

const nodeOfTests = (): readonly string[] => [
  process.execPath,
  '--enable-source-maps',
  ...(process.env.SUBNETES_NODE_FLAGS?.split(' ').filter(Boolean) ?? []),
];

/** Asks ten times a second. One process does it, because each costs more than an answer. It ends with the test. */
const untilReady = `
is_ready() {
  { printf 'GET /readyz HTTP/1.0\\r\\n\\r\\n' >&3 && read -r _ status _ <&3 && [ "$status" = 200 ]; } 3<>/dev/tcp/127.0.0.1/$1
}
trap '' PIPE # a connection can be reset before the request is written
exec 4<> <(:) # never has a line: reading it pauses without a process
until is_ready $1 2>/dev/null; do kill -0 $PPID || exit 1; read -r -t 0.1 -u 4 || true; done`;

/** An HTTP answer of a program. */
export interface HealthAnswer {
  readonly status: number;
  readonly body: string;
}

/** A running program. */
export class Program {
  readonly daemon: Daemon;
  readonly #netns: string;
  readonly #healthPort: number;

  private constructor(daemon: Daemon, netns: string, healthPort: number) {
    this.daemon = daemon;
    this.#netns = netns;
    this.#healthPort = healthPort;
  }

  /** Starts the program; it is not ready yet. */
  static async start(options: ProgramOptions): Promise<Program> {
    const { machine, netns, healthPort, ...daemon } = options;
    const place =
      machine === undefined ? { netns } : { command: machine.daemonCommand(options.command), entered: true };
    return new Program(await Daemon.start({ ...daemon, ...place }), netns, healthPort);
  }

  /** Asks one of the program's HTTP paths; undefined when nothing answers. */
  async get(path: string): Promise<HealthAnswer | undefined> {
    const request = `GET ${path} HTTP/1.0\r\nHost: localhost\r\nConnection: close\r\n\r\n`;
    try {
      // A server of Node.js takes a client that has closed its half for gone, and drops an answer that is not ready yet.
      const args = ['-t', '5', '-', `TCP:127.0.0.1:${this.#healthPort},shut-none`];
      const { stdout } = await run('socat', args, { netns: this.#netns, input: request, timeout: 10_000 });
      const status = Number(/^HTTP\/1\.\d (\d{3})/.exec(stdout)?.[1] ?? 0);
      return status === 0 ? undefined : { status, body: stdout.slice(stdout.indexOf('\r\n\r\n') + 4) };
    } catch (error) {
      if (error instanceof CommandError) return undefined;
      throw error;
    }
  }

  /**
   * Waits until /readyz answers 200.
   * @throws DaemonError with what /readyz last said, when the program ends or is not ready in time
   */
  async ready(seconds = 30): Promise<this> {
    const { name, logFile, exited } = this.daemon;
    const ended = new AbortController();
    void exited.then(() => ended.abort());
    const args = ['-c', untilReady, 'bash', String(this.#healthPort)];
    try {
      await run('bash', args, { netns: this.#netns, timeout: seconds * 1000, signal: ended.signal });
      return this;
    } catch (error) {
      if (!(error instanceof CommandError)) throw error;
      if (!this.daemon.running) throw new DaemonError(name, 'ended before it was ready', logFile);
      const answer = await this.get('/readyz');
      throw new DaemonError(
        name,
        `was not ready after ${seconds} s (/readyz: ${answer?.body ?? 'no answer'})`,
        logFile,
      );
    }
  }

  /** The value of a metric without labels, or the sum over its labels; undefined when there is none of this name. */
  async metric(name: string): Promise<number | undefined> {
    const answer = await this.get('/metrics');
    const lines = (answer?.body ?? '')
      .split('\n')
      .filter((line) => line.startsWith(`${name} `) || line.startsWith(`${name}{`));
    return lines.length === 0
      ? undefined
      : lines.reduce((sum, line) => sum + Number(line.slice(line.lastIndexOf(' ') + 1)), 0);
  }

  /** Asks the program to end (SIGTERM), as Kubernetes does; kills it after `grace` milliseconds. */
  stop(grace = 10_000): Promise<Exit> {
    return this.daemon.stop(grace);
  }

  /** Kills the program (SIGKILL). */
  kill(): Promise<Exit> {
    return this.daemon.kill();
  }

  /** Suspends the program (SIGSTOP): it sleeps through whatever happens. */
  pause(): void {
    this.daemon.signal('SIGSTOP');
  }

  /** Lets a suspended program go on. */
  resume(): void {
    this.daemon.signal('SIGCONT');
  }
}

/** The last lines of a program's log that match. */
export const lastLines = ({ daemon }: Program, count: number, pattern = /./): readonly string[] =>
  readFileSync(daemon.logFile, 'utf8')
    .split('\n')
    .filter((line) => pattern.test(line))
    .slice(-count);

/** Whether a controller has ended because it lost its Lease. Its log also has the lines of those before it. */
export function lostLease(controller: Program): boolean {
  const [last = ''] = lastLines(controller, 1, /must be restarted|replica in sync|"leading"/);
  return !controller.daemon.running && /(Deposed|Fenced|\blease\b).*must be restarted/i.test(last);
}
