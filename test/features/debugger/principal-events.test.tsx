import { expect, it } from 'vitest';
import { getPrincipalEvents } from '#features/debugger/story/principal-events.ts';
import { defaultScenario } from '#scenario/defaults.ts';
import { pickPrincipalEvent } from '#texts/principal.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { runTimeline } from '../../run-timeline.ts';

const run = () => runTimeline(defaultScenario, { steps: 400 });

const facts = (timeline: Timeline, steps: readonly number[]) =>
  getPrincipalEvents(timeline, steps).map((event) => event?.fact.type);

it('returns the same event for a step in any access order', () => {
  const timeline = run();
  const other = run();
  for (const steps of [
    [300, 301, 302, 303],
    [0, 1, 2, 3],
    [150, 158, 159, 160, 161, 162, 190, 320],
    [301, 304],
  ]) {
    const alone = steps.map((step) => pickPrincipalEvent(other.eventsOf(step))?.fact.type);
    expect(facts(timeline, steps)).toEqual(alone);
  }
});

it('returns the same event again, and null for a step that has not been simulated', () => {
  const timeline = run();
  const [first] = getPrincipalEvents(timeline, [12]);
  expect(first).not.toBeNull();
  expect(getPrincipalEvents(timeline, [11, 12])[1]).toBe(first);
  expect(getPrincipalEvents(timeline, [401])).toEqual([null]);
});
