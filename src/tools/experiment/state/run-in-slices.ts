import type { BackgroundJobHandle } from '../../../page/shared/background-job.ts';
import { type Experiment, listSettingCombinations, measureRuns } from '../model/experiment.ts';

/** Which of the runs to play: every so many, from one on. So several workers share them without asking each other. */
export interface ExperimentWorkerTask {
  readonly experiment: Experiment;
  readonly first: number;
  readonly every: number;
}

/** What some runs gave: the place of the combination, the number of the run, and the number that was measured, again and again. */
export type PackedMeasurements = Float64Array;

const REPORT_INTERVAL_MS = 200;

/** Plays the runs of a share, all combinations in turn, so that the whole picture is there early. */
export function runExperimentInSlices(
  task: ExperimentWorkerTask,
  sliceMs: number,
  onResults: (results: PackedMeasurements) => void,
): BackgroundJobHandle {
  const { experiment, first, every } = task;
  const combinations = listSettingCombinations(experiment);
  let run = first;
  let combinationIndex = 0;
  let results: number[] = [];
  let lastReportMs = performance.now();
  let timer = 0;
  const slice = (): void => {
    if (!combinations.ok) return;
    const endMs = performance.now() + sliceMs;
    while (run < experiment.runs && performance.now() < endMs) {
      const combination = combinations.value[combinationIndex];
      if (combination === undefined) {
        combinationIndex = 0;
        run += every;
        continue;
      }
      results.push(combinationIndex, run, measureRuns(combination, experiment.measure, run, 1)[0] ?? 0);
      combinationIndex++;
    }
    const isOver = run >= experiment.runs;
    // Before anything is told: who hears it may stop the work.
    if (!isOver) timer = setTimeout(slice) as unknown as number;
    if (isOver || performance.now() - lastReportMs >= REPORT_INTERVAL_MS) {
      onResults(Float64Array.from(results));
      results = [];
      lastReportMs = performance.now();
    }
  };
  timer = setTimeout(slice) as unknown as number;
  return { stop: () => clearTimeout(timer) };
}
