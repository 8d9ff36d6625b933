import { assert } from '../../base/assert.ts';
import { BROKEN_BY_FORCED_ANSWER } from '../../engine/broken-rules/forced-answer.ts';
import { advanceWorld, createEngine } from '../../engine/cluster/cluster.ts';
import {
  type ClusterAction,
  type ClusterPlacedAction,
  isEditOrder,
  type TraceEvent,
} from '../../engine/cluster/types.ts';
import { INITIAL_PLAN_PROGRESS } from '../../engine/simulation/world.ts';
import type { AppliedAction, Timeline } from './timeline.ts';

/** An action of a run's list, and the step in which it was taken; null when it was not (yet). */
export interface PlannedAction {
  readonly placed: ClusterPlacedAction;
  readonly step: number | null;
}

/** All that was done in a run, in the order in which it came about; then what is off or still to come. */
export function listActionsInRunOrder(timeline: Timeline): PlannedAction[] {
  const stepOf = getFirstStepByAction(timeline);
  const all = timeline.spec.actions.map((placed) => ({ placed, step: stepOf.get(placed.action) ?? null }));
  const sortKey = ({ placed, step }: PlannedAction): number => step ?? getInsertionStep(timeline, placed) ?? Infinity;
  return all.sort((a, b) => {
    const [one, other] = [sortKey(a), sortKey(b)];
    return one === other ? 0 : one - other;
  });
}

/** The step in which each action was taken, of one that is repeated the first. */
function getFirstStepByAction({ appliedActions }: Timeline): ReadonlyMap<ClusterAction, number> {
  return new Map(appliedActions.map(({ action, step }) => [action, step] as const).reverse());
}

export interface EditedRun {
  readonly timeline: Timeline;
  /** Up to here the two runs are one. */
  readonly sharedStep: number;
}

/**
 * The run with one of its actions done otherwise: `by` stands instead of it; nothing, if it is empty. Everything else that
 * was done stays. What was done by step number later on is done at the time at which it was, as in another run the same
 * number is another moment.
 */
export function replaceActionInRun(
  timeline: Timeline,
  target: ClusterPlacedAction,
  replacement: readonly ClusterPlacedAction[],
): EditedRun {
  assert(timeline.spec.actions.includes(target), 'the action is one of this run');
  const stepOf = getFirstStepByAction(timeline);
  const taken = stepOf.get(target.action);
  const candidates = replacement.filter(({ off }) => off !== true).map((placed) => getLastSharedStep(timeline, placed));
  if (target.off !== true) candidates.push(taken === undefined ? getLastSharedStep(timeline, target) : taken - 1);
  const sharedStep = Math.min(timeline.steps, ...candidates);
  const actions = timeline.spec.actions.flatMap((placed) => {
    if (placed === target) return replacement;
    const isShared = (stepOf.get(placed.action) ?? Infinity) <= sharedStep;
    return [isShared ? placed : anchorToTime(timeline, placed, sharedStep)];
  });
  return { timeline: timeline.branchWithActionList(sharedStep, actions), sharedStep };
}

/** The last step that is the same with this action and without it, if it is not known when it is taken. */
function getLastSharedStep(timeline: Timeline, placed: ClusterPlacedAction): number {
  // Where an event would first match is not known without playing, so nothing is shared.
  return getInsertionStep(timeline, placed) ?? 0;
}

/** After which step an action would be taken that is placed by time or step; null when it waits for an event. */
function getInsertionStep(timeline: Timeline, { place }: ClusterPlacedAction): number | null {
  if ('when' in place) return null;
  if ('afterStep' in place) return place.afterStep;
  return place.atUs <= 0 ? 0 : timeline.index.stepAt(place.atUs - 1);
}

/** Right after a step is a microsecond after its time: a place by time comes before what happens then. */
function anchorToTime(timeline: Timeline, placed: ClusterPlacedAction, sharedStep: number): ClusterPlacedAction {
  const { place } = placed;
  if (!('afterStep' in place) || place.afterStep <= sharedStep || place.afterStep > timeline.steps) return placed;
  return { ...placed, place: { atUs: timeline.index.atUs(place.afterStep) + 1 } };
}

/** The first step at or before `step` in which a value was set by hand: from there on it is not Raft. Null: none was. */
export function findFirstManualEditStep(timeline: Timeline, step: number): number | null {
  const first = timeline.tamperingActions.find(({ action }) => action.do === 'tell' && isEditOrder(action.order));
  return first !== undefined && first.step <= step ? first.step : null;
}

/** The steps up to `step` in which an action made a server decide against a rule. */
export function listOverruledSteps(timeline: Timeline, step: number): number[] {
  const isOverruled = ({ fact }: TraceEvent): boolean =>
    'decision' in fact && fact.decision.brokenBy === BROKEN_BY_FORCED_ANSWER;
  return timeline.tamperingActions
    .filter(
      (applied) =>
        applied.action.do === 'decide' && applied.step <= step && timeline.eventsOf(applied.step).some(isOverruled),
    )
    .map((applied) => applied.step);
}

/**
 * What an action would do right after a step: the step played on trial, from the world as it is then. Nothing of the run
 * changes. Causes in other steps are not resolved.
 */
export function previewActionEvents(timeline: Timeline, step: number, action: ClusterAction): readonly TraceEvent[] {
  const engine = createEngine({ ...timeline.spec, actions: [{ place: { afterStep: step }, action }] });
  return advanceWorld(engine, { ...timeline.worldAt(step), actionsDone: INITIAL_PLAN_PROGRESS })?.events ?? [];
}

/**
 * The first step at which two runs do not do the same; null when they are one as far as they have been played. Nothing is
 * played again: runs that were one so far can only part by an action, or at another time or host.
 */
export function findDivergenceStep(one: Timeline, other: Timeline): number | null {
  const [own, facing] = [one.index, other.index];
  const nth = one.appliedActions.findIndex(
    (applied, index) => !isSameAppliedAction(applied, other.appliedActions[index]),
  );
  const differing = nth < 0 ? one.appliedActions.length : nth;
  const end = Math.min(
    ...[one, other].map(({ appliedActions, steps }) => appliedActions[differing]?.step ?? steps + 1),
  );
  for (let step = 1; step < end; step++) {
    const isSame = own.atUs(step) === facing.atUs(step) && own.server(step) === facing.server(step);
    if (!isSame || own.kind(step) !== facing.kind(step)) return step;
  }
  return end > Math.max(one.steps, other.steps) ? null : end;
}

function isSameAppliedAction({ step, action }: AppliedAction, other: AppliedAction | undefined): boolean {
  return step === other?.step && (action === other.action || JSON.stringify(action) === JSON.stringify(other.action));
}
