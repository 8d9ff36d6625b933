import { buildSpec } from '#scenario/build-spec.ts';
import { defaultScenario } from '#scenario/defaults.ts';
import type { Scenario } from '#scenario/types.ts';
import { Timeline } from '#timeline/timeline.ts';
import { appStore } from '../store/store.ts';

/**
 * The default cluster with three commands. At `FIRST_MOMENT_US`, two are committed and the third is on its way. Its
 * round trip ends just before the next heartbeat, which would otherwise send the entry again.
 */
const firstVisitScenario: Scenario = {
  ...defaultScenario,
  actions: [
    { at: 210, do: 'submit', client: 'C1', command: 'set x 1', server: 'S1' },
    { at: 300, do: 'submit', client: 'C1', command: 'set y 2', server: 'S1' },
    { at: 441, do: 'submit', client: 'C1', command: 'set x 7', server: 'S1' },
  ],
};

export const FIRST_MOMENT_US = 461_000;

const firstVisitSpec = buildSpec(firstVisitScenario);
const scriptedActions = new Set(firstVisitSpec.actions.map((placed) => JSON.stringify(placed)));

/**
 * Opens the run of the first visit, paused. Its commands belong to the timeline and not to the store's scenario, like
 * those of a user, so that searches, experiments and changed settings start from an empty cluster.
 */
export function openFirstVisitRun(): void {
  appStore.getState().openScenario(defaultScenario, { kind: 'first' }, Timeline.of(firstVisitSpec));
  appStore.getState().seekTime(FIRST_MOMENT_US);
}

type PlacedActions = Timeline['spec']['actions'];

/** Returns the actions that the user has added to the run of the first visit. */
export function withoutScriptedActions(actions: PlacedActions): PlacedActions {
  return actions.filter((placed) => !scriptedActions.has(JSON.stringify(placed)));
}

/** Returns whether the run has the scripted commands and no others, so that the link `#/` stands for it. */
export function isFirstRunUnchanged({ spec: { actions } }: Timeline): boolean {
  return actions.length === scriptedActions.size && withoutScriptedActions(actions).length === 0;
}
