/** Steps of the move of a NIC: the proof that its neighbours still answer. */
import { parseList } from '../../../src/kernel/listings.ts';
import type { Nic } from '../../../src/kernel/nic.ts';
import { CommandError, runCommand } from '../host/command.ts';

/** The neighbours of a NIC whose answers prove that it is connected: the gateways of its routes, else whom it has spoken with. */
export async function neighboursOf(device: string, { routes }: Nic): Promise<readonly string[]> {
  const gateways = [...new Set(routes.flatMap(({ gateway }) => gateway ?? []))];
  const answering = await whoAnswers(device, gateways, 2);
  if (answering.length > 0) return answering;
  const table = parseList<NeighbourJson>(await runCommand('ip', ['-j', 'neigh', 'show', 'dev', device]));
  const known = table.filter(isResolved).flatMap(({ dst }) => dst ?? []);
  return whoAnswers(device, known.filter((each) => !each.startsWith('fe80:')).slice(0, 8), 2);
}

/** Whether the neighbours can be heard through an interface within some seconds: one of each family. True without neighbours. */
export async function hears(
  device: string,
  neighbours: readonly string[],
  seconds: number,
  signal: AbortSignal,
): Promise<boolean> {
  const families = [false, true]
    .map((six) => neighbours.filter((each) => each.includes(':') === six))
    .filter((each) => each.length > 0);
  const heard = await Promise.all(
    families.map((family) =>
      Promise.any(
        family.map(async (neighbour) => {
          if (!(await answers(device, neighbour, seconds, signal))) throw new Error('silent');
        }),
      ).then(
        () => true,
        () => false,
      ),
    ),
  );
  return heard.every((each) => each);
}

async function whoAnswers(device: string, neighbours: readonly string[], seconds: number): Promise<readonly string[]> {
  // What the kernel remembers proves nothing.
  await Promise.all(
    neighbours.map((each) => runCommand('ip', ['neigh', 'flush', 'to', each, 'dev', device]).catch(() => '')),
  );
  const answered = await Promise.all(neighbours.map((each) => answers(device, each, seconds)));
  return neighbours.filter((_, index) => answered[index]);
}

/** An echo reply, or at least the answer to ARP or neighbour discovery: some gateways do not answer to ping. */
async function answers(device: string, neighbour: string, seconds: number, signal?: AbortSignal): Promise<boolean> {
  const options = signal ? { signal } : {};
  try {
    await runCommand('ping', ['-n', '-q', '-c', '1', '-w', String(seconds), '-I', device, neighbour], options);
    return true;
  } catch (error) {
    if (!(error instanceof CommandError)) throw error;
  }
  const table = await runCommand('ip', ['-j', 'neigh', 'show', 'to', neighbour, 'dev', device], options).catch(
    () => '',
  );
  // In other states the kernel knows the MAC address only from a question of the neighbour's, which may not hear us.
  return parseList<NeighbourJson>(table).some(({ state = [] }) => state.includes('REACHABLE'));
}

const isResolved = ({ lladdr, state = [] }: NeighbourJson): boolean =>
  lladdr !== undefined && !state.includes('FAILED') && !state.includes('INCOMPLETE');

/** The parts of `ip -j neigh show` that are read (iproute2 6.1, 6.15). */
type NeighbourJson = { readonly dst?: string; readonly lladdr?: string; readonly state?: readonly string[] };
