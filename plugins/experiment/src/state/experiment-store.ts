import { useStore } from 'zustand';
import { clamp } from '#base/clamp.ts';
import { createPageStore } from '#page/api/state.ts';
import { type BackgroundJobHandle, startBackgroundJob } from '#scheduler/background-job.ts';
import { pageState } from '#scheduler/page-lifetime.ts';
import { type Experiment, listSettingCombinations } from '../model/experiment.ts';
import type { ExperimentError } from '../model/settings.ts';
import type { PackedMeasurements } from './experiment-job.ts';

/** The progress and results of the experiment that runs in the page. */
export interface ExperimentProgress {
  readonly experiment: Experiment;
  /** The measurement of each run, by combination. NaN for runs that are still pending. */
  readonly numbers: readonly Float64Array[];
  readonly done: number;
  /** Only a `complete` experiment has made all its runs. */
  readonly state: 'running' | 'stopped' | 'complete';
}

interface State {
  readonly now: ExperimentProgress | null;
  readonly problem: ExperimentError | null;
}

export const experimentStore = createPageStore<State>(() => ({ now: null, problem: null }));

export function useExperimentState(): State {
  return useStore(experimentStore);
}

/** Caps the number of workers, to leave CPU time for the page. */
const MAX_WORKERS = 8;

const background = pageState<{ workers: readonly BackgroundJobHandle[] }>(() => ({ workers: [] }));

/** Starts an experiment in background workers, stopping any previous one. */
export function startExperiment(experiment: Experiment): void {
  stopWorkers();
  const combinations = listSettingCombinations(experiment);
  if (!combinations.ok) {
    experimentStore.setState({ now: null, problem: combinations.error });
    return;
  }
  const numbers = combinations.value.map(() => new Float64Array(experiment.runs).fill(Number.NaN));
  experimentStore.setState({ now: { experiment, numbers, done: 0, state: 'running' }, problem: null });
  const every = clamp(navigator.hardwareConcurrency || 1, 1, MAX_WORKERS);
  const load = async () => (await import('./experiment-job.ts')).experimentJob;
  background().workers = Array.from({ length: every }, (_, first) =>
    startBackgroundJob('experiment', load, { experiment, first, every }, storeResults),
  );
}

export function storeResults(results: PackedMeasurements): void {
  const { now } = experimentStore.getState();
  if (now?.state !== 'running') return;

  let { done } = now;
  for (let at = 0; at < results.length; at += 3) {
    const [combinationIndex = 0, run = 0, number = 0] = results.subarray(at, at + 3);
    const own = now.numbers[combinationIndex];
    // If a worker fails, its job starts again and repeats its runs.
    if (own === undefined || !Number.isNaN(own[run])) continue;
    own[run] = number;
    done++;
  }

  const isComplete = done >= now.numbers.length * now.experiment.runs;
  if (isComplete) stopWorkers();
  experimentStore.setState({ now: { ...now, done, state: isComplete ? 'complete' : 'running' } });
}

/** Stops the experiment and keeps its results so far. */
export function stopExperiment(): void {
  stopWorkers();
  experimentStore.setState(({ now }) => ({ now: now?.state === 'running' ? { ...now, state: 'stopped' } : now }));
}

export function clearExperiment(): void {
  stopWorkers();
  experimentStore.setState({ now: null, problem: null });
}

function stopWorkers(): void {
  for (const { stop } of background().workers) stop();
}
