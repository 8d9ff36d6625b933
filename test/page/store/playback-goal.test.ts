import { expect, it } from 'vitest';
import { replayUntil } from '#page/store/scene/scene-actions.ts';
import { app, applyActions, openDefaultRun, seekToMs } from '../page.tsx';

it('drops the goal of playback when an action starts a what-if', () => {
  openDefaultRun();
  seekToMs(900);
  const goal = app().cursor;
  seekToMs(500);
  replayUntil(goal);
  expect(app().playUntil).toEqual(goal);

  applyActions({ do: 'crash', server: 1 });
  expect([app().branchId, app().playUntil]).toEqual([2, null]);
});
