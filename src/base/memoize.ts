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
