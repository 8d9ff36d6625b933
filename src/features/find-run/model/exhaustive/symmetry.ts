import { canonicalJson, type Json } from '#base/canonical.ts';
import { GrowableInt32Array, type StateFingerprintSet } from './tables.ts';

/**
 * Symmetry reduction. Servers with the same settings are interchangeable, so the search needs only one of all states
 * that differ by server names. Each part of a state has one hash per permutation of the names. A state's hash is the
 * sum over its parts, and the smallest sum over all permutations identifies it.
 */

/** Maps each server ID to its ID under the permutation. Index 0 is unused. */
export type ServerPermutation = readonly number[];

/** Returns all permutations of `count` servers. The first one is the identity. */
export function listServerPermutations(count: number): readonly ServerPermutation[] {
  let orders: number[][] = [[]];
  for (let id = 1; id <= count; id++) {
    orders = orders.flatMap((order) =>
      Array.from({ length: order.length + 1 }, (_, index) => [
        ...order.slice(0, order.length - index),
        id,
        ...order.slice(order.length - index),
      ]),
    );
  }
  return orders.map((order) => [0, ...order]);
}

/** Data in which server names can be permuted. Lists of names are treated as unordered sets. */
type HashNode =
  | { readonly kind: 'constant'; readonly hash: number }
  | { readonly kind: 'name'; readonly id: number }
  | { readonly kind: 'set' | 'list'; readonly items: readonly HashNode[] }
  | { readonly kind: 'pair'; readonly key: HashNode; readonly value: HashNode };

function mix(hash: number, value: number): number {
  let h = Math.imul(hash ^ value, 0x85ebca6b);
  h ^= h >>> 13;
  h = Math.imul(h, 0xc2b2ae35);
  return h ^ (h >>> 16);
}

function hashText(text: string, salt: number): number {
  let hash = salt;
  for (let index = 0; index < text.length; index++) hash = mix(hash + index, text.charCodeAt(index) + 1);
  return hash;
}

const SERVER_NAME = /^S([1-9])$/;

function toHashNode(value: Json, salt: number): HashNode {
  if (typeof value === 'string') {
    const name = SERVER_NAME.exec(value);
    return name === null ? { kind: 'constant', hash: hashText(value, salt) } : { kind: 'name', id: Number(name[1]) };
  }
  if (value === null || typeof value !== 'object') return { kind: 'constant', hash: hashText(`:${value}`, salt) };
  if (Array.isArray(value)) {
    const items = value.map((item: Json) => toHashNode(item, salt));
    const isSet = items.length > 0 && items.every(({ kind }) => kind === 'name');
    return foldConstant({ kind: isSet ? 'set' : 'list', items }, salt);
  }
  const members = Object.entries(value as { readonly [key: string]: Json | undefined }).flatMap(([key, member]) =>
    member === undefined
      ? []
      : [foldConstant({ kind: 'pair', key: toHashNode(key, salt), value: toHashNode(member, salt) }, salt)],
  );
  return foldConstant({ kind: 'set', items: members }, salt);
}

/** Replaces a node without server names by a constant, since its hash is the same under every permutation. */
function foldConstant(node: HashNode, salt: number): HashNode {
  const parts = 'items' in node ? node.items : node.kind === 'pair' ? [node.key, node.value] : [];
  return parts.every(({ kind }) => kind === 'constant') ? { kind: 'constant', hash: hashNode(node, [], salt) } : node;
}

function hashNode(node: HashNode, renaming: ServerPermutation, salt: number): number {
  switch (node.kind) {
    case 'constant':
      return node.hash;
    case 'name':
      return mix(salt, renaming[node.id] ?? node.id);
    case 'pair':
      return mix(hashNode(node.key, renaming, salt), Math.imul(hashNode(node.value, renaming, salt), 5));
    case 'list':
      return node.items.reduce(
        (hash, item) => mix(Math.imul(hash, 3), hashNode(item, renaming, salt)),
        salt ^ 0x3c6ef372,
      );
    case 'set':
      return mix(
        salt ^ 0x1b873593,
        node.items.reduce((sum, item) => (sum + hashNode(item, renaming, salt)) | 0, 0),
      );
  }
}

/** Returns a 64-bit hash for each permutation, as two 32-bit numbers. */
function hashUnderPermutations(value: Json, renamings: readonly ServerPermutation[]): Int32Array {
  const hashes = new Int32Array(2 * renamings.length);
  for (const [half, salt] of [0x2545f491, 0x9e3779b9].entries()) {
    const node = toHashNode(value, salt);
    renamings.forEach((renaming, index) => {
      hashes[2 * index + half] = hashNode(node, renaming, salt);
    });
  }
  return hashes;
}

/**
 * Assigns the same ID to equal parts of states. A search has millions of states but only a few thousand distinct
 * servers and messages, so a state is stored as a few of these IDs.
 */
export class StatePartInterner<T> {
  readonly parts: T[] = [];
  /** The most frequently needed properties of each part, packed into one number. */
  readonly traits = new GrowableInt32Array();
  /** The hashes of each part under all permutations, two numbers per permutation. */
  readonly hashes = new GrowableInt32Array();
  private readonly numbers = new Map<string, number>();
  private readonly encode: (part: T) => Json;
  private readonly getTrait: (part: T) => number;
  private readonly renamings: readonly ServerPermutation[];

  constructor(encode: (part: T) => Json, getTrait: (part: T) => number, renamings: readonly ServerPermutation[]) {
    this.encode = encode;
    this.getTrait = getTrait;
    this.renamings = renamings;
  }

  intern(part: T): number {
    const data = this.encode(part);
    const text = canonicalJson(data);
    const known = this.numbers.get(text);
    if (known !== undefined) return known;
    const number = this.parts.push(part) - 1;
    this.numbers.set(text, number);
    this.traits.push(this.getTrait(part));
    for (const half of hashUnderPermutations(data, this.renamings)) this.hashes.push(half);
    return number;
  }
}

/**
 * A state's hashes under all permutations, as sums over its parts. They are updated incrementally, so unchanged parts
 * are not visited again.
 */
export class SymmetricStateHash {
  private readonly values: Int32Array;
  private readonly saved: Int32Array;

  constructor(renamings: number) {
    this.values = new Int32Array(2 * renamings);
    this.saved = new Int32Array(2 * renamings);
  }

  clear(): void {
    this.values.fill(0);
  }

  /** Saves the current sums for `restore`. */
  save(): void {
    this.saved.set(this.values);
  }

  restore(): void {
    this.values.set(this.saved);
  }

  add(value: number): void {
    const { values } = this;
    for (let half = 0; half < values.length; half++) values[half] = (values[half] as number) + value;
  }

  /** Replaces one part of the state with another. -1 stands for no part. */
  replacePart(hashes: Int32Array, before: number, after: number): void {
    const { values } = this;
    const width = values.length;
    const removed = before * width;
    const added = after * width;
    if (before >= 0)
      for (let half = 0; half < width; half++)
        values[half] = (values[half] as number) - (hashes[removed + half] as number);
    if (after >= 0)
      for (let half = 0; half < width; half++)
        values[half] = (values[half] as number) + (hashes[added + half] as number);
  }

  /** Adds the state to the set. Returns false if it was already there, up to a permutation of the servers. */
  addTo(seen: StateFingerprintSet): boolean {
    const { values } = this;
    let high = values[0] as number;
    let low = values[1] as number;
    for (let half = 2; half < values.length; half += 2) {
      const other = values[half] as number;
      if (other > high || (other === high && (values[half + 1] as number) >= low)) continue;
      high = other;
      low = values[half + 1] as number;
    }
    return seen.add(high, low);
  }
}
