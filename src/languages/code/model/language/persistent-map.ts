import { at } from '#base/assert.ts';

/** Equal keys have the same ID. */
export type KeyId = string | number;

interface Element<Value> {
  readonly id: KeyId;
  readonly key: Value;
  readonly value: Value;
  /** Rises in the order of insertion. */
  readonly order: number;
}

/** A leaf has elements, in the order of insertion, and a branch has children. */
interface TrieNode<Value> {
  readonly elements: readonly Element<Value>[];
  readonly children: readonly TrieNode<Value>[] | null;
}

const HASH_BITS = 32;
const BITS_PER_LEVEL = 4;
const WIDTH = 1 << BITS_PER_LEVEL;
const MAX_LEAF_SIZE = 32;
const EMPTY_LEAF: TrieNode<never> = { elements: [], children: null };

/**
 * The immutable map behind tables and sets, ordered by insertion. It is a hash trie whose versions share their unchanged
 * nodes, since a timeline keeps a version at every checkpoint.
 */
export class PersistentMap<Value> {
  readonly size: number;
  private readonly getKeyId: (key: Value) => KeyId;
  private readonly root: TrieNode<Value>;
  private readonly nextOrder: number;

  static empty<Value>(getKeyId: (key: Value) => KeyId): PersistentMap<Value> {
    return new PersistentMap(getKeyId, EMPTY_LEAF, 0, 0);
  }

  private constructor(getKeyId: (key: Value) => KeyId, root: TrieNode<Value>, size: number, nextOrder: number) {
    this.getKeyId = getKeyId;
    this.root = root;
    this.size = size;
    this.nextOrder = nextOrder;
  }

  get(key: Value): Value | undefined {
    return this.find(this.getKeyId(key))?.value;
  }

  has(key: Value): boolean {
    return this.get(key) !== undefined;
  }

  with(key: Value, value: Value): PersistentMap<Value> {
    const id = this.getKeyId(key);
    const old = this.find(id);
    const element = { id, key, value, order: old?.order ?? this.nextOrder };

    const root = updateLeaf(this.root, id, 0, (elements) =>
      old === undefined ? [...elements, element] : elements.with(elements.indexOf(old), element),
    );
    return new PersistentMap(this.getKeyId, root, old === undefined ? this.size + 1 : this.size, this.nextOrder + 1);
  }

  without(key: Value): PersistentMap<Value> {
    const old = this.find(this.getKeyId(key));
    if (old === undefined) return this;

    const root = updateLeaf(this.root, old.id, 0, (elements) => elements.filter((other) => other !== old));
    return new PersistentMap(this.getKeyId, root, this.size - 1, this.nextOrder);
  }

  elements(): readonly Pick<Element<Value>, 'key' | 'value'>[] {
    if (this.root.children === null) return this.root.elements;
    return collectElements(this.root, []).sort((a, b) => a.order - b.order);
  }

  keys(): Value[] {
    return this.elements().map(({ key }) => key);
  }

  values(): Value[] {
    return this.elements().map(({ value }) => value);
  }

  entries(): [Value, Value][] {
    return this.elements().map(({ key, value }) => [key, value]);
  }

  /** Returns one of the keys without visiting the others, or null if there are none. */
  sampleKey(): Value | null {
    let node = this.root;
    while (node.children !== null) node = node.children.find((child) => child !== EMPTY_LEAF) ?? EMPTY_LEAF;
    return node.elements[0]?.key ?? null;
  }

  private find(id: KeyId): Element<Value> | undefined {
    let node = this.root;
    for (let shift = 0; node.children !== null; shift += BITS_PER_LEVEL)
      node = node.children[getSlot(id, shift)] ?? EMPTY_LEAF;

    for (const element of node.elements) if (element.id === id) return element;
    return undefined;
  }
}

function hashId(id: KeyId): number {
  if (typeof id === 'number' && id === (id | 0)) return id;

  // FNV-1a.
  const text = String(id);
  let hash = 0x811c9dc5;
  for (let index = 0; index < text.length; index++) hash = Math.imul(hash ^ text.charCodeAt(index), 0x01000193);
  return hash;
}

function getSlot(id: KeyId, shift: number): number {
  return (hashId(id) >>> shift) & (WIDTH - 1);
}

function createLeaf<Value>(elements: readonly Element<Value>[]): TrieNode<Value> {
  return elements.length === 0 ? EMPTY_LEAF : { elements, children: null };
}

/** Copies the path to the leaf for `id`. A leaf that overflows is split, and an empty branch is dropped. */
function updateLeaf<Value>(
  node: TrieNode<Value>,
  id: KeyId,
  shift: number,
  update: (elements: readonly Element<Value>[]) => Element<Value>[],
): TrieNode<Value> {
  if (node.children !== null) {
    const slot = getSlot(id, shift);
    const child = updateLeaf(at(node.children, slot), id, shift + BITS_PER_LEVEL, update);
    const children = node.children.with(slot, child);
    return children.every((each) => each === EMPTY_LEAF) ? EMPTY_LEAF : { elements: node.elements, children };
  }

  const elements = update(node.elements);
  if (elements.length <= MAX_LEAF_SIZE || shift >= HASH_BITS) return createLeaf(elements);

  const groups = Array.from({ length: WIDTH }, (): Element<Value>[] => []);
  for (const element of elements) at(groups, getSlot(element.id, shift)).push(element);
  return { elements: [], children: groups.map(createLeaf) };
}

function collectElements<Value>({ elements, children }: TrieNode<Value>, found: Element<Value>[]): Element<Value>[] {
  for (const element of elements) found.push(element);
  for (const child of children ?? []) collectElements(child, found);
  return found;
}
