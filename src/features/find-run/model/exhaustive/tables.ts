/** Collections backed by typed arrays, which hold millions of numbers without burdening the garbage collector. */

const INITIAL_CAPACITY = 1 << 12;

export class GrowableInt32Array {
  values = new Int32Array(INITIAL_CAPACITY);
  length = 0;

  push(value: number): void {
    if (this.length === this.values.length) this.reserve(1);
    this.values[this.length++] = value;
  }

  /** Ensures capacity for `count` more values. The caller writes them at `length` and updates `length`. */
  reserve(count: number): void {
    if (this.length + count <= this.values.length) return;
    const larger = new Int32Array(Math.max(this.values.length * 2, this.length + count));
    larger.set(this.values);
    this.values = larger;
  }

  at(slot: number): number {
    return this.values[slot] as number;
  }
}

function hashPair(a: number, b: number): number {
  let h = Math.imul(a ^ Math.imul(b, 0x9e3779b1), 0x85ebca6b);
  h ^= h >>> 15;
  return Math.imul(h, 0xc2b2ae35) ^ (h >>> 13);
}

/** A hash map from pairs of non-negative integers to integers. */
export class IntPairMap {
  private keys = new Int32Array(2 * INITIAL_CAPACITY).fill(-1);
  private values = new Int32Array(INITIAL_CAPACITY);
  private size = 0;

  /** Returns the pair's value, or -1 if it is absent. */
  get(a: number, b: number): number {
    const { keys, values } = this;
    const mask = values.length - 1;
    for (let slot = hashPair(a, b) & mask; ; slot = (slot + 1) & mask) {
      const key = keys[2 * slot] as number;
      if (key === a && keys[2 * slot + 1] === b) return values[slot] as number;
      if (key === -1) return -1;
    }
  }

  set(a: number, b: number, value: number): void {
    if (2 * this.size >= this.values.length) this.grow();
    const { keys, values } = this;
    const mask = values.length - 1;
    let slot = hashPair(a, b) & mask;
    while (keys[2 * slot] !== -1) slot = (slot + 1) & mask;
    keys[2 * slot] = a;
    keys[2 * slot + 1] = b;
    values[slot] = value;
    this.size++;
  }

  private grow(): void {
    const { keys, values } = this;
    this.keys = new Int32Array(2 * keys.length).fill(-1);
    this.values = new Int32Array(2 * values.length);
    this.size = 0;
    for (let slot = 0; slot < values.length; slot++) {
      const key = keys[2 * slot] as number;
      if (key !== -1) this.set(key, keys[2 * slot + 1] as number, values[slot] as number);
    }
  }
}

/**
 * The set of visited states, stored as 64-bit fingerprints. Among ten million states, the chance of a collision is
 * about 1 in 400,000; a collision skips a state.
 */
export class StateFingerprintSet {
  private fingerprints = new Int32Array(2 * INITIAL_CAPACITY);
  size = 0;

  /** Adds a fingerprint. Returns false if it was already present. */
  add(high: number, low: number): boolean {
    if (2 * this.size >= this.fingerprints.length >> 1) this.grow();
    return this.put(high, low === 0 ? 1 : low); // Zero marks an empty slot.
  }

  private put(high: number, low: number): boolean {
    const { fingerprints } = this;
    const mask = (fingerprints.length >> 1) - 1;
    let slot = (low ^ Math.imul(high, 0x9e3779b1)) & mask;
    for (;;) {
      const there = fingerprints[2 * slot + 1] as number;
      if (there === 0) break;
      if (there === low && fingerprints[2 * slot] === high) return false;
      slot = (slot + 1) & mask;
    }
    fingerprints[2 * slot] = high;
    fingerprints[2 * slot + 1] = low;
    this.size++;
    return true;
  }

  private grow(): void {
    const { fingerprints } = this;
    this.fingerprints = new Int32Array(2 * fingerprints.length);
    this.size = 0;
    for (let slot = 0; slot < fingerprints.length; slot += 2) {
      const low = fingerprints[slot + 1] as number;
      if (low !== 0) this.put(fingerprints[slot] as number, low);
    }
  }
}
