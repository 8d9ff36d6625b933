import { LIMITS } from './limits.ts';
import { CodeError } from './problems.ts';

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
  }

  checkSize(itemCount: number): void {
    if (itemCount > this.maxItems) throw new CodeError('tooManyItems', { limit: this.maxItems });
  }
}
