import { LIBRARY, MYTHS } from 'virtual:library';
import { act, cleanup, fireEvent, screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { expect, it } from 'vitest';
import { labels } from '#features/learn/texts/en/labels.ts';
import { persistedAnswers, saveAnswerResult } from '#page/scene/answers.ts';
import { buildPlaylistSchedule } from '#page/scene/playlist-schedule.ts';
import { NAMED_PLAYLISTS } from '#scenario/library/playlist.ts';
import { whenIdle } from '#scheduler/busy.ts';
import { app, getFirstPaletteResult, renderDialog, renderRoute } from '../../page/page.tsx';
import { en } from './texts.ts';

const { learn: words, palette } = en;

async function paste(field: HTMLElement, text: string): Promise<void> {
  await userEvent.clear(field);
  await userEvent.paste(text);
  await act(whenIdle);
}

const searchFor = (query: string) => paste(screen.getByRole('searchbox'), query);
const titles = () =>
  [...document.querySelectorAll('.learn-scenes .scene-title')].map((card) => card.lastChild?.textContent);

it('opens the first result for a Chinese question on the English page, with Enter before the index has loaded', async () => {
  await renderRoute('learn', 'scenes');
  await userEvent.click(screen.getByRole('searchbox'));
  // Nothing is awaited between the two, so even an index that an earlier test has built arrives later.
  fireEvent.change(screen.getByRole('searchbox'), { target: { value: '机器数量为什么是奇数' } });
  fireEvent.keyDown(screen.getByRole('searchbox'), { key: 'Enter' });
  await act(whenIdle);
  await expect.poll(() => app().source).toMatchObject({ id: 'how-many-may-die' });
});

it.each([
  ['lab', 'Broken rules'],
  ['leader-changes', 'Repairing logs'],
])('opens the released address %s at the subject “%s”', async (part, title) => {
  await renderRoute('learn', part);
  expect(screen.getByRole('link', { name: title })).toHaveAttribute('aria-current', 'true');
});

it('opens the cause of a lab’s error message from the palette', async () => {
  await renderDialog({ kind: 'palette' }, palette.title);
  await paste(screen.getByRole('combobox'), 'config.go:326: expected one leader, got none');
  await userEvent.keyboard('{Enter}');
  expect(app().route).toEqual({ place: 'experiment', part: 'bug-keepVoteInNewTerm' });
});

it.each(['8', '11', '4.7'])('names Figure %s on the card that a search for it finds', async (number) => {
  await renderRoute('learn', 'scenes');
  await searchFor(`figure ${number}`);
  expect(document.querySelector('.learn-scenes .place-tile')).toHaveTextContent(words.figure(number));
});

it('shows the variants of a search result', async () => {
  await renderRoute('learn', 'scenes');
  await searchFor('votedFor disk');
  const variant = LIBRARY.find(({ id }) => id === 'one-vote-per-term')?.variants.find(({ id }) => id === 'off');
  expect(screen.getByText(variant?.title ?? '')).toBeVisible();
});

it.each([
  ['two leaders', 'forgetVoteOnRestart'],
  ['lost write', 'alwaysTruncate'],
  ['never catches up', 'sendNoSnapshots'],
] as const)('finds a broken rule by its symptom: %s', async (symptom, rule) => {
  await renderRoute('learn', 'scenes');
  await searchFor(symptom);
  expect(screen.getByText(en.brokenRules[rule]).closest('a')).toHaveAttribute('href', `#/experiment/bug-${rule}`);
});

const getFirstResult = () => document.querySelector('.learn-causes a, .learn-scenes .scene-title');

it.each([
  ['a committed entry disappears after restarts', 'forgetTailOnRestart'],
  ['leaderless', 'sameTimeoutAgain'],
  ['two leaders in the same term after a restart', 'forgetVoteOnRestart'],
  ['rollback', 'alwaysTruncate'],
  ['with short election timeouts, I get two leaders', 'forgetVoteOnStepDown'],
  ['6.824', 'alwaysTruncate'],
  ['config.go:326: expected one leader, got none', 'keepVoteInNewTerm'],
  ['apply error: server 2 apply out of order, expected index 10, got 19', 'installOldSnapshot'],
  ['Test (2C): more persistence ... apply error: commit index=4 server=1 17 != server=0 14', 'forgetTailOnRestart'],
  ['Test (3A): initial election ... ... Passed -- 3.1 Test (3B): RPC byte count ...', 'rewindOnSuccess'],
])('begins with a cause for “%s”', async (query, rule) => {
  await renderRoute('learn', 'scenes');
  await searchFor(query);
  expect(getFirstResult()).toHaveAttribute('href', `#/experiment/bug-${rule}`);
});

it.each([
  ['Test (3C): Figure 8 (unreliable) ... one(4711) failed to reach agreement', 'slowBackup', 'repairing-logs'],
  ['test_test.go:1150: Log size too large', 'noSnapshots', 'growing-log/off'],
  ['got index 3 but expected 2', 'noOp', 'lagging-commit/no-op'],
] as const)('offers a choice that Raft allows, with its scene, for “%s”', async (output, choice, scene) => {
  await renderRoute('learn', 'bugs');
  await searchFor(output);
  expect(getFirstResult()).toHaveTextContent(en.symptoms.designChoices[choice].title);
  expect(getFirstResult()).toHaveAttribute('href', `#/scene/${scene}`);
  expect(screen.queryByText(en.symptoms.weakMatch)).toBeNull();
});

it('calls a match weak if it has only some words of an unknown message', async () => {
  await renderRoute('learn', 'bugs');
  await searchFor('labgob warning: decoding the log into a non-default variable FAIL 6.5840/raft');
  expect(screen.getByText(en.symptoms.weakMatch)).toBeVisible();
});

it.each(['learner', 'duplicate', 'Figure 8'])('begins with a scene for the topic “%s”', async (query) => {
  await renderRoute('learn', 'scenes');
  await searchFor(query);
  expect(getFirstResult()).toHaveClass('scene-title');
});

it('leads from the course to the causes of a symptom, those of basic Raft first', async () => {
  const { title, kinds, features } = en.symptoms;
  await renderRoute('learn', '');
  await userEvent.click(screen.getByRole('link', { name: title }));
  await userEvent.click(screen.getByText(kinds['two-leaders'].title));

  const headings = screen.getAllByRole('heading', { level: 2 }).map(({ textContent }) => textContent);
  expect(headings.slice(0, 2)).toEqual([features.basic.title, features.membership.title]);
  expect(getFirstResult()?.parentElement).toHaveTextContent(`${en.causes.voteTwice.check} (One vote per term, §5.2)`);
});

it('opens a broken rule with Enter if no scene matches', async () => {
  await renderRoute('learn', 'scenes');
  await searchFor('sendNoSnapshots');
  await userEvent.keyboard('{Enter}');
  expect(app().route).toEqual({ place: 'experiment', part: 'bug-sendNoSnapshots' });
});

it('opens the first search result with Enter', async () => {
  await renderRoute('learn', 'scenes');
  await searchFor('cut off leader commit');
  await userEvent.keyboard('{Enter}');
  await expect.poll(() => app().source).toMatchObject({ id: 'two-leaders' });
});

it('keeps the answers to a scene that has become a variant', () => {
  localStorage.setItem('raftlight.answers', '{"backing-up":{"0":true}}');
  saveAnswerResult('bully', null, 2, true);
  expect(persistedAnswers.get()).toEqual({ 'repairing-logs/three': { 0: true }, bully: { 2: true } });
});

it('has lectures whose stated durations are correct', () => {
  expect(
    [NAMED_PLAYLISTS['short-lecture'], NAMED_PLAYLISTS.lecture].map((list) => buildPlaylistSchedule(list).at(-1)?.to),
  ).toEqual([45, 90]);
});

it('has every scene under exactly one subject', async () => {
  await renderRoute('learn', 'scenes');
  const listed = [];
  const subjects = within(screen.getByRole('navigation', { name: words.subjects(LIBRARY.length) }));
  for (const { textContent } of subjects.getAllByRole('link').slice(1, -1)) {
    await userEvent.click(screen.getByRole('link', { name: textContent }));
    listed.push(...titles());
  }
  expect(listed).toHaveLength(LIBRARY.length);
  expect(new Set(listed)).toEqual(new Set(LIBRARY.map(({ title }) => title)));
});

const PAPER =
  'partition, quorum, log replication, safety, linearizability, persist, votedFor, matchIndex, truncate, stale read, membership, Figure 7, §5.4.2';

it('finds terms from the paper and from engineering, and so does "Find or do"', async () => {
  await renderRoute('learn', 'scenes');
  const dialog = await renderDialog({ kind: 'palette' }, palette.title);
  for (const query of PAPER.split(', ')) {
    const meant = LIBRARY.filter((scene) => scene.words?.includes(query)).map(({ title }) => title);
    await searchFor(query);
    expect(meant, query).toContain(titles()[0]);
    expect(titles(), query).toEqual(expect.arrayContaining(meant));
    expect(titles().length, query).toBeLessThan(25);
    await paste(within(dialog).getByRole('combobox'), query);
    for (const title of meant) expect(dialog).toHaveTextContent(title);
  }
});

it('distinguishes Figure 7 of the paper from Figure 3.7 of the dissertation', async () => {
  await renderRoute('learn', 'scenes');
  await searchFor('fig. 3.7');
  expect(titles()[0]).toBe('The old-term trap');
  await searchFor('Figure 7');
  expect(titles()).not.toContain('The old-term trap');
});

it('finds common beliefs by their text, too', async () => {
  await renderRoute('learn', 'beliefs');
  const [first = '', other = ''] = MYTHS.map(({ statement }) => statement);
  expect(screen.getByText(words.quoted(other))).toBeInTheDocument();
  await searchFor(first);
  expect(screen.getByText(words.quoted(first))).toBeInTheDocument();
  expect(screen.queryByText(words.quoted(other))).toBeNull();
});

it('reports that nothing was found, and shows near matches', async () => {
  const place = await renderRoute('learn', 'scenes');
  await searchFor('votdeFor');
  expect(place).toHaveTextContent(palette.near);
  expect(titles()).toContain('The first election');
  await searchFor('xyzzy (*');
  expect(place).toHaveTextContent(words.none);
});

it('folds near-duplicates under the best scene, and shows students no links for lecturers', async () => {
  await renderRoute('learn', 'safety');
  const similar = screen.getByText('The old-term trap');
  expect(similar).not.toBeVisible();
  expect(similar.closest('li')).toHaveTextContent(/^A majority is not enough/);
  expect(document.querySelector('.place-more')).toBeNull();
});

it('offers to check the logs of an exam, also in the palette', async () => {
  expect(await getFirstPaletteResult('exam')).toContain(labels.typeLogs);
  cleanup();
  await renderRoute('learn');
  await userEvent.click(screen.getByRole('button', { name: labels.typeLogs }));
  await expect.poll(() => app().scriptDraft).toContain(en.scriptEditor.titles.logs);
  expect(app().route).toBeNull();
});
