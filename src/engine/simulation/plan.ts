import { at } from '#base/assert.ts';
import { weakMemoize } from '#base/memoize.ts';
import type { ActionTime, ActionTrigger, EventPredicate, ScheduledAction } from './types.ts';
import type { PlanProgress } from './world.ts';

/** The actions of a run, grouped by trigger: a time, a step or an event. Simultaneous actions keep their list order. */
export interface ActionPlan<Order> {
  readonly byTime: readonly TimedAction<Order>[];
  readonly byStep: readonly (ScheduledAction<Order> & { readonly place: { readonly afterStep: number } })[];
  readonly byEvent: readonly (ScheduledAction<Order> & { readonly place: { readonly when: EventPredicate } })[];
  /** For each event type, the indexes in `byEvent` of the actions that wait for it. */
  readonly waiting: ReadonlyMap<string, readonly number[]>;
}

function hasTrigger<Order, P extends ActionTrigger>(
  placed: ScheduledAction<Order>,
  key: string,
): placed is ScheduledAction<Order> & { place: P } {
  return key in placed.place;
}

/** `repeated` is the repeating action that this one is an occurrence of. */
type TimedAction<Order> = ScheduledAction<Order> & {
  readonly place: ActionTime;
  readonly repeated?: TimedAction<Order>;
};

/** The occurrences of each repeating action, shared by all plans that contain it. */
const occurrenceCache = new WeakMap<object, readonly TimedAction<never>[]>();

function expandRepeats<Order>(placed: TimedAction<Order>): readonly TimedAction<Order>[] {
  const { atUs: firstUs, repeat } = placed.place;
  if (repeat === undefined) return [placed];
  const cached = occurrenceCache.get(placed) as readonly TimedAction<Order>[] | undefined;
  if (cached !== undefined) return cached;
  const times: TimedAction<Order>[] = [];
  for (let atUs = firstUs; atUs <= repeat.untilUs; atUs += repeat.everyUs)
    times.push({ place: { atUs }, action: placed.action, repeated: placed });
  occurrenceCache.set(placed, times as TimedAction<never>[]);
  return times;
}

/** Returns the indexes in `byTime` of every one-off action and of the first occurrence of every repeating one. */
const firstOccurrenceIndexes = weakMemoize(({ byTime }: ActionPlan<unknown>) => {
  const indexes: number[] = [];
  for (let index = 0; index < byTime.length; index++) {
    const { repeated, place } = byTime[index] as TimedAction<unknown>;
    if (repeated === undefined || repeated.place.atUs === place.atUs) indexes.push(index);
  }
  return indexes;
});

/** Returns the actions taken so far as they were listed: a repeating action appears once, not once per occurrence. */
export function listTakenActionsUnexpanded<Order>(
  plan: ActionPlan<Order>,
  done: PlanProgress,
): ScheduledAction<Order>[] {
  const times = firstOccurrenceIndexes(plan)
    .filter((position) => position < done.byTime)
    .map((index) => plan.byTime[index] as TimedAction<Order>);
  const timed = times.map((time) => time.repeated ?? time);
  const untimed = listTakenActions(plan, { ...done, byTime: 0 });
  return [...timed, ...untimed];
}

const cachedPlan = weakMemoize(buildPlan<unknown>);

/** Returns the plan for a list of actions, omitting disabled ones. Lists are immutable, so the result is cached. */
export function getActionPlan<Order>(all: readonly ScheduledAction<Order>[]): ActionPlan<Order> {
  return cachedPlan(all) as ActionPlan<Order>;
}

function buildPlan<Order>(all: readonly ScheduledAction<Order>[]): ActionPlan<Order> {
  const actions = all.filter(({ off }) => off !== true);
  const byEvent = actions.filter((placed) => hasTrigger<Order, { when: EventPredicate }>(placed, 'when'));
  const waiting = new Map<string, number[]>();
  for (const [index, { place }] of byEvent.entries()) {
    const others = waiting.get(place.when.type);
    if (others === undefined) waiting.set(place.when.type, [index]);
    else others.push(index);
  }

  // `flatMap` would be ten times slower for the 100,000 occurrences of a steady load.
  const byTime: TimedAction<Order>[] = [];
  for (const placed of actions) {
    if (!hasTrigger<Order, ActionTime>(placed, 'atUs')) continue;
    for (const occurrence of expandRepeats(placed)) byTime.push(occurrence);
  }

  return {
    byTime: byTime.sort((a, b) => a.place.atUs - b.place.atUs),
    byStep: actions
      .filter((placed) => hasTrigger<Order, { afterStep: number }>(placed, 'afterStep'))
      .sort((a, b) => a.place.afterStep - b.place.afterStep),
    byEvent,
    waiting,
  };
}

/** Whether an event matches a predicate. Only the fields that the predicate names are compared. */
export function matchesPredicate(
  predicate: EventPredicate,
  server: number | null,
  fact: { readonly type: string },
): boolean {
  if (fact.type !== predicate.type) return false;
  if (predicate.server !== null && predicate.server !== server) return false;
  const fields = fact as unknown as { readonly [name: string]: unknown };
  return Object.keys(predicate.fields).every((name) => fields[name] === predicate.fields[name]);
}

/** Returns the actions taken so far, in the order of the plan's lists. */
export function listTakenActions<Order>(plan: ActionPlan<Order>, done: PlanProgress): ScheduledAction<Order>[] {
  const ready = new Set(done.ready);
  const byEvent = plan.byEvent.filter((_, index) => done.taken[index] === true && !ready.has(index));
  const byTime: ScheduledAction<Order>[] = plan.byTime.slice(0, done.byTime);
  return byTime.concat(plan.byStep.slice(0, done.byStep), byEvent);
}

/** Returns the progress in `plan` of a run that has come as far as `done` in its `previous` plan. */
export function computePlanProgress<Order>(
  plan: ActionPlan<Order>,
  previous: ActionPlan<Order>,
  done: PlanProgress,
): PlanProgress {
  const taken = listTakenActions(previous, done);
  // Fast path: with a steady load, both lists start with the same long prefix.
  let prefixLength = 0;
  while (prefixLength < taken.length && taken[prefixLength] === plan.byTime[prefixLength]) prefixLength++;
  const isTaken = new Set(taken.slice(prefixLength));
  const count = (list: readonly ScheduledAction<Order>[]): number =>
    list.filter((placed) => isTaken.has(placed)).length;
  const takenAfterPrefix = isTaken.size === 0 ? 0 : count(plan.byTime.slice(prefixLength));

  // An action that waits for an event keeps the matches that it has counted, and its turn if it is about to run.
  const previousIndexOf = new Map(previous.byEvent.map((placed, index) => [placed, index]));
  const previousIndexes = plan.byEvent.map((placed) => previousIndexOf.get(placed) ?? -1);
  return {
    byTime: prefixLength + takenAfterPrefix,
    byStep: count(plan.byStep),
    matches: previousIndexes.map((index) => done.matches[index] ?? 0),
    taken: previousIndexes.map((index) => done.taken[index] ?? false),
    ready: done.ready.map((index) => previousIndexes.indexOf(index)).filter((index) => index >= 0),
  };
}

/** Tracks a run's progress through its plan and determines the next action. */
export class ActionScheduler<Order> {
  /** Whether the plan has no actions. */
  readonly isEmpty: boolean;
  /** Whether any action is triggered by an event. */
  readonly watches: boolean;
  private readonly plan: ActionPlan<Order>;
  private timesDone: number;
  private stepsDone: number;
  private readonly matches: number[];
  private readonly taken: boolean[];
  /** The indexes in `byEvent` of the actions whose event has happened. They run before everything else. */
  private readonly ready: number[];

  constructor(plan: ActionPlan<Order>, done: PlanProgress) {
    this.plan = plan;
    this.isEmpty = plan.byTime.length + plan.byStep.length + plan.byEvent.length === 0;
    this.watches = plan.byEvent.length > 0;
    this.timesDone = done.byTime;
    this.stepsDone = done.byStep;
    this.matches = plan.byEvent.map((_, index) => done.matches[index] ?? 0);
    this.taken = plan.byEvent.map((_, index) => done.taken[index] ?? false);
    this.ready = done.ready.slice();
  }

  progress(): PlanProgress {
    return {
      byTime: this.timesDone,
      byStep: this.stepsDone,
      matches: this.matches.slice(),
      taken: this.taken.slice(),
      ready: this.ready.slice(),
    };
  }

  /** Returns the action to take after `step` steps and before the next queued item at `nextItemAtUs`, or null. */
  next(step: number, nextItemAtUs: number): ScheduledAction<Order> | null {
    const first = this.ready[0];
    if (first !== undefined) return at(this.plan.byEvent, first);
    const byStep = this.plan.byStep[this.stepsDone];
    if (byStep !== undefined && byStep.place.afterStep <= step) return byStep;
    const byTime = this.plan.byTime[this.timesDone];
    return byTime !== undefined && byTime.place.atUs <= nextItemAtUs ? byTime : null;
  }

  /** Marks the action that `next` returned as taken. */
  take(placed: ScheduledAction<Order>): void {
    if (this.ready.length > 0) this.ready.shift();
    else if ('atUs' in placed.place) this.timesDone++;
    else this.stepsDone++;
  }

  /** Matches a step's events against the event-triggered actions. A triggered action runs right after that step. */
  watch(events: readonly { readonly server: number | null; readonly fact: unknown }[]): void {
    const { byEvent, waiting } = this.plan;
    const ready: number[] = [];
    for (const { server, fact } of events) {
      const happened = fact as { readonly type: string };
      for (const index of waiting.get(happened.type) ?? []) {
        if (this.taken[index] === true) continue;
        const { when } = at(byEvent, index).place;
        if (!matchesPredicate(when, server, happened)) continue;
        this.matches[index] = (this.matches[index] ?? 0) + 1;
        if (this.matches[index] !== when.nth) continue;
        this.taken[index] = true;
        ready.push(index);
      }
    }
    // Keep list order, regardless of which event came first within the step.
    this.ready.push(...ready.sort((a, b) => a - b));
  }
}

/** Returns the latest time that an action names, including its repetitions, or 0. */
export function getLastActionUs({ actions }: { readonly actions: readonly ScheduledAction<unknown>[] }): number {
  return actions.reduce(
    (latest, { place, off }) =>
      'atUs' in place && off !== true ? Math.max(latest, place.repeat?.untilUs ?? place.atUs) : latest,
    0,
  );
}
