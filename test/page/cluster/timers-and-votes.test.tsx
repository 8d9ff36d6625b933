import { expect, it } from 'vitest';
import { getElectionTimerRemainingUs } from '#picture/cluster/hosts.ts';
import { defaultScenario } from '#scenario/defaults.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import { Timeline } from '#timeline/timeline.ts';

/** Returns the world after the last step at or before a time. */
function worldAt(atUs: number, actions: Parameters<Timeline['branch']>[1] = []) {
  const timeline = Timeline.of(scenarioToSpec(defaultScenario)).branch(0, actions);
  timeline.extendTo({ atUs });
  return timeline.worldAt(timeline.steps);
}

it('shows the remaining election timeout, and none for a leader', () => {
  const world = worldAt(200_000);
  const left = getElectionTimerRemainingUs(world, 1, 200_000);
  expect(left).toBeGreaterThan(0);
  expect(getElectionTimerRemainingUs(world, 1, 205_000)).toBe(left - 5_000);
  expect(getElectionTimerRemainingUs(world, 0, 200_000)).toBe(0);
});

it('is paused while frozen, and empty while the server is down', () => {
  const frozen = worldAt(100_000, [{ place: { atUs: 50_000 }, action: { do: 'freezeTimer', server: 3, timer: 0 } }]);
  const left = getElectionTimerRemainingUs(frozen, 2, 100_000);
  expect(left).toBeGreaterThan(0);
  expect(getElectionTimerRemainingUs(frozen, 2, 140_000)).toBe(left);
  const down = worldAt(100_000, [{ place: { atUs: 50_000 }, action: { do: 'crash', server: 3 } }]);
  expect(getElectionTimerRemainingUs(down, 2, 100_000)).toBe(0);
});
