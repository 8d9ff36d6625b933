import { act, render, screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { expect, it, vi } from 'vitest';
import { labels } from '#features/practise/texts/en/labels.ts';
import { QuizSetupForm } from '#features/practise/view/quiz-setup.tsx';
import { advanceScene } from '#page/scene/presenting.ts';
import { computeCorrectAnswer, getActiveQuestion, submitGuess } from '#page/scene/quiz.ts';
import { openUrlHash } from '#page/sharing/open-link.ts';
import { buildLinkHash } from '#page/sharing/share.ts';
import LivePicture from '#page/shell/live-picture.tsx';
import { formatScenario } from '#scenario/format.ts';
import { isClaimChoice } from '#scenario/types.ts';
import { app, playUntilPaused } from '../../page/page.tsx';
import { stubElementSize } from '../../page/stub-element-size.ts';
import { en } from './texts.ts';

const { randomQuestions: words, quiz } = en;

stubElementSize(640, 480);

async function ask(kind: string): Promise<void> {
  const { unmount } = render(<QuizSetupForm />);
  await userEvent.selectOptions(screen.getByLabelText(en.practise.subject), kind);
  await userEvent.click(screen.getByRole('button', { name: words.start }));
  await expect.poll(() => app().source.kind).toBe('random');
  unmount();
}

it('asks immediately, explains a wrong answer, and continues with another question', async () => {
  await ask(words.legalLog.title);
  render(<LivePicture />);
  expect(getActiveQuestion(app())).toEqual({ stopIndex: 0, stage: 'asked' });
  const [stop] = app().scenario.beats ?? [];
  const wrong = (stop?.choices ?? []).filter(isClaimChoice).find(({ reply }) => reply !== undefined);
  await userEvent.click(screen.getByRole('button', { name: wrong?.says.en ?? '' }));
  playUntilPaused();
  const card = within(document.body);
  expect(card.getByText(quiz.wrong)).toBeInTheDocument();
  expect(card.getByText(wrong?.reply?.en ?? '', { exact: false })).toBeInTheDocument();
  expect(await card.findByText(quiz.score(0, 1))).toBeInTheDocument();
  expect([...document.querySelectorAll('.primary')].map(({ textContent }) => textContent)).toEqual([
    labels.nextQuestion,
  ]);
  const { scenario } = app();
  await userEvent.click(card.getByRole('button', { name: labels.nextQuestion }));
  await expect.poll(() => app().scenario).not.toBe(scenario);
  expect(app().scenario.title).toBe(scenario.title);
  expect(getActiveQuestion(app())).toEqual({ stopIndex: 0, stage: 'asked' });
});

it('shows the leader that a question names, covers the other logs, and draws each answer as cells', async () => {
  await ask(words.followerLog.title);
  render(<LivePicture />);
  const [, leader, term] = /^(S\d) is the leader of term (\d)/.exec(app().scenario.beats?.[0]?.text.en ?? '') ?? [];
  const [row, ...others] = await screen.findAllByRole('row');
  expect(row).toHaveAccessibleName(new RegExp(`^${leader}.*leader.*term ${term}`));
  expect(others).toEqual([]);
  const [choice] = (app().scenario.beats?.[0]?.choices ?? []).filter(isClaimChoice);
  const cells = screen.getByRole('img', { name: choice?.says.en ?? '' }).children;
  expect([...cells].map(({ textContent }) => Number(textContent))).toEqual(choice?.log);
  act(() => submitGuess(0, 0));
  expect(screen.getAllByRole('row')).toHaveLength(app().scenario.servers as number);
});

it('has a link that asks the same question', async () => {
  await ask(words.winners.title);
  const right = computeCorrectAnswer(app(), 0);
  const { scenario } = app();
  expect(await openUrlHash(await buildLinkHash())).toEqual({ kind: 'fine' });
  expect(formatScenario(app().scenario)).toBe(formatScenario(scenario));
  expect(getActiveQuestion(app())).toEqual({ stopIndex: 0, stage: 'asked' });
  expect(computeCorrectAnswer(app(), 0)).toEqual(right);
});

it('continues with the next question in presentation mode, too', async () => {
  await ask(words.window);
  for (let press = 0; press < 20 && app().scenario.title === words.legalLog.title; press++) await advanceScene();
  expect(app().scenario.title).toBe(words.followerLog.title);
});

it('puts ten questions on a sheet, with the logs that the page shows in its picture', async () => {
  render(<QuizSetupForm />);
  await userEvent.click(screen.getByRole('button', { name: words.sheet }));
  vi.spyOn(window, 'print').mockReturnValue();
  await userEvent.click(await screen.findByRole('button', { name: quiz.printSheet }));
  expect(document.querySelectorAll('.quiz-sheet > ol > li')).toHaveLength(10);
  expect(document.querySelectorAll('.quiz-sheet table')).toHaveLength(10);
});

it('asks scene questions and random ones in one sequence, each once', async () => {
  const { unmount } = render(<QuizSetupForm />);
  await userEvent.selectOptions(screen.getByLabelText(en.practise.subject), en.practise.anything);
  let before = app().source;
  await userEvent.click(screen.getByRole('button', { name: words.start }));
  unmount();
  render(<LivePicture />);
  const asked: string[] = [];
  const kinds: string[] = [];
  while (asked.length < 3) {
    await expect.poll(() => app().source !== before && getActiveQuestion(app())?.stage).toBe('asked');
    const { stopIndex = 0 } = getActiveQuestion(app()) ?? {};
    before = app().source;
    asked.push(`${app().scenario.title ?? ''} ${stopIndex}`);
    kinds.push(before.kind);
    act(() => submitGuess(stopIndex, app().scenario.beats?.[stopIndex]?.choices === undefined ? [] : 0));
    playUntilPaused();
    await userEvent.click(await screen.findByRole('button', { name: labels.nextQuestion }));
  }
  expect(new Set(asked).size).toBe(3);
  expect(kinds.sort()).toEqual(['random', 'scene', 'scene']);
});
