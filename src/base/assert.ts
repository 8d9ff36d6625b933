/**
 * Throws if the condition is false. Also active in production, because a run must stop as soon as its state is invalid.
 */
export function assert(condition: boolean, message: string): asserts condition {
  if (!condition) throw new Error(`assertion failed: ${message}`);
}

/** Exhaustiveness check for the default case of a switch: the compiler reports every switch that misses a case. */
export function assertNever(value: never): never {
  throw new Error(`unexpected value: ${JSON.stringify(value)}`);
}

/** Returns the element at `index`. Throws if there is none. */
export function at<T>(array: readonly T[], index: number): T {
  const value = array[index];
  if (value === undefined) throw new Error(`index ${index} is outside of 0..${array.length - 1}`);
  return value;
}
