// Items `kernel-path` and `data-path`: what gets through between pods on the kernel's datapath, in a guest, and on the one in user space.
import { inGuest } from './guest.ts';
import { type Finding, paired } from './measurement.ts';
import { measurePaths, type PathResult, pathSizes, type Sample } from './paths.ts';
import { ovsdbVersions } from './versions.ts';

const figures: Readonly<Record<keyof Sample, { readonly what: string; readonly unit: string }>> = {
  mbit: { what: 'TCP', unit: 'Mbit/s' },
  connections: { what: 'new connections', unit: 'per second' },
  packets: { what: 'UDP packets of 64 bytes', unit: 'per second' },
  roundTripMs: { what: 'round trip', unit: 'ms' },
  cpu: { what: "Open vSwitch's CPU time for a gigabit of TCP", unit: 's' },
};

function figureOf({ name, rounds }: PathResult, field: keyof Sample) {
  const pairs = rounds.map(([ours, plain]) => [ours[field], plain[field]] as const);
  const baseline = paired('two plain namespaces at the same Open vSwitch', pairs);
  return { ...baseline, what: `${name}: ${figures[field].what}`, unit: figures[field].unit, sizes: pathSizes() };
}

/** The datapath in user space. */
export async function dataPath(): Promise<readonly Finding[]> {
  const versions = await ovsdbVersions();
  return (await measurePaths()).flatMap((path) =>
    (Object.keys(figures) as (keyof Sample)[]).map((field) => ({
      ...figureOf(path, field),
      item: 'data-path',
      versions,
      ...(field === 'mbit' && path.note ? { note: path.note } : {}),
    })),
  );
}

const goals: Partial<Record<keyof Sample, number>> = { mbit: 0.9, connections: 0.7 };

/** The kernel's datapath. The first page shows the slowest path of those that have a goal. */
export async function kernelPath(): Promise<readonly Finding[]> {
  const { results, versions } = await inGuest<PathResult>('paths-worker.ts');
  return (['mbit', 'connections', 'packets', 'roundTripMs'] as const).flatMap((field) => {
    const atLeast = goals[field];
    const hasGoal = ({ name }: PathResult): boolean => atLeast !== undefined && name !== 'with limits';
    const ratioOf = (path: PathResult): number => figureOf(path, field).value / figureOf(path, field).ceiling.value;
    const [slowest] = results.filter(hasGoal).sort((a, b) => ratioOf(a) - ratioOf(b));
    const words = field === 'mbit' ? 'TCP' : 'New connections';
    return results.map(
      (path): Finding => ({
        ...figureOf(path, field),
        item: 'kernel-path',
        versions,
        ...(atLeast !== undefined && hasGoal(path) ? { goal: { of: 'ratio', atLeast } } : {}),
        ...(path === slowest ? { headline: `${words} between pods, slowest case: ${path.name}` } : {}),
      }),
    );
  });
}
