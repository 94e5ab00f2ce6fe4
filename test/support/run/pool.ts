// Runs the jobs of "make test" side by side.
import type { Job } from './schedule.ts';

/** Clusters of real nodes at a time: each runs a control plane, and a kubelet and containerd per node, whose time-outs are not ours. */
const maxRealClusters = 2;

/**
 * Starts jobs in their order. One that has to wait for a cluster of real nodes lets others go first.
 * @param lanes how many may run at a time; asked again whenever one ends
 */
export async function runPool<J extends Pick<Job, 'realNodes'>>(
  jobs: readonly J[],
  lanes: () => number,
  run: (job: J) => Promise<void>,
): Promise<void> {
  const waiting = [...jobs];
  const running = new Map<J, Promise<unknown>>();
  while (waiting.length > 0 || running.size > 0) {
    const realClusters = [...running.keys()].filter(({ realNodes }) => realNodes).length;
    const next = waiting.findIndex(({ realNodes }) => !realNodes || realClusters < maxRealClusters);
    if (next === -1 || running.size >= lanes()) {
      await Promise.race(running.values());
      continue;
    }
    const [job] = waiting.splice(next, 1) as [J];
    running.set(
      job,
      run(job).then(() => running.delete(job)),
    );
  }
}
