import { lowerBound } from '../../base/arrays.ts';
import type { Address } from '../../engine/simulation/types.ts';
import type { StepIndex } from './step-index.ts';
import type { Timeline } from './timeline.ts';

/** When something happened to each host, ascending: so that how much happened in a stretch is two searches. Grows with the run. */
export class HostEventTimes {
  private readonly index: StepIndex;
  private readonly times = new Map<Address, number[]>();
  /** Steps below this one have been taken in. */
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

  /** How many events a host had in each of so many equal parts of a stretch of time. */
  countPerBucket(host: Address, fromUs: number, spanUs: number, buckets: number): readonly number[] {
    const own = this.times.get(host) ?? [];
    const counts: number[] = [];
    let before = findFirstIndexFrom(own, fromUs);
    for (let bucket = 1; bucket <= buckets; bucket++) {
      const after = findFirstIndexFrom(own, fromUs + (spanUs * bucket) / buckets, before);
      counts.push(after - before);
      before = after;
    }
    return counts;
  }
}

/** The place of the first time that is not before `atUs`, from `low` on. */
function findFirstIndexFrom(times: readonly number[], atUs: number, low = 0): number {
  return lowerBound(low, times.length, (index) => (times[index] ?? 0) < atUs);
}

const cache = new WeakMap<StepIndex, HostEventTimes>();

/** The times of a run, kept for as long as it is, up to its end so far. */
export function getHostEventTimes({ index }: Timeline): HostEventTimes {
  const times = cache.get(index) ?? new HostEventTimes(index);
  cache.set(index, times);
  return times.grow();
}
