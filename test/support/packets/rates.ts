// Measured rates against limits. A busy machine sends less than it may, so what is too little is measured again; what is too much never is.
import assert from 'node:assert/strict';

/**
 * Measures streams that run at the same time: each is within 15 % of what was asked for. More is a limit that does not hold; less may be
 * a busy machine, and is measured again.
 */
export async function near(
  measure: () => Promise<number | readonly number[]>,
  wanted: number | readonly number[],
  what: string,
): Promise<void> {
  const limits = [wanted].flat();
  await again(what, async () => {
    const rates = [await measure()].flat();
    const text = `${rates.map((rate) => rate.toFixed(2)).join(' and ')} of ${limits.join(' and ')} Mbit/s`;
    assert.equal(rates.length, limits.length);
    assert.ok(
      rates.every((rate, index) => rate <= limits[index]! * 1.15),
      `${what}: ${text}`,
    );
    return { text, enough: rates.every((rate, index) => rate >= limits[index]! * 0.85) };
  });
}

/** Traffic without a limit reaches at least this many Mbit/s. */
export async function atLeast(measure: () => Promise<number>, least: number, what: string): Promise<void> {
  await again(what, async () => {
    const rate = await measure();
    return { text: `${rate.toFixed(2)} Mbit/s, not ${least}`, enough: rate >= least };
  });
}

/** Up to three measurements until one is enough. */
async function again(what: string, attempt: () => Promise<{ text: string; enough: boolean }>): Promise<void> {
  const seen: string[] = [];
  for (let count = 0; count < 3; count++) {
    const { text, enough } = await attempt();
    if (enough) return;
    seen.push(text);
  }
  assert.fail(`${what}: ${seen.join('; ')}`);
}
