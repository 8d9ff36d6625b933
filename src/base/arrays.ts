/** A copy of the array with another value at `index`. Some engines that we support lack Array.prototype.with. */
export function replacedAt<T>(array: readonly T[], index: number, value: T): T[] {
  const copy = array.slice();
  copy[index] = value;
  return copy;
}

/** A copy of the array with one more value. It has exactly the needed size, because there are millions of them. */
export function appended<T>(array: readonly T[], value: T): readonly T[] {
  const copy = new Array<T>(array.length + 1);
  for (let index = 0; index < array.length; index++) copy[index] = array[index] as T;
  copy[array.length] = value;
  return copy;
}

/** The first place from `low` on, below `high`, that is not before what is looked for; `high` if all are. */
export function lowerBound(low: number, high: number, isBefore: (index: number) => boolean): number {
  let [first, end] = [low, high];
  while (first < end) {
    const middle = (first + end) >> 1;
    if (isBefore(middle)) first = middle + 1;
    else end = middle;
  }
  return first;
}
