import { render, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import type { QuizItem } from '#features/export/quiz/quiz-item.ts';
import { buildQuizItems } from '#features/export/quiz/quiz-items.ts';
import { getPicturesTexts } from '#features/export/texts/index.ts';
import { QuestionSheet } from '#features/practise/view/question-sheet.tsx';
import { SceneQuestionList } from '#features/practise/view/questions.tsx';
import { getActiveQuestion } from '#page/scene/quiz.ts';
import { openUrlHash } from '#page/sharing/open-link.ts';
import { downloadFile } from '#page/sharing/save-file.ts';
import LivePicture from '#page/shell/live-picture.tsx';
import { parseScenario } from '#scenario/parse.ts';
import { en } from '#texts/en/index.ts';
import { getHostNamer } from '#texts/host-namer.ts';
import { app, applyActions, goToNextStop, openSceneAt, timeline } from '../../page/page.tsx';

function items() {
  const words = {
    texts: getPicturesTexts('en'),
    localize: (text: string | { en: string }) => (typeof text === 'string' ? text : text.en),
  };
  return buildQuizItems(app(), { ...words, name: getHostNamer(app().scenario) });
}

/** Opens a quiz item's link and returns the question asked there. */
async function openQuestionLink({ link }: Pick<QuizItem, 'link'>): Promise<ReturnType<typeof getActiveQuestion>> {
  expect(await openUrlHash(new URL(link).hash)).toEqual({ kind: 'fine' });
  return getActiveQuestion(app());
}

it('has every answer right after the scene was opened, and links to where each question is asked', async () => {
  for (const scene of ['who-could-win', 'figure-3-5', 'stale-read', 'vector-clocks']) {
    await openSceneAt(scene);
    const found = await items();
    expect(found.map(({ right }) => right)).not.toContain(null);
    expect(timeline().steps, 'the run on show is left as it is').toBe(0);
    for (const item of found)
      expect(await openQuestionLink(item)).toEqual({ stopIndex: item.stopIndex, stage: 'asked' });
  }
});

it('uses the original scene, whatever was done to its cluster', async () => {
  await openSceneAt('first-election');
  const before = await items();
  applyActions({ do: 'crash', server: 1 }, { do: 'crash', server: 2 }, { do: 'crash', server: 3 });
  expect(await items()).toEqual(before);
});

it('carries a custom scene in the link, and allows any server name', async () => {
  const says = (en: string) => ({ en });
  const scenario = parseScenario({
    raftlight: 1,
    servers: [{ id: 'S1', label: 'Ann' }, { id: 'S2' }, { id: 'S3' }],
    beats: [
      { at: 20.5, text: says('Look.'), question: says('Who is up?'), tap: { servers: 'up && currentTerm == 9' } },
    ],
  });
  if (!scenario.ok) throw new Error('it can be opened');
  app().openScenario(scenario.value, { kind: 'custom' });
  const [item] = await items();
  expect(item?.key).toEqual({
    kind: 'servers',
    options: [
      { name: 'Ann', isRight: false },
      { name: 'S2', isRight: false },
      { name: 'S3', isRight: false },
      { name: 'nobody', isRight: true },
    ],
  });
  expect(await openQuestionLink(item ?? { link: '' })).toEqual({ stopIndex: 0, stage: 'asked' });
});

const saved: Blob[] = [];
const forgotten = vi.fn();

beforeEach(() => {
  saved.length = 0;
  forgotten.mockReset();
  Object.assign(URL, { createObjectURL: (blob: Blob) => `blob:${saved.push(blob)}`, revokeObjectURL: forgotten });
  vi.spyOn(HTMLAnchorElement.prototype, 'click').mockReturnValue();
});
afterEach(() => {
  vi.restoreAllMocks();
  vi.useRealTimers();
});

it('keeps a download available until a browser that prompts first has read it', () => {
  vi.useFakeTimers();
  downloadFile('a.txt', 'text');
  vi.advanceTimersByTime(30_000);
  expect(forgotten).not.toHaveBeenCalled();
  vi.runAllTimers();
  expect(forgotten).toHaveBeenCalledExactlyOnceWith('blob:1');
});

it('prints the sheet or the answer key, even if the browser renders the print later', async () => {
  await openSceneAt('old-term-trap');
  const print = vi.fn();
  vi.stubGlobal('print', print);
  const { unmount } = render(<QuestionSheet title="Questions" items={await items()} />);
  await userEvent.click(await screen.findByRole('button', { name: en.quiz.printKey }));
  expect(print).toHaveBeenCalledOnce();
  expect(document.documentElement).toHaveAttribute('data-print', 'key');
  await userEvent.click(screen.getByRole('button', { name: en.quiz.printSheet }));
  expect(document.documentElement).toHaveAttribute('data-print', 'sheet');
  unmount();
  expect(document.documentElement).not.toHaveAttribute('data-print');
});

it('lists the given answers', async () => {
  await openSceneAt('old-term-trap');
  goToNextStop(7);
  render(<LivePicture />);
  await userEvent.click(screen.getByRole('button', { name: /^No, because S5 could still win/ }));
  render(<SceneQuestionList />);
  expect(await screen.findByText(en.quiz.score(1, 1))).toBeVisible();
});
