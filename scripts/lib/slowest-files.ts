import { relative } from 'node:path';
import { rollups, sum } from 'd3';

const LISTED_FILES = 10;

export interface FileTiming {
  readonly path: string;
  readonly ms: number;
}

/** Prints the test files that took longest. The timings of one file are added up. */
export function printSlowestFiles(timings: readonly FileTiming[]): void {
  const totals = rollups(
    timings,
    (ofFile) => sum(ofFile, ({ ms }) => ms),
    ({ path }) => relative('.', path),
  );
  const slowest = totals.toSorted(([, a], [, b]) => b - a).slice(0, LISTED_FILES);
  const rows = slowest.map(([path, ms]) => `${(ms / 1000).toFixed(0).padStart(6)} s  ${path}`);
  console.log(['Slowest files:', ...rows].join('\n'));
}
