import { weakMemoize } from '#base/memoize.ts';
import { Pacer } from '#story/pace.ts';
import type { Timeline } from '#timeline/timeline.ts';

export const getPacer = weakMemoize((timeline: Timeline) => new Pacer(timeline));
