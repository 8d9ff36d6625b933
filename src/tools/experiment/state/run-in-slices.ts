import type { BackgroundJobHandle } from '../../../page/shared/background-job.ts';
import { type Experiment, listSettingCombinations, measureRuns } from '../model/experiment.ts';

/**
 * A worker's part of an experiment: runs `first`, `first + every` and so on. This lets workers split the runs without
 * coordination.
 */
export interface ExperimentWorkerTask {
  readonly experiment: Experiment;
  readonly first: number;
  readonly every: number;
}

/** Results as flat triples of combination index, run number and measurement. */
export type PackedMeasurements = Float64Array;

const REPORT_INTERVAL_MS = 200;

/** Simulates a task's runs in time slices, cycling through all combinations so that the whole plot appears early. */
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
    // Schedule the next slice before reporting, because the callback may stop the work.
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
