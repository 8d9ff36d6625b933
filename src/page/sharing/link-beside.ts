import type { AsyncJob, Job } from '#base/job.ts';
import { stateHashIncrementally } from '#engine/cluster/encode.ts';
import { prepareScenario } from '#scenario/checks/check-code.ts';
import {
  applyScenarioPatch,
  createScenarioPatch,
  type LinkScreen,
  MAX_BRANCH_NAME_LENGTH,
} from '#scenario/links/link-screen.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import { findMatchingStep } from '#timeline/editing/comparison.ts';
import { shareActions } from '#timeline/editing/lapsed-actions.ts';
import { findScriptEnd } from '#timeline/source-map.ts';
import { Timeline } from '#timeline/timeline.ts';
import { withBranchName, withVariantBranch } from '../store/branches/branching.ts';
import { toScenarioWithActions } from '../store/branches/scenario-actions.ts';
import { getCurrentBranch } from '../store/current-run.ts';
import type { Disclosed } from '../store/link-types.ts';
import { MAX_SYNC_SEEK_STEPS } from '../store/playback/look-ahead.ts';
import { clampCursorToRun } from '../store/playback/playhead.ts';
import type { Branch, Place, RunCursor } from '../store/types.ts';
import { getBranchRun } from './link-original.ts';
import type { ReadContext } from './link-parts.ts';

/** Converts between the second run of a comparison and its part of a link. Only such links load this. */

type Beside = NonNullable<LinkScreen['beside']>;

/** Returns the cursor of either compared branch at the current branch's moment. */
export function getCursorIn(state: Disclosed['state'], { id, timeline }: Branch, cursor: RunCursor): RunCursor {
  if (id === state.branchId) return cursor;
  timeline.extendTo({ atUs: cursor.atUs, maxSteps: MAX_SYNC_SEEK_STEPS });
  return {
    step: findMatchingStep(getCurrentBranch(state).timeline, cursor.step, cursor.atUs, timeline),
    atUs: cursor.atUs,
  };
}

/** Describes the second run of a comparison by its differences from the first. */
export function* describeBeside(state: Disclosed['state'], [first, second]: readonly [Branch, Branch]): Job<Beside> {
  const { step } = getCursorIn(state, second, state.cursor);
  return {
    patch: createScenarioPatch(getBranchRun(state, first), getBranchRun(state, second)),
    names: [first.name.slice(0, MAX_BRANCH_NAME_LENGTH), second.name.slice(0, MAX_BRANCH_NAME_LENGTH)],
    step,
    fingerprint: yield* stateHashIncrementally(second.timeline.worldAt(step)),
    isCurrent: second.id === state.branchId,
  };
}

/** Returns the place with a link's second run beside the current one, which must be at the link's moment. */
export async function* withBeside(place: Place, beside: Beside, { report, cause }: ReadContext): AsyncJob<Place> {
  const { patch, names, step, fingerprint, isCurrent } = beside;
  const first = getCurrentBranch(place);
  const parsed = await prepareScenario(
    applyScenarioPatch(toScenarioWithActions(place.scenario, first.timeline), patch),
  );
  if (!parsed.ok) {
    report({ kind: 'badScreen' });
    return place;
  }

  const scenario = parsed.value;
  const timeline = Timeline.of(shareActions(scenarioToSpec(scenario), first.timeline.spec.actions));
  const { atUs } = place.cursor;
  while (timeline.extendTo({ steps: step, atUs, maxSteps: MAX_SYNC_SEEK_STEPS }) > 0) yield;
  const reached = Math.min(step, timeline.steps);
  if ((yield* stateHashIncrementally(timeline.worldAt(reached))) !== fingerprint)
    report({ kind: 'differs', step, cause });

  const cursor = isCurrent ? clampCursorToRun(timeline, { step: reached, atUs }) : { step: 0, atUs: 0 };
  const second = withVariantBranch(
    withBranchName(place, names[0]),
    { scenario, timeline, leftOut: [] },
    names[1],
    cursor,
  );
  // Edited code makes another version of a script, which plays its own lines.
  const isVersion = 'code' in patch.members && findScriptEnd(timeline.spec) !== null;
  const branches = isVersion ? second.branches.map((branch) => ({ ...branch, parent: null })) : second.branches;

  if (isCurrent) return { ...place, ...second, branches, besideId: first.id };
  return { ...place, branches, besideId: second.branchId };
}
