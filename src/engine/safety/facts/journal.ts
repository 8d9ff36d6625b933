/** An append-only list. Because items are only added, a count is enough to rewind it. */
export class RewindableList<T> {
  private readonly list: T[];

  constructor(list: T[] = []) {
    this.list = list;
  }

  get count(): number {
    return this.list.length;
  }

  get last(): T | undefined {
    return this.list[this.list.length - 1];
  }

  /** The live backing array: items added later also appear in it. */
  get all(): readonly T[] {
    return this.list;
  }

  at(index: number): T | undefined {
    return this.list[index];
  }

  add(fact: T): void {
    this.list.push(fact);
  }

  rewind(count: number): void {
    this.list.length = Math.min(this.list.length, count);
  }

  copy(): RewindableList<T> {
    return new RewindableList(this.list.slice());
  }
}

/** A map with an undo log of previous values, so that it can be rewound to an earlier count of changes. */
export class RewindableMap<K, V> {
  private readonly values: Map<K, V>;
  private readonly changed: K[];
  private readonly before: (V | undefined)[];

  constructor(values: Map<K, V> = new Map(), changed: K[] = [], before: (V | undefined)[] = []) {
    this.values = values;
    this.changed = changed;
    this.before = before;
  }

  get count(): number {
    return this.changed.length;
  }

  at(key: K): V | undefined {
    return this.values.get(key);
  }

  set(key: K, value: V): void {
    this.changed.push(key);
    this.before.push(this.values.get(key));
    this.values.set(key, value);
  }

  rewind(count: number): void {
    while (this.changed.length > count) {
      const key = this.changed.pop() as K;
      const before = this.before.pop();
      if (before === undefined) this.values.delete(key);
      else this.values.set(key, before);
    }
  }

  copy(): RewindableMap<K, V> {
    return new RewindableMap(new Map(this.values), this.changed.slice(), this.before.slice());
  }
}
