import { areWorldsAlike } from '#engine/cluster/alike-worlds.ts';
import type { World } from '#engine/cluster/types.ts';
import type { Timeline } from '../timeline.ts';
import { isSameStep } from './edit.ts';

/**
 * Returns the step of `other` that belongs to a moment of `run`. Steps that share one instant are paired in order, so
 * that runs with frozen timers advance together.
 */
export function findMatchingStep(run: Timeline, step: number, atUs: number, other: Timeline): number {
  const last = other.index.stepAt(atUs);
  const hasMoreNow = step < run.steps ? run.index.atUs(step + 1) <= atUs : run.nextAtUs <= atUs;
  if (!hasMoreNow) return last;
  const stepBefore = ({ index }: Timeline): number => (atUs === 0 ? 0 : index.stepAt(atUs - 1));
  return Math.min(last, stepBefore(other) + Math.max(0, step - stepBefore(run)));
}

export interface FirstDifference {
  /** Both runs are the same before this step. */
  readonly step: number;
  readonly atUs: number;
}

/** Finds where two runs first differ, in their steps or in their state. Resumes where it stopped as the runs grow. */
export class DifferenceFinder {
  found: FirstDifference | null = null;
  private readonly runs: readonly [Timeline, Timeline];
  private next: number;

  /** `sharedStep` is a step before which the runs are known to be the same. */
  constructor(a: Timeline, b: Timeline, sharedStep = 0) {
    this.runs = [a, b];
    this.next = Math.min(sharedStep, a.steps, b.steps);
  }

  /** Compares at most `maxSteps` more steps. Returns whether simulated steps remain to be compared. */
  advance(maxSteps: number): boolean {
    if (this.found !== null) return false;

    const [a, b] = this.runs;
    const end = Math.min(a.steps, b.steps);
    const from = this.next;
    const to = Math.min(end, from + maxSteps - 1);
    const facing = listWorlds(b, from, to);
    for (const [index, world] of listWorlds(a, from, to).entries()) {
      const step = from + index;
      if (isSameStep(a, b, step) && areWorldsAlike(world, facing[index] ?? world)) continue;
      this.found = this.describe(step);
      return false;
    }

    this.next = Math.max(from, to + 1);
    if (to < end) return true;
    // One run has gone on, past a time at which the other has nothing to do.
    if (a.steps !== b.steps && getStepTime(a, end + 1) !== getStepTime(b, end + 1)) this.found = this.describe(end + 1);
    return false;
  }

  private describe(step: number): FirstDifference {
    const [a, b] = this.runs;
    return { step, atUs: Math.min(getStepTime(a, step), getStepTime(b, step)) };
  }
}

function getStepTime(timeline: Timeline, step: number): number {
  return step <= timeline.steps ? timeline.index.atUs(step) : timeline.nextAtUs;
}

/** Replays in one pass, which leaves the timeline's cache of displayed worlds alone. */
function listWorlds(timeline: Timeline, from: number, to: number): World[] {
  const worlds = from === 0 ? [timeline.worldAt(0)] : [];
  timeline.visitRuns(from, to, (run) => void worlds.push(run.world()));
  return worlds;
}
