import { act, render, screen, waitFor } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { beforeAll, expect, it } from 'vitest';
import { stateHash } from '#engine/cluster/encode.ts';
import { WhatIfActions } from '#page/headline/headline-actions.tsx';
import { toggleDebugger } from '#page/layout/panes.ts';
import { appStore } from '#page/store/store.ts';
import { Pins } from '#page/timeline/scrubber.tsx';
import { PlaybackBar } from '#page/timeline/timeline-bar.tsx';
import { defaultScenario } from '#scenario/defaults.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import type { ScheduledActionJson } from '#scenario/types.ts';
import { en } from '#texts/en/index.ts';
import { fillTemplate } from '#texts/template.ts';
import { Timeline } from '#timeline/timeline.ts';
import { patternOf } from '../../text-patterns.ts';
import { app, applyActions, openDefaultRun, openSceneAt, serverUpStates, world } from '../page.tsx';

const crashAt = (at: number): ScheduledActionJson => ({ at, do: 'crash', server: 'S1' });
const command: ScheduledActionJson = { at: 700, do: 'submit', client: 'C1', command: 'set x 7' };
const pinLabels = (selector = '.pin') => [...document.querySelectorAll(selector)].map(({ textContent }) => textContent);

beforeAll(() => Pins.code.load());

function show(actions: readonly ScheduledActionJson[], atMs: number): void {
  openDefaultRun({ actions }, atMs);
  render(<PlaybackBar />);
}

async function pressOn(name: string | RegExp, keys: string): Promise<void> {
  act(() => screen.getByRole('slider', { name }).focus());
  await userEvent.keyboard(keys);
}

it('labels each action, and shows a connection that is cut both ways as one pin', () => {
  const cuts = [
    { at: 100, do: 'cut', from: 'S2', to: 'S3' },
    { at: 100, do: 'cut', from: 'S3', to: 'S2' },
  ] as const;
  show([...cuts, crashAt(300), command], 0);
  expect(pinLabels()).toEqual(['cut S2–S3', fillTemplate(en.actions.crash.sentence, { server: 'S1' }), 'x=7']);
});

it('shows a client’s command as a tick, which moves like any pin', async () => {
  show([crashAt(300), command], 900);
  expect([...document.querySelectorAll('.pin[data-tick]')].map(({ textContent }) => textContent)).toEqual(['x=7']);

  await pressOn(/x=7/, '{ArrowRight}');
  expect(screen.getByRole('slider', { name: /x=7/ })).toHaveAttribute('aria-valuenow', '705');
});

it('moves a pin with the arrow keys, as one what-if and one undo step, and keeps the other times', async () => {
  show([crashAt(300), command], 900);
  act(() => appStore.setState({ undoStack: [] }));
  const before = stateHash(world());
  await pressOn(
    fillTemplate(en.actions.crash.sentence, { server: 'S1' }),
    '{ArrowRight}{ArrowRight}{Shift>}{ArrowRight}{/Shift}',
  );
  const expected = Timeline.of(scenarioToSpec({ ...defaultScenario, actions: [crashAt(360), command] }));
  expected.extendTo({ atUs: 900_000 });
  expect(stateHash(world())).toBe(stateHash(expected.worldAt(expected.steps)));
  expect(app().cursor.atUs).toBe(900_000);
  expect(app().branches.map(({ name }) => name)).toEqual(['original', 'crash S1 at 360 ms']);
  expect(app().undoStack).toHaveLength(1);
  act(() => app().undo());
  expect(stateHash(world())).toBe(before);
});

it('leaves no what-if when a pin is moved back to where it was', async () => {
  show([crashAt(300)], 900);
  await pressOn(fillTemplate(en.actions.crash.sentence, { server: 'S1' }), '{ArrowRight}{ArrowLeft}');
  expect(app().branches).toHaveLength(1);
  expect(app().redoStack).toHaveLength(0);
});

it('removes an action with Delete, and keeps the focus on the timeline', async () => {
  show([crashAt(300), command], 900);
  await pressOn(fillTemplate(en.actions.crash.sentence, { server: 'S1' }), '{Delete}');
  expect(serverUpStates()).not.toContain(false);
  expect(pinLabels()).toEqual(['x=7']);
  expect(screen.getByRole('slider', { name: en.transport.scrubber })).toHaveFocus();
});

it('names an action that does nothing after the edit', async () => {
  show([crashAt(300), { at: 600, do: 'restart', server: 'S1' }], 900);
  await pressOn(fillTemplate(en.actions.crash.sentence, { server: 'S1' }), '{Delete}');
  await waitFor(() =>
    expect(app().notice?.text).toMatch(
      patternOf(en.pins.ignored(fillTemplate(en.actions.restart.sentence, { server: 'S1' }), 'it is running')),
    ),
  );
  await waitFor(() =>
    expect(document.querySelector('.pin.lapsed')).toHaveTextContent(
      fillTemplate(en.actions.restart.sentence, { server: 'S1' }),
    ),
  );
});

it('merges close pins into one that names the first, and fans out', async () => {
  show(
    [1, 2, 3, 4].map((value) => ({ ...command, at: 700 + value, command: `set x ${value}` })),
    0,
  );
  await userEvent.click(screen.getByRole('button', { name: /^\d actions$/ }));
  expect(pinLabels()).toEqual(expect.arrayContaining(['x=1', 'x=2', 'x=3', 'x=4']));
});

it('shows a scene’s script only in the debugger, and drops its narration when the script changes', async () => {
  await openSceneAt('stale-read');
  render(<PlaybackBar />);
  expect(pinLabels()).toEqual([]);
  act(() => toggleDebugger());
  act(() => document.querySelector<HTMLElement>('.pin[role="slider"]')?.focus());
  await userEvent.keyboard('{Delete}');
  expect(app().branches).toHaveLength(2);
  expect(app().scenario.beats).toBeUndefined();
  act(() => toggleDebugger());
});

it('folds the many actions of a scene into one count', async () => {
  await openSceneAt('old-term-trap', 'off');
  act(() => toggleDebugger());
  render(<PlaybackBar />);
  expect(pinLabels('.pin:not([data-tick])')).toEqual([expect.stringMatching(/^\d\d actions$/)]);
});

it('goes to a pin on a click, and removes it with its button', async () => {
  Object.assign(HTMLElement.prototype, { setPointerCapture: () => undefined });
  show([crashAt(300), command], 900);
  await userEvent.click(
    screen.getByRole('slider', { name: fillTemplate(en.actions.crash.sentence, { server: 'S1' }) }),
  );
  expect([app().cursor.atUs, serverUpStates()[0], app().branches.length]).toEqual([300_000, false, 1]);
  await userEvent.click(
    screen.getByRole('button', { name: en.pins.remove(fillTemplate(en.actions.crash.sentence, { server: 'S1' })) }),
  );
  expect([pinLabels(), serverUpStates()[0]]).toEqual([['x=7'], true]);
});

it('offers the original run and a comparison after an action in the past', async () => {
  show([crashAt(300), command], 250);
  render(<WhatIfActions />);
  expect(screen.queryByRole('button', { name: en.branches.compare })).toBeNull();
  applyActions({ do: 'crash', server: 2 });
  expect(pinLabels()).toEqual([fillTemplate(en.actions.crash.sentence, { server: 'S2' })]);
  await userEvent.click(screen.getByRole('button', { name: en.branches.compare }));
  expect(app().besideId).toBe(1);
  await userEvent.click(screen.getByRole('button', { name: en.scenePlayback.toOriginal }));
  expect(pinLabels()).toEqual([fillTemplate(en.actions.crash.sentence, { server: 'S1' }), 'x=7']);
});
