/**
 * Persistent list: an immutable sequence with O(log32 n) `push`, `get` and `take`, sharing structure between versions.
 *
 * Leaves hold 32 items. The last leaf (`tail`) is a buffer shared between versions: a version sees only its first
 * `length - tailStart` items, so a version that ends where the buffer ends may append in place without any other
 * version noticing; every other version copies first.
 */
const BITS = 5;
const WIDTH = 1 << BITS;
const MASK = WIDTH - 1;

type ListNode = readonly unknown[];

function getLeaf<T>(root: ListNode, shift: number, index: number): readonly T[] {
  let node = root;
  for (let level = shift; level > 0; level -= BITS) node = node[(index >>> level) & MASK] as ListNode;
  return node as readonly T[];
}

function setLeaf(node: ListNode | undefined, shift: number, index: number, leaf: ListNode): ListNode {
  if (shift === 0) return leaf;
  const slot = (index >>> shift) & MASK;
  // Children after the slot belong to a longer version of the list and are dropped.
  const copy = node === undefined ? [] : node.slice(0, slot + 1);
  copy[slot] = setLeaf(copy[slot] as ListNode | undefined, shift - BITS, index, leaf);
  return copy;
}

export class List<T> {
  readonly length: number;
  private readonly shift: number;
  private readonly root: ListNode;
  private readonly tail: T[];

  private constructor(length: number, shift: number, root: ListNode, tail: T[]) {
    this.length = length;
    this.shift = shift;
    this.root = root;
    this.tail = tail;
  }

  static empty<T>(): List<T> {
    return new List<T>(0, BITS, [], []);
  }

  static of<T>(items: readonly T[]): List<T> {
    let list = List.empty<T>();
    for (const item of items) list = list.push(item);
    return list;
  }

  private tailStart(): number {
    return this.length === 0 ? 0 : (this.length - 1) & ~MASK;
  }

  /** Returns the item at the zero-based `index`, or undefined. */
  get(index: number): T | undefined {
    if (index < 0 || index >= this.length) return undefined;
    const start = this.tailStart();
    if (index >= start) return this.tail[index - start];
    return getLeaf<T>(this.root, this.shift, index)[index & MASK];
  }

  push(item: T): List<T> {
    const used = this.length - this.tailStart();
    if (used === WIDTH) return this.pushFull(item);
    if (this.tail.length === used) {
      this.tail.push(item);
      return new List(this.length + 1, this.shift, this.root, this.tail);
    }
    const tail = this.tail.slice(0, used);
    tail.push(item);
    return new List(this.length + 1, this.shift, this.root, tail);
  }

  private pushFull(item: T): List<T> {
    const start = this.tailStart();
    const fits = start >>> (this.shift + BITS) === 0;
    const shift = fits ? this.shift : this.shift + BITS;
    const root = fits ? this.root : [this.root];
    return new List(this.length + 1, shift, setLeaf(root, shift, start, this.tail), [item]);
  }

  /** Returns the first `length` items, or the list itself if it is not longer than that. */
  take(length: number): List<T> {
    if (length >= this.length) return this;
    if (length <= 0) return List.empty<T>();
    const start = (length - 1) & ~MASK;
    if (start === this.tailStart()) return new List(length, this.shift, this.root, this.tail);
    return new List(length, this.shift, this.root, getLeaf<T>(this.root, this.shift, start) as T[]);
  }

  /** Returns the items after the first `count`. Copies the remaining items. */
  drop(count: number): List<T> {
    if (count <= 0) return this;
    let rest = List.empty<T>();
    for (let index = count; index < this.length; index++) rest = rest.push(this.get(index) as T);
    return rest;
  }

  /**
   * Returns the last index >= `first` whose item matches, or -1. `mayMatch` can rule out a whole leaf. It is only
   * called for immutable leaves, so it may cache its results.
   */
  findLastIndex(first: number, matches: (item: T) => boolean, mayMatch: (leaf: readonly T[]) => boolean): number {
    const start = this.tailStart();
    for (let index = this.length - 1; index >= Math.max(0, first); index--) {
      const leaf = index >= start ? this.tail : getLeaf<T>(this.root, this.shift, index);
      if (index < start && (index & MASK) === MASK && !mayMatch(leaf)) index -= MASK;
      else if (matches(leaf[index & MASK] as T)) return index;
    }
    return -1;
  }

  toArray(first = 0): T[] {
    const items: T[] = [];
    for (let index = first; index < this.length; index++) items.push(this.get(index) as T);
    return items;
  }
}
