import { getExampleRun } from '#page/store/current-run.ts';
import type { AppState } from '#page/store/types.ts';

declare module '#page/store/types.ts' {
  interface CodeExercise {
    /** The code with which the exercise was opened, unless the user had worked on it before. */
    readonly untouchedCode?: string | undefined;
  }
}

/** Whether the user has neither begun the exercise nor asked what goes wrong. The page then blames nothing. */
export function isExerciseUntouched(state: Pick<AppState, 'source' | 'scenario'>): boolean {
  const example = getExampleRun(state);
  const code = example?.exercise?.untouchedCode;
  return code !== undefined && code === state.scenario.code && example?.cause === null;
}
