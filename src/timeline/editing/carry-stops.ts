import { omit } from '#base/omit.ts';
import { US_PER_MS, US_PER_SECOND, usToMs } from '#base/time.ts';
import { triggerFromJson } from '#scenario/json/action-json.ts';
import type { StopJson, TriggerJson } from '#scenario/types.ts';
import { StopFinder } from '../stop-finder.ts';
import type { Timeline } from '../timeline.ts';
import { getFirstStepByAction } from './edit.ts';

/** Moves a scene's stops to an edited run, where a step number may mean another event and an event may not happen. */

/** How far past its simulated part a run is searched for a stop's event. */
const LOOKAHEAD = { maxUs: 10 * US_PER_SECOND, maxSteps: 20_000, batchSteps: 200 };

/** Where each stop that has lost its moment came from. A later edit may bring the moment back, as when a pin is dragged. */
const origins = new WeakMap<StopJson, { readonly stop: StopJson; readonly timeline: Timeline }>();

/** Returns every stop. One whose event does not happen in `edited` keeps its time, and is marked `momentLost`. */
export function carryStops(stops: readonly StopJson[], original: Timeline, edited: Timeline): StopJson[] {
  // Simulating ahead in the shown run would put its cursor in the past.
  const probe = edited.branchWithActionList(edited.steps, edited.spec.actions);

  return stops.map((current) => {
    const origin = origins.get(current) ?? { stop: current, timeline: original };
    const { stop, timeline } = origin;
    const asked = carryPosition(stop, timeline, probe);
    const reveal = stop.reveal && carryPosition(stop.reveal, timeline, probe);
    if (asked === undefined && reveal === undefined) return stop;

    const isLost = asked?.at !== undefined || reveal?.at !== undefined;
    const retimed = asked === undefined ? stop : { ...omit(stop, 'afterStep', 'when'), ...asked };
    const carried: StopJson = {
      ...retimed,
      ...(reveal && { reveal }),
      ...(isLost && { momentLost: true }),
    };
    if (isLost) origins.set(carried, origin);
    return carried;
  });
}

/** Returns the position's new step number or, if its event is gone, its time. Undefined if it can stay as it is. */
function carryPosition(position: TriggerJson, original: Timeline, edited: Timeline): TriggerJson | undefined {
  if (position.at !== undefined)
    return keepsLatestEvent(position.at, original, edited) ? undefined : { at: position.at };

  const step = findStep(position, original, original.endUs);
  if (step === null) return undefined;

  const atUs = original.index.atUs(step);
  const found = position.when === undefined ? findSameStep(step, original, edited) : findStep(position, edited, atUs);
  // A time means before that time's events.
  if (found === null) return { at: usToMs(atUs + 1) };
  return position.when !== undefined || found === step ? undefined : { afterStep: found };
}

/** The events that a stop between two steps is taken to be about. Heartbeats come and go with any edit. */
const NOTABLE_MARKS = ['roleChanged', 'committed', 'clientAnswered'] as const;

/** Whether the latest notable event before a time happens in both runs. */
function keepsLatestEvent(atMs: number, original: Timeline, edited: Timeline): boolean {
  const atUs = Math.round(atMs * US_PER_MS);
  original.extendTo({ atUs, maxSteps: LOOKAHEAD.maxSteps });
  const step = original.nearest(original.index.stepAt(atUs - 1) + 1, NOTABLE_MARKS, -1);
  if (step === null) return true;

  const found = findSameStep(step, original, edited);
  return found !== null && edited.nearest(found + 1, NOTABLE_MARKS, -1) === found;
}

function findStep(position: TriggerJson, timeline: Timeline, expectedUs: number): number | null {
  const finder = new StopFinder(timeline, [triggerFromJson(position)]);
  const limit = { atUs: expectedUs + LOOKAHEAD.maxUs, steps: LOOKAHEAD.maxSteps, maxSteps: LOOKAHEAD.batchSteps };
  while (finder.all().length === 0 && timeline.extendTo(limit) > 0);
  return finder.all()[0]?.step ?? null;
}

/** Finds the step of `edited` that applies the same action, or else has the same time, host and kind. */
function findSameStep(step: number, original: Timeline, edited: Timeline): number | null {
  if (step === 0) return 0;
  const atUs = original.index.atUs(step);
  // An action that an edit has anchored to its time comes one microsecond later.
  edited.extendTo({ atUs: atUs + 1, maxSteps: LOOKAHEAD.maxSteps });

  const action = original.appliedActions.find((applied) => applied.step === step)?.action;
  if (action !== undefined && getFirstStepByAction(original).get(action) === step) {
    const isPlanned = edited.spec.actions.some((placed) => placed.action === action);
    const applied = getFirstStepByAction(edited).get(action);
    if (applied !== undefined || isPlanned) return applied ?? null;
  }

  const listAlike = ({ index }: Timeline): number[] => {
    const steps: number[] = [];
    for (let other = index.stepAt(atUs - 1) + 1; other <= index.stepAt(atUs); other++) {
      const isSameHost = index.server(other) === original.index.server(step);
      if (isSameHost && index.kind(other) === original.index.kind(step)) steps.push(other);
    }
    return steps;
  };
  return listAlike(edited)[listAlike(original).indexOf(step)] ?? null;
}

/**
 * Puts the stops that have a time in chronological order, as the format requires. The others keep their places in the
 * list.
 */
export function sortTimedStops(stops: readonly StopJson[]): StopJson[] {
  const timed = stops.filter(({ at }) => at !== undefined).sort((a, b) => (a.at ?? 0) - (b.at ?? 0));
  return stops.map((stop) => (stop.at === undefined ? stop : (timed.shift() ?? stop)));
}
