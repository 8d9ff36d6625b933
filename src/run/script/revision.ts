import { isDeepEqual } from '../../base/deep-equal.ts';
import type { ClusterSpec } from '../../engine/cluster/types.ts';
import { Timeline } from '../timeline/timeline.ts';
import { findScriptLine, isScaffoldingStep } from './source-map.ts';

/** Returns the run of an edited script. It shares the steps before the edit, and their story, with the earlier run. */
export function reviseScriptRun(earlier: Timeline, spec: ClusterSpec): Timeline {
  const sharedSteps = Math.min(earlier.steps, countSharedSteps(earlier.spec, spec));
  if (sharedSteps === 0) return Timeline.of(spec);

  // A branch recognises the applied actions by identity.
  const actions = [...earlier.spec.actions.slice(0, sharedSteps), ...spec.actions.slice(sharedSteps)];
  return earlier.branchWithActionList(sharedSteps, actions, spec);
}

function countSharedSteps(before: ClusterSpec, after: ClusterSpec): number {
  if (!isDeepEqual(getSetup(before), getSetup(after))) return 0;

  const isShared = (step: number): boolean =>
    findScriptLine(before, step) !== null &&
    findScriptLine(before, step) === findScriptLine(after, step) &&
    isScaffoldingStep(before, step) === isScaffoldingStep(after, step) &&
    isDeepEqual(before.actions[step - 1], after.actions[step - 1]);

  let count = 0;
  while (isShared(count + 1)) count++;
  return count;
}

function getSetup({ actions: _actions, script: _script, ...setup }: ClusterSpec): object {
  return setup;
}
