import { act, render } from '@testing-library/react';
import { beforeEach, describe, expect, it } from 'vitest';
import { messagesInFlight } from '#engine/simulation/world.ts';
import { openText } from '#languages/script/page/editing.ts';
import { goToLine } from '#languages/script/page/stepping.ts';
import { followCaret } from '#languages/script/page/typing.ts';
import { ClusterView } from '#page/cluster/cluster-view.tsx';
import { navigateByArrowKey } from '#page/commands/arrow-keys.ts';
import { Headline } from '#page/headline/headline.tsx';
import { getHiddenValues } from '#page/scene/focus.ts';
import { playNextEvent } from '#page/scene/played-step.ts';
import { goToAdjacentRow } from '#page/scene/row-stepping.ts';
import { subscribeFrame } from '#page/store/playback/frame.ts';
import { scriptRuntimePort } from '#page/store/ports.ts';
import { storeGuess } from '#page/store/scene/scene-actions.ts';
import { appStore } from '#page/store/store.ts';
import type { AnimationFrameState } from '#page/store/types.ts';
import { enterViewMode } from '#page/store/view/page-actions.ts';
import { en } from '#texts/en/index.ts';
import { getDrawnProgress } from '#timeline/playback/message-progress.ts';
import { app, openDefaultRun, seekToMs } from '../page.tsx';
import { stubElementSize } from '../stub-element-size.ts';

stubElementSize(620, 460);

const FRAME_MS = 20;
const { playhead } = appStore;

beforeEach(async () => {
  await scriptRuntimePort.load();
  openDefaultRun({ actions: [{ at: 900, do: 'submit', client: 'C1', command: 'set x 1', server: 'S1' }] });
  playhead.reducedMotion = () => false;
  playhead.stoppedMs = -Infinity;
});

/** Returns the frames from before an input until the picture rests. */
function film(input: () => void): AnimationFrameState[] {
  const frames: AnimationFrameState[] = [];
  const stop = subscribeFrame((frame) => frames.push(frame));
  act(input);
  while (playhead.isMoving) act(() => playhead.frame(FRAME_MS));
  stop();
  return frames;
}

const sorted = (numbers: readonly number[]) => numbers.toSorted((a, b) => a - b);

it('plays a row forwards in about a second, and backwards faster', () => {
  seekToMs(157);
  const forwards = film(() => goToAdjacentRow(1)).map(({ displayUs }) => displayUs);
  const backwards = film(() => goToAdjacentRow(-1)).map(({ displayUs }) => displayUs);

  expect(forwards).toEqual(sorted(forwards));
  expect(backwards).toEqual(sorted(backwards).toReversed());
  expect(forwards.length * FRAME_MS).toSatisfy((ms: number) => ms > 600 && ms < 2000);
  expect(backwards.length).toSatisfy((count: number) => count > 15 && count < forwards.length);
});

it('gives the time to the message, and not to the long wait before it', () => {
  seekToMs(300);
  const frames = film(() => goToAdjacentRow(1));
  expect(frames.filter(({ displayUs }) => displayUs > 900_000).length).toBeGreaterThan(0.45 * frames.length);
});

it('makes ten steps of ten quick presses', () => {
  for (let press = 0; press < 10; press++) playNextEvent();
  expect(app()).toMatchObject({ cursor: { step: 10 }, glide: { drawn: { step: 9 } } });
});

it('cuts with reduced motion, and for a seek', () => {
  app().seekStep(3);
  expect(playhead.isMoving).toBe(false);
  playhead.reducedMotion = () => true;
  goToAdjacentRow(1);
  expect(playhead.isMoving).toBe(false);
});

it('shows and tells of the new leader only when the votes have arrived', () => {
  seekToMs(175);
  render(
    <>
      <Headline />
      <ClusterView />
    </>,
  );
  const read = () => ['.server-role', '.headline-main'].map((part) => document.querySelector(part)?.textContent);
  const before = read();

  act(() => goToAdjacentRow(1));
  expect(read()).toEqual(before);
  film(() => undefined);
  expect(read()).toEqual([en.common.roles.leader, expect.not.stringContaining(before[1] ?? '')]);
});

describe('in a script', () => {
  const SCRIPT = 'servers: 5\nS1 times out\nS2 votes for S1\nS5 crashes\nS3 votes for S1';

  it.each(['edited', 'presented'])(
    'that is %s, a late request rests on its way, and travels on in its line',
    (mode) => {
      openText(SCRIPT);
      if (mode === 'presented') enterViewMode('presentation');
      goToLine(4);

      const progress = film(() => navigateByArrowKey(1)).flatMap(({ timeline, world, displayUs, towardsNext }) =>
        messagesInFlight(world)
          .filter(({ to, message }) => to === 3 && message.type === 'RequestVoteRequest')
          .map((request) => getDrawnProgress(timeline, { step: world.step, atUs: displayUs, towardsNext }, request)),
      );
      expect(progress[0]).toBeLessThan(0.7);
      expect(progress.at(-1)).toBeGreaterThan(0.95);
      expect(progress).toEqual(sorted(progress));
      expect(new Set(progress).size).toBeGreaterThan(10);
    },
  );

  it('a click on a neighbouring line plays, and one on a distant line cuts', () => {
    openText(SCRIPT);
    followCaret(2);
    expect(playhead.isMoving).toBe(false);
    followCaret(3);
    expect(playhead.isMoving).toBe(true);
  });
});

describe('in a scene', () => {
  const text = { en: 'Look.' };
  const question = { question: { en: 'Who wins?' }, choices: [{ en: 'S1' }, { en: 'S2' }], answer: 0 };

  beforeEach(() => {
    openDefaultRun({
      beats: [
        { at: 150, text },
        { at: 170, text, ...question },
        { at: 200, text },
      ],
    });
    playhead.reducedMotion = () => false;
  });

  it('the way back to a question is played only if it has been answered', () => {
    seekToMs(200);
    navigateByArrowKey(-1);
    expect(app()).toMatchObject({ cursor: { atUs: 170_000 }, glide: null });

    storeGuess(1, 0);
    seekToMs(200);
    navigateByArrowKey(-1);
    expect(app()).toMatchObject({ cursor: { atUs: 170_000 }, glide: { from: { atUs: 200_000 } } });
  });

  it('the way back from an open question hides what it hides', () => {
    seekToMs(170);
    navigateByArrowKey(-1);
    expect([playhead.isMoving, getHiddenValues(app()).commitment]).toEqual([true, true]);
    film(() => undefined);
    expect(getHiddenValues(app()).commitment).toBe(false);
  });
});
