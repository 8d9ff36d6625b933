import type { Experiment, SettingCombination } from './experiment.ts';
import { EXPERIMENT_MEASURES, type ExperimentMeasureName, isDistributionMeasure } from './measures.ts';
import { formatSettingValue } from './settings.ts';

/** Summary statistics of the measurements from many runs. */
export interface MeasurementStatistics {
  readonly runs: number;
  /** The number of runs in which the measured event did not happen in time. They count as Infinity in the quantiles. */
  readonly missing: number;
  /** The mean of the runs that have a result. NaN if there are none. */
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

/** Returns the statistics to show for a measure. Quantiles are omitted where only the mean is meaningful. */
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

/** Returns the nearest-rank quantile of sorted numbers. */
export function quantile(sorted: Float64Array, share: number): number {
  return sorted[Math.max(0, Math.ceil(share * sorted.length) - 1)] ?? 0;
}

/**
 * Formats one CSV row per run (RFC 4180): the setting values, the run number and the measurement, which is empty if the
 * event did not happen in time. All names come from the program, so no cell can start a spreadsheet formula.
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
      // Runs that were not simulated before the user stopped the experiment are NaN.
      if (!Number.isNaN(number)) rows.push(`${settings}${run + 1},${Number.isFinite(number) ? number : ''}`);
    });
  }
  const table = `${rows.join('\r\n')}\r\n`;
  // Locales that use a decimal comma separate cells with semicolons.
  return separator === ',' ? table : table.replaceAll(',', ';').replace(/(?<=\d)\.(?=\d)/g, ',');
}

/** In how many of `runs` runs the leader was deposed, without and with PreVote. */
export interface PreVoteComparison {
  readonly runs: number;
  readonly without: number;
  readonly with: number;
}

/** Compares leader losses without and with PreVote. Null unless the experiment measures both. */
export function comparePreVoteResults(
  { measure, vary }: Experiment,
  combinations: readonly SettingCombination[],
  numbers: readonly Float64Array[],
): PreVoteComparison | null {
  const position = vary.findIndex(({ setting }) => setting === 'preVote');
  if (position < 0 || EXPERIMENT_MEASURES[measure].unit !== 'leaderLost') return null;
  // While the experiment is running, use only as many runs as every combination has.
  const each = Math.min(...numbers.map(({ length }) => length));
  const [off = [], on = []] = [false, true].map((value) =>
    numbers.filter((_, index) => combinations[index]?.values[position] === value),
  );
  if (off.length === 0 || off.length !== on.length) return null;
  const lost = (all: readonly Float64Array[]): number =>
    all.reduce((sum, some) => sum + some.subarray(0, each).filter((number) => number === 1).length, 0);
  return { runs: each * off.length, without: lost(off), with: lost(on) };
}
