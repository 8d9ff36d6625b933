/** Returns a copy of the object without the given properties. */
export function omit<T extends object, K extends keyof T>(source: T, ...names: readonly K[]): Omit<T, K> {
  const remaining = Object.entries(source).filter(([name]) => !names.some((other) => other === name));
  return Object.fromEntries(remaining) as Omit<T, K>;
}
