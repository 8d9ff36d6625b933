import { lowerBound } from '#base/arrays.ts';
import { at } from '#base/assert.ts';

interface Task {
  readonly atUs: number;
  readonly perform: () => void;
}

/** The adversary's planned tasks, by virtual time. Tasks with the same time keep their order. */
export class Agenda {
  private readonly tasks: Task[] = [];

  get nextAtUs(): number {
    return this.tasks[0]?.atUs ?? Infinity;
  }

  add(atUs: number, perform: () => void): void {
    const index = lowerBound(0, this.tasks.length, (other) => at(this.tasks, other).atUs <= atUs);
    this.tasks.splice(index, 0, { atUs, perform });
  }

  performNext(): void {
    this.tasks.shift()?.perform();
  }
}
