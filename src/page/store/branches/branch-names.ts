import type { Branch } from '../types.ts';

/** The user tells branches apart by their names, so no two have the same. */

/** Returns the first of `getName(from)`, `getName(from + 1)` and so on that is not taken. */
function findFreeName(taken: readonly string[], getName: (count: number) => string, from: number): string {
  let count = from;
  while (taken.includes(getName(count))) count++;
  return getName(count);
}

/** Returns a numbered name for a further what-if. `getName` receives the number of branches including that one. */
export function getNextBranchName(branches: readonly Branch[], getName: (count: number) => string): string {
  const taken = branches.map(({ name }) => name);
  return findFreeName(taken, getName, branches.length + 1);
}

/** Returns the name itself, or with a number if one of the other branches has it. */
export function toDistinctName(name: string, others: readonly Branch[]): string {
  const taken = others.map((other) => other.name);
  return taken.includes(name) ? findFreeName(taken, (count) => `${name} (${count})`, 2) : name;
}

/** Renames the later of any two branches with the same name. Without such a pair, returns the same array. */
export function withDistinctNames(branches: readonly Branch[]): readonly Branch[] {
  if (new Set(branches.map(({ name }) => name)).size === branches.length) return branches;

  const renamed: Branch[] = [];
  for (const branch of branches) renamed.push({ ...branch, name: toDistinctName(branch.name, renamed) });
  return renamed;
}
