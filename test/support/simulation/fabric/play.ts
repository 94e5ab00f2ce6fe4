// Plays faults in a simulated fabric, and holds it to the law of traffic after each step.
import assert from 'node:assert/strict';
import { breaches, type Fault, titleOf } from '../../health/faults.ts';
import { carriers, Fabric, servicePrefix } from './fabric.ts';

/** Simulated milliseconds in which things settle. The slowest step is the 30 s for which an agent may be away. */
const SETTLE_MS = 50_000;

/** The same for what nobody has to wait for, and for the end of all faults. */
const QUICK_MS = 22_000;
const quickFaults: readonly Fault['what'][] = ['cordon', 'controller away', 'session down'];

export function assertLaw(fabric: Fabric, faults: readonly Fault[]): void {
  const found = [...breaches(faults, carriers, fabric.observe()), ...fabric.cluster.violations];
  assert.ok(found.length === 0, `with ${titleOf(faults) || 'no fault'}: ${found.join('; ')}`);
}

/** Runs a story in a fabric that works. `STORY=1` prints the logs of all programs. */
export async function inFabric(isEncrypted: boolean, story: (fabric: Fabric) => Promise<void>): Promise<void> {
  const fabric = new Fabric(Number(process.env.SEED ?? 1));
  try {
    await fabric.cluster.time.run(async () => {
      await fabric.start(isEncrypted);
      assertLaw(fabric, []);
      await story(fabric);
    });
  } finally {
    if (process.env.STORY) console.log(fabric.cluster.story.join('\n'));
  }
}

/** Lets things settle, and fails if the router has no route to the Service at any moment. */
export async function settleWithRoute(fabric: Fabric, ms = SETTLE_MS): Promise<void> {
  for (let waited = 0; waited < ms; waited += 200) {
    await fabric.cluster.time.sleep(200);
    assert.ok(fabric.nextHops(servicePrefix).length > 0, `the router has no route to the Service after ${waited} ms`);
  }
}

/** Begins the faults one after the other, and then ends them all. */
export function play(
  faults: readonly Fault[],
  isEncrypted = faults.some(({ what }) => what === 'keys missing'),
): Promise<void> {
  return inFabric(isEncrypted, async (fabric) => {
    const cures: (() => void)[] = [];
    for (const fault of faults) {
      cures.push(fabric.inflict(fault));
      await settleWithRoute(fabric, quickFaults.includes(fault.what) ? QUICK_MS : SETTLE_MS);
      assertLaw(fabric, faults.slice(0, cures.length));
    }
    if (faults[0]?.what === 'controller away') {
      cures.shift()?.();
      await settleWithRoute(fabric);
      assertLaw(fabric, faults.slice(1));
    }
    for (const cure of cures) cure();
    await settleWithRoute(fabric, isEncrypted || faults[1]?.what === 'controller away' ? SETTLE_MS : QUICK_MS);
    assertLaw(fabric, []);
    assert.equal(fabric.nextHops(servicePrefix).length, carriers.length, 'all nodes announce the Service again');
  });
}
