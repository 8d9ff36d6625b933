import { lowerBound } from '#base/arrays.ts';
import { at } from '#base/assert.ts';
import { weakMemoize } from '#base/memoize.ts';
import type { ClusterAction, ClusterSpec, World } from '#engine/cluster/types.ts';
import type { MessageRef } from '#engine/simulation/types.ts';
import { formatMessageName } from '#engine/simulation/world.ts';
import { isScaffoldingAction, isScriptScaffolding, isWithinScript } from './source-map.ts';
import { findSteeringCommand, isWithinSteering } from './steering.ts';
import type { Timeline } from './timeline.ts';

/** A script and a steering command both freeze timers and drop messages, to keep anything else from happening. */

/** Returns the action that a simulated step has applied, if any. */
function findAppliedAction({ appliedActions }: Timeline, step: number): ClusterAction | undefined {
  const index = lowerBound(0, appliedActions.length, (position) => at(appliedActions, position).step < step);
  const applied = appliedActions[index];
  return applied?.step === step ? applied.action : undefined;
}

/** Whether a step only serves to keep anything from happening that the user has not asked for. */
export function isScaffoldingStep(timeline: Timeline, step: number): boolean {
  if (isScriptScaffolding(timeline.spec, step)) return true;
  const action = findAppliedAction(timeline, step);
  return (
    action !== undefined && isScaffoldingAction(action) && findSteeringCommand(timeline.spec, action) !== undefined
  );
}

export function isSteeredStep(timeline: Timeline, step: number): boolean {
  return findSteeringCommand(timeline.spec, findAppliedAction(timeline, step)) !== undefined;
}

/** Returns the nearest step in a direction that is not scaffolding. That is `step` itself if it is none. */
export function skipScaffolding(timeline: Timeline, step: number, direction: 1 | -1): number {
  for (let found = step; ; found += direction) {
    // Only the run tells in which step an action is applied that waits for its time.
    if (direction === 1 && found === timeline.steps + 1 && timeline.spec.actions.some(({ partOf }) => partOf))
      timeline.extendTo({ steps: found });
    if (!isScaffoldingStep(timeline, found)) return found;
  }
}

/** Whether a script or a steering command controls the timers at this moment. */
export function isDriven(spec: ClusterSpec, world: World): boolean {
  return isWithinScript(spec, world.step) || isWithinSteering(spec, world);
}

const listFreezes = weakMemoize(({ actions }: ClusterSpec) =>
  actions.filter(({ action }) => action.do === 'freezeTimer'),
);

/** Whether every frozen timer of the run is scaffolding. The answer does not depend on the cursor. */
export function areFrozenTimersScaffolding(spec: ClusterSpec): boolean {
  if (spec.script !== undefined) return true;
  const freezes = listFreezes(spec);
  return !spec.freezeTimers && freezes.length > 0 && freezes.every(({ partOf }) => partOf !== undefined);
}

const getScaffoldingMessages = weakMemoize((spec: ClusterSpec): ReadonlySet<string> => {
  const names = new Set<string>();
  for (const [index, { action, partOf }] of spec.actions.entries())
    if (action.do === 'drop' && (partOf !== undefined || isScriptScaffolding(spec, index + 1)))
      names.add(formatMessageName(action.message, String));
  return names;
});

/** Whether a script or a steering command drops this message because it does not need it. */
export function isScaffoldingMessage(spec: ClusterSpec, message: MessageRef): boolean {
  const names = getScaffoldingMessages(spec);
  return names.size > 0 && names.has(formatMessageName(message, String));
}
