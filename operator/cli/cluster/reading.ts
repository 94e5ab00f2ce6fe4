/** Reads several kinds of a cluster at once, and says how far it is. */
import { doing } from '../report.ts';

/** The results, in the order of the kinds. */
export async function readKinds<Kind, T>(kinds: readonly Kind[], read: (kind: Kind) => Promise<T>): Promise<T[]> {
  let done = 0;
  let hasFailed = false;
  const report = (): void => doing(`reading the cluster: ${done} of ${kinds.length} kinds`);
  report();
  try {
    return await Promise.all(
      kinds.map(async (kind) => {
        const answer = await read(kind);
        done++;
        if (!hasFailed) report();
        return answer;
      }),
    );
  } catch (error) {
    hasFailed = true;
    throw error;
  }
}
