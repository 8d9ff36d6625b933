import { assert } from '#base/assert.ts';
import { BROKEN_BY_FORCED_ANSWER, findDecideRefusal } from '#engine/broken-rules/forced-answer.ts';
import { advanceWorld, createEngine } from '#engine/cluster/cluster.ts';
import {
  type ClusterAction,
  type ClusterPlacedAction,
  isDecideOrder,
  isEditOrder,
  type TraceEvent,
} from '#engine/cluster/types.ts';
import { INITIAL_PLAN_PROGRESS } from '#engine/simulation/world.ts';
import { isWithinSteering } from '../steering.ts';
import type { AppliedAction, Timeline } from '../timeline.ts';

/** An action of a run and the step in which it was applied, or null if it has not been. */
export interface PlannedAction {
  readonly placed: ClusterPlacedAction;
  readonly step: number | null;
}

/** Lists a run's actions in the order in which they take effect, including disabled and pending ones. */
export function listActionsInRunOrder(timeline: Timeline): PlannedAction[] {
  const stepOf = getFirstStepByAction(timeline);
  const all = timeline.spec.actions.map((placed) => ({ placed, step: stepOf.get(placed.action) ?? null }));
  const sortKey = ({ placed, step }: PlannedAction): number => step ?? getInsertionStep(timeline, placed) ?? Infinity;
  return all.sort((a, b) => {
    const keyA = sortKey(a);
    const keyB = sortKey(b);
    return keyA === keyB ? 0 : keyA - keyB;
  });
}

/** Maps each action to the step in which it was applied, or first applied if it repeats. */
export function getFirstStepByAction({ appliedActions }: Timeline): ReadonlyMap<ClusterAction, number> {
  // A repeating action can have been applied 100,000 times, so this allocates nothing for a repetition.
  const steps = new Map<ClusterAction, number>();
  for (const { action, step } of appliedActions) if (!steps.has(action)) steps.set(action, step);
  return steps;
}

export interface EditedRun {
  readonly timeline: Timeline;
  /** The last step that the original and the edited run have in common. */
  readonly sharedStep: number;
}

/** Maps actions of a run to the actions that take their place. An empty list removes the action. */
export type ActionReplacements = ReadonlyMap<ClusterPlacedAction, readonly ClusterPlacedAction[]>;

/**
 * Returns a copy of the run in which some actions are replaced, removed or added. Later actions placed by step number
 * are re-anchored to their original time, because that number means another moment in the new run.
 */
export function replaceActionsInRun(
  timeline: Timeline,
  replacements: ActionReplacements,
  added: readonly ClusterPlacedAction[] = [],
): EditedRun {
  const stepOf = getFirstStepByAction(timeline);
  let sharedStep = Math.min(timeline.steps, ...added.map((placed) => getLastSharedStep(timeline, placed)));
  for (const [target, replacement] of replacements) {
    assert(timeline.spec.actions.includes(target), 'the action must belong to this run');
    for (const placed of [target, ...replacement].filter(({ off }) => off !== true)) {
      const taken = placed === target ? stepOf.get(target.action) : undefined;
      sharedStep = Math.min(sharedStep, taken === undefined ? getLastSharedStep(timeline, placed) : taken - 1);
    }
  }

  const actions = timeline.spec.actions.flatMap((placed) => {
    const isShared = (stepOf.get(placed.action) ?? Infinity) <= sharedStep;
    return replacements.get(placed) ?? [isShared ? placed : anchorToTime(timeline, placed, sharedStep)];
  });
  return { timeline: timeline.branchWithActionList(sharedStep, [...actions, ...added]), sharedStep };
}

/** Returns a copy of the run with actions right after a step. Later actions keep their time. */
export function insertActions(timeline: Timeline, sharedStep: number, inserted: readonly ClusterAction[]): Timeline {
  const taken = new Set(timeline.actionsUntil(sharedStep));
  const later = timeline.spec.actions
    .filter((placed) => !taken.has(placed))
    .map((placed) => anchorToTime(timeline, placed, sharedStep));
  const earlier = timeline.spec.actions.filter((placed) => taken.has(placed));
  // Several actions can wait after one step, and the new one must come before those that are still due.
  const afterStep = later.reduce(
    (first, { place }) => Math.min(first, 'afterStep' in place ? place.afterStep : first),
    sharedStep,
  );
  const placed = inserted.map((action) => ({ place: { afterStep }, action }));
  return timeline.branchWithActionList(sharedStep, [...earlier, ...placed, ...later]);
}

/** Returns whether the run can be replayed from a step with its later actions. Chosen events would not fit a change. */
export function canReplayAfter(timeline: Timeline, step: number): boolean {
  const { spec, appliedActions } = timeline;
  if (isWithinSteering(spec, timeline.worldAt(step))) return false;

  const isChoice = ({ do: what }: ClusterAction): boolean => ['takeMessage', 'takeTimer', 'takeWrite'].includes(what);
  return spec.recorded === undefined && !appliedActions.some((other) => other.step > step && isChoice(other.action));
}

/** Returns the time of an action, or null if it waits for a step or an event that the run has not reached. */
export function getActionTimeUs({ index }: Timeline, { placed: { place }, step }: PlannedAction): number | null {
  if ('atUs' in place) return place.atUs;
  return step === null ? null : index.atUs(step);
}

/** Returns the action scheduled at another time. A repeating action keeps its duration. */
export function moveActionTo(placed: ClusterPlacedAction, atUs: number): ClusterPlacedAction {
  const { place } = placed;
  if (!('atUs' in place) || place.repeat === undefined) return { ...placed, place: { atUs } };
  return { ...placed, place: { atUs, repeat: { ...place.repeat, untilUs: place.repeat.untilUs + atUs - place.atUs } } };
}

/** Returns the last step that is unaffected by an action that has not been applied yet. */
function getLastSharedStep(timeline: Timeline, placed: ClusterPlacedAction): number {
  // When an event-triggered action first fires is unknown without simulating, so assume that it affects every step.
  return getInsertionStep(timeline, placed) ?? 0;
}

/** Returns the step after which an action placed by time or step is applied. Null if it waits for an event. */
function getInsertionStep(timeline: Timeline, { place }: ClusterPlacedAction): number | null {
  if ('when' in place) return null;
  if ('afterStep' in place) return place.afterStep;
  return place.atUs <= 0 ? 0 : timeline.index.stepAt(place.atUs - 1);
}

/** Converts "after step n" to that step's time plus one microsecond, since an action at a time precedes its events. */
export function anchorToTime(timeline: Timeline, placed: ClusterPlacedAction, sharedStep: number): ClusterPlacedAction {
  const { place } = placed;
  if (!('afterStep' in place) || place.afterStep <= sharedStep || place.afterStep > timeline.steps) return placed;
  return { ...placed, place: { atUs: timeline.index.atUs(place.afterStep) + 1 } };
}

/**
 * Returns the first step up to `step` in which a value was edited by hand, after which the run is not Raft. Null if
 * none.
 */
export function findFirstManualEditStep(timeline: Timeline, step: number): number | null {
  const first = timeline.tamperingActions.find(({ action }) => action.do === 'tell' && isEditOrder(action.order));
  return first !== undefined && first.step <= step ? first.step : null;
}

/** Returns whether an action forced this event's decision to go against its rule. */
export function isOverruledDecision({ fact }: TraceEvent): boolean {
  return 'decision' in fact && fact.decision.brokenBy === BROKEN_BY_FORCED_ANSWER;
}

/** Returns the steps up to `step` in which an action forced a server to decide against a rule, or told it to. */
export function listOverruledSteps(timeline: Timeline, step: number): number[] {
  const overrules = ({ action, step: applied }: AppliedAction): boolean =>
    action.do === 'decide'
      ? timeline.eventsOf(applied).some(isOverruledDecision)
      : action.do === 'tell' && isDecideOrder(action.order) && findDecideRefusal(action.order) === null;
  return timeline.tamperingActions
    .filter((applied) => applied.step <= step && overrules(applied))
    .map((applied) => applied.step);
}

/**
 * Returns the events that an action would cause right after a step, without changing the run. Causes in other steps are
 * not resolved.
 */
export function previewActionEvents(timeline: Timeline, step: number, action: ClusterAction): readonly TraceEvent[] {
  const engine = createEngine({ ...timeline.spec, actions: [{ place: { afterStep: step }, action }] });
  return advanceWorld(engine, { ...timeline.worldAt(step), actionsDone: INITIAL_PLAN_PROGRESS })?.events ?? [];
}

/** Returns whether a simulated step has the same time, host and kind in both runs. */
export function isSameStep({ index: a }: Timeline, { index: b }: Timeline, step: number): boolean {
  return a.atUs(step) === b.atUs(step) && a.server(step) === b.server(step) && a.kind(step) === b.kind(step);
}
