import type { Branch } from '../types.ts';

/** The user tells branches apart by their names, so no two have the same. */

/** Returns the name itself, or with a number if one of the other branches has it. */
export function toDistinctName(name: string, others: readonly Branch[]): string {
  const taken = others.map((other) => other.name);
  let distinct = name;
  for (let count = 2; taken.includes(distinct); count++) distinct = `${name} (${count})`;
  return distinct;
}

/** Renames the later of any two branches with the same name. Without such a pair, returns the same array. */
export function withDistinctNames(branches: readonly Branch[]): readonly Branch[] {
  if (new Set(branches.map(({ name }) => name)).size === branches.length) return branches;

  const renamed: Branch[] = [];
  for (const branch of branches) renamed.push({ ...branch, name: toDistinctName(branch.name, renamed) });
  return renamed;
}
