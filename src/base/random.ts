/**
 * Counter-based random values. Each is computed from the seed, its purpose, its owner and a counter, never from earlier
 * values, so an action on one server or link does not affect the random values of the others.
 */

/** Identifies what a random value is used for. Changing one of these numbers changes every published run. */
export const RandomPurpose = {
  electionTimeout: 1,
  latency: 2,
  loss: 3,
  duplication: 4,
  writeLatency: 5,
  clientTarget: 6,
  duplicateLatency: 7,
  swarm: 8,
  slowWrite: 21,
  slowWriteLatency: 22,
  experiment: 23,
  lesson: 30,
} as const;
export type RandomPurpose = (typeof RandomPurpose)[keyof typeof RandomPurpose];

function mix(hash: number, word: number): number {
  let k = Math.imul(word, 0xcc9e2d51);
  k = (k << 15) | (k >>> 17);
  let h = hash ^ Math.imul(k, 0x1b873593);
  h = (h << 13) | (h >>> 19);
  return (Math.imul(h, 5) + 0xe6546b64) | 0;
}

/**
 * Returns 32 random bits (MurmurHash3 of all parameters). `owner` and `other` are node addresses, `nth` is a counter.
 */
export function randomBits(seed: number, purpose: RandomPurpose, owner: number, other: number, nth: number): number {
  return nthBits(hashPrefix(seed, purpose, owner, other), nth);
}

/** Returns the hash state shared by all random values of one purpose and owner. */
function hashPrefix(seed: number, purpose: RandomPurpose, owner: number, other: number): number {
  return mix(mix(mix(seed | 0, purpose), owner), other);
}

function nthBits(prefix: number, nth: number): number {
  let h = mix(prefix, nth);
  h ^= h >>> 16;
  h = Math.imul(h, 0x85ebca6b);
  h ^= h >>> 13;
  h = Math.imul(h, 0xc2b2ae35);
  return (h ^ (h >>> 16)) >>> 0;
}

/** Produces the same bits as `randomBits` for a fixed seed and purpose, and caches the hash prefix of each owner. */
export class KeyedRandom {
  private readonly seed: number;
  private readonly purpose: RandomPurpose;
  private readonly prefixes: number[][] = [];

  constructor(seed: number, purpose: RandomPurpose) {
    this.seed = seed;
    this.purpose = purpose;
  }

  bits(owner: number, other: number, nth: number): number {
    return nthBits(this.prefixes[owner]?.[other] ?? this.cachePrefix(owner, other), nth);
  }

  private cachePrefix(owner: number, other: number): number {
    const prefix = hashPrefix(this.seed, this.purpose, owner, other);
    this.prefixes[owner] ??= [];
    this.prefixes[owner][other] = prefix;
    return prefix;
  }
}

/** Maps 32 random bits to an integer in [low, high], both included. */
export function bitsToRange(bits: number, low: number, high: number): number {
  return low + Math.floor((bits * (high - low + 1)) / 4294967296);
}

/** Maps 32 random bits to a boolean that is true with the given probability in parts per million. */
export function bitsToChance(bits: number, partsPerMillion: number): boolean {
  return bitsToRange(bits, 0, 999_999) < partsPerMillion;
}
