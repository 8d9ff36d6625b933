import { lowerBound } from '#base/arrays.ts';
import { weakMemoize } from '#base/memoize.ts';
import type { Address } from '#engine/simulation/types.ts';
import type { StepIndex } from '../step-index.ts';
import type { Timeline } from '../timeline.ts';

/**
 * The sorted event times of each host, so that counting the events in a range takes two binary searches. Grows with the
 * run.
 */
export class HostEventTimes {
  private readonly index: StepIndex;
  private readonly times = new Map<Address, number[]>();
  /** The first step that has not been indexed yet. */
  private seen = 1;

  constructor(index: StepIndex) {
    this.index = index;
  }

  grow(): this {
    const { index, times } = this;
    for (; this.seen <= index.steps; this.seen++) {
      const host = index.server(this.seen);
      if (host === null) continue;
      if (times.get(host)?.push(index.atUs(this.seen)) === undefined) times.set(host, [index.atUs(this.seen)]);
    }
    return this;
  }

  /** Counts a host's events between each two of these ascending times. */
  countPerBucket(host: Address, [fromUs = 0, ...edgesUs]: readonly number[]): readonly number[] {
    const own = this.times.get(host) ?? [];
    const counts: number[] = [];
    let before = findFirstIndexFrom(own, fromUs);
    for (const edgeUs of edgesUs) {
      const after = findFirstIndexFrom(own, edgeUs, before);
      counts.push(after - before);
      before = after;
    }
    return counts;
  }
}

/** Returns the index of the first time at or after `atUs`, searching from `low`. */
function findFirstIndexFrom(times: readonly number[], atUs: number, low = 0): number {
  return lowerBound(low, times.length, (index) => (times[index] ?? 0) < atUs);
}

const getCachedTimes = weakMemoize((index: StepIndex) => new HostEventTimes(index));

/** Returns the event times of a run, cached for its lifetime and updated to its current end. */
export function getHostEventTimes({ index }: Timeline): HostEventTimes {
  return getCachedTimes(index).grow();
}
