import { act, render, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { expect, it } from 'vitest';
import { Headline } from '#page/headline/headline.tsx';
import { LogsView } from '#page/logs/logs-view.tsx';
import { openFirstVisitRun } from '#page/scene/first-run.ts';
import { getFixedSpeed } from '#page/store/playback/playback-speed.ts';
import { appStore } from '#page/store/store.ts';
import { PlaybackBar } from '#page/timeline/timeline-bar.tsx';
import type { Scenario } from '#scenario/types.ts';
import { en } from '#texts/en/index.ts';
import { fillTemplate } from '#texts/template.ts';
import { patternOf, startingWith } from '../../text-patterns.ts';
import {
  app,
  applyActions,
  getRaftState,
  openDefaultRun,
  openSceneAt,
  seekStep,
  seekToMs,
  timeline,
} from '../page.tsx';
import { stubElementSize } from '../stub-element-size.ts';

stubElementSize(700, 400);

const read = (part: 'main' | 'below') => document.querySelector(`.headline-${part}`)?.textContent.trim() ?? '';

/** S1 leads from 40 ms on, and S2 is the next to time out. */
const THREE: Partial<Scenario> = {
  servers: 3,
  network: { latencyMs: 10 },
  timers: { scriptMs: { S1: [20], S2: [160, 160, 160, 160, 160, 160], S3: [290, 290, 290, 290, 290, 290] } },
};

/** S1 takes x=8 while it is cut off, and S2 commits x=9 at the same index. */
const TWO_LEADERS: Partial<Scenario> = {
  ...THREE,
  actions: [
    { at: 100, do: 'partition', groups: [['S1'], ['S2', 'S3']] },
    { at: 110, do: 'submit', client: 'C1', server: 'S1', command: 'set x 8' },
    { at: 400, do: 'submit', client: 'C1', server: 'S2', command: 'set x 9' },
    { at: 600, do: 'healAll' },
  ],
};

/** Plays at the current speed, and returns for how many wall-clock ms each main text showed. */
function play(untilMs: number): Map<string, number> {
  const shown = new Map<string, number>();
  act(() => app().play());
  while (appStore.playhead.displayUs < untilMs * 1000) {
    act(() => appStore.playhead.frame(100));
    const text = `${read('main')} ${read('below')}`;
    shown.set(text, (shown.get(text) ?? 0) + 100);
  }
  return shown;
}

const sumMs = (shown: Map<string, number>, words: RegExp): number =>
  [...shown].reduce((sum, [text, ms]) => sum + (words.test(text) ? ms : 0), 0);

it('keeps the last fact through the heartbeats after it, and names an event only after a step', () => {
  openDefaultRun(TWO_LEADERS);
  seekStep(3500);
  seekToMs(app().cursor.atUs / 1000);
  render(<Headline />);
  expect(read('main')).toMatch(patternOf(en.story.logs.replaces, { removed: 'x=8' }));
  expect(read('below')).toContain(fillTemplate(en.story.logs.erasedUncommitted, { removed: 'x=8', size: 1 }));
  act(() => app().stepForward());
  expect(document.querySelector('.headline')).toHaveAttribute('data-kind', 'event');
  act(() => app().play());
  act(() => app().pause());
  expect(read('main')).toMatch(startingWith(patternOf(en.story.logs.replaces, { removed: 'x=8' })));
});

it('shows a replaced entry while the page rests at its row', () => {
  openDefaultRun(TWO_LEADERS, 900);
  render(<LogsView />);
  expect([...document.querySelectorAll('.replaced-entry')].map(({ textContent }) => textContent)).toEqual([
    expect.stringContaining('x=8'),
  ]);
  act(() => app().play());
  expect(document.querySelector('.replaced-entry')).toBeNull();
  act(() => app().pause());
  expect(document.querySelector('.replaced-entry')).not.toBeNull();
  applyActions({ do: 'crash', server: 3 });
  expect(document.querySelector('.replaced-entry')).toBeNull();
});

it('leads with the erasure where one event also makes a leader step down', () => {
  openDefaultRun(TWO_LEADERS, 600);
  render(<Headline />);
  const [[text, ms] = ['', 0]] = [...play(720)].slice(-1);
  expect(text).toMatch(/^S\d replaces x=8 with .* on S1\. x=8 was not committed\. S1 steps down\.$/);
  expect(ms).toBeGreaterThanOrEqual(3000);
});

it('tells the last of several actions at one instant', () => {
  openDefaultRun(THREE, 100);
  render(<Headline />);
  applyActions({ do: 'crash', server: 2 }, { do: 'pause', server: 3 });
  expect(read('main')).toBe(fillTemplate(en.whyNotTexts.conditions.paused, { server: 'S3' }));
});

it('explains a lock that no server knows of, and offers the command that ends it', async () => {
  const actions: Scenario['actions'] = [
    { at: 100, do: 'submit', client: 'C1', server: 'S1', command: 'set x 4' },
    { at: 135, do: 'crash', server: 'S1' },
  ];
  openDefaultRun({ ...THREE, actions }, 150);
  render(<Headline />);
  expect(read('below')).toBe(`${en.leadership.none} ${en.narration.situation.nobodyKnows('x=4')}`);
  seekToMs(500);
  expect(read('below')).toMatch(startingWith(en.narration.situation.cannotKnow('S2', 'x=4')));
  await userEvent.click(screen.getByRole('button', { name: en.narration.situation.send }));
  play(600);
  expect([getRaftState(2).commitIndex, screen.queryByRole('button')]).toEqual([2, null]);
});

it('names a split vote behind a partition, and holds it long enough to be read', () => {
  const timers = { scriptMs: { S1: [20], S3: [200, 200, 200], S4: [290, 290, 290], S5: [203, 203, 203] } };
  const actions: Scenario['actions'] = [
    {
      at: 45,
      do: 'partition',
      groups: [
        ['S1', 'S2'],
        ['S3', 'S4', 'S5'],
      ],
    },
  ];
  openDefaultRun({ network: { latencyMs: 10 }, timers, actions }, 50);
  render(<Headline />);
  const shown = play(420);
  expect(sumMs(shown, /^Split vote\./)).toBeGreaterThanOrEqual(3000);
  expect(sumMs(shown, startingWith(patternOf(en.story.faults.split))), 'the wait for the first candidate').toBeLessThan(
    4000,
  );
});

it('plays the same run at the automatic pace as at a fixed speed, without simulating ahead', () => {
  const runs = [null, 1].map((speed) => {
    openDefaultRun(TWO_LEADERS);
    app().setSpeed(speed);
    play(800);
    expect(timeline().steps).toBe(app().cursor.step);
    return timeline().worldAt(timeline().index.stepAt(800_000));
  });
  expect(runs[0]).toEqual(runs[1]);
});

it('is automatic unless the scenario, the user or a frame fixes the speed', async () => {
  await openSceneAt('split-vote');
  expect(getFixedSpeed(app())).toBe(0.02);
  openDefaultRun();
  expect(getFixedSpeed(app())).toBeNull();
  expect(getFixedSpeed({ ...app(), linkOptions: { mode: 'embed' } })).toBe(0.01);
  render(<PlaybackBar />);
  expect(screen.getByRole('button', { name: `${en.transport.automatic} ${en.transport.speed}` })).not.toHaveClass(
    'changed',
  );
  act(() => app().setSpeed(0.5));
  openDefaultRun();
  expect(screen.getByRole('button', { name: `1/2× ${en.transport.speed}` })).toHaveClass('changed');
});

it('names a wiped disk, and then tells later events below the violated rule', () => {
  openDefaultRun({
    ...THREE,
    actions: [
      { at: 100, do: 'wipe', server: 'S3' },
      { at: 200, do: 'crash', server: 'S1' },
    ],
  });
  render(<Headline />);
  seekToMs(100);
  expect(read('main')).toMatch(patternOf(en.findings.termLostWithDisk, { first: 'S3' }));

  seekToMs(201);
  expect(read('main')).toMatch(/S1.* crashes/);
  expect(document.querySelector('.headline-above')).toHaveTextContent(en.invariants.termsAndVotes.title);
});

it('explains the lock of the first screen, which the leader cannot know of yet', () => {
  openFirstVisitRun();
  render(<Headline />);
  const countCopies = () => [1, 2, 3, 4, 5].filter((id) => getRaftState(id).log.lastIndex === 3).length;
  while (countCopies() < 3) seekToMs(app().cursor.atUs / 1000 + 1);
  seekToMs(app().cursor.atUs / 1000 + 3);

  expect(getRaftState(1).commitIndex).toBe(2);
  expect(`${read('main')} ${read('below')}`).toContain(
    'A majority has x=7, so it is committed. The leader, S1, does not know that yet.',
  );
});

it.each([[['S2', 'S3', 'S4', 'S5']], [['S3', 'S4', 'S5']]])(
  'never says that a leader cannot commit a locked entry, if it does not hear %j',
  (unheard) => {
    openDefaultRun({
      actions: [
        ...unheard.map((from) => ({ at: 300, do: 'cut', from, to: 'S1' }) as const),
        { at: 310, do: 'submit', client: 'C1', server: 'S1', command: 'set x 8' },
      ],
    });
    render(<Headline />);
    seekToMs(400);
    const text = `${read('main')} ${read('below')}`;
    expect(text).toMatch(/S1 knows of only|S1, cannot know that/);
    expect(text).toMatch(/(servers have|majority has) x=8/);
    expect(text).not.toContain('cannot commit');
  },
);
