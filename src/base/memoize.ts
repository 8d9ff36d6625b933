/**
 * Memoizes a function by the identity of its argument. Results are held in a WeakMap and are garbage-collected with the
 * argument.
 */
export function weakMemoize<K extends object, V extends object>(compute: (key: K) => V): (key: K) => V {
  const results = new WeakMap<K, V>();
  return (key) => {
    const cached = results.get(key);
    if (cached !== undefined) return cached;
    const result = compute(key);
    results.set(key, result);
    return result;
  };
}

/** Memoizes a function by the identity of its argument, for the `capacity` arguments that were used last. */
export function memoizeRecent<K, V>(capacity: number, compute: (key: K) => V): (key: K) => V {
  const results = new Map<K, V>();
  return (key) => {
    const result = results.get(key) ?? compute(key);
    results.delete(key);
    results.set(key, result);

    const [oldest = key] = results.keys();
    if (results.size > capacity) results.delete(oldest);
    return result;
  };
}

/** Creates a cache with one value for each key, which is valid for as long as its dependencies are the same. */
export function createWeakCache<K extends object, V>(): (
  key: K,
  dependencies: readonly unknown[],
  compute: () => V,
) => V {
  const entries = new WeakMap<K, { readonly dependencies: readonly unknown[]; readonly value: V }>();
  return (key, dependencies, compute) => {
    const cached = entries.get(key);
    if (cached?.dependencies.every((dependency, index) => dependency === dependencies[index])) return cached.value;
    const value = compute();
    entries.set(key, { dependencies, value });
    return value;
  };
}
