import { describe, expect, it } from 'vitest';
import { scenarioToSpec } from '#scenario/spec.ts';
import { StopFinder } from '#timeline/stop-finder.ts';
import { Timeline } from '#timeline/timeline.ts';
import { runTimeline } from '../run-timeline.ts';

const spec = scenarioToSpec({
  raftlight: 1,
  servers: 3,
  clients: 0,
  network: { latencyMs: 15 },
  timers: { scriptMs: { S1: [150], S2: [400], S3: [500] } },
});
const TRIGGERS = [
  { atUs: 165_000 },
  { when: { type: 'RoleChanged', server: null, fields: { to: 'leader' }, nth: 1 } },
  { afterStep: 1 },
  { when: { type: 'RoleChanged', server: null, fields: { to: 'leader' }, nth: 2 } },
] as const;

describe('stops', () => {
  it('are found as far as the run was simulated, in run order', () => {
    const timeline = Timeline.of(spec);
    const finder = new StopFinder(timeline, TRIGGERS);
    expect(finder.all()).toEqual([]);
    timeline.extendTo({ atUs: 300_000 });
    expect(finder.all().map(({ stopIndex, atUs }) => [stopIndex, atUs])).toEqual([
      [2, 150_000],
      [0, 165_000],
      [1, 180_000],
    ]);
    const leads = finder.all()[2];
    expect(timeline.eventsOf(leads?.step ?? 0).some(({ fact }) => fact.type === 'RoleChanged')).toBe(true);
  });

  it('at a time come before the steps at that time', () => {
    const timeline = runTimeline(spec, { atUs: 300_000 });
    const stop = new StopFinder(timeline, TRIGGERS).all().find(({ stopIndex }) => stopIndex === 0);
    expect(timeline.index.atUs(stop?.step ?? -1)).toBe(150_000);
    expect(timeline.index.atUs((stop?.step ?? -1) + 1)).toBe(165_000);
  });

  it('can be traversed forward and backward', () => {
    const timeline = runTimeline(spec, { atUs: 300_000 });
    const finder = new StopFinder(timeline, TRIGGERS);
    const first = finder.nearest({ step: 0, atUs: 0 }, 1);
    const second = first === null ? null : finder.nearest(first, 1);
    expect([first?.stopIndex, second?.stopIndex]).toEqual([2, 0]);
    expect(second === null ? null : finder.nearest(second, -1)).toEqual(first);
    expect(first === null ? null : finder.at(first)).toBe(2);
  });
});
