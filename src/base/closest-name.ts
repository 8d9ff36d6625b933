import { at } from './assert.ts';

/**
 * Returns the name in `names` that was probably meant: one that differs only in case, is within a small edit distance,
 * starts with `name`, or has it as its last word, as `currentTerm` has `term`. Null if none is close.
 */
export function findClosestName(name: string, names: readonly string[]): string | null {
  const lower = name.toLowerCase();
  const same = names.find((other) => other.toLowerCase() === lower);
  if (same !== undefined) return same;
  const close = names.find((other) => isWithinEdits(lower, other.toLowerCase(), name.length > 5 ? 2 : 1));
  if (close !== undefined || name.length <= 2) return close ?? null;

  const longer = names.find((other) => other.toLowerCase().startsWith(lower));
  return longer ?? names.find((other) => /[A-Z][a-z]*$/.exec(other)?.[0].toLowerCase() === lower) ?? null;
}

/** Whether at most `maxEdits` edits turn one string into the other. A much longer string is rejected at once. */
export function isWithinEdits(a: string, b: string, maxEdits: number): boolean {
  return Math.abs(a.length - b.length) <= maxEdits && editDistance(a, b) <= maxEdits;
}

/** Returns the Levenshtein distance between two strings. */
export function editDistance(a: string, b: string): number {
  let row = Array.from({ length: b.length + 1 }, (_, index) => index);
  for (let i = 1; i <= a.length; i++) {
    const next = [i];
    for (let j = 1; j <= b.length; j++) {
      const changed = at(row, j - 1) + (a[i - 1] === b[j - 1] ? 0 : 1);
      next.push(Math.min(changed, at(row, j) + 1, at(next, j - 1) + 1));
    }
    row = next;
  }
  return at(row, b.length);
}
