import { expect, it } from 'vitest';
import { returnToOriginal } from '#page/commands/arrow-keys.ts';
import { openSceneByRef } from '#page/scene/playlist.ts';
import { seekToStop } from '#page/scene/presenting.ts';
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
  appStore.getState().amendRun((now) => ({ ...now, scenario: structuredClone(now.scenario) }));
  expect(getPollId()).toBe(before);
});
