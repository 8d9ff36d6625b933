import { expect, it } from 'vitest';
import { defaultScenario } from '#scenario/defaults.ts';
import { getHostEventTimes } from '#timeline/history/lane-times.ts';
import { runTimeline } from '../../run-timeline.ts';

it('counts a host’s events in each part of an interval, including steps added later', () => {
  const timeline = runTimeline(defaultScenario, { steps: 100 });
  getHostEventTimes(timeline);
  timeline.extendTo({ steps: 700 });
  const { index } = timeline;
  const fromUs = 150_000;
  const spanUs = 700_000;
  const parts = 7;
  for (const host of [1, 2, 5]) {
    const expected = Array.from({ length: parts }, () => 0);
    for (let step = 1; step <= timeline.steps; step++) {
      const part = Math.floor(((index.atUs(step) - fromUs) * parts) / spanUs);
      if (index.server(step) === host && part >= 0 && part < parts) expected[part] = (expected[part] ?? 0) + 1;
    }
    expect(expected.some((count) => count > 0)).toBe(true);
    const edgesUs = Array.from({ length: parts + 1 }, (_, edge) => fromUs + (spanUs * edge) / parts);
    expect(getHostEventTimes(timeline).countPerBucket(host, edgesUs)).toEqual(expected);
  }
});
