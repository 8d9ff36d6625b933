import { act, render, screen } from '@testing-library/react';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { useDisplayedStep } from '#page/hooks/displayed-step.ts';
import { appStore } from '#page/store/store.ts';
import { app, applyActions, openDefaultRun, seekStep, timeline } from '../page.tsx';

const KINDS = ['picture', 'text', 'speech'] as const;

function View({ kind }: { kind: (typeof KINDS)[number] }) {
  const { step, steps, world } = useDisplayedStep(kind);
  expect(world.step).toBe(step);
  return <li data-steps={steps}>{step}</li>;
}

const displayed = () => screen.getAllByRole('listitem').map((item) => Number(item.textContent));
const wait = (ms: number) => act(() => void vi.advanceTimersByTime(ms));
const playTo = (step: number) =>
  act(() => appStore.setState({ playing: true, cursor: { step, atUs: timeline().index.atUs(step) } }));

beforeEach(() => {
  vi.useFakeTimers();
  openDefaultRun();
  timeline().extendTo({ steps: 100 });
  seekStep(3);
  render(KINDS.map((kind) => <View key={kind} kind={kind} />));
});

afterEach(() => {
  act(() => app().pause());
  vi.useRealTimers();
});

it('follows the cursor at once while paused', () => {
  seekStep(9);
  expect(displayed()).toEqual([9, 9, 9]);
});

it('follows at the interval of each kind during playback, and then shows the newest step', () => {
  playTo(5);
  playTo(7);
  expect(displayed()).toEqual([7, 3, 3]);
  playTo(9);
  wait(500);
  expect(displayed()).toEqual([9, 9, 3]);
  wait(2500);
  expect(displayed()).toEqual([9, 9, 9]);
});

it('catches up as soon as playback stops', () => {
  playTo(9);
  act(() => appStore.setState({ playing: false }));
  expect(displayed()).toEqual([9, 9, 9]);
});

it('never shows a step of another timeline', () => {
  playTo(6);
  applyActions({ do: 'crash', server: 1 });
  expect(displayed()).toEqual(KINDS.map(() => app().cursor.step));
});

it('renders again when the timeline has grown', () => {
  timeline().extendTo({ steps: 200 });
  seekStep(3);
  expect(screen.getAllByRole('listitem').map(({ dataset }) => dataset['steps'])).toEqual(['200', '200', '200']);
});

it('renders text in a later task than the picture in a long run', () => {
  timeline().extendTo({ steps: 5000 });
  seekStep(4000);
  expect(displayed()).toEqual([4000, 3, 3]);
  wait(0);
  expect(displayed()).toEqual([4000, 4000, 4000]);
});
