import { at } from '#base/assert.ts';
import { bitsToRange, RandomPurpose, randomBits } from '#base/random.ts';

/**
 * A seeded stream of random values for generating swarm tests, independent of the random values inside the generated
 * run.
 */
export class RandomStream {
  private readonly seed: number;
  private readonly stream: number;
  private rolled = 0;

  /** Streams are independent, so a feature with its own stream does not shift the values of the others. */
  constructor(seed: number, stream = 0) {
    this.seed = seed;
    this.stream = stream;
  }

  /** Returns an integer in [low, high], both included. */
  between(low: number, high: number): number {
    return bitsToRange(randomBits(this.seed, RandomPurpose.swarm, this.stream, 0, ++this.rolled), low, high);
  }

  chance(percent: number): boolean {
    return this.between(1, 100) <= percent;
  }

  pick<T>(choices: readonly T[]): T {
    return at(choices, this.between(0, choices.length - 1));
  }

  /** Picks a choice with probability proportional to its weight. */
  weighted<T>(choices: readonly (readonly [weight: number, choice: T])[]): T {
    let remaining = this.between(
      1,
      choices.reduce((sum, [weight]) => sum + weight, 0),
    );
    for (const [weight, choice] of choices) {
      remaining -= weight;
      if (remaining <= 0) return choice;
    }
    throw new Error('the weights add up to less than was drawn');
  }

  /** Picks a key with probability proportional to its weight. */
  weightedKey<N extends string>(weights: { readonly [name in N]: number }): N {
    return this.weighted((Object.entries(weights) as [N, number][]).map(([name, weight]) => [weight, name]));
  }
}
