import { at } from '../../base/assert.ts';
import { onceFor } from '../../base/once.ts';
import type { ActionPlace, ActionTime, PlacedAction, Predicate } from './types.ts';
import type { ActionsDone } from './world.ts';

/** The actions of a run, by time, by step and by event. Simultaneous actions keep the order of the list. */
export interface Plan<O> {
  readonly byTime: readonly TimedAction<O>[];
  readonly byStep: readonly (PlacedAction<O> & { readonly place: { readonly afterStep: number } })[];
  readonly byEvent: readonly (PlacedAction<O> & { readonly place: { readonly when: Predicate } })[];
  /** The places in `byEvent` of those that wait for an event of this type. */
  readonly waiting: ReadonlyMap<string, readonly number[]>;
}

function isPlaced<O, P extends ActionPlace>(
  placed: PlacedAction<O>,
  key: string,
): placed is PlacedAction<O> & { place: P } {
  return key in placed.place;
}

/** `repeated`: the action of the list that this is one time of. */
type TimedAction<O> = PlacedAction<O> & { readonly place: ActionTime; readonly repeated?: TimedAction<O> };

/** Each time of an action that is repeated. Plans that share the action share them. */
const timesOf = new WeakMap<object, readonly TimedAction<never>[]>();

function everyTimeOf<O>(placed: TimedAction<O>): readonly TimedAction<O>[] {
  const { atUs: firstUs, repeat } = placed.place;
  if (repeat === undefined) return [placed];
  const known = timesOf.get(placed) as readonly TimedAction<O>[] | undefined;
  if (known !== undefined) return known;
  const times: TimedAction<O>[] = [];
  for (let atUs = firstUs; atUs <= repeat.untilUs; atUs += repeat.everyUs)
    times.push({ place: { atUs }, action: placed.action, repeated: placed });
  timesOf.set(placed, times as TimedAction<never>[]);
  return times;
}

/** Where in a plan each action by time stands, and one that is repeated for the first time. */
const firstTimesIn = onceFor(({ byTime }: Plan<unknown>) => {
  const places: number[] = [];
  for (let nth = 0; nth < byTime.length; nth++) {
    const { repeated, place } = byTime[nth] as TimedAction<unknown>;
    if (repeated === undefined || repeated.place.atUs === place.atUs) places.push(nth);
  }
  return places;
});

/** The actions that a run has taken by now as they were listed, without the single times of those that are repeated. */
export function listedActions<O>(plan: Plan<O>, done: ActionsDone): PlacedAction<O>[] {
  const times = firstTimesIn(plan)
    .filter((nth) => nth < done.byTime)
    .map((nth) => plan.byTime[nth] as TimedAction<O>);
  return [...times.map((time) => time.repeated ?? time), ...takenActions(plan, { ...done, byTime: 0 })];
}

const knownPlanOf = onceFor(planAnew<unknown>);

/** Actions that are switched off are left out. A list never changes, so it is put in order only once. */
export function planOf<O>(all: readonly PlacedAction<O>[]): Plan<O> {
  return knownPlanOf(all) as Plan<O>;
}

function planAnew<O>(all: readonly PlacedAction<O>[]): Plan<O> {
  const actions = all.filter(({ off }) => off !== true);
  const byEvent = actions.filter((placed) => isPlaced<O, { when: Predicate }>(placed, 'when'));
  const waiting = new Map<string, number[]>();
  for (const [index, { place }] of byEvent.entries()) {
    const others = waiting.get(place.when.type);
    if (others === undefined) waiting.set(place.when.type, [index]);
    else others.push(index);
  }
  // `flatMap` would take ten times as long for the 100,000 times of a steady load.
  const byTime: TimedAction<O>[] = [];
  for (const placed of actions)
    if (isPlaced<O, ActionTime>(placed, 'atUs')) for (const time of everyTimeOf(placed)) byTime.push(time);
  return {
    byTime: byTime.sort((a, b) => a.place.atUs - b.place.atUs),
    byStep: actions
      .filter((placed) => isPlaced<O, { afterStep: number }>(placed, 'afterStep'))
      .sort((a, b) => a.place.afterStep - b.place.afterStep),
    byEvent,
    waiting,
  };
}

/** Whether an event matches a predicate. Only the fields that the predicate names are compared. */
export function matchesPredicate(
  predicate: Predicate,
  server: number | null,
  fact: { readonly type: string },
): boolean {
  if (fact.type !== predicate.type) return false;
  if (predicate.server !== null && predicate.server !== server) return false;
  const fields = fact as unknown as { readonly [name: string]: unknown };
  return Object.keys(predicate.fields).every((name) => fields[name] === predicate.fields[name]);
}

/** The actions that a run has taken by now, in the order of the plan's lists. */
export function takenActions<O>(plan: Plan<O>, done: ActionsDone): PlacedAction<O>[] {
  const ready = new Set(done.ready);
  const byEvent = plan.byEvent.filter((_, index) => done.taken[index] === true && !ready.has(index));
  const byTime: PlacedAction<O>[] = plan.byTime.slice(0, done.byTime);
  return byTime.concat(plan.byStep.slice(0, done.byStep), byEvent);
}

/** The progress in a plan of which exactly these actions are taken. */
export function doneOf<O>(plan: Plan<O>, taken: readonly PlacedAction<O>[]): ActionsDone {
  // A steady load is a long row of actions with which both lists begin.
  let same = 0;
  while (same < taken.length && taken[same] === plan.byTime[same]) same++;
  const isTaken = new Set(taken.slice(same));
  const count = (list: readonly PlacedAction<O>[]): number => list.filter((placed) => isTaken.has(placed)).length;
  return {
    byTime: same + (isTaken.size === 0 ? 0 : count(plan.byTime.slice(same))),
    byStep: count(plan.byStep),
    matches: plan.byEvent.map((placed) => (isTaken.has(placed) ? placed.place.when.nth : 0)),
    taken: plan.byEvent.map((placed) => isTaken.has(placed)),
    ready: [],
  };
}

/** How far a run is in its plan, and which action comes next. */
export class Schedule<O> {
  /** Whether there is no action at all. */
  readonly isEmpty: boolean;
  /** Whether actions wait for events. */
  readonly watches: boolean;
  private readonly plan: Plan<O>;
  private timesDone: number;
  private stepsDone: number;
  private readonly matches: number[];
  private readonly taken: boolean[];
  /** Actions whose event has happened, by their place in the plan. They come before everything else. */
  private readonly ready: number[];

  constructor(plan: Plan<O>, done: ActionsDone) {
    this.plan = plan;
    this.isEmpty = plan.byTime.length + plan.byStep.length + plan.byEvent.length === 0;
    this.watches = plan.byEvent.length > 0;
    this.timesDone = done.byTime;
    this.stepsDone = done.byStep;
    this.matches = plan.byEvent.map((_, index) => done.matches[index] ?? 0);
    this.taken = plan.byEvent.map((_, index) => done.taken[index] ?? false);
    this.ready = done.ready.slice();
  }

  done(): ActionsDone {
    return {
      byTime: this.timesDone,
      byStep: this.stepsDone,
      matches: this.matches.slice(),
      taken: this.taken.slice(),
      ready: this.ready.slice(),
    };
  }

  /** The action that comes now, after `step` steps and before the next item at `nextItemAtUs`. */
  next(step: number, nextItemAtUs: number): PlacedAction<O> | null {
    const first = this.ready[0];
    if (first !== undefined) return at(this.plan.byEvent, first);
    const byStep = this.plan.byStep[this.stepsDone];
    if (byStep !== undefined && byStep.place.afterStep <= step) return byStep;
    const byTime = this.plan.byTime[this.timesDone];
    return byTime !== undefined && byTime.place.atUs <= nextItemAtUs ? byTime : null;
  }

  /** The action that `next` gave is taken now. */
  take(placed: PlacedAction<O>): void {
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
