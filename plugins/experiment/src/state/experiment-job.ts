import type { Job } from '#base/job.ts';
import type { UpdateBuilder } from '#scheduler/background-job.ts';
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

/**
 * The background job that simulates a task's runs, cycling through all combinations so that the whole plot appears
 * early. Each update holds the measurements since the previous one.
 */
export function* experimentJob({
  experiment,
  first,
  every,
}: ExperimentWorkerTask): Job<UpdateBuilder<PackedMeasurements>, UpdateBuilder<PackedMeasurements>> {
  const combinations = listSettingCombinations(experiment);
  const unsent: number[] = [];
  const takeUnsent = (): PackedMeasurements => Float64Array.from(unsent.splice(0));
  if (!combinations.ok) return takeUnsent;
  for (let run = first; run < experiment.runs; run += every) {
    for (const [index, combination] of combinations.value.entries()) {
      unsent.push(index, run, measureRuns(combination, experiment.measure, run, 1)[0] ?? 0);
      yield takeUnsent;
    }
  }
  return takeUnsent;
}
