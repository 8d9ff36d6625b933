import { render } from '@testing-library/react';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { ClusterView } from '#page/cluster/cluster-view.tsx';
import { LogsView } from '#page/logs/logs-view.tsx';
import { isAwaitingAnswer } from '#page/scene/quiz.ts';
import { appStore } from '#page/store/store.ts';
import {
  app,
  applyActions,
  goToNextStop,
  openDefaultRun,
  openSceneAt,
  seekStep,
  seekToFirstEvent,
  seekToMs,
  timeline,
} from '../page.tsx';
import { stubElementSize } from '../stub-element-size.ts';

stubElementSize(620, 460);

/** The animations that have not been cancelled. In jsdom none ends by itself. */
const running = new Set<{ readonly element: Element; readonly keyframes: unknown }>();

function setReducedMotion(isReduced: boolean): void {
  appStore.playhead.reducedMotion = () => isReduced;
}

function listEased(selector: string): Element[] {
  const elements = new Set([...running].map(({ element }) => element));
  return [...elements].filter((element) => element.matches(selector));
}

/** Returns the x at which an element is drawn, taking the glide of a group around it at its start. */
function getStartX(selector: string): number {
  const element = document.querySelector(selector);
  const x = Number(
    element
      ?.closest('[transform]')
      ?.getAttribute('transform')
      ?.match(/[\d.]+/)?.[0],
  );
  const around = [...running].filter((animation) => animation.element.contains(element));
  const matrix = /matrix\((.*?)\)/.exec(JSON.stringify(around.map(({ keyframes }) => keyframes)));
  const values = matrix?.[1]?.split(',').map(Number);
  return (values?.[0] ?? 1) * x + (values?.[4] ?? 0);
}

beforeEach(() => {
  running.clear();
  vi.spyOn(Element.prototype, 'animate').mockImplementation(function (this: Element, keyframes) {
    const animation = { element: this, keyframes };
    running.add(animation);
    return { cancel: () => running.delete(animation) } as unknown as Animation;
  });
  openDefaultRun();
});
afterEach(() => {
  vi.restoreAllMocks();
});

it('eases an append and a commit, and takes the entry away again on the way back', async () => {
  await openSceneAt('lagging-commit');
  setReducedMotion(false);
  render(<LogsView />);

  seekToFirstEvent('EntriesAppended');
  expect(listEased('.log-cell > g')).toHaveLength(1);
  seekStep(app().cursor.step - 1);
  expect(listEased('.leaving-entry')).toHaveLength(1);

  seekToFirstEvent('EntriesAppended');
  seekStep(timeline().commitments.between(0, Infinity)[0]?.step ?? 0);
  expect(listEased('.committed .entry-fill')).toHaveLength(1);

  // A bar that slid would cross the entry's text.
  const bars = [...running].filter(({ element }) => element.matches('[data-pointer]'));
  expect(bars.map(({ keyframes }) => Object.keys(keyframes as object))).toEqual([['opacity']]);
});

it('glides the rows to their sides of a partition', () => {
  render(<LogsView />);
  setReducedMotion(false);
  applyActions({
    do: 'partition',
    groups: [
      [1, 4],
      [2, 3, 5],
    ],
  });
  const moved = listEased('.row-label').map((row) => row.getAttribute('data-row'));
  expect(moved.sort()).toEqual(['2', '3', '4', '5']);
});

it('ends the easing of cells when a question opens', async () => {
  await openSceneAt('lagging-commit');
  render(<LogsView />);
  setReducedMotion(false);
  seekToFirstEvent('EntriesAppended');
  expect(listEased('.log-cell *')).not.toEqual([]);

  for (let stops = 0; stops < 5 && !isAwaitingAnswer(app()); stops++) goToNextStop();
  expect(listEased('.log-cell *, .tally-marker *, .leaving-entry')).toEqual([]);
});

it('fills only the seat of the vote that arrives', () => {
  seekToFirstEvent('VoteDecided');
  render(<LogsView />);
  setReducedMotion(false);
  for (let steps = 0; steps < 20 && document.querySelectorAll('.marker-counted').length < 2; steps++)
    seekStep(app().cursor.step + 1);
  expect(listEased('.marker-counted > circle')).toHaveLength(1);
});

it('moves the cells from their old places when the table needs another column', () => {
  const actions = [
    { at: 300, every: 100, until: 650, do: 'submit', client: 'C1', server: 'S1', command: 'set a 1' },
  ] as const;
  openDefaultRun({ actions }, 600);
  render(<LogsView />);
  const oldX = getStartX('[data-cell="0 3"]');

  setReducedMotion(false);
  seekToMs(630);
  expect(Math.abs(getStartX('[data-cell="0 3"]') - oldX)).toBeLessThan(2);
  running.clear();
  expect(getStartX('[data-cell="0 3"]')).toBeLessThan(oldX - 20);
});

it.each([false, true])('regroups the servers from their old seats, unless motion is reduced (%s)', (isReduced) => {
  render(<ClusterView />);
  const oldX = getStartX('[data-server="4"]');

  setReducedMotion(isReduced);
  applyActions({
    do: 'partition',
    groups: [
      [1, 4],
      [2, 3, 5],
    ],
  });
  expect(Math.abs(getStartX('[data-server="4"]') - oldX) > 1).toBe(isReduced);
  expect(listEased('[data-host]')).toHaveLength(isReduced ? 0 : 3);
  expect(listEased('[data-at-seats]').length === 0).toBe(isReduced);
});
