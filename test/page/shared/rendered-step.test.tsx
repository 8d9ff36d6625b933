import { act, render, screen } from '@testing-library/react';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { useClusterRenderedStep, useLogsRenderedStep } from '../../../src/page/shared/rendered-step.ts';
import { notifyFrameListeners } from '../../../src/page/state/frame.ts';
import { appStore } from '../../../src/page/state/store.ts';
import { app, applyActions, openDefaultRun, seekStep, timeline, world } from '../page.tsx';

function Cluster() {
  const { step, world } = useClusterRenderedStep();
  return <li>{`${step} ${world.step}`}</li>;
}

function Logs() {
  const { step, world } = useLogsRenderedStep();
  return <li>{`${step} ${world.step}`}</li>;
}

function shown(): (string | null)[] {
  return screen.getAllByRole('listitem').map((item) => item.textContent);
}

/** Returns how many of the two views show `step` together with its world. */
function countViewsAt(step: number): number {
  return shown().filter((text) => text === `${step} ${step}`).length;
}

/** Moves the cursor, which triggers a frame. Frames can also occur without a cursor change. */
function goTo(step: number): void {
  act(() => appStore.setState({ cursor: { step, atUs: timeline().index.atUs(step) } }));
}

function emptyFrame(): void {
  act(() => notifyFrameListeners({ world: world(), displayUs: 0 }));
}

beforeEach(() => {
  openDefaultRun();
  timeline().extendTo({ atUs: 2_000_000 });
  seekStep(3);
  render([<Cluster key="cluster" />, <Logs key="logs" />]);
});

afterEach(() => act(() => appStore.setState({ playing: false })));

it('draws every step in both halves at once while the run stands still', () => {
  for (const step of [4, 5, 9, 2]) {
    goTo(step);
    expect(countViewsAt(step)).toBe(2);
  }
});

it('draws one half per frame while it plays, and the other in the next', () => {
  act(() => appStore.setState({ playing: true }));
  for (const step of [5, 7, 9]) {
    goTo(step);
    expect(countViewsAt(step)).toBe(1);
    emptyFrame();
    expect(countViewsAt(step)).toBe(2);
  }
});

it('when the run stops, both halves stand where it stopped', () => {
  act(() => appStore.setState({ playing: true }));
  goTo(6);
  goTo(8);
  expect(countViewsAt(8)).toBe(1);
  act(() => appStore.setState({ playing: false }));
  expect(countViewsAt(8)).toBe(2);
});

it('never waits with a step of another run', () => {
  act(() => appStore.setState({ playing: true }));
  goTo(6);
  applyActions({ do: 'crash', server: 1 });
  const { cursor } = app();
  expect(countViewsAt(cursor.step)).toBe(2);
});
