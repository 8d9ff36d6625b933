import { at } from '#base/assert.ts';
import { usToMs } from '#base/time.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import type { Scenario } from '#scenario/types.ts';
import type { Experiment } from './experiment.ts';
import type { MeasurementStatistics } from './results.ts';
import { applyExperimentSetting, DEFAULT_EXPERIMENT_WORKLOAD } from './settings.ts';

/**
 * The dissertation recommends a timeout that also works when everything takes five times as long as planned (section
 * 9.3).
 */
export const MODERATE_SLOWDOWN_FACTOR = 5;
/**
 * The best timeout for a fivefold slowdown can fail completely at sixfold, so the recommendation must work at this
 * factor.
 */
export const SEVERE_SLOWDOWN_FACTOR = 10;
const SLOWDOWNS = [1, MODERATE_SLOWDOWN_FACTOR, SEVERE_SLOWDOWN_FACTOR];

const RUNS = 200;
/** Round numbers within one decade, each at least 20 % larger than the previous one. */
const ROUND_MULTIPLIERS = [1, 1.5, 2, 2.5, 3, 4, 5, 7];

/** Creates the experiment that finds a suitable election timeout for the scenario's network. */
export function createElectionTimeoutExperiment(scenario: Scenario): Experiment {
  const slowest = getMaxRequestDelayMs(scenario);
  const values: number[] = [];
  for (let ten = 0.001; ten < 100_000; ten *= 10) {
    for (const step of ROUND_MULTIPLIERS) {
      const timeout = Math.round(step * ten * 1000) / 1000;
      if (timeout >= 1.5 * slowest && timeout <= 65 * slowest) values.push(timeout);
    }
  }
  const vary = [
    { setting: 'slowdown', values: SLOWDOWNS },
    { setting: 'timeoutMs', values },
  ];
  return { scenario, measure: 'withoutLeader', vary, runs: RUNS };
}

/**
 * Returns the longest time for a vote request to arrive: persisting the candidate's own vote plus the message latency.
 */
function getMaxRequestDelayMs(scenario: Scenario): number {
  const { links, servers, clients, writeLatency } = scenarioToSpec(scenario);
  const hosts = servers + clients;
  const latencies = links.filter((_, index) => {
    const from = Math.floor(index / hosts);
    const to = index % hosts;
    return from < servers && to < servers && from !== to;
  });
  const max = (times: readonly number[]): number => Math.max(0, ...times);
  const writes = writeLatency.map(({ highUs, slow }) => Math.max(highUs, slow?.highUs ?? 0));
  // Real timers have a resolution of 1 ms at best.
  return Math.max(1, (max(latencies.map(({ highUs }) => highUs)) + max(writes)) / 1000);
}

/** A tested election timeout and the leaderless time it causes. */
export interface ElectionTimeoutCost {
  /** The minimum and maximum election timeout, and the heartbeat interval. */
  readonly timeoutMs: number;
  readonly longestMs: number;
  readonly heartbeatMs: number;
  /** The seconds per year without a leader. */
  readonly seconds: number;
  /** The seconds per year without a leader if everything takes five or ten times as long as planned. */
  readonly secondsIfSlower: number;
  readonly secondsIfSlowest: number;
}

/**
 * A cliff is the timeout below which the time without a leader rises sharply. At this slowdown, timeouts up to
 * `tooShortMs` fail, and those from `worksMs` on work.
 */
interface Cliff {
  readonly slowdown: number;
  readonly tooShortMs: number;
  readonly worksMs: number;
}

export interface ElectionTimeoutAdvice {
  /** Null if no timeout keeps a leader even when everything goes as planned. */
  readonly recommended: ElectionTimeoutCost | null;
  readonly tried: readonly ElectionTimeoutCost[];
  /** Sorted by timeout. Of cliffs at the same timeout, only the one with the smallest slowdown is kept. */
  readonly cliffs: readonly Cliff[];
}

/** A cluster with more leaderless seconds per year than this counts as not working. */
export const MAX_ACCEPTABLE_LEADERLESS_SECONDS = 3600;

/** A timeout fails if it causes more than this many times the leaderless time of the best one. */
const CLIFF_FACTOR = 5;

/** Whether a result counts as equal to the best: it is worse by at most 10 % or two standard errors. */
function isAsGood(candidate: MeasurementStatistics, best: MeasurementStatistics): boolean {
  const noise = 2 * Math.sqrt(candidate.error * candidate.error + best.error * best.error);
  return candidate.mean <= CLIFF_FACTOR * best.mean && candidate.mean - best.mean <= Math.max(noise, best.mean / 10);
}

/**
 * Recommends an election timeout. The candidates are the tested timeouts that work at every slowdown, except the
 * shortest of them, which leaves a safety margin. The one that does best at the greatest slowdown wins. Ties go to the
 * shortest, which does best while the network is healthy.
 */
export function recommendElectionTimeout(
  { scenario, vary }: Experiment,
  summaries: readonly MeasurementStatistics[],
): ElectionTimeoutAdvice | null {
  const timeouts = (vary[1]?.values ?? []).map(Number);
  const { length } = timeouts;
  if (length === 0 || summaries.length !== SLOWDOWNS.length * length) return null;

  const curves = SLOWDOWNS.map((_, position) => summaries.slice(position * length, (position + 1) * length));
  const [planned = [], slower = [], slowest = []] = curves;
  const tried = timeouts.map((timeout, index) => ({
    ...deriveTimings(scenario, timeout),
    seconds: at(planned, index).mean,
    secondsIfSlower: at(slower, index).mean,
    secondsIfSlowest: at(slowest, index).mean,
  }));

  const cliffs: Cliff[] = [];
  let first = 0;
  for (const [position, curve] of curves.entries()) {
    const works = findFirstWorkingIndex(curve);
    if (works <= first) continue;
    first = works;
    cliffs.push({
      slowdown: at(SLOWDOWNS, position),
      tooShortMs: at(timeouts, works - 1),
      worksMs: at(timeouts, works),
    });
  }

  const safe = slowest.slice(Math.min(first + 1, length - 1));
  const best = findLowestMean(safe);
  const chosen = safe.find((candidate) => isAsGood(candidate, best)) ?? best;
  const candidates = [at(tried, slowest.indexOf(chosen)), at(tried, planned.indexOf(findLowestMean(planned)))];
  const recommended = candidates.find(({ seconds }) => seconds <= MAX_ACCEPTABLE_LEADERLESS_SECONDS) ?? null;
  return { recommended, tried, cliffs };
}

function findLowestMean(curve: readonly MeasurementStatistics[]): MeasurementStatistics {
  return curve.reduce((a, b) => (b.mean < a.mean ? b : a));
}

/**
 * Returns the index of the shortest timeout that works: from it up to the best one, none is more than `CLIFF_FACTOR`
 * times worse than the best.
 */
function findFirstWorkingIndex(curve: readonly MeasurementStatistics[]): number {
  const best = findLowestMean(curve);
  return curve.slice(0, curve.indexOf(best)).findLastIndex(({ mean }) => mean > CLIFF_FACTOR * best.mean) + 1;
}

/** Returns the scenario's timeout range and heartbeat interval when scaled to this minimum election timeout. */
function deriveTimings(
  scenario: Scenario,
  timeoutMs: number,
): Pick<ElectionTimeoutCost, 'timeoutMs' | 'longestMs' | 'heartbeatMs'> {
  const changed = applyExperimentSetting({ scenario, load: DEFAULT_EXPERIMENT_WORKLOAD }, 'timeoutMs', timeoutMs);
  const { electionTimeout, heartbeatUs } = scenarioToSpec(changed.ok ? changed.value.scenario : scenario);
  return { timeoutMs, longestMs: usToMs(electionTimeout.highUs), heartbeatMs: usToMs(heartbeatUs) };
}
