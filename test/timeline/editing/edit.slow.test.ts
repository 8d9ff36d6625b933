import { describe, expect, it } from 'vitest';
import { stateHash } from '#engine/cluster/encode.ts';
import type { ClusterPlacedAction, ClusterSpec } from '#engine/cluster/types.ts';
import { runSwarm } from '#engine/safety/swarm/swarm.ts';
import { scheduledActionsFromJson, scheduledActionToJson } from '#scenario/json/action-json.ts';
import { listActionsInRunOrder, replaceActionsInRun } from '#timeline/editing/edit.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { createTestSpec } from '../../engine/safety/spec.ts';
import { sampleSize } from '../../level.ts';
import { runTimeline } from '../../run-timeline.ts';

const SPECS: readonly ClusterSpec[] = [3, 8, 12, 21].map((seed) => runSwarm(seed).spec);
const STEPS = sampleSize(500, 900);

/** Compares every step of the edited run with a run simulated from the start with the same actions. */
function expectMatchesFreshRun(timeline: Timeline): void {
  const straight = runTimeline(timeline.spec, { steps: timeline.steps });
  expect(straight.steps).toBe(timeline.steps);
  for (let step = 0; step <= timeline.steps; step += 1 + Math.floor(timeline.steps / 40)) {
    expect(stateHash(timeline.worldAt(step))).toBe(stateHash(straight.worldAt(step)));
  }
  expect(stateHash(timeline.worldAt(timeline.steps))).toBe(stateHash(straight.worldAt(straight.steps)));
  expect(timeline.violations).toEqual(straight.violations);
  expect(timeline.appliedActions).toEqual(straight.appliedActions);
}

function variantsOfAction(placed: ClusterPlacedAction, nth: number): readonly ClusterPlacedAction[] {
  const atUs = 1000 * (37 * nth + 11);
  return [[], [{ ...placed, off: true as const }], [{ ...placed, place: { atUs } }]][nth % 3] ?? [];
}

describe('a run with one action edited', () => {
  it.each(SPECS.slice(0, sampleSize(2, 4)))(
    'equals the run of the edited list, however little is resimulated',
    (spec) => {
      const timeline = runTimeline(spec, { steps: STEPS });
      const taken = listActionsInRunOrder(timeline).filter(({ step }) => step !== null);
      expect(taken.length).toBeGreaterThan(5);
      const tried = taken.filter((_, index) => index % Math.ceil(taken.length / sampleSize(6, 15)) === 0);
      tried.forEach(({ placed, step }, index) => {
        const { timeline: next, sharedStep } = replaceActionsInRun(
          timeline,
          new Map([[placed, variantsOfAction(placed, index)]]),
        );
        expect(sharedStep).toBeLessThan(step ?? 0);
        next.extendTo({ steps: STEPS });
        expectMatchesFreshRun(next);
      });
    },
  );

  it('can be edited again, and a disabled action can be re-enabled', () => {
    const timeline = runTimeline(SPECS[1] as ClusterSpec, { steps: 700 });
    const [, second] = listActionsInRunOrder(timeline);
    const target = second?.placed as ClusterPlacedAction;
    const without = replaceActionsInRun(timeline, new Map([[target, [{ ...target, off: true }]]])).timeline;
    without.extendTo({ steps: 700 });
    const off = without.spec.actions.find((placed) => placed.off === true) as ClusterPlacedAction;
    expect(listActionsInRunOrder(without).find(({ placed }) => placed === off)?.step).toBeNull();
    const { off: _, ...on } = off;
    const again = replaceActionsInRun(without, new Map([[off, [on]]])).timeline;
    again.extendTo({ steps: 700 });
    expectMatchesFreshRun(again);
    expect(again.appliedActions.map(({ action }) => action.do)).toContain(target.action.do);
  });

  it('keeps the times of later actions that were scheduled by step number', () => {
    const actions = [
      { do: 'crash', server: 'S1', at: 20 },
      { do: 'restart', server: 'S1', afterStep: 12 },
    ] as const;
    const timeline = runTimeline(
      createTestSpec({ actions: actions.flatMap((json) => scheduledActionsFromJson(json)) }),
      { steps: 40 },
    );
    const [crash, restart] = timeline.spec.actions as readonly [ClusterPlacedAction, ClusterPlacedAction];
    const next = replaceActionsInRun(timeline, new Map([[crash, [{ ...crash, place: { atUs: 15_000 } }]]])).timeline;
    expect(scheduledActionToJson(next.spec.actions[1] as ClusterPlacedAction).at).toBe(
      (timeline.index.atUs(12) + 1) / 1000,
    );
    next.extendTo({ steps: 40 });
    expect(next.appliedActions.map(({ action }) => action.do)).toEqual(['crash', 'restart']);
    expect(next.appliedActions.map(({ action }) => action)).toContain(restart.action);
  });
});

describe('a disabled action', () => {
  it('stays in the scenario, is not applied, and survives a branch', () => {
    const off = scheduledActionsFromJson({ do: 'crash', server: 'S1', at: 20, off: true })[0] as ClusterPlacedAction;
    expect(scheduledActionToJson(off)).toEqual({ do: 'crash', server: 'S1', at: 20, off: true });
    const timeline = runTimeline(createTestSpec({ actions: [off] }), { steps: 60 });
    expect(timeline.appliedActions).toEqual([]);
    const branch = timeline.branch(50, [{ place: { afterStep: 50 }, action: { do: 'crash', server: 2 } }]);
    expect(branch.spec.actions).toContain(off);
    branch.extendTo({ steps: 60 });
    expect(branch.appliedActions.map(({ action }) => action)).toEqual([{ do: 'crash', server: 2 }]);
  });
});
