// Runs a reconciler in the namespace of the test until it has applied some objects.
import { KernelReconciler } from '../../../../../operator/agent/kernel/reconciler.ts';
import type { KernelObject } from '../../../../../src/kernel/objects.ts';
import { silentLog } from '../../../../../src/log.ts';

/**
 * Resolves with the problem, if there is one.
 * @param isComplete whether it also removes the agent's other objects: never in the namespace of this machine
 */
export async function applyOnce(objects: readonly KernelObject[], isComplete = false): Promise<string | undefined> {
  const reconciler = new KernelReconciler({ onFacts: () => {}, log: silentLog });
  reconciler.want({ owners: new Map([['test', objects]]), isComplete });
  const [problem] = await reconciler.settled(['test']);
  await reconciler.stop();
  return problem;
}
