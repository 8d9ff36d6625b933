import type { ClusterAction, TraceEvent } from '../../engine/cluster/types.ts';
import { matchesPredicate } from '../../engine/simulation/plan.ts';
import type { ActionTrigger } from '../../engine/simulation/types.ts';
import { triggerFromJson } from '../scenario/action-json.ts';
import type { StopJson } from '../scenario/types.ts';
import type { Timeline } from './timeline.ts';

/** Where a beat stops a run: right after a step, or at a time between two. */
export interface SceneStop {
  readonly beat: number;
  readonly step: number;
  readonly atUs: number;
  /** The crashes, cuts and candidates of its time come after this step. Links that were made there lead to the stop, too. */
  readonly fromStep?: number;
}

/** Further than this nobody looks for events that beats wait for: a scene is a story, not a day. */
const MAX_SEARCHED_STEPS = 20_000;

/** The beats that a run reaches up to this step. The others tell of one way to go on, and not of another. */
export function listStopsReachedBy(timeline: Timeline, beats: readonly StopJson[], step: number): readonly StopJson[] {
  const reached = new StopFinder(timeline, beats.map(triggerFromJson)).all().filter((stop) => stop.step <= step);
  return beats.filter((_, beat) => reached.some((stop) => stop.beat === beat));
}

function comesBefore(a: { step: number; atUs: number }, b: { step: number; atUs: number }): boolean {
  return a.step !== b.step ? a.step < b.step : a.atUs < b.atUs;
}

/** What is done to a cluster and stands in its picture at once. */
const IMMEDIATELY_VISIBLE_ACTIONS: readonly ClusterAction['do'][] = [
  ...(['crash', 'restart', 'wipe', 'pause', 'resume'] as const),
  ...(['cut', 'heal', 'partition', 'healAll'] as const),
];

/** Finds the places of beats in a run as far as it was played, in the order of the run. */
export class StopFinder {
  private readonly timeline: Timeline;
  private readonly places: readonly ActionTrigger[];
  private readonly matches: number[];
  /** Of each place whether it is a stop, which comes after the crashes, cuts and candidates of its time. */
  private readonly isStop: (beat: number) => boolean;
  /** Stops that may come later in their time, as not all of it was played. */
  private readonly unsettled = new Set<number>();
  private readonly stops = new Map<number, SceneStop>();
  private lastSearchedStep = -1;

  constructor(timeline: Timeline, places: readonly ActionTrigger[], isStop: (beat: number) => boolean = () => false) {
    this.isStop = isStop;
    this.timeline = timeline;
    this.places = places;
    this.matches = places.map(() => 0);
  }

  /** The first stop after a position, or the last one before it; null when there is none in what was played. */
  nearest(from: { step: number; atUs: number }, direction: 1 | -1): SceneStop | null {
    const sorted = this.all();
    // An open stop would come twice: before the crashes and cuts of its time, and after them.
    const isSettled = ({ beat }: SceneStop): boolean => !this.unsettled.has(beat) || this.timeline.isFull;
    if (direction === 1) return sorted.find((stop) => isSettled(stop) && comesBefore(from, stop)) ?? null;
    return sorted.filter((stop) => comesBefore(stop, from)).pop() ?? null;
  }

  /** The beat whose stop is exactly here. */
  at(position: { step: number; atUs: number }): number | null {
    const here = this.all().find(({ step, fromStep = step, atUs }) => {
      return atUs === position.atUs && position.step >= fromStep && position.step <= step;
    });
    return here?.beat ?? null;
  }

  /** All stops in what was played. */
  all(): readonly SceneStop[] {
    this.search();
    return [...this.stops.values()].sort((a, b) => a.step - b.step || a.atUs - b.atUs || a.beat - b.beat);
  }

  private search(): void {
    const { timeline } = this;
    this.places.forEach((place, beat) => {
      if (!this.stops.has(beat) || this.unsettled.has(beat)) this.locate(place, beat);
    });
    const last = Math.min(timeline.steps, MAX_SEARCHED_STEPS);
    const waits = this.places.some((place, beat) => 'when' in place && !this.stops.has(beat));
    if (waits && last > this.lastSearchedStep) {
      timeline.visitEvents(this.lastSearchedStep + 1, last, (step, events) => this.searchStep(step, events));
    }
    this.lastSearchedStep = Math.max(this.lastSearchedStep, last);
  }

  /**
   * A place at a time is before everything that happens then. Only a stop comes after the crashes and cuts of its time,
   * of which it may speak.
   */
  private locate(place: ActionTrigger, beat: number): void {
    const { timeline } = this;
    const { index } = timeline;
    if ('afterStep' in place && place.afterStep <= timeline.steps) {
      this.stops.set(beat, { beat, step: place.afterStep, atUs: index.atUs(place.afterStep) });
    }
    if (!('atUs' in place) || (timeline.endUs < place.atUs && timeline.nextAtUs < place.atUs)) return;
    const { atUs } = place;
    const fromStep = index.stepAt(atUs - 1);
    let step = fromStep;
    const isShown = (next: number): boolean => {
      if (next > timeline.steps || index.atUs(next) !== atUs) return false;
      const applied = timeline.appliedActions.find((one) => one.step === next);
      const lane = timeline.laneChanges.find((one) => one.step === next);
      const isElection = lane?.role === 'candidate' || lane?.role === 'pre-candidate';
      return isElection || (applied !== undefined && IMMEDIATELY_VISIBLE_ACTIONS.includes(applied.action.do));
    };
    while (this.isStop(beat) && isShown(step + 1)) step++;
    if (timeline.endUs > atUs || timeline.nextAtUs > atUs) this.unsettled.delete(beat);
    else this.unsettled.add(beat);
    this.stops.set(beat, { beat, step, atUs, ...(fromStep < step && { fromStep }) });
  }

  private searchStep(step: number, events: readonly TraceEvent[]): void {
    this.places.forEach((place, beat) => {
      if (!('when' in place) || this.stops.has(beat)) return;
      for (const event of events) {
        if (!matchesPredicate(place.when, event.server, event.fact)) continue;
        this.matches[beat] = (this.matches[beat] ?? 0) + 1;
        if (this.matches[beat] === place.when.nth) {
          this.stops.set(beat, { beat, step, atUs: this.timeline.index.atUs(step) });
        }
      }
    });
  }
}
