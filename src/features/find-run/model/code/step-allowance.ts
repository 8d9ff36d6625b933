import type { Job } from '#base/job.ts';
import { countExecutedSteps } from '#languages/code/model/language/budget.ts';

/** The interpreter's steps that a program may take in all tests and stored scripts together. */
export const MAX_JUDGING_STEPS = 50_000_000;

/** Bounds work by the steps of the programs that it runs, so that where it ends does not depend on the machine. */
export class StepAllowance {
  spentSteps = 0;

  get isExhausted(): boolean {
    return this.spentSteps > MAX_JUDGING_STEPS;
  }

  /** Returns the result of the work, or null if the allowance is exhausted before the work ends. */
  *run<Result>(work: Job<Result>): Job<Result | null> {
    while (!this.isExhausted) {
      // Other programs may run while the work is suspended, so only the steps within `next` count.
      const stepsBefore = countExecutedSteps();
      const next = work.next();
      this.spentSteps += countExecutedSteps() - stepsBefore;

      if (next.done === true) return next.value;
      yield;
    }
    return null;
  }
}
