import type { ClusterAction, ClusterPlacedAction } from '#engine/cluster/types.ts';
import type { ActionTrigger } from '#engine/simulation/types.ts';
import { getStops, type Scenario, type StopJson } from '#scenario/types.ts';
import { canReplayAfter, insertActions, replaceActionsInRun } from '#timeline/editing/edit.ts';
import type { Variant } from '#timeline/editing/variant.ts';
import { findScriptEnd, listScriptReleases } from '#timeline/source-map.ts';
import { isWithinSteering, listSteeringReleases } from '#timeline/steering.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { findReceivedBranch, getCurrentBranch, getCurrentRun, type RunState } from '../current-run.ts';
import { MAX_SYNC_SEEK_STEPS } from '../playback/look-ahead.ts';
import { withStopsOrNone } from '../scene/stop-list.ts';
import type { Branch, RunCursor, RunDocument } from '../types.ts';

/** Returns the snapshot switched to another branch, at that branch's saved cursor. Null if nothing would change. */
export function withCurrentBranch(snapshot: RunDocument, id: number): RunDocument | null {
  const target = snapshot.branches.find((branch) => branch.id === id);
  if (target === undefined || id === snapshot.branchId) return null;
  const { scenario, source } = target.setup ?? snapshot;
  const text = scenario.script?.text ?? null;
  const keepsDraft = snapshot.scriptDraft === null || text === snapshot.scenario.script?.text;
  return {
    ...snapshot,
    scenario: withBranchStops(scenario, target.stops),
    source,
    scriptDraft: keepsDraft ? snapshot.scriptDraft : text,
    branches: saveCurrentBranch(snapshot),
    branchId: id,
    // Switching to the other side of a comparison keeps the comparison.
    besideId: id === snapshot.besideId ? snapshot.branchId : snapshot.besideId,
    cursor: target.cursor,
  };
}

/** Stores the cursor, the stops and the setup in the current branch, so that they can be restored on return. */
export function saveCurrentBranch({ branches, branchId, cursor, scenario, source }: RunDocument): readonly Branch[] {
  const stops = getStops(scenario);
  return branches.map((branch) =>
    branch.id === branchId
      ? { ...branch, cursor, stops, ...(branch.setup && { setup: { scenario, source } }) }
      : branch,
  );
}

/** Returns the scenario of any branch. Its actions are not up to date; the branch's timeline has those. */
export function getBranchScenario(snapshot: RunState, { id, setup, stops }: Branch): Scenario {
  return id === snapshot.branchId ? snapshot.scenario : withBranchStops((setup ?? snapshot).scenario, stops);
}

function withBranchStops(scenario: Scenario, stops: readonly StopJson[] | undefined): Scenario {
  const own = getStops(scenario);
  if (stops === undefined || (stops.length === own.length && stops.every((stop, index) => stop === own[index])))
    return scenario;
  return withStopsOrNone(scenario, stops);
}

export interface ActionOptions {
  /** The name of the branch that the actions may start. A run that is never shown needs none. */
  readonly name?: string;
  /** The steering command that the actions make up. */
  readonly partOf?: string | undefined;
  readonly repeat?: { readonly everyUs: number; readonly forUs: number } | undefined;
  /** Whether the new branch keeps the actions that come later. */
  readonly isInsertion?: boolean;
  /** The same for a scene that is being written, where the actions also keep their exact time. */
  readonly keepsLaterActions?: boolean;
  /** Whether the actions may continue the current branch. */
  readonly mayJoin?: boolean;
}

/**
 * Inserts actions right after the cursor's step or, if the cursor is between two steps, at its time. If later steps
 * were already simulated or scripted, they stay on the current branch and the actions start a new one, without stops.
 */
export function applyActionsAtCursor(
  snapshot: RunDocument,
  actions: readonly ClusterAction[],
  { name = '', repeat, partOf, isInsertion = false, keepsLaterActions = false, mayJoin = false }: ActionOptions = {},
): RunDocument {
  const branch = getCurrentBranch(snapshot);
  const { timeline } = branch;
  const { step } = snapshot.cursor;
  const atUs = getActionTime(timeline, snapshot.cursor);
  const world = timeline.worldAt(step);

  // The timers must run again first, because a server that has crashed would ignore that.
  const steeringReleases = listSteeringReleases(timeline.spec, world);
  const afterStep = step + steeringReleases.length;
  const now: ActionTrigger = atUs > timeline.index.atUs(step) ? { atUs } : { afterStep };
  const place: ActionTrigger =
    repeat === undefined ? now : { atUs, repeat: { everyUs: repeat.everyUs, untilUs: atUs + repeat.forUs } };

  const hasLaterActions = timeline.spec.actions.length > timeline.actionsUntil(step).length;
  const isSceneInsertion = keepsLaterActions && hasLaterActions;
  if (isSceneInsertion) reachStepActions(timeline);

  const keepsFuture = (isInsertion || isSceneInsertion) && partOf === undefined && canReplayAfter(timeline, step);
  const releases = keepsFuture ? [] : listScriptReleases(timeline.spec, world);
  const placed: ClusterPlacedAction[] = [
    ...steeringReleases,
    ...releases.map((action) => ({ place: now, action })),
    ...actions.map((action) => (partOf === undefined ? { place, action } : { place, action, partOf })),
  ];
  let next: Timeline;
  if (!keepsFuture) next = timeline.branch(step, placed);
  else if (isSceneInsertion && 'atUs' in place) next = replaceActionsInRun(timeline, new Map(), placed).timeline;
  else next = insertActions(timeline, step, actions);
  const last = step + placed.length;
  next.extendTo({ steps: last });
  const cursor: RunCursor = { step: last, atUs: Math.max(atUs, next.index.atUs(last)) };

  if (mayJoin && timeline.steps === step && !hasLaterActions) {
    const branches = snapshot.branches.map((other) => (other === branch ? { ...branch, timeline: next } : other));
    return { ...snapshot, branches, cursor };
  }

  return withNewBranch(snapshot, { timeline: next, forkStep: step, name, cursor }, []);
}

/**
 * Extends the run to the actions that are placed by their step. They keep their time through an edit only if the run
 * has got there.
 */
export function reachStepActions(timeline: Timeline): void {
  for (const { place } of timeline.spec.actions)
    if ('afterStep' in place) timeline.extendTo({ steps: place.afterStep, maxSteps: MAX_SYNC_SEEK_STEPS });
}

/**
 * Returns the cursor's time, unless something is overdue by then. A script makes messages wait while it lets a timer run
 * out, and without its later actions they would arrive before the user's action. A steering command does the same.
 */
function getActionTime(timeline: Timeline, { step, atUs }: RunCursor): number {
  const stepUs = timeline.index.atUs(step);
  if (isWithinSteering(timeline.spec, timeline.worldAt(step))) return stepUs;
  return atUs > stepUs && timeline.branch(step, []).nextAtUs < atUs ? stepUs : atUs;
}

/** Returns the version of a script that came before the current one or, for the first, the latest. */
export function findOtherVersion({ branches, branchId }: Pick<RunDocument, 'branches' | 'branchId'>): Branch | null {
  const versions = branches.filter(({ id, parent }) => parent === null && id !== branchId);
  return versions.findLast(({ id }) => id < branchId) ?? versions.at(-1) ?? null;
}

export function getNextBranchId({ branches }: RunDocument): number {
  return Math.max(...branches.map(({ id }) => id)) + 1;
}

/** Adds a child of the current branch and switches to it. It keeps the same stops unless `stops` is given. */
export function withNewBranch(
  snapshot: RunDocument,
  fresh: Omit<Branch, 'id' | 'parent' | 'stops'>,
  stops?: readonly StopJson[],
): RunDocument {
  const id = getNextBranchId(snapshot);
  const { setup } = getCurrentBranch(snapshot);
  const branches = [
    ...saveCurrentBranch(snapshot),
    { ...(setup && { setup }), ...fresh, id, parent: snapshot.branchId },
  ];
  return {
    ...snapshot,
    scenario: withBranchStops(snapshot.scenario, stops),
    branches,
    branchId: id,
    cursor: fresh.cursor,
  };
}

/** Adds a child of the current branch that has its own scenario, and switches to it. */
export function withVariantBranch(
  snapshot: RunDocument,
  { scenario, timeline, leftOut, isSetup }: Variant & Pick<Branch, 'isSetup'>,
  name: string,
  cursor: RunCursor,
): RunDocument {
  const shared = { scenario: snapshot.scenario, source: snapshot.source };
  const branches = snapshot.branches.map((branch) => ({ setup: shared, ...branch }));
  // A scene or a task with other settings is not that scene or task.
  const keepsSource = ['file', 'link', 'custom'].includes(snapshot.source.kind);
  const setup: Branch['setup'] = { scenario, source: keepsSource ? snapshot.source : { kind: 'custom' } };
  const fresh = { timeline, forkStep: 0, name, cursor, setup, leftOut, ...(isSetup === true && { isSetup }) };
  const next = { ...withNewBranch({ ...snapshot, branches }, fresh), ...setup };

  // Another version of a script starts from its own text.
  const isVersion = scenario.script?.text !== snapshot.scenario.script?.text && findScriptEnd(timeline.spec) !== null;
  if (!isVersion) return next;
  return {
    ...next,
    branches: next.branches.map((other) => (other.id === next.branchId ? { ...other, parent: null } : other)),
  };
}

/** Opens an unrelated run as a what-if of the presented one, so that the usual way back leads to the lecture. */
export function withDetour(snapshot: RunDocument, detour: RunDocument, name: string): RunDocument {
  const { original } = getCurrentRun(snapshot);
  const lecture = (original && withCurrentBranch(snapshot, original.id)) ?? snapshot;
  const shared = { scenario: lecture.scenario, source: lecture.source };
  const branches = lecture.branches.map((branch) => ({ setup: shared, ...branch }));

  const setup = { scenario: detour.scenario, source: detour.source };
  const branch = {
    timeline: getCurrentBranch(detour).timeline,
    forkStep: 0,
    name,
    cursor: detour.cursor,
    setup,
    isDetour: true,
  };
  return { ...withNewBranch({ ...lecture, branches }, branch), ...setup };
}

/**
 * Returns `fresh`, which is about to replace the run. A run under discussion stays beside it instead, with its notes and
 * its title, so that the notes keep their moments and a reply has its original.
 */
export function keepConversation(
  before: RunDocument,
  fresh: RunDocument,
  getName: (id: number) => string,
): RunDocument {
  return findReceivedBranch(before) === null ? fresh : keepEarlierRuns(before, fresh, getName);
}

/** Returns `fresh` with the runs of `before` beside it, and with their notes and title. */
export function keepEarlierRuns(before: RunDocument, fresh: RunDocument, getName: (id: number) => string): RunDocument {
  const { scenario, source, notes, sharedMoment } = before;
  const earlier = saveCurrentBranch(before).map((branch) => ({ setup: { scenario, source }, ...branch }));
  const id = getNextBranchId(before);
  const setup = { scenario: fresh.scenario, source: fresh.source };
  const added = { ...getCurrentBranch(fresh), id, name: getName(id), setup };
  return { ...fresh, notes, sharedMoment, branches: [...earlier, added], branchId: id };
}

/** Renames the current branch. An empty name changes nothing. */
export function withBranchName<Snapshot extends RunDocument>(snapshot: Snapshot, name: string): Snapshot {
  if (name.trim() === '') return snapshot;
  const rename = (branch: Branch): Branch =>
    branch.id === snapshot.branchId ? { ...branch, name: name.trim() } : branch;
  return { ...snapshot, branches: snapshot.branches.map(rename) };
}

/** Removes a branch. Its children are reattached to its parent, forking no later than it did. */
export function withoutBranch(branches: readonly Branch[], id: number): readonly Branch[] {
  const removed = branches.find((branch) => branch.id === id);
  if (removed === undefined) return branches;
  const { parent, forkStep } = removed;
  return branches
    .filter((branch) => branch !== removed)
    .map((branch) =>
      branch.parent === id ? { ...branch, parent, forkStep: Math.min(forkStep, branch.forkStep) } : branch,
    );
}
