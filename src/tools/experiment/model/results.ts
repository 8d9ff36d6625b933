import type { Experiment, SettingCombination } from './experiment.ts';
import { EXPERIMENT_MEASURES, type ExperimentMeasureName, isDistributionMeasure } from './measures.ts';
import { formatSettingValue } from './settings.ts';

/** What the numbers of many runs say together. */
export interface MeasurementStatistics {
  readonly runs: number;
  /** In so many of them, what was measured did not happen for very long. They count for the median and the other shares. */
  readonly missing: number;
  /** Of the others. NaN if there are none. */
  readonly mean: number;
  /** The standard error of the mean. */
  readonly error: number;
  readonly median: number;
  readonly p90: number;
  readonly p99: number;
  readonly most: number;
}

export function computeMeasurementStatistics(numbers: Float64Array): MeasurementStatistics {
  const sorted = numbers.slice().sort();
  const found = sorted.filter((number) => number < Infinity);
  const count = Math.max(1, found.length);
  const mean = total(found) / found.length;
  const squares = total(found.map((number) => (number - mean) * (number - mean)));
  return {
    runs: numbers.length,
    missing: numbers.length - found.length,
    mean,
    error: Math.sqrt(squares / Math.max(1, count - 1) / count),
    median: quantile(sorted, 0.5),
    p90: quantile(sorted, 0.9),
    p99: quantile(sorted, 0.99),
    most: sorted[sorted.length - 1] ?? 0,
  };
}

/** What a table says of such numbers. A share has no median that says anything. */
export function getStatisticsColumns(
  measure: ExperimentMeasureName,
): readonly Exclude<keyof MeasurementStatistics, 'runs'>[] {
  return isDistributionMeasure(measure)
    ? ['mean', 'error', 'median', 'p90', 'p99', 'most', 'missing']
    : ['mean', 'error', 'missing'];
}

function total(numbers: Float64Array): number {
  let sum = 0;
  for (const number of numbers) sum += number;
  return sum;
}

/** The smallest number that is reached by this share of the sorted ones. */
export function quantile(sorted: Float64Array, share: number): number {
  return sorted[Math.max(0, Math.ceil(share * sorted.length) - 1)] ?? 0;
}

/**
 * A row for each run (RFC 4180): the values of the settings, the number of the run, and what it gave. The last cell is empty if
 * what is measured did not happen for very long. Names come from the program, so no cell begins like a formula.
 */
export function formatResultsAsCsv(
  { measure, vary }: Experiment,
  combinations: readonly SettingCombination[],
  numbers: readonly Float64Array[],
  separator: ',' | ';' = ',',
): string {
  const rows = [[...vary.map(({ setting }) => setting), 'run', measure].join(',')];
  for (const [index, { values }] of combinations.entries()) {
    const settings = values.map((value) => `${formatSettingValue(value)},`).join('');
    numbers[index]?.forEach((number, run) => {
      // Runs that were not played when somebody stopped have no number.
      if (!Number.isNaN(number)) rows.push(`${settings}${run + 1},${Number.isFinite(number) ? number : ''}`);
    });
  }
  const table = `${rows.join('\r\n')}\r\n`;
  // Semicolons stand between the cells where the comma is the decimal sign.
  return separator === ',' ? table : table.replaceAll(',', ';').replace(/(?<=\d)\.(?=\d)/g, ',');
}

/** In how many runs the leader lost its leadership without PreVote, and in how many of as many runs with it. */
export interface PreVoteComparison {
  readonly runs: number;
  readonly without: number;
  readonly with: number;
}

/** Null unless the experiment counts lost leaders with PreVote off and on. */
export function comparePreVoteResults(
  { measure, vary }: Experiment,
  combinations: readonly SettingCombination[],
  numbers: readonly Float64Array[],
): PreVoteComparison | null {
  const nth = vary.findIndex(({ setting }) => setting === 'preVote');
  if (nth < 0 || EXPERIMENT_MEASURES[measure].unit !== 'leaderLost') return null;
  // While runs are being played, each combination counts with as many as all have.
  const each = Math.min(...numbers.map(({ length }) => length));
  const [off = [], on = []] = [false, true].map((value) =>
    numbers.filter((_, index) => combinations[index]?.values[nth] === value),
  );
  if (off.length === 0 || off.length !== on.length) return null;
  const lost = (all: readonly Float64Array[]): number =>
    all.reduce((sum, some) => sum + some.subarray(0, each).filter((number) => number === 1).length, 0);
  return { runs: each * off.length, without: lost(off), with: lost(on) };
}
