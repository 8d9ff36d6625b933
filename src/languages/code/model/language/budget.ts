import { LIMITS } from './limits.ts';
import { CodeError } from './problems.ts';

let executedSteps = 0;

/** The steps of all events so far. Only the difference between two calls has a meaning, and no run depends on it. */
export function countExecutedSteps(): number {
  return executedSteps;
}

/** Bounds the work of one event. A step is a line that runs, or an item of a list that is built or searched. */
export class Budget {
  steps: number;
  private readonly maxSteps: number;
  private readonly maxItems: number;

  /** Correct code loops over its entries, so the limits grow with their number. */
  constructor(entryCount: number, spentSteps: number) {
    this.steps = spentSteps;
    this.maxSteps = Math.min(LIMITS.maxSteps, LIMITS.steps + LIMITS.stepsPerEntry * entryCount);
    this.maxItems = LIMITS.items + entryCount;
  }

  spend(steps: number): void {
    this.steps += steps;
    if (this.steps > this.maxSteps) throw new CodeError('tooManySteps', { limit: this.maxSteps });
    executedSteps += steps;
  }

  checkSize(itemCount: number): void {
    if (itemCount > this.maxItems) throw new CodeError('tooManyItems', { limit: this.maxItems });
  }
}
