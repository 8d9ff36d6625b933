export interface Mismatch {
  /** The property names that lead to the differing values. */
  readonly path: readonly string[];
  readonly expected: unknown;
  readonly actual: unknown;
}

/** Compares plain data and maps in depth. Returns the first difference, or null. Shared objects are skipped, for speed. */
export function findMismatch(expected: unknown, actual: unknown): Mismatch | null {
  if (expected === actual) return null;
  if (!isObject(expected) || !isObject(actual)) return { path: [], expected, actual };

  if (Array.isArray(expected) && Array.isArray(actual)) {
    for (let index = 0; index < Math.max(expected.length, actual.length); index++) {
      const mismatch = findMismatch(expected[index], actual[index]);
      if (mismatch !== null) return nest(String(index), mismatch);
    }
    return null;
  }

  if (expected instanceof Map && actual instanceof Map) return findMismatch([...expected], [...actual]);

  for (const key in expected) {
    const mismatch = findMismatch(expected[key], actual[key]);
    if (mismatch !== null) return nest(key, mismatch);
  }
  for (const key in actual) {
    if (!(key in expected)) return { path: [key], expected: undefined, actual: actual[key] };
  }
  return null;
}

function isObject(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null;
}

function nest(key: string, mismatch: Mismatch): Mismatch {
  return { ...mismatch, path: [key, ...mismatch.path] };
}
