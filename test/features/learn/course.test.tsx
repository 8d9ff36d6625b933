import { readFileSync } from 'node:fs';
import { LIBRARY } from 'virtual:library';
import { act, cleanup, render, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { at } from '#base/assert.ts';
import { articleFeature } from '#features/article/feature.tsx';
import { getCourseFollowUp, listCourseSteps, openCourseStep } from '#features/learn/course.ts';
import { findNextOpenStep, getStepResult, listAnswerResults } from '#features/learn/step-result.ts';
import { labels } from '#features/learn/texts/en/labels.ts';
import { lectures } from '#features/lecture/texts/en/lectures.ts';
import { findTaskByNameOrNumber } from '#features/practise/model/tasks.ts';
import { messages as practiseTexts } from '#features/practise/texts/en/index.ts';
import { getRuleEditor } from '#features/rules/state/editor-store.ts';
import { saveAnswerResult } from '#page/scene/answers.ts';
import { getPlaylistLinkView, openLecture } from '#page/scene/playlist.ts';
import LivePicture from '#page/shell/live-picture.tsx';
import { leavePlaylist } from '#page/store/view/page-actions.ts';
import { COURSE_CHAPTERS, COURSE_PARTS } from '#scenario/library/course.ts';
import { NAMED_PLAYLISTS } from '#scenario/library/playlist.ts';
import { app, renderRoute } from '../../page/page.tsx';
import { en } from './texts.ts';

beforeEach(() => {
  leavePlaylist();
});

const listDoneSteps = () =>
  [...document.querySelectorAll('.course-step.done')].map((step) => step.getAttribute('title'));

it('names only tasks that exist', () => {
  expect(COURSE_CHAPTERS.filter(({ task }) => findTaskByNameOrNumber(task)?.name !== task)).toEqual([]);
});

it.each(COURSE_PARTS)(
  '$playlist names sections of its article page in their order',
  ({ articlePage, articleEnd, chapters }) => {
    const headings =
      readFileSync(`src/features/article/${articlePage.replace('/', '.md')}`, 'utf8').match(/(?<=^## ).*/gm) ?? [];
    const anchors = headings.map((heading) => heading.toLowerCase().match(/\w+/g)?.join('-') ?? '');
    const parts = [...chapters.map(({ article }) => article), articleEnd];
    expect(anchors.filter((anchor) => parts.includes(anchor))).toEqual(parts);
  },
);

/** Returns the stored form of a right answer to each of a scene's questions. */
function answerAll(scene: string): Record<string, boolean> {
  const questions = LIBRARY.find(({ id }) => id === scene)?.questions ?? [];
  return Object.fromEntries(questions.map((stopIndex) => [stopIndex, true]));
}

it('counts no scene as done for the answers to another one on its subject', async () => {
  localStorage.setItem('raftlight.answers', JSON.stringify({ 'old-term-trap': answerAll('old-term-trap') }));
  await renderRoute('learn');
  expect(listDoneSteps()).toEqual([]);
});

it('counts the answers, tasks and rules that are already stored', async () => {
  localStorage.setItem(
    'raftlight.answers',
    JSON.stringify({
      'same-log': { 2: false },
      'first-election': { 1: true },
      'shared-voter': answerAll('shared-voter'),
    }),
  );
  localStorage.setItem('raftlight.tasks', '{"one-command":1,"new-leader":1,"two-leaders":1}');
  localStorage.setItem('raftlight.rules', '{"stepDown":"term > currentTerm"}');
  await renderRoute('learn');
  const { step, kinds, results, chapters } = en.course;
  expect(listDoneSteps()).toEqual([
    step(kinds.task, chapters.order.task, results.done),
    step(kinds.scene, 'The first election', results.done),
    step(kinds.task, chapters.elections.task, results.done),
    step(kinds.scene, 'Two candidates need the same voter', results.done),
    step(kinds.task, chapters.majorities.task, results.done),
    step(kinds.rule, chapters.twoLeaders.rule, results.done),
  ]);
  expect(screen.getByTitle(step(kinds.scene, 'Same log, same state', results.missed))).toHaveTextContent('✗');
  expect(screen.getByRole('button', { name: en.learn.askAgain(1) })).toBeVisible();
  await userEvent.click(screen.getByRole('button', { name: en.course.goOn(3) }));
  await expect.poll(() => getRuleEditor(app())?.name).toBe('win');
});

it('goes on after a task that was skipped, without calling it done', async () => {
  localStorage.setItem('raftlight.answers', '{"same-log":{"2":true}}');
  await renderRoute('learn');
  await userEvent.click(screen.getByRole('button', { name: en.course.goOn(1) }));
  await expect.poll(() => app().source).toEqual({ kind: 'task', name: 'one-command' });
  render(<LivePicture />);
  await userEvent.click(await screen.findByRole('button', { name: labels.toChapter(2) }));
  await expect.poll(() => app().source).toMatchObject({ id: 'first-election' });
  cleanup();
  await renderRoute('learn');
  expect(screen.getByRole('button', { name: en.course.goOn(2) })).toBeVisible();
  expect(listDoneSteps()).toHaveLength(1);
});

it('leads through both scenes of chapter 4 to its task', async () => {
  await act(() => openLecture({ list: NAMED_PLAYLISTS.course }, 3));
  await act(async () => getCourseFollowUp(app())?.open());
  expect(app().source).toMatchObject({ id: 'half-copied' });
  expect(getPlaylistLinkView(app())).toEqual({ list: 'course' });
  expect(getCourseFollowUp(app())?.label).toBe(labels.toTask);
});

it('does not send a user who is past chapter 4 back to its second scene', async () => {
  const kinds = ['article', 'scene', 'task', 'rule'];
  const passed = COURSE_CHAPTERS.slice(0, 4).flatMap(({ id }) => kinds.map((kind) => `${id}/${kind}`));
  localStorage.setItem('raftlight.course', JSON.stringify(passed));
  await renderRoute('learn');
  expect(screen.getByRole('button', { name: en.course.goOn(5) })).toBeVisible();
});

it('does not lead on from a task that is chosen among the further exercises', async () => {
  await act(() => openLecture({ list: NAMED_PLAYLISTS.course }, 7));
  await renderRoute('practise');
  await userEvent.click(screen.getByRole('button', { name: practiseTexts.tasks.begin }));
  expect(app().source).toEqual({ kind: 'task', name: 'new-leader' });
  expect(getCourseFollowUp(app())).toBeNull();
});

it('shows a playlist whose name only links and storage know', async () => {
  await act(() => openLecture({ list: NAMED_PLAYLISTS['lecture-45'] }));
  await renderRoute('learn', 'playlists');
  expect(await screen.findByText(lectures.received(lectures.summary(11, 0, 45)))).toBeVisible();
});

it('continues at the first step that it shows as to do, also after a wrong answer in an equivalent scene', async () => {
  const steps = listCourseSteps();
  const earlier = steps.filter(({ chapter, kind }) => chapter.id !== 'trap' || kind === 'article');
  localStorage.setItem('raftlight.course', JSON.stringify(earlier.map(({ chapter, kind }) => `${chapter.id}/${kind}`)));
  const questions = LIBRARY.find(({ id }) => id === 'old-term-trap')?.questions ?? [];
  for (const [position, stopIndex] of questions.entries())
    saveAnswerResult('old-term-trap', null, stopIndex, position > 0);

  expect(findNextOpenStep()).toMatchObject({ name: 'last-trap' });
  expect(steps.find((step) => getStepResult(step) === 'open')).toEqual(findNextOpenStep());

  const page = await renderRoute('learn');
  expect(page.querySelector('.primary')).toHaveTextContent(en.course.goOn(8));
});

it('ends with a score, and ticks no scene that was skipped or half answered', async () => {
  const kinds = ['article', 'scene', 'task', 'rule'];
  const passed = COURSE_CHAPTERS.flatMap(({ id }) => kinds.map((kind) => `${id}/${kind}`));
  localStorage.setItem('raftlight.course', JSON.stringify(passed));
  localStorage.setItem('raftlight.answers', '{"same-log":{"2":false},"two-leaders":{"4":true}}');
  await renderRoute('learn');
  expect(listDoneSteps()).toEqual([]);
  cleanup();
  expect(await renderRoute('learn', 'recap')).toHaveTextContent(en.course.score(1, 14, 0, 13));
  expect(document.querySelector('.recap')).toHaveTextContent(en.summary.clauses.snapshotSend);
  expect(screen.getByText(en.course.score(0, 14, 0, 3), { exact: false })).toHaveTextContent(
    en.course.finished['course-2'],
  );
});

it('keeps part one finished for progress that was stored when the course had eight chapters', async () => {
  const chapters = ['order', 'elections', 'majorities', 'log', 'twoLeaders', 'repair', 'voteRule', 'trap'];
  const passed = chapters.flatMap((id) => ['article', 'scene', 'task', 'rule'].map((kind) => `${id}/${kind}`));
  localStorage.setItem('raftlight.course', JSON.stringify(passed));
  localStorage.setItem('raftlight.tasks', '{"one-command":1,"replace-a-majority":5}');

  const recap = await renderRoute('learn', 'recap');
  expect(recap).toHaveTextContent(`${en.course.finished.course} ${en.course.score(0, 14, 2, 13)}`);
  expect(recap).not.toHaveTextContent(en.course.finished['course-2']);

  await userEvent.click(screen.getByRole('button', { name: en.course.goOn(9) }));
  await expect.poll(() => app().source).toMatchObject({ id: 'too-far-behind' });
  expect(getPlaylistLinkView(app())).toEqual({ list: 'course-2' });
});

it('ends part one at the recap, not in chapter 9', async () => {
  await act(() => openCourseStep(listCourseSteps().findLast(({ part }) => part === COURSE_PARTS[0])));
  await expect.poll(() => getCourseFollowUp(app())?.label).toBe(labels.toRecap);
});

it('continues with a scene that has an unanswered question', () => {
  const steps = listCourseSteps();
  const scene = steps.find(({ kind, name }) => kind === 'scene' && listAnswerResults(name).length > 1);
  const earlier = steps.slice(0, steps.indexOf(scene ?? at(steps, 0)));
  localStorage.setItem('raftlight.course', JSON.stringify(earlier.map(({ chapter, kind }) => `${chapter.id}/${kind}`)));

  const { id = '', questions = [] } = LIBRARY.find((entry) => entry.id === scene?.name) ?? {};
  saveAnswerResult(id, null, at(questions, 0), true);
  expect(findNextOpenStep()).toEqual(scene);

  for (const stopIndex of questions) saveAnswerResult(id, null, stopIndex, false);
  expect(findNextOpenStep()).toEqual(steps[earlier.length + 1]);
});

it("skips a chapter's article only if its scene was answered correctly", () => {
  // Only the full site has the article.
  const provide = vi.spyOn(articleFeature, 'getCourseSteps').mockReturnValue({ kind: 'article', open: vi.fn() });
  onTestFinished(() => provide.mockRestore());

  const { id = '', questions = [] } = LIBRARY.find((entry) => entry.id === 'same-log') ?? {};
  for (const stopIndex of questions) saveAnswerResult(id, null, stopIndex, false);
  expect(findNextOpenStep()).toMatchObject({ chapterNumber: 1, kind: 'article' });

  for (const stopIndex of questions) saveAnswerResult(id, null, stopIndex, true);
  expect(findNextOpenStep()).toMatchObject({ chapterNumber: 1, kind: 'task' });
});

it.each([
  ['', en.learn.course],
  ['scenes', en.topbar.scenes],
  ['elections', en.topbar.scenes],
])('marks one of Learn’s two tabs on #/learn/%s', async (part, name) => {
  const page = await renderRoute('learn', part);
  expect(page.querySelectorAll('.learn-tabs > a')).toHaveLength(2);
  expect(page.querySelector('.learn-tabs > [aria-current="page"]')).toHaveTextContent(name);
});
