// A walk on the kernel's datapath runs in a guest if this machine's kernel has no Open vSwitch.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync } from 'node:fs';
import { resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { speakerRoot } from '../support/bed/bgp.ts';
import { hasKernelModule, kernelDatapath } from '../support/bed/datapath.ts';
import type { Options } from './options.ts';

/** A guest starts a process five times as slowly as its host, and more slowly the more memory the parent has. */
const forGuest = { PATIENCE: '5', SUBNETES_NODE_FLAGS: '--no-enable-source-maps --no-opt --single-threaded' };

export const needsGuest = (): boolean => kernelDatapath && !hasKernelModule();

/** @returns the walk's exit code */
export async function walkInGuest({ seed, folder }: Options): Promise<number> {
  console.log('This kernel has no module openvswitch, so the walk runs in a guest.');
  mkdirSync(folder, { recursive: true });
  // What the guest would add to the cache is lost with it.
  await speakerRoot();
  const program = (path: string) => ['--import', 'tsx', fileURLToPath(new URL(path, import.meta.url))];
  const args = [...program('../support/guest/run.ts'), process.execPath, ...program('main.ts')];
  const env = { ...forGuest, ...process.env, SEED: String(seed), GUEST_WRITES: resolve(folder) };
  const guest = spawn(process.execPath, args, { env, stdio: 'inherit' });
  for (const signal of ['SIGINT', 'SIGTERM'] as const) process.on(signal, () => guest.kill(signal));
  const [code] = (await once(guest, 'exit')) as [number | null];
  return code ?? 1;
}
