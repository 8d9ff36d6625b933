/**
 * An immutable map from non-negative integers to values. It is fast if keys are added in roughly ascending order and
 * the lowest are removed first, like a client's request numbers. Values are stored in pages of 32, and versions share
 * unchanged pages.
 */
const BITS = 5;
const WIDTH = 1 << BITS;
const MASK = WIDTH - 1;

type Page<T> = readonly (T | undefined)[];

const EMPTY_PAGE: Page<never> = new Array<undefined>(WIDTH).fill(undefined);

/**
 * Earlier versions of two maps that are known to be equal, so that only pages changed since then have to be compared.
 */
export interface EqualityBaseline<T> {
  readonly one: PagedMap<T>;
  readonly other: PagedMap<T>;
}

export class PagedMap<T> implements Iterable<T> {
  readonly size: number;
  /** The number of the first page. */
  private readonly start: number;
  private readonly pages: readonly Page<T>[];

  private constructor(size: number, start: number, pages: readonly Page<T>[]) {
    this.size = size;
    this.start = start;
    this.pages = pages;
  }

  static empty<T>(): PagedMap<T> {
    return new PagedMap<T>(0, 0, []);
  }

  /** Returns the value for the key `number`, or undefined. */
  get(number: number): T | undefined {
    return this.page(number >>> BITS)[number & MASK];
  }

  with(number: number, value: T): PagedMap<T> {
    const pageNumber = number >>> BITS;
    const size = this.get(number) === undefined ? this.size + 1 : this.size;
    return new PagedMap(
      size,
      this.size === 0 ? pageNumber : Math.min(this.start, pageNumber),
      this.pagesWith(pageNumber, number, value),
    );
  }

  private pagesWith(pageNumber: number, number: number, value: T): readonly Page<T>[] {
    const page = this.page(pageNumber).slice();
    page[number & MASK] = value;
    if (this.size === 0) return [page];
    const pages = this.pages.slice();
    for (let before = this.start; before > pageNumber; before--) pages.unshift(EMPTY_PAGE);
    const start = Math.min(this.start, pageNumber);
    while (pages.length <= pageNumber - start) pages.push(EMPTY_PAGE);
    pages[pageNumber - start] = page;
    return pages;
  }

  without(number: number): PagedMap<T> {
    if (this.get(number) === undefined) return this;
    if (this.size === 1) return PagedMap.empty();
    const page = this.page(number >>> BITS).slice();
    page[number & MASK] = undefined;
    const pages = this.pages.slice();
    pages[(number >>> BITS) - this.start] = page;
    let empty = 0;
    while (isEmpty(pages[empty])) empty++;
    return new PagedMap(this.size - 1, this.start + empty, empty === 0 ? pages : pages.slice(empty));
  }

  /** The value with the lowest key, or undefined if the map is empty. */
  get first(): T | undefined {
    for (const page of this.pages)
      for (let slot = 0; slot < WIDTH; slot++) if (page[slot] !== undefined) return page[slot];
    return undefined;
  }

  /** Returns the map without the keys below `low`. */
  from(low: number): PagedMap<T> {
    if (low >>> BITS < this.start) return this;
    const dropped = Math.min((low >>> BITS) - this.start, this.pages.length);
    const pages = this.pages.slice(dropped);
    const start = this.start + dropped;
    let removed = countValues(this.pages, 0, dropped);
    const first = pages[0];
    if (start === low >>> BITS && first !== undefined) {
      const remaining = first.map((value, slot) => (slot < (low & MASK) ? undefined : value));
      removed += countValues([first], 0, 1) - countValues([remaining], 0, 1);
      pages[0] = remaining;
    }
    if (removed === 0) return this;
    return removed === this.size ? PagedMap.empty() : new PagedMap(this.size - removed, start, pages);
  }

  /** Visits the values in ascending key order. Use this on hot paths: the iterator allocates an object per value. */
  forEach(visit: (value: T) => void): void {
    for (const page of this.pages) {
      for (let slot = 0; slot < WIDTH; slot++) {
        const value = page[slot];
        if (value !== undefined) visit(value);
      }
    }
  }

  /** Iterates over the values in ascending key order. */
  *[Symbol.iterator](): Iterator<T> {
    for (const page of this.pages) for (const value of page) if (value !== undefined) yield value;
  }

  /** Returns whether both maps are equal. Skips pages that have not changed since `baseline`. */
  equals(other: PagedMap<T>, same: (a: T, b: T) => boolean, baseline: EqualityBaseline<T> | null): boolean {
    if (this.size !== other.size) return false;
    for (let pageNumber = this.start; pageNumber < this.start + this.pages.length; pageNumber++) {
      const page = this.page(pageNumber);
      const otherPage = other.page(pageNumber);
      if (page === otherPage) continue;
      if (baseline !== null && page === baseline.one.page(pageNumber) && otherPage === baseline.other.page(pageNumber))
        continue;
      if (!pagesEqual(page, otherPage, same)) return false;
    }
    return true; // The sizes match, and the other map contains every value of this one.
  }

  private page(pageNumber: number): Page<T> {
    return this.pages[pageNumber - this.start] ?? EMPTY_PAGE;
  }
}

function countValues<T>(pages: readonly Page<T>[], from: number, to: number): number {
  let count = 0;
  for (let index = from; index < to; index++) {
    const page = pages[index] ?? EMPTY_PAGE;
    for (let slot = 0; slot < WIDTH; slot++) if (page[slot] !== undefined) count++;
  }
  return count;
}

function isEmpty<T>(page: Page<T> | undefined): boolean {
  if (page === undefined) return false;
  for (let slot = 0; slot < WIDTH; slot++) if (page[slot] !== undefined) return false;
  return true;
}

function pagesEqual<T>(a: Page<T>, b: Page<T>, same: (a: T, b: T) => boolean): boolean {
  for (let slot = 0; slot < WIDTH; slot++) {
    const left = a[slot];
    const right = b[slot];
    if (left === undefined || right === undefined ? left !== right : !same(left, right)) return false;
  }
  return true;
}
