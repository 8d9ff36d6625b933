import { at } from '../../base/assert.ts';
import { weakMemoize } from '../../base/memoize.ts';
import type { ActionTime, ActionTrigger, EventPredicate, ScheduledAction } from './types.ts';
import type { PlanProgress } from './world.ts';

/** The actions of a run, by time, by step and by event. Simultaneous actions keep the order of the list. */
export interface ActionPlan<Order> {
  readonly byTime: readonly TimedAction<Order>[];
  readonly byStep: readonly (ScheduledAction<Order> & { readonly place: { readonly afterStep: number } })[];
  readonly byEvent: readonly (ScheduledAction<Order> & { readonly place: { readonly when: EventPredicate } })[];
  /** The places in `byEvent` of those that wait for an event of this type. */
  readonly waiting: ReadonlyMap<string, readonly number[]>;
}

function hasTrigger<Order, P extends ActionTrigger>(
  placed: ScheduledAction<Order>,
  key: string,
): placed is ScheduledAction<Order> & { place: P } {
  return key in placed.place;
}

/** `repeated`: the action of the list that this is one time of. */
type TimedAction<Order> = ScheduledAction<Order> & {
  readonly place: ActionTime;
  readonly repeated?: TimedAction<Order>;
};

/** Each time of an action that is repeated. Plans that share the action share them. */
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

/** Where in a plan each action by time stands, and one that is repeated for the first time. */
const firstOccurrenceIndexes = weakMemoize(({ byTime }: ActionPlan<unknown>) => {
  const indexes: number[] = [];
  for (let nth = 0; nth < byTime.length; nth++) {
    const { repeated, place } = byTime[nth] as TimedAction<unknown>;
    if (repeated === undefined || repeated.place.atUs === place.atUs) indexes.push(nth);
  }
  return indexes;
});

/** The actions that a run has taken by now as they were listed, without the single times of those that are repeated. */
export function listTakenActionsUnexpanded<Order>(
  plan: ActionPlan<Order>,
  done: PlanProgress,
): ScheduledAction<Order>[] {
  const times = firstOccurrenceIndexes(plan)
    .filter((nth) => nth < done.byTime)
    .map((nth) => plan.byTime[nth] as TimedAction<Order>);
  return [...times.map((time) => time.repeated ?? time), ...listTakenActions(plan, { ...done, byTime: 0 })];
}

const cachedPlan = weakMemoize(buildPlan<unknown>);

/** Actions that are switched off are left out. A list never changes, so it is put in order only once. */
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
  // `flatMap` would take ten times as long for the 100,000 times of a steady load.
  const byTime: TimedAction<Order>[] = [];
  for (const placed of actions)
    if (hasTrigger<Order, ActionTime>(placed, 'atUs')) for (const time of expandRepeats(placed)) byTime.push(time);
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

/** The actions that a run has taken by now, in the order of the plan's lists. */
export function listTakenActions<Order>(plan: ActionPlan<Order>, done: PlanProgress): ScheduledAction<Order>[] {
  const ready = new Set(done.ready);
  const byEvent = plan.byEvent.filter((_, index) => done.taken[index] === true && !ready.has(index));
  const byTime: ScheduledAction<Order>[] = plan.byTime.slice(0, done.byTime);
  return byTime.concat(plan.byStep.slice(0, done.byStep), byEvent);
}

/** The progress in a plan of which exactly these actions are taken. */
export function computePlanProgress<Order>(
  plan: ActionPlan<Order>,
  taken: readonly ScheduledAction<Order>[],
): PlanProgress {
  // A steady load is a long row of actions with which both lists begin.
  let same = 0;
  while (same < taken.length && taken[same] === plan.byTime[same]) same++;
  const isTaken = new Set(taken.slice(same));
  const count = (list: readonly ScheduledAction<Order>[]): number =>
    list.filter((placed) => isTaken.has(placed)).length;
  return {
    byTime: same + (isTaken.size === 0 ? 0 : count(plan.byTime.slice(same))),
    byStep: count(plan.byStep),
    matches: plan.byEvent.map((placed) => (isTaken.has(placed) ? placed.place.when.nth : 0)),
    taken: plan.byEvent.map((placed) => isTaken.has(placed)),
    ready: [],
  };
}

/** How far a run is in its plan, and which action comes next. */
export class ActionScheduler<Order> {
  /** Whether there is no action at all. */
  readonly isEmpty: boolean;
  /** Whether actions wait for events. */
  readonly watches: boolean;
  private readonly plan: ActionPlan<Order>;
  private timesDone: number;
  private stepsDone: number;
  private readonly matches: number[];
  private readonly taken: boolean[];
  /** Actions whose event has happened, by their place in the plan. They come before everything else. */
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

  /** The action that comes now, after `step` steps and before the next item at `nextItemAtUs`. */
  next(step: number, nextItemAtUs: number): ScheduledAction<Order> | null {
    const first = this.ready[0];
    if (first !== undefined) return at(this.plan.byEvent, first);
    const byStep = this.plan.byStep[this.stepsDone];
    if (byStep !== undefined && byStep.place.afterStep <= step) return byStep;
    const byTime = this.plan.byTime[this.timesDone];
    return byTime !== undefined && byTime.place.atUs <= nextItemAtUs ? byTime : null;
  }

  /** The action that `next` gave is taken now. */
  take(placed: ScheduledAction<Order>): void {
    if (this.ready.length > 0) this.ready.shift();
    else if ('atUs' in placed.place) this.timesDone++;
    else this.stepsDone++;
  }

  /** An action that waits for an event comes right after it. */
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
    // In the order of the list, whichever of them happened first in this step.
    this.ready.push(...ready.sort((a, b) => a - b));
  }
}
