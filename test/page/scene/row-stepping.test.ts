import { beforeEach, expect, it } from 'vitest';
import { goToAdjacentRow } from '#page/scene/row-stepping.ts';
import { app, openDefaultRun, seekToMs } from '../page.tsx';

beforeEach(() => {
  openDefaultRun({ actions: [{ at: 600, do: 'submit', client: 'C1', command: 'set x 1', server: 'S1' }] }, 500);
});

/** Returns the moments before and after each of some presses. */
function press(direction: 1 | -1, count: number) {
  const moments = [app().cursor];
  for (let done = 0; done < count; done++) {
    goToAdjacentRow(direction);
    moments.push(app().cursor);
  }
  return moments;
}

it('retraces the moments of → with ←, also beyond the last row and back to a moment between events', () => {
  const forwards = press(1, 8);
  expect(forwards.at(-1)?.step).toBe((forwards.at(-2)?.step ?? 0) + 1);
  expect(press(-1, 8)).toEqual(forwards.toReversed());
});

it('skips the heartbeats with ← from a moment that → has not led to', () => {
  press(1, 8);
  seekToMs(2000);
  goToAdjacentRow(-1);
  expect(app().cursor.atUs).toBeLessThan(700_000);
});
