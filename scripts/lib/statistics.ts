import { quantile } from 'd3';

/** NaN without values. */
export function median(values: readonly number[]): number {
  return quantile(values, 0.5) ?? Number.NaN;
}
