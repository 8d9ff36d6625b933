import { SCENES } from 'virtual:scenes';
import { act, render, screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { expect, it } from 'vitest';
import { formatAddress } from '#engine/cluster/names.ts';
import { buildSendActions } from '#page/commands/client-commands.ts';
import { buildHeadline } from '#page/headline/headline-content.ts';
import { selectAndOpenMenu } from '#page/input/pointing.ts';
import { persistedAnswers } from '#page/scene/answers.ts';
import { advanceScene, isAtSceneEnd } from '#page/scene/presenting.ts';
import LivePicture from '#page/shell/live-picture.tsx';
import { appStore } from '#page/store/store.ts';
import type { PageTextContext } from '#page/store/texts.ts';
import { en } from '#texts/en/index.ts';
import { getTexts } from '#texts/index.ts';
import { fillTemplate } from '#texts/template.ts';
import { sampleCases } from '../../level.ts';
import { ANY, anyOf, consecutive, inOrder, patternOf, startingWith } from '../../text-patterns.ts';
import {
  app,
  applyActions,
  copyPlaceThroughJson,
  goToNextStop,
  openSceneAt,
  playUntilPaused,
  timeline,
} from '../page.tsx';

const headline = () => screen.getByRole('region', { name: en.narration.region });
const right = () => document.querySelector('.answer.right');

async function openAt(id: string, stops: number): Promise<void> {
  await openSceneAt(id);
  goToNextStop(stops);
  render(<LivePicture />);
}

it('introduces a scene at its start, and goes to the first stop', async () => {
  await openAt('figure-3-4', 0);
  expect(headline()).toHaveTextContent(startingWith(consecutive(en.scenePlayback.ahead, /Time is divided into terms/)));
  await userEvent.click(await screen.findByRole('button', { name: en.scenePlayback.start }));
  playUntilPaused();
  expect(app().cursor.atUs).toBeGreaterThan(0);
  expect(await screen.findByRole('button', { name: en.scenePlayback.goOn })).toBeInTheDocument();
});

it('names a dropped message by its kind', async () => {
  await openAt('first-election', 1);
  applyActions({ do: 'drop', message: { from: 1, to: 3, ordinal: 1, copy: 0 } });
  expect(headline()).toHaveTextContent(
    consecutive(
      en.scenePlayback.whatIf,
      patternOf(en.scenePlayback.changes([fillTemplate(en.actions.drop.sentence, { message: ANY })]), {
        any: /.*RequestVote.*S1.*S3/,
      }),
    ),
  );
});

it('counts the changes that it has no room to name', async () => {
  await openAt('first-election', 1);
  for (const to of [2, 3]) applyActions({ do: 'drop', message: { from: 1, to, ordinal: 1, copy: 0 } });
  for (const action of ['crash', 'restart', 'pause'] as const) applyActions({ do: action, server: 3 });
  expect(headline()).toHaveTextContent(en.scenePlayback.moreChanges(2));
});

it('names a sent command in a whole question', async () => {
  await openAt('two-leaders', 1);
  applyActions(...buildSendActions(timeline().worldAt(0), 1, [{ kind: 'set', key: 'x', value: 1 }]));
  expect(headline()).toHaveTextContent(
    consecutive(en.scenePlayback.whatIf, patternOf(en.scenePlayback.changes([ANY]), { any: /.*C1.*x=1.*S1/ })),
  );
});

it.each([
  ['first-election', 2, /only a leader’s message/, 'voting for S1 restarts'],
  ['two-leaders', 5, /^Both/, 'its side has three servers'],
])('%s gives its verdict at the first pause after the answer', async (id, stops, wrong, correct) => {
  await openAt(id, stops);
  await userEvent.click(await screen.findByRole('button', { name: wrong }));
  playUntilPaused();
  expect(headline()).toHaveAttribute('data-verdict', 'wrong');
  expect(right()).toHaveTextContent(correct);
});

it('describes a what-if accurately, offers repairs, and returns to the open question', async () => {
  await openAt('two-leaders', 5);
  const asked = headline().textContent;
  applyActions({ do: 'crash', server: 4 });
  expect(headline()).toHaveTextContent(
    startingWith(
      inOrder(
        consecutive(
          en.scenePlayback.whatIf,
          en.scenePlayback.changes([fillTemplate(en.actions.crash.sentence, { server: 'S4' })]),
        ),
        consecutive(
          patternOf(en.story.faults.Crashed, { who: 'S4' }),
          patternOf(en.leadership.leaders.minority, { server: 'S3', term: 2, answers: 'S5' }),
        ),
      ),
    ),
  );
  await screen.findByRole('button', { name: en.menus.healAll });
  const repairs = within(screen.getByRole('group', { name: en.narration.standstill.help }));
  await userEvent.click(
    repairs.getByRole('button', { name: fillTemplate(en.actions.restart.repair, { server: 'S4' }) }),
  );
  expect(headline()).toHaveTextContent(fillTemplate(en.leadership.leaders.followed, { server: 'S3', term: 2 }));
  await userEvent.click(screen.getByRole('button', { name: en.scenePlayback.toScene }));
  expect(headline().textContent).toBe(asked);
});

it('ends with a summary of the scene and a link to the next one', async () => {
  await openAt('old-term-trap', 13);
  expect(headline()).toHaveTextContent(/can be lost even from a majority/);
  await userEvent.click(
    await screen.findByRole('button', {
      name: startingWith(en.scenePlayback.nextScene('A majority is not enough')),
    }),
  );
  await expect.poll(() => app().source).toMatchObject({ id: 'last-trap' });
});

it('leads from a scene to the variant that continues it, and then to the next scene', async () => {
  await openAt('paxos-and-raft', 6);
  await userEvent.click(screen.getByRole('button', { name: /second half, in Raft$/ }));
  await expect.poll(() => app().source).toMatchObject({ id: 'paxos-and-raft', variant: 'raft' });
  goToNextStop(7);
  expect(
    await screen.findByRole('button', {
      name: startingWith(patternOf(en.scenePlayback.nextScene(ANY), { any: /(?!The same decision).+/ })),
    }),
  ).toBeInTheDocument();
});

it('leads to the next scene of the playlist', async () => {
  await openAt('old-term-trap', 13);
  act(() => appStore.setState({ linkOptions: { list: 'old-term-trap,same-log' } }));
  expect(screen.getByRole('button', { name: en.scenePlayback.nextScene('Same log, same state') })).toBeInTheDocument();
  act(() => appStore.setState({ linkOptions: { list: 'same-log,old-term-trap' } }));
  expect(
    screen.queryByRole('button', {
      name: anyOf(en.scenePlayback.nextScene(ANY), en.playlists.next(ANY), en.playlists.nextScene),
    }),
  ).toBeNull();
  act(() => appStore.setState({ linkOptions: {} }));
});

it('accepts an answer, plays to the deciding event, and shows the result and the reason', async () => {
  await openAt('stale-read', 5);
  expect(document.documentElement).toHaveAttribute('data-asking');
  await userEvent.click(screen.getByRole('button', { name: /^9, because C2 wrote/ }));
  expect(document.documentElement).not.toHaveAttribute('data-asking');
  expect(screen.getByRole('button', { name: /^9, because/, pressed: true })).toBeInTheDocument();
  expect(right()).toBeNull();
  playUntilPaused();
  await userEvent.click(screen.getByRole('button', { name: en.scenePlayback.goOn }));
  playUntilPaused();
  expect(headline()).toHaveTextContent(en.quiz.wrong);
  expect(right()).toHaveTextContent('7, because it is the last value that S1 has applied');
  expect(headline()).toHaveTextContent(/So S1 returns 7/);
  expect(persistedAnswers.get()).toEqual({ 'stale-read': { 4: false } });
});

it('does not persist answers when embedded in an iframe', async () => {
  await openAt('stale-read', 5);
  act(() => appStore.setState(({ linkOptions }) => ({ linkOptions: { ...linkOptions, mode: 'embed' } })));
  await userEvent.click(screen.getByRole('button', { name: /^9, because C2 wrote/ }));
  expect(app().guesses).toEqual({ 4: 0 });
  expect(persistedAnswers.get()).toEqual({});
  act(() => appStore.setState({ linkOptions: {} }));
});

it('gives the focus of “Continue” to the group of answers, so that pressing on does not skip the question', async () => {
  await openAt('first-election', 1);
  await userEvent.click(await screen.findByRole('button', { name: en.scenePlayback.goOn }));
  playUntilPaused();
  await expect.poll(() => document.activeElement).toBe(screen.getByRole('group', { name: en.presentation.answers }));
  expect(document.querySelector('.headline-next')).toBeNull();
  await userEvent.keyboard('{Enter}');
  expect(app().guesses).toEqual({});
  await userEvent.click(screen.getByRole('button', { name: en.scenePlayback.skip }));
  expect(Object.keys(app().guesses)).toEqual(['1']);
});

it('asks a question again at its original stop', async () => {
  await openAt('old-term-trap', 7);
  const { cursor } = app();
  await userEvent.click(screen.getByRole('button', { name: 'Yes, because a majority of the servers has stored it' }));
  expect(document.querySelector('.answer.wrong')).toHaveTextContent('✗Yes, because a majority');
  expect(screen.getByText(patternOf(en.quiz.mistake(ANY)))).toBeInTheDocument();
  await userEvent.click(screen.getByRole('button', { name: en.quiz.again }));
  expect(app().cursor).toEqual(cursor);
  await userEvent.click(screen.getByRole('button', { name: /^No, because S5 could still win/ }));
  expect(headline()).toHaveTextContent(en.quiz.right);
  expect(screen.queryByRole('button', { name: en.quiz.again })).toBeNull();
  expect(persistedAnswers.get()).toEqual({ 'old-term-trap': { 6: true } });
});

it('accepts an index that is chosen in the logs or by its number', async () => {
  await openAt('figure-3-5', 0);
  const commit = screen.getByRole('button', { name: en.quiz.commit });
  expect(commit).toBeDisabled();
  act(() => selectAndOpenMenu({ kind: 'entry', index: 8, term: 3 }, document.body));
  expect(screen.getByRole('button', { name: en.quiz.index(8), pressed: true })).toBeInTheDocument();
  await userEvent.click(screen.getByRole('button', { name: fillTemplate(en.index, { first: 7 }) }));
  await userEvent.click(commit);
  expect(headline()).toHaveTextContent(en.quiz.right);
  expect(right()).toHaveTextContent(fillTemplate(en.index, { first: 7 }));
});

it('persists answers across a reload', async () => {
  await openAt('figure-3-5', 0);
  await userEvent.click(screen.getByRole('button', { name: en.quiz.index(5) }));
  await userEvent.click(screen.getByRole('button', { name: en.quiz.commit }));
  const restored = copyPlaceThroughJson();
  expect(restored.guesses).toEqual({ 0: 5 });
});

it.each(sampleCases(SCENES, 8, 'release'))('shows every text of $id to a reader who only advances', async ({ id }) => {
  const { beats: stops = [] } = await openSceneAt(id);
  const words: PageTextContext = {
    texts: getTexts('en'),
    name: formatAddress,
    localize: (text) => (typeof text === 'string' ? text : text.en),
  };
  const said = (): unknown[] => Object.values(buildHeadline(app(), words, { timeline: timeline(), step: 0 }));
  const seen = said();
  for (let press = 0; press < 60 && !isAtSceneEnd(app()); press++) {
    await advanceScene();
    seen.push(...said());
  }
  const texts = stops.flatMap(({ text, question, because }) =>
    [text, question, because].flatMap((wording) => wording?.en ?? []),
  );
  expect(texts.filter((text) => !seen.includes(text))).toEqual([]);
});
