import { clamp } from '#base/clamp.ts';
import type { ClusterAction, TraceEvent } from '#engine/cluster/types.ts';
import { matchesPredicate } from '#engine/simulation/plan.ts';
import type { ActionTrigger } from '#engine/simulation/types.ts';
import { triggerFromJson } from '#scenario/json/action-json.ts';
import type { StopJson } from '#scenario/types.ts';
import type { Timeline } from './timeline.ts';

/** A position in a run: the last executed step, and a virtual time at or after that step and before the next. */
export interface RunCursor {
  readonly step: number;
  readonly atUs: number;
  /** Several stops can share a moment, because a question changes nothing. This counts those before; absent for 0. */
  readonly tie?: number;
}

/** Returns a negative number if `a` comes before `b` in the run. */
export function compareCursors(a: RunCursor, b: RunCursor): number {
  return a.step - b.step || a.atUs - b.atUs || (a.tie ?? 0) - (b.tie ?? 0);
}

/** Returns only the position of a stop. */
export function toCursor({ step, atUs, tie = 0 }: RunCursor): RunCursor {
  return tie === 0 ? { step, atUs } : { step, atUs, tie };
}

/** The resolved position of a scene's stop: right after a step, or at a time between two steps. */
export interface SceneStop extends RunCursor {
  readonly stopIndex: number;
  /**
   * The step before the crashes, cuts and elections that happen at the stop's time. A position at any step from this
   * one to `step` counts as being at the stop.
   */
  readonly fromStep?: number;
}

/** Whether a position is at a stop or past it. Of the stops that share a moment, the position's `tie` says which. */
export function hasReachedStop(position: RunCursor, stop: SceneStop): boolean {
  const step = clamp(position.step, stop.fromStep ?? stop.step, stop.step);
  return stop.atUs <= position.atUs && compareCursors({ ...stop, step }, position) <= 0;
}

/** Stops that wait for an event are searched for only up to this step, which is ample for a scene. */
const MAX_SEARCHED_STEPS = 20_000;

/** Returns the positions of the stops that the timeline has reached so far. */
export function findStops(timeline: Timeline, stops: readonly StopJson[]): readonly SceneStop[] {
  return new StopFinder(timeline, stops.map(triggerFromJson)).all();
}

/**
 * Returns the stops that a run reaches by `step`, to keep in a run that diverges there. Later stops would describe
 * events that do not happen in it.
 */
export function listStopsReachedBy(timeline: Timeline, stops: readonly StopJson[], step: number): readonly StopJson[] {
  const reached = findStops(timeline, stops).filter((stop) => stop.step <= step);
  return stops.filter((_, stopIndex) => reached.some((stop) => stop.stopIndex === stopIndex));
}

/** Actions whose effect is visible in the picture immediately. */
const IMMEDIATELY_VISIBLE_ACTIONS: readonly ClusterAction['do'][] = [
  ...(['crash', 'restart', 'wipe', 'pause', 'resume'] as const),
  ...(['cut', 'heal', 'partition', 'healAll'] as const),
];

/** Resolves the positions of a scene's stops in the simulated part of a run. */
export class StopFinder {
  private readonly timeline: Timeline;
  private readonly places: readonly ActionTrigger[];
  private readonly matches: number[];
  /**
   * Whether the position with this index is a stop, rather than the point at which an answer is revealed. Only a stop
   * is moved after the crashes, cuts and elections at its time.
   */
  private readonly isStop: (stopIndex: number) => boolean;
  /** Stops whose step can still increase, because not all steps at their time have been simulated. */
  private readonly unsettled = new Set<number>();
  private readonly stops = new Map<number, SceneStop>();
  private lastSearchedStep = -1;

  constructor(
    timeline: Timeline,
    places: readonly ActionTrigger[],
    isStop: (stopIndex: number) => boolean = () => false,
  ) {
    this.isStop = isStop;
    this.timeline = timeline;
    this.places = places;
    this.matches = places.map(() => 0);
  }

  /** Returns the first stop after a position, or the last one before it. Null if the simulated part has none. */
  nearest(from: RunCursor, direction: 1 | -1): SceneStop | null {
    const sorted = this.all();
    // Going forward, skip stops whose step can still increase. They would be visited twice: before the crashes and cuts
    // at their time, and again after them.
    const isSettled = ({ stopIndex }: SceneStop): boolean => !this.unsettled.has(stopIndex) || this.timeline.isFull;
    if (direction === 1) return sorted.find((stop) => isSettled(stop) && compareCursors(from, stop) < 0) ?? null;
    return sorted.filter((stop) => compareCursors(stop, from) < 0).pop() ?? null;
  }

  /** Returns the index of the stop at exactly this position, or null. */
  at(position: RunCursor): number | null {
    const here = this.all().filter(({ step, fromStep = step, atUs }) => {
      return atUs === position.atUs && position.step >= fromStep && position.step <= step;
    });
    return (here[position.tie ?? 0] ?? here.at(-1))?.stopIndex ?? null;
  }

  /** Returns all stops in the simulated part of the run, in order. */
  all(): readonly SceneStop[] {
    this.search();
    const sorted = [...this.stops.values()].sort((a, b) => compareCursors(a, b) || a.stopIndex - b.stopIndex);

    let previous: SceneStop | null = null;
    return sorted.map((stop) => {
      if (!this.isStop(stop.stopIndex)) return stop;
      const tie = previous?.step === stop.step && previous.atUs === stop.atUs ? (previous.tie ?? 0) + 1 : 0;
      previous = tie === 0 ? stop : { ...stop, tie };
      return previous;
    });
  }

  private search(): void {
    const { timeline } = this;
    this.places.forEach((place, stopIndex) => {
      if (!this.stops.has(stopIndex) || this.unsettled.has(stopIndex)) this.locate(place, stopIndex);
    });
    const last = Math.min(timeline.steps, MAX_SEARCHED_STEPS);
    const waits = this.places.some((place, stopIndex) => 'when' in place && !this.stops.has(stopIndex));
    if (waits && last > this.lastSearchedStep) {
      timeline.visitEvents(this.lastSearchedStep + 1, last, (step, events) => this.searchStep(step, events));
    }
    this.lastSearchedStep = Math.max(this.lastSearchedStep, last);
  }

  /**
   * Resolves a position given by step or time. A time means before everything that happens then, except that a stop
   * comes after the crashes and cuts at its time, which its text may mention.
   */
  private locate(place: ActionTrigger, stopIndex: number): void {
    const { timeline } = this;
    const { index } = timeline;
    if ('afterStep' in place && place.afterStep <= timeline.steps) {
      this.stops.set(stopIndex, { stopIndex, step: place.afterStep, atUs: index.atUs(place.afterStep) });
    }

    if (!('atUs' in place) || (timeline.endUs < place.atUs && timeline.nextAtUs < place.atUs)) return;
    const { atUs } = place;
    const fromStep = index.stepAt(atUs - 1);
    let step = fromStep;
    const isShown = (next: number): boolean => {
      if (next > timeline.steps || index.atUs(next) !== atUs) return false;
      const applied = timeline.appliedActions.find((action) => action.step === next);
      const lane = timeline.laneChanges.find((change) => change.step === next);
      const isElection = lane?.role === 'candidate' || lane?.role === 'pre-candidate';
      return isElection || (applied !== undefined && IMMEDIATELY_VISIBLE_ACTIONS.includes(applied.action.do));
    };
    while (this.isStop(stopIndex) && isShown(step + 1)) step++;

    if (timeline.endUs > atUs || timeline.nextAtUs > atUs) this.unsettled.delete(stopIndex);
    else this.unsettled.add(stopIndex);
    this.stops.set(stopIndex, { stopIndex, step, atUs, ...(fromStep < step && { fromStep }) });
  }

  private searchStep(step: number, events: readonly TraceEvent[]): void {
    this.places.forEach((place, stopIndex) => {
      if (!('when' in place) || this.stops.has(stopIndex)) return;
      for (const event of events) {
        if (!matchesPredicate(place.when, event.server, event.fact)) continue;
        this.matches[stopIndex] = (this.matches[stopIndex] ?? 0) + 1;
        if (this.matches[stopIndex] === place.when.nth) {
          this.stops.set(stopIndex, { stopIndex, step, atUs: this.timeline.index.atUs(step) });
        }
      }
    });
  }
}
