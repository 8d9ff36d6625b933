import { act, render } from '@testing-library/react';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { advanceScene } from '#page/scene/presenting.ts';
import { getActiveQuestion, revealAnswerWithoutGuess, submitGuess } from '#page/scene/quiz.ts';
import LivePicture from '#page/shell/live-picture.tsx';
import Room from '#page/shell/presentation/presentation-view.tsx';
import { getStopAtCursor } from '#page/store/scene/scene-stops.ts';
import { appStore } from '#page/store/store.ts';
import type { StopJson } from '#scenario/types.ts';
import { getChoiceText } from '#scenario/types.ts';
import { en } from '#texts/en/index.ts';
import { ANY, patternOf, startingWith } from '../../text-patterns.ts';
import { app, applyActions, goToNextStop, openDefaultRun, openSceneAt, playUntilPaused } from '../page.tsx';
import { stubElementSize } from '../stub-element-size.ts';

stubElementSize(1280, 720);

/** Records what a screen reader announces: a live region's text after each change, but not its initial content. */
function listen(): { readonly heard: string[]; readonly stop: () => void } {
  const heard: string[] = [];
  const observer = new MutationObserver((changes) => {
    const places = changes.map(({ target }) => {
      const element = target instanceof Element ? target : target.parentElement;
      return element?.closest('[role="status"], [role="alert"]') ?? null;
    });
    for (const place of new Set(places)) {
      if (place !== null && place.textContent !== '') heard.push(place.textContent);
    }
  });
  observer.observe(document.body, { subtree: true, childList: true, characterData: true });
  return { heard, stop: () => observer.disconnect() };
}

/** Flushes pending effects and observers. */
const settle = () => act(async () => {});

async function load(id: string, mode: 'presentation' | 'embed' | undefined): Promise<readonly StopJson[]> {
  const { beats: stops = [] } = await openSceneAt(id);
  act(() => appStore.setState({ linkOptions: mode === undefined ? {} : { mode } }));
  return stops;
}

const MODES = [
  ['the page', undefined, LivePicture],
  ['the stage', 'presentation', Room],
] as const;

describe.each(MODES)('on %s', (_, mode, View) => {
  it.each(['old-term-trap', 'figure-3-5', 'stale-read'])(
    'every stop of %s is announced, with its question',
    async (id) => {
      const stops = await load(id, mode);
      const { heard, stop } = listen();
      render(<View />);
      await settle();
      const passed = new Set<StopJson>();
      for (let index = 0; index <= stops.length; index++) {
        const stopJson = getStopAtCursor(app());
        const last = heard.at(-1) ?? '';
        if (stopJson !== null) {
          passed.add(stopJson);
          expect(last).toContain(stopJson.text.en);
          expect(last).toContain(stopJson.question?.en ?? '');
          for (const choice of stopJson.choices ?? []) expect(last).toContain(getChoiceText(choice).en);
        }
        goToNextStop();
        await settle();
      }
      stop();
      expect(passed.size).toBe(stops.length);
    },
  );

  it.each([
    ['old-term-trap', 0, 'No, because S5 could still win'],
    ['figure-3-5', 7, en.quiz.index(7)],
    ['stale-read', 0, '7, because it is the last value that S1 has applied'],
  ])('the result of an answer in %s is announced, with the reason', async (id, guessed, right) => {
    const stops = await load(id, mode);
    const { heard, stop } = listen();
    render(<View />);
    const asks = () => getActiveQuestion(app())?.stage === 'asked';
    for (let position = 0; position < stops.length && !asks(); position++) goToNextStop();
    const on = getActiveQuestion(app());
    if (on === null) throw new Error('nothing is asked');
    act(() => submitGuess(on.stopIndex, guessed));
    playUntilPaused();
    await settle();
    // Continue past any stop that comes before the reveal.
    for (let position = 0; position < 3 && getActiveQuestion(app())?.stage === 'running'; position++) {
      act(() => revealAnswerWithoutGuess(on.stopIndex));
      playUntilPaused();
      await settle();
    }
    stop();
    const announced = heard.filter((said) => patternOf(en.quiz.rightIs(ANY)).test(said));
    expect(announced.at(-1)).toContain(en.quiz.rightIs(right));
    expect(announced.at(-1)).toContain(stops[on.stopIndex]?.because?.en);
  });
});

it('in presentation mode, the answer is announced although none was entered', async () => {
  await load('old-term-trap', 'presentation');
  const { heard, stop } = listen();
  render(<Room />);
  goToNextStop(7);
  await settle();
  expect(heard.at(-1)).toContain('C: No, because S5 could still win');
  await act(() => advanceScene());
  await settle();
  stop();
  expect(heard.at(-1)).toMatch(
    startingWith(
      patternOf(en.quiz.rightIs(ANY), { any: /No, because S5 could still win.*\s+.*S5 could still win an election/ }),
    ),
  );
});

it('tells of an election that begins and ends between two announcements', () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  openDefaultRun({}, 500);
  const { container } = render(<LivePicture />);
  applyActions({ do: 'crash', server: 1 });

  const wins = patternOf(en.story.elections.wins, { term: 2 });
  const shown = new Set<string>();
  act(() => app().play());
  for (let frame = 0; frame < 200 && !wins.test([...shown].join()); frame++) {
    act(() => appStore.playhead.frame(100));
    shown.add(container.querySelector('.headline-main')?.textContent ?? '');
  }
  act(() => void vi.advanceTimersByTime(3000));

  const [_crash, ...election] = shown;
  expect(election).toHaveLength(2);
  expect(container.querySelector('[aria-atomic]')).toHaveTextContent(election.join(' '));
});
