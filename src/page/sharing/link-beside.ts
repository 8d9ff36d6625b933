import type { AsyncWork, Work } from '#base/work.ts';
import { stateHashIncrementally } from '#engine/cluster/encode.ts';
import { prepareScenario } from '#scenario/checks/check-code.ts';
import { applyScenarioPatch, createScenarioPatch, type LinkScreen } from '#scenario/links/link-screen.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import { findMatchingStep } from '#timeline/editing/comparison.ts';
import { shareActions } from '#timeline/editing/lapsed-actions.ts';
import { Timeline } from '#timeline/timeline.ts';
import { getBranchScenario } from '../store/branches/branching.ts';
import { switchSides } from '../store/branches/comparison.ts';
import { toScenarioWithActions } from '../store/branches/scenario-actions.ts';
import { appStore, currentBranch, currentTimeline, MAX_SYNC_SEEK_STEPS } from '../store/store.ts';
import type { AppState, Branch, RunCursor } from '../store/types.ts';

/** Converts between the second run of a comparison and its part of a link. Only such links load this. */

type Beside = NonNullable<LinkScreen['beside']>;
const MAX_NAME_LENGTH = 200;

/** Returns the cursor of either compared branch at the current branch's moment. */
export function getCursorIn(state: AppState, { id, timeline }: Branch, cursor: RunCursor): RunCursor {
  if (id === state.branchId) return cursor;
  timeline.extendTo({ atUs: cursor.atUs, maxSteps: MAX_SYNC_SEEK_STEPS });
  return { step: findMatchingStep(currentTimeline(state), cursor.step, cursor.atUs, timeline), atUs: cursor.atUs };
}

/** Describes the second run of a comparison by its differences from the first. */
export function* describeBeside(
  state: AppState,
  [first, second]: readonly [Branch, Branch],
  cursor: RunCursor,
): Work<Beside> {
  const scenarioOf = (branch: Branch) => toScenarioWithActions(getBranchScenario(state, branch), branch.timeline);
  const { step } = getCursorIn(state, second, cursor);
  return {
    patch: createScenarioPatch(scenarioOf(first), scenarioOf(second)),
    names: [first.name.slice(0, MAX_NAME_LENGTH), second.name.slice(0, MAX_NAME_LENGTH)],
    step,
    fingerprint: yield* stateHashIncrementally(second.timeline.worldAt(step)),
    isCurrent: second.id === state.branchId,
  };
}

/** Opens a link's second run beside the current one, which must be at the link's moment. */
export async function* openBeside(beside: Beside): AsyncWork<'fine' | 'damaged' | 'differs'> {
  const { patch, names, step, fingerprint, isCurrent } = beside;
  const first = currentBranch(appStore.getState());
  const patched = applyScenarioPatch(toScenarioWithActions(appStore.getState().scenario, first.timeline), patch);
  const parsed = await prepareScenario(patched);
  if (!parsed.ok) return 'damaged';
  const scenario = parsed.value;
  const timeline = Timeline.of(shareActions(scenarioToSpec(scenario), first.timeline.spec.actions));
  const { atUs } = appStore.playhead.position();
  while (timeline.extendTo({ steps: step, atUs, maxSteps: MAX_SYNC_SEEK_STEPS }) > 0) yield;
  const reached = Math.min(step, timeline.steps);
  const isSame = (yield* stateHashIncrementally(timeline.worldAt(reached))) === fingerprint;
  // The user may have opened something else in the meantime.
  if (currentTimeline(appStore.getState()) !== first.timeline) return 'fine';
  appStore.getState().renameBranch(first.id, names[0], true);
  appStore.getState().addBesideBranch({ scenario, timeline, leftOut: [] }, names[1]);
  if (isCurrent) switchSides(reached);
  return isSame ? 'fine' : 'differs';
}
