import { act, fireEvent, render, screen } from '@testing-library/react';
import { beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { getDraft } from '#languages/script/page/script-drafts.ts';
import { advanceScene, isAtSceneEnd, seekToStop } from '#page/scene/presenting.ts';
import { REVEALED_WITHOUT_GUESS, resetQuestion, submitGuess } from '#page/scene/quiz.ts';
import LivePicture from '#page/shell/live-picture.tsx';
import { scriptRuntimePort } from '#page/store/ports.ts';
import { getRunStops } from '#page/store/scene/scene-stops.ts';
import { enterViewMode } from '#page/store/view/page-actions.ts';
import { en } from '#texts/en/index.ts';
import { app, copyPlaceThroughJson } from '../page.tsx';

const { homework } = en.quiz;
const SCRIPT = '# Week 3\nservers: A B C\nA wins\nA commits x=1\nis x=1 committed?';
const QUESTION_STOP = 2;
const YES = 0;
const NO = 1;

const headline = () => screen.getByRole('region', { name: en.narration.region });

beforeEach(async () => {
  await scriptRuntimePort.load();
});

function openHomework(script: string): void {
  app().openScenario(getDraft(script).scenario, { kind: 'own', id: 'own-1' });
  render(<LivePicture />);
}

function answer(guesses: readonly number[]): void {
  act(() => seekToStop(QUESTION_STOP));
  for (const guess of guesses) {
    act(() => resetQuestion(QUESTION_STOP));
    act(() => submitGuess(QUESTION_STOP, guess));
  }
}

it.each([SCRIPT, '# Week 3\nS1: 1 1\nS2: 1\nS3: 1'])('begins with the title and the task: %j', (script) => {
  openHomework(script);
  expect(headline()).toHaveTextContent('Week 3');
  expect(headline()).toHaveTextContent(homework.task(1));
});

it.each([
  ['right', [YES], 1, ''],
  ['wrong', [NO], 0, homework.wrong([1])],
  ['corrected', [NO, YES], 0, homework.corrected([1])],
  ['skipped', [REVEALED_WITHOUT_GUESS], 0, homework.skipped([1])],
  ['skipped, then right', [REVEALED_WITHOUT_GUESS, YES], 0, homework.corrected([1])],
  ['wrong, then skipped', [NO, REVEALED_WITHOUT_GUESS], 0, homework.wrong([1])],
])('ends with the result: %s', async (_, guesses, right, remark) => {
  openHomework(SCRIPT);
  answer(guesses);
  await act(advanceScene);

  expect(headline().textContent).toBe(`${homework.result} ${homework.score(right, 1)} ${remark}`.trim());
  expect(isAtSceneEnd(app())).toBe(true);
});

it('remembers the first try after a reload', () => {
  openHomework(SCRIPT);
  answer([NO, YES]);
  expect(copyPlaceThroughJson().firstGuesses).toEqual({ [QUESTION_STOP]: NO });
});

it('has no result in a presentation', () => {
  openHomework(SCRIPT);
  act(() => enterViewMode('presentation'));
  expect(getRunStops(app())).toHaveLength(3);
});

it('has no result without questions', () => {
  openHomework('servers: 3\nS1 wins');
  expect(getRunStops(app())).toHaveLength(1);
});

it('numbers the choices beside servers A and B, for screen readers too', async () => {
  openHomework(SCRIPT);
  answer([]);
  expect([...document.querySelectorAll('.answer b')].map((label) => label.textContent)).toEqual(['1', '2']);
  expect(await screen.findByText(/1: .* 2: /)).toHaveRole('status');
});

it('takes no answer from a finger that keeps tapping where Continue was', async () => {
  openHomework(SCRIPT);
  act(() => seekToStop(QUESTION_STOP - 1));
  const next = await screen.findByText(en.scenePlayback.goOn);

  onTestFinished(() => void vi.restoreAllMocks());
  const coarse = matchMedia('all');
  vi.spyOn(window, 'matchMedia').mockReturnValue(coarse);
  const clock = vi.spyOn(performance, 'now');
  const tap = (target: Element | null, atMs: number): void => {
    clock.mockReturnValue(atMs);
    fireEvent.click(target as Element, { detail: 1, clientX: 300, clientY: 500 });
  };

  tap(next, 0);
  for (const atMs of [900, 1800, 2700]) tap(document.querySelector('button.answer'), atMs);
  expect(app().firstGuesses).toEqual({});

  tap(document.querySelector('button.answer'), 6000);
  expect(app().firstGuesses).toEqual({ [QUESTION_STOP]: YES });
});

it('takes no answer from a mouse that has not moved since it clicked Continue', async () => {
  openHomework(SCRIPT);
  act(() => seekToStop(QUESTION_STOP - 1));
  const click = (target: Element | null, clientX: number) =>
    fireEvent.click(target as Element, { detail: 1, clientX, clientY: 350 });

  click(await screen.findByText(en.scenePlayback.goOn), 60);
  click(document.querySelector('button.answer'), 61);
  expect(app().firstGuesses).toEqual({});

  click(document.querySelector('button.answer'), 80);
  expect(app().firstGuesses).toEqual({ [QUESTION_STOP]: YES });
});
