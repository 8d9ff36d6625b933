import type { BackgroundJobHandle } from '../../../page/shared/background-job.ts';
import { combinationsOf, type Experiment, play } from '../model/experiment.ts';

/** Which of the runs to play: every so many, from one on. So several workers share them without asking each other. */
export interface WorkerShare {
  readonly experiment: Experiment;
  readonly first: number;
  readonly every: number;
}

/** What some runs gave: the place of the combination, the number of the run, and the number that was measured, again and again. */
export type MeasuredRuns = Float64Array;

const TOLD_EVERY_MS = 200;

/** Plays the runs of a share, all combinations in turn, so that the whole picture is there early. */
export function playInSlices(
  share: WorkerShare,
  sliceMs: number,
  tell: (results: MeasuredRuns) => void,
): BackgroundJobHandle {
  const { experiment, first, every } = share;
  const combinations = combinationsOf(experiment);
  let run = first;
  let place = 0;
  let results: number[] = [];
  let toldMs = performance.now();
  let timer = 0;
  const slice = (): void => {
    if (!combinations.ok) return;
    const endMs = performance.now() + sliceMs;
    while (run < experiment.runs && performance.now() < endMs) {
      const combination = combinations.value[place];
      if (combination === undefined) {
        place = 0;
        run += every;
        continue;
      }
      results.push(place, run, play(combination, experiment.measure, run, 1)[0] ?? 0);
      place++;
    }
    const isOver = run >= experiment.runs;
    // Before anything is told: who hears it may stop the work.
    if (!isOver) timer = setTimeout(slice) as unknown as number;
    if (isOver || performance.now() - toldMs >= TOLD_EVERY_MS) {
      tell(Float64Array.from(results));
      results = [];
      toldMs = performance.now();
    }
  };
  timer = setTimeout(slice) as unknown as number;
  return { stop: () => clearTimeout(timer) };
}
