import { render } from '@testing-library/react';
import { expect, it } from 'vitest';
import { openSceneByRef } from '#page/scene/playlist.ts';
import { seekToStop } from '#page/scene/presenting.ts';
import { getRunStops } from '#page/store/scene/scene-stops.ts';
import { appStore } from '#page/store/store.ts';
import { en } from '#texts/en/index.ts';
import { INITIAL_CLASSROOM_STATE } from '../src/state/class-store.ts';
import { getCurrentPoll } from '../src/state/questions.ts';
import { PollResults } from '../src/view/poll-results.tsx';

it.each([
  ['first-election', 'letters', 'A'],
  ['repairing-logs', 'numbers', '1'],
])('a poll in %s has %s, like the page', async (id, kind, firstLabel) => {
  await openSceneByRef({ id, variant: null });
  seekToStop(getRunStops(appStore.getState()).findIndex(({ choices }) => choices !== undefined));
  const poll = getCurrentPoll(appStore.getState(), { ...INITIAL_CLASSROOM_STATE, salt: 'salt' });
  render(poll && <PollResults poll={poll} hasBars={false} hasFields={false} right={null} />);

  expect(poll?.view.kind).toBe(kind);
  expect(document.querySelector('.answer b')).toHaveTextContent(firstLabel);
});

it('counts the students who choose no server in a row of their own', async () => {
  await openSceneByRef({ id: 'who-could-win', variant: null });
  seekToStop(getRunStops(appStore.getState()).findIndex(({ tap }) => tap !== undefined));
  const poll = getCurrentPoll(appStore.getState(), { ...INITIAL_CLASSROOM_STATE, salt: 'salt' });
  const tallies = [{ heard: { 0: 3, 1: 2 }, typed: {} }];
  render(poll && <PollResults poll={{ ...poll, tallies }} hasBars hasFields={false} right={0} />);

  const rows = [...document.querySelectorAll('.answer')];
  expect(rows[0]).toHaveTextContent(/ 2$/);
  expect(rows.at(-1)).toHaveTextContent(new RegExp(`^✓${en.quiz.noServer}.* 3$`));
});
