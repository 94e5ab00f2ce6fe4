// Seeded choices.
import { randomFrom } from '../../support/fuzz/random.ts';

export class Dice {
  readonly #random: () => number;

  constructor(seed: number) {
    this.#random = randomFrom(seed);
  }

  below(count: number): number {
    return Math.floor(this.#random() * count);
  }

  chance(chance: number): boolean {
    return this.#random() < chance;
  }

  maybe<T>(chance: number, value: T): T | undefined {
    return this.chance(chance) ? value : undefined;
  }

  pick<const T>(items: readonly T[]): T {
    return items[this.below(items.length)]!;
  }

  /** Each item with this chance. */
  some<T>(chance: number, items: readonly T[]): readonly T[] {
    return items.filter(() => this.chance(chance));
  }

  shuffled<T>(items: readonly T[]): readonly T[] {
    return items
      .map((item) => [this.#random(), item] as const)
      .sort(([a], [b]) => a - b)
      .map(([, item]) => item);
  }

  weighted<T>(choices: readonly (readonly [weight: number, item: T])[]): T {
    return this.pick(choices.flatMap(([weight, item]) => Array.from({ length: weight }, () => item)));
  }
}
