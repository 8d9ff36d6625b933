import { act, render } from '@testing-library/react';
import { beforeEach, expect, it, vi } from 'vitest';
import { stubElementSize } from '../stub-element-size.ts';

stubElementSize(620, 460);

/** Imports the page in its first-visit state, before the engine has loaded. */
async function firstVisit() {
  const { appStore } = await import('../../../src/page/state/store.ts');
  const { startFirstVisitRun, handOverToEngine } = await import('../../../src/page/start/first-visit.ts');
  const { ClusterView } = await import('../../../src/page/cluster/cluster-view.tsx');
  appStore.playhead.reducedMotion = () => true;
  startFirstVisitRun();
  const { container } = render(<ClusterView />);
  const drawn = () =>
    [...container.querySelectorAll('.server-node, .client-node, .message')].map(({ outerHTML }) => outerHTML);
  return { appStore, takeOver: handOverToEngine, drawn };
}

beforeEach(() => {
  vi.resetModules();
});

it('shows the prerecorded start exactly as the engine does, and continues from there', async () => {
  const { appStore, takeOver, drawn } = await firstVisit();
  const recorded = drawn();
  // Five servers, a client and the responses to four heartbeats.
  expect(recorded).toHaveLength(10);
  await act(takeOver);
  expect(drawn()).toEqual(recorded);
  expect(appStore.getState().playing).toBe(true);
  act(() => appStore.playhead.frame(50));
  act(() => appStore.getState().stepForward());
  expect(appStore.getState().cursor.step).toBe(14);
});

it('applies a click made before the engine has loaded as soon as it loads', async () => {
  const { appStore, takeOver, drawn } = await firstVisit();
  const ready = takeOver();
  for (const _ of ['a click', 'an impatient one']) act(() => appStore.getState().act({ do: 'crash', server: 1 }));
  expect(appStore.getState().notice?.text).toMatch(/^One moment/);
  expect(drawn()[1]).toContain('S1, leader');
  await act(() => ready);
  expect(appStore.getState().branches[0]?.timeline.spec.actions).toHaveLength(1);
  expect(drawn()[1]).toContain('S1, crashed');
});

it('switches to the engine before rendering a panel that requested it earlier', async () => {
  const { appStore, takeOver } = await firstVisit();
  const { loadEngine } = await import('../../../src/page/state/load-engine.ts');
  // The prerecorded start has no list of applied actions.
  const seen = loadEngine().then(() => appStore.getState().branches[0]?.timeline.appliedActions);
  await act(takeOver);
  expect(await seen).toEqual([]);
});
