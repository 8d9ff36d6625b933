import { beforeEach, describe, expect, it, vi } from 'vitest';
import { currentTimeline } from '#page/store/selectors.ts';
import { appStore, capturePlace } from '#page/store/store.ts';
import { restorePlace, serializePlace } from '#page/store/stored-place.ts';
import type { Branch } from '#page/store/types.ts';
import { allowMotion, openRun } from '../page.tsx';

const state = () => appStore.getState();

beforeEach(() => {
  allowMotion();
  openRun({ raftlight: 1, seed: 10, servers: 5, clients: 1 });
});

describe('a long seek', () => {
  it('runs in time slices with progress, and ends at its target', () => {
    state().seekStep(120_000);
    expect(state().progress).toBe(0);
    appStore.playhead.frame(16);
    expect(state().progress).toBeGreaterThan(0);
    while (state().progress !== null) appStore.playhead.frame(16);
    expect(state().cursor.step).toBe(120_000);
  });

  it('stays within the frame budget, however slow the steps are', () => {
    let nowMs = 0;
    const clock = vi.spyOn(performance, 'now').mockImplementation(() => (nowMs += 20));
    state().seekStep(500_000);
    appStore.playhead.frame(16);
    const { steps } = currentTimeline(state());
    expect(steps).toBeLessThanOrEqual(3_000);
    appStore.playhead.frame(16);
    expect(currentTimeline(state()).steps).toBe(2 * steps);
    clock.mockRestore();
  });

  it('can be stopped half-way', () => {
    state().seekStep(500_000);
    appStore.playhead.frame(16);
    appStore.playhead.frame(16);
    state().stopProgress();
    expect(state().progress).toBeNull();
    const { steps } = currentTimeline(state());
    expect(steps).toBeLessThan(500_000);
    expect(state().cursor.step).toBe(steps);
    expect(appStore.playhead.isMoving).toBe(false);
  });
});

it('a session stores the actions of a scenario once, and restores each branch’s own', () => {
  const actions = [{ at: 777, do: 'crash', server: 'S2' }] as const;
  state().openScenario({ ...state().scenario, actions }, { kind: 'custom' });
  state().seekTime(900_000);
  state().seekStep(5);
  state().applyActions({ do: 'crash', server: 1 });
  const kept = serializePlace(capturePlace());
  expect(JSON.stringify(kept).match(/"at":777\b/g)).toHaveLength(1);
  const actionsIn = (branches: readonly Branch[] = []) => branches.map(({ timeline }) => timeline.spec.actions);
  expect(actionsIn(restorePlace(kept)?.branches)).toEqual(actionsIn(state().branches));
});
