import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { type BackgroundJobHandle, startBackgroundJob } from '../../../page/shared/background-job.ts';
import { combinationsOf, type Experiment } from '../model/experiment.ts';
import type { ExperimentProblem } from '../model/settings.ts';
import type { MeasuredRuns } from './play-in-slices.ts';

/** An experiment of the page, from its first run to its last. */
export interface Playing {
  readonly experiment: Experiment;
  /** What each run gave, by combination; NaN for those to come. */
  readonly numbers: readonly Float64Array[];
  readonly done: number;
  readonly isOver: boolean;
}

interface State {
  readonly now: Playing | null;
  readonly problem: ExperimentProblem | null;
}

const playing = createStore<State>()(() => ({ now: null, problem: null }));

export function usePlaying(): State {
  return useStore(playing);
}

/** The page needs a part of the machine, too. */
const MOST_WORKERS = 8;

let works: readonly BackgroundJobHandle[] = [];

/** Plays an experiment beside the page. One that was under way ends. */
export function beginExperiment(experiment: Experiment): void {
  stopWorkers();
  const combinations = combinationsOf(experiment);
  if (!combinations.ok) {
    playing.setState({ now: null, problem: combinations.error });
    return;
  }
  const numbers = combinations.value.map(() => new Float64Array(experiment.runs).fill(Number.NaN));
  playing.setState({ now: { experiment, numbers, done: 0, isOver: false }, problem: null });
  const every = Math.max(1, Math.min(MOST_WORKERS, navigator.hardwareConcurrency || 1));
  const load = async () => (await import('./play-in-slices.ts')).playInSlices;
  works = Array.from({ length: every }, (_, first) =>
    startBackgroundJob(import('./worker.ts?worker&inline'), load, { experiment, first, every }, take),
  );
}

function take(results: MeasuredRuns): void {
  const { now } = playing.getState();
  if (now === null || now.isOver) return;
  for (let at = 0; at < results.length; at += 3) {
    const [place = 0, run = 0, number = 0] = results.subarray(at, at + 3);
    const own = now.numbers[place];
    if (own !== undefined) own[run] = number;
  }
  const done = now.done + results.length / 3;
  playing.setState({ now: { ...now, done } });
  if (done >= now.numbers.length * now.experiment.runs) endExperiment();
}

/** What was found stays to be seen. */
export function endExperiment(): void {
  stopWorkers();
  playing.setState(({ now }) => ({ now: now && { ...now, isOver: true } }));
}

export function forgetExperiment(): void {
  stopWorkers();
  playing.setState({ now: null, problem: null });
}

function stopWorkers(): void {
  for (const { stop } of works) stop();
}
