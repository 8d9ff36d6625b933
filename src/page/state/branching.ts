import { at } from '../../base/assert.ts';
import type { ClusterAction } from '../../engine/cluster/types.ts';
import type { ActionTrigger } from '../../engine/simulation/types.ts';
import type { Scenario, StopJson } from '../../run/scenario/types.ts';
import type { Branch, Cursor, Source } from './types.ts';

/** What undo brings back: timelines are never changed by going elsewhere, so references are enough. */
export interface Snapshot {
  readonly scenario: Scenario;
  readonly source: Source;
  readonly branches: readonly Branch[];
  readonly branchId: number;
  readonly cursor: Cursor;
}

/** The same session on another branch, where it was left; null when there is nothing to change. */
export function onBranch(now: Snapshot, id: number): Snapshot | null {
  const target = now.branches.find((branch) => branch.id === id);
  if (target === undefined || id === now.branchId) return null;
  const scenario = withBeats(now.scenario, target.beats);
  return { ...now, scenario, branches: leaving(now), branchId: id, cursor: target.cursor };
}

/** The branches, with what is to be as it was when somebody comes back to the one on show. */
function leaving({ branches, branchId, cursor, scenario: { beats = [] } }: Snapshot): readonly Branch[] {
  return branches.map((branch) => (branch.id === branchId ? { ...branch, cursor, beats } : branch));
}

function withBeats(scenario: Scenario, beats: readonly StopJson[] | undefined): Scenario {
  const { beats: own = [], ...rest } = scenario;
  if (beats === undefined || (beats.length === own.length && beats.every((beat, nth) => beat === own[nth])))
    return scenario;
  return beats.length === 0 ? rest : { ...rest, beats };
}

/**
 * Actions belong right after the cursor's step or, if the cursor stands between two steps, at its time. Where a
 * future was already played or planned, that future stays on its branch and the actions start a new one.
 *
 * A scene plans its whole run. Whoever changes something in it asks "what if?": its later actions and all its texts rest
 * on the branch of the plan, as they would speak of what does not happen.
 */
export function afterActions(
  now: Snapshot,
  actions: readonly ClusterAction[],
  nameOf: (count: number) => string,
  repeat: { readonly everyUs: number; readonly forUs: number } | null = null,
): Snapshot {
  const branch = branchOf(now);
  const { timeline } = branch;
  const { step, atUs } = now.cursor;
  const place: ActionTrigger =
    repeat !== null
      ? { atUs, repeat: { everyUs: repeat.everyUs, untilUs: atUs + repeat.forUs } }
      : atUs > timeline.index.atUs(step)
        ? { atUs }
        : { afterStep: step };
  const next = timeline.branch(
    step,
    actions.map((action) => ({ place, action })),
  );
  const last = step + actions.length;
  next.extendTo({ steps: last });
  const cursor: Cursor = { step: last, atUs: Math.max(atUs, next.index.atUs(last)) };
  const isScene = (now.source.kind === 'scene' || now.source.kind === 'link') && now.scenario.beats !== undefined;
  const isRecord = timeline.spec.recorded !== undefined && branch.parent === null;
  const planned = isScene || isRecord || timeline.spec.actions.length > timeline.actionsUntil(step).length;
  if (timeline.steps === step && !planned) {
    const branches = now.branches.map((other) => (other === branch ? { ...branch, timeline: next } : other));
    return { ...now, branches, cursor };
  }
  const name = nameOf(now.branches.length + 1);
  // The number of a later event means another event there.
  const beats = isScene ? [] : now.scenario.beats?.filter(({ afterStep = 0 }) => afterStep <= step);
  return withBranch(now, { timeline: next, forkStep: step, name, cursor }, beats);
}

/** The branch with the plan of a scene that the one on show has left; null if nothing was changed in a scene. */
export function planOf({ branches, branchId, scenario }: Pick<Snapshot, 'branches' | 'branchId' | 'scenario'>) {
  if (scenario.beats !== undefined) return null;
  let branch = branches.find(({ id }) => id === branchId);
  // A recorded run is its own plan.
  if (branch?.timeline.spec.recorded !== undefined) return branch.parent === null ? null : at(branches, 0);
  while (branch !== undefined && (branch.beats ?? []).length === 0) {
    const { parent } = branch;
    branch = branches.find(({ id }) => id === parent);
  }
  return branch ?? null;
}

export function branchOf(now: Snapshot): Branch {
  return now.branches.find(({ id }) => id === now.branchId) ?? at(now.branches, 0);
}

/** The session with a new branch of the current one, which is on show. It has the same stops, or these. */
export function withBranch(
  now: Snapshot,
  fresh: Omit<Branch, 'id' | 'parent' | 'beats'>,
  beats?: readonly StopJson[],
): Snapshot {
  const id = Math.max(...now.branches.map((other) => other.id)) + 1;
  const branches = [...leaving(now), { ...fresh, id, parent: now.branchId }];
  return { ...now, scenario: withBeats(now.scenario, beats), branches, branchId: id, cursor: fresh.cursor };
}

/** The branches but one; what left it leaves its parent now, no later than it did. */
export function without(branches: readonly Branch[], id: number): readonly Branch[] {
  const gone = branches.find((branch) => branch.id === id);
  if (gone === undefined) return branches;
  const { parent, forkStep } = gone;
  return branches
    .filter((branch) => branch !== gone)
    .map((branch) =>
      branch.parent === id ? { ...branch, parent, forkStep: Math.min(forkStep, branch.forkStep) } : branch,
    );
}
