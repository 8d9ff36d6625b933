import { expect, it } from 'vitest';
import { returnToOriginal } from '#page/commands/arrow-keys.ts';
import { openLecture, openSceneByRef } from '#page/scene/playlist.ts';
import { advanceScene, seekToStop } from '#page/scene/presenting.ts';
import { appStore } from '#page/store/store.ts';
import { getStops } from '#scenario/types.ts';
import { INITIAL_CLASSROOM_STATE } from '../src/state/class-store.ts';
import { getCurrentPoll } from '../src/state/questions.ts';

const getPollId = () => getCurrentPoll(appStore.getState(), { ...INITIAL_CLASSROOM_STATE, salt: 'salt' })?.name;

it.each(['first-election', 'old-term-trap'])("keeps the ID of %s's poll through a what-if and a reload", async (id) => {
  await openSceneByRef({ id, variant: null });
  seekToStop(getStops(appStore.getState().scenario).findIndex(({ question }) => question !== undefined));
  const before = getPollId();
  expect(before).toBeDefined();

  appStore.getState().applyActions({ do: 'crash', server: 2 });
  returnToOriginal();
  // A reload gives the scenario new objects, for which nothing is cached.
  appStore.getState().reviseRun((_, now) => ({ ...now, scenario: structuredClone(now.scenario) }), 'amend');
  expect(getPollId()).toBe(before);
});

it('gives each item of a repeated scene its own poll, and a skipped question none', async () => {
  const item = { id: 'old-term-trap', variant: null, selection: { from: 7 } };
  const list = [item, item, { ...item, selection: { from: 7, questions: false } }] as const;
  const ids = [];
  for (const index of [0, 1, 0, 2]) {
    await openLecture({ list }, index);
    ids.push(getPollId());
  }
  expect(ids).toEqual([expect.any(String), expect.any(String), ids[0], undefined]);
  expect(ids[1]).not.toBe(ids[0]);

  await advanceScene();
  expect(getPollId()).toBeUndefined();
});
