import { act, fireEvent, render, screen } from '@testing-library/react';
import { useState } from 'react';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { Button } from '#page/controls/button.tsx';
import { useDisplayedStep } from '#page/hooks/displayed-step.ts';
import { playNextEvent, playStep } from '#page/scene/played-step.ts';
import { StoreContext, useAppState } from '#page/store/hooks.ts';
import { enablePictureFirst, paneStore } from '#page/store/pane-store.ts';
import { appStore } from '#page/store/store.ts';
import { defaultScenario } from '#scenario/defaults.ts';
import { allowMotion, app, openDefaultRun, seekStep, select } from '../page.tsx';

function CursorStep() {
  const [, setClicks] = useState(0);
  const step = useAppState((state) => state.cursor.step);
  return (
    <Button onClick={() => setClicks((clicks) => clicks + 1)}>
      <output>{step}</output>
    </Button>
  );
}

function DisplayedStep() {
  return <output>{useDisplayedStep().step}</output>;
}

/** The step of the picture, and those of the pane's two parts. */
const readSteps = () => screen.getAllByRole('status').map(({ textContent }) => Number(textContent));
const nextFrame = () => act(() => void vi.advanceTimersToNextFrame());
/** Also runs the microtasks, which a browser does before it paints. */
const perform = (action: () => unknown) => act(() => Promise.resolve(action()));
const step = () => perform(playNextEvent);

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['requestAnimationFrame', 'cancelAnimationFrame'] });
  enablePictureFirst();
  openDefaultRun();
  seekStep(10);
  render(
    <>
      <CursorStep />
      <StoreContext value={paneStore}>
        <CursorStep />
        <DisplayedStep />
      </StoreContext>
    </>,
  );
});
afterEach(() => vi.useRealTimers());

it('keeps a pane as it is for two frames of a step, even while the picture glides', async () => {
  allowMotion();
  await step();
  nextFrame();
  nextFrame();
  await perform(() => appStore.playhead.settle());
  expect(readSteps()).toEqual([11, 10, 10]);

  nextFrame();
  expect(readSteps()).toEqual([11, 11, 11]);
});

it('waits no longer in a long run', async () => {
  seekStep(6000);
  await expect.poll(readSteps).toEqual([6000, 6000, 6000]);

  await step();
  for (let frame = 0; frame < 3; frame++) nextFrame();
  expect(readSteps()).toEqual([6001, 6001, 6001]);
});

it('follows a held key in every third frame', async () => {
  const lags = [];
  for (let frame = 0; frame < 6; frame++) {
    await step();
    nextFrame();
    const [picture = 0, pane = 0] = readSteps();
    lags.push(picture - pane);
  }
  expect(lags).toEqual([1, 2, 0, 1, 2, 0]);
});

it('brings the whole pane up to date if a part of it renders', async () => {
  await step();
  await perform(() => fireEvent.click(screen.getAllByRole('status')[1] as HTMLElement));
  expect(readSteps()).toEqual([11, 11, 11]);
});

it('ends the wait with any other change', async () => {
  await step();
  select({ kind: 'server', id: 1 });
  expect(readSteps()).toEqual([11, 11, 11]);
});

it('delays neither a seek nor another run', () => {
  seekStep(20);
  expect(readSteps()).toEqual([20, 20, 20]);

  act(() => playStep(() => app().openScenario(defaultScenario, { kind: 'custom' })));
  expect(readSteps()).toEqual([0, 0, 0]);
});
