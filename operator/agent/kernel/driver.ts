/** What the reconciler needs for each type of kernel object, and how it runs the steps that a driver plans. */

import { batchText } from '../../../src/kernel/batch.ts';
import type { IpStep, Obstacle } from '../../../src/kernel/link-diff.ts';
import type { KernelObject } from '../../../src/kernel/objects.ts';
import { CommandError, isMissingDevice } from '../host/command.ts';
import type { NetnsRunner } from './netns.ts';

/** A change that is no command of `ip`. Without an object it removes something that no feature wants. */
export type RunStep = {
  readonly object?: KernelObject;
  /** What it does, for the log. */
  readonly text: string;
  readonly run: () => Promise<unknown>;
};

/** A change of the kernel. */
export type Change = IpStep | RunStep;

/** A part of a driver's plan. */
export type Step = Change | Obstacle;

/** Reads and writes the kernel objects of some kinds. */
export interface Driver<T extends KernelObject = KernelObject> {
  readonly kinds: readonly T['kind'][];
  /** Whether its changes create interfaces or namespaces, which later drivers must then configure. */
  readonly creates?: true;
  /**
   * Reads the kernel, changes nothing, and returns the steps that lead to the wanted objects of one namespace.
   * @throws {CommandError} if it cannot read
   */
  plan(namespace: NetnsRunner, wanted: readonly T[]): Promise<readonly Step[]>;
  /** Words in a line of the node's `ip monitor` that mean that an object of the node may have changed. */
  subjects?(object: T): readonly string[];
  /** Whether a line of `ip monitor` with such a word, or one from the objects' own namespace, calls for a check. Without this, each does. */
  hears?(line: string, objects: readonly T[]): boolean;
  /** Another monitor that reports damage. It runs while objects need it, and drivers share it. */
  readonly monitor?: {
    readonly program: 'nft' | 'tc';
    needs?(object: T): boolean;
    /** Whether a line calls for a check. The empty line means that lines may have been missed. */
    hears(line: string, objects: readonly T[]): boolean;
  };
  /** Asked every few seconds, for objects whose damage nothing reports: whether they need a check. Neither may start a process. */
  poll?(objects: readonly T[]): boolean;
  /** Takes a function that has the node's objects checked, for a watch of its own that lasts until {@link stop}. */
  start?(onDoubt: () => void): void;
  stop?(): void;
  /** Called when a namespace is no longer wanted, or may have been replaced. */
  forget?(netns: string): void;
}

/** Applies changes, also after one has failed: the commands of `ip` last, in one batch. Returns those that failed. */
export async function applyChanges(
  netns: NetnsRunner,
  changes: readonly Change[],
): Promise<ReadonlyMap<Change, Error>> {
  const failures = new Map<Change, Error>();
  for (const change of changes) {
    if ('run' in change) await change.run().catch((error: unknown) => failures.set(change, refusal(error)));
  }
  const batch = changes.filter((change) => 'ip' in change);
  if (batch.length > 0) {
    const input = batchText(batch.map(({ ip }) => ip));
    await netns.run('ip', ['-force', '-batch', '-'], { input }).catch((error: unknown) => {
      for (const [change, cause] of failuresOf(batch, refusal(error))) failures.set(change, cause);
    });
  }
  // The kernel may have removed it first, for example a veth pair together with its namespace.
  const isGone = (error: Error) => isMissingDevice(error) || error.message.includes('No such process');
  return new Map([...failures].filter(([{ object }, error]) => object !== undefined || !isGone(error)));
}

/** Returns an error of a program or of a system call. Anything else is a bug, and is thrown. */
export function refusal(error: unknown): Error {
  if (error instanceof CommandError || (error instanceof Error && 'syscall' in error)) return error;
  throw error;
}

/** `ip -force` writes "Command failed -:LINE" after the message of each command that fails. Some failures end it without that line. */
function failuresOf(batch: readonly IpStep[], error: Error): ReadonlyMap<IpStep, Error> {
  const parts = (error instanceof CommandError ? error.stderr : '').split(/^Command failed -:(\d+)$/m);
  const failures = new Map<IpStep, Error>();
  let line = 0;
  for (let index = 1; index < parts.length; index += 2) {
    line = Number(parts[index]);
    const step = batch[line - 1];
    if (step) failures.set(step, new CommandError(['ip', ...step.ip], 'failed', parts[index - 1]?.trim() ?? ''));
  }
  if (line === 0 || parts.at(-1)?.trim() !== '') for (const step of batch.slice(line)) failures.set(step, error);
  return failures;
}
