/**
 * How a rule is written: as comparisons with names, joined by `allOf` and `anyOf`. The result is an ordinary function of
 * the compared values, and it keeps its parts, so that an explanation can ask which of the comparisons decided.
 */

/** One comparison, or a whole rule: a pure function of the values that it looks at. */
export type Comparison<V> = (values: V) => boolean;

interface Parts {
  readonly [name: string]: Comparison<never>;
}

/** Comparisons are made in the order in which they are written, and only as many as are needed. */
export interface ComposedRule<P extends Parts = Parts> {
  (values: ValuesOf<P>): boolean;
  readonly needs: 'all' | 'any';
  readonly parts: P;
}

/** The combined input values of all parts. */
type ValuesOf<P extends Parts> = [P[keyof P]] extends [Comparison<infer V>] ? V : never;

/** The names of the individual comparisons, at any nesting depth. */
export type ComparisonNamesIn<P extends Parts> = {
  [N in keyof P]: P[N] extends ComposedRule<infer Q> ? ComparisonNamesIn<Q> : N;
}[keyof P];

export function allOf<P extends Parts>(parts: P): ComposedRule<P> {
  const comparisons = Object.values(parts) as Comparison<ValuesOf<P>>[];
  const holds = (values: ValuesOf<P>): boolean => {
    for (const comparison of comparisons) if (!comparison(values)) return false;
    return true;
  };
  return Object.assign(holds, { needs: 'all', parts } as const);
}

export function anyOf<P extends Parts>(parts: P): ComposedRule<P> {
  const comparisons = Object.values(parts) as Comparison<ValuesOf<P>>[];
  const holds = (values: ValuesOf<P>): boolean => {
    for (const comparison of comparisons) if (comparison(values)) return true;
    return false;
  };
  return Object.assign(holds, { needs: 'any', parts } as const);
}

export function isComposed(rule: Comparison<never>): rule is ComposedRule {
  return 'parts' in rule;
}
