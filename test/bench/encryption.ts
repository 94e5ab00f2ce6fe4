// Item `encryption`: TCP between pods of two nodes, beside plain WireGuard in the same guest.
import { fileURLToPath } from 'node:url';
import { run } from '../../tools/command.ts';
import { guestKernel } from '../../tools/guest-kernel/build.ts';
import type { Finding } from './measurement.ts';
import { size, step } from './runner.ts';
import { ovsdbVersions } from './versions.ts';

const here = (name: string): string => fileURLToPath(new URL(name, import.meta.url));

/** This item. */
export const encryption = async (): Promise<readonly Finding[]> => [await throughput()];

async function throughput(): Promise<Finding> {
  const node = [process.execPath, '--import', 'tsx'] as const;
  const args = [...node.slice(1), here('../guest/run.ts'), ...node, here('encryption-worker.ts')];
  const { stdout } = await run(node[0], args, { env: { PATIENCE: '3' }, timeout: 600_000 });
  const rounds = JSON.parse(/^\[\{.*$/m.exec(stdout)?.[0] ?? '') as { ours: number; plain: number }[];
  const { ours, plain } = rounds.toSorted((a, b) => a.ours / a.plain - b.ours / b.plain)[rounds.length >> 1]!;
  step(`Mbit/s of the rounds: ${JSON.stringify(rounds)}`);
  const ratios = rounds.map((each) => (each.ours / each.plain).toFixed(2));
  return {
    item: 'encryption',
    versions: { ...(await ovsdbVersions()), 'User-Mode Linux': (await guestKernel(console.log)).release },
    sizes: { ENCRYPTION_ROUNDS: rounds.length, ENCRYPTION_SECONDS: size('ENCRYPTION_SECONDS', 3) },
    what: 'TCP between pods of two nodes',
    value: ours,
    unit: 'Mbit/s',
    ceiling: { what: 'plain WireGuard between the same nodes', value: plain },
    goal: { of: 'ratio', atLeast: 0.85 },
    note: `Ratios of the rounds: ${ratios.join(', ')}. Both nodes share the one core of a guest, whose cipher uses no vector instructions.`,
  };
}
