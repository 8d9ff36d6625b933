/** Returns a copy of the array with `value` at `index`. Some supported JavaScript engines lack Array.prototype.with. */
export function replacedAt<T>(array: readonly T[], index: number, value: T): T[] {
  const copy = array.slice();
  copy[index] = value;
  return copy;
}

/**
 * Returns a copy of the array with `value` appended. Allocates the exact size, because a run creates millions of these
 * arrays.
 */
export function appended<T>(array: readonly T[], value: T): readonly T[] {
  const copy = new Array<T>(array.length + 1);
  for (let index = 0; index < array.length; index++) copy[index] = array[index] as T;
  copy[array.length] = value;
  return copy;
}

/** Binary search: returns the first index in [low, high) for which `isBefore` is false, or `high` if there is none. */
export function lowerBound(low: number, high: number, isBefore: (index: number) => boolean): number {
  let first = low;
  let end = high;
  while (first < end) {
    const middle = (first + end) >> 1;
    if (isBefore(middle)) first = middle + 1;
    else end = middle;
  }
  return first;
}

/** Returns the groups of `Map.groupBy` without their keys, typed as not empty. */
export function groupBy<T>(items: readonly T[], getKey: (item: T) => unknown): (readonly [T, ...T[]])[] {
  return [...Map.groupBy(items, getKey).values()] as [T, ...T[]][];
}
