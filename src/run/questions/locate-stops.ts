import { triggerFromJson } from '../scenario/action-json.ts';
import type { StopJson } from '../scenario/types.ts';
import { type SceneStop, StopFinder } from '../timeline/stop-finder.ts';
import type { Timeline } from '../timeline/timeline.ts';

/** Where a stop lies in a run, and where its question is decided. Undefined if the run does not get there. */
export interface StopPositions {
  readonly asked: SceneStop | undefined;
  readonly decided: SceneStop | undefined;
}

/**
 * Locates each stop in the simulated part of a run as the page does: it comes after the crashes, cuts and elections
 * scheduled for the same time.
 */
export function locateStops(timeline: Timeline, stops: readonly StopJson[]): StopPositions[] {
  const asked = new StopFinder(timeline, stops.map(triggerFromJson), () => true).all();
  const decided = new StopFinder(
    timeline,
    stops.map((stop) => triggerFromJson(stop.reveal ?? stop)),
    (stopIndex) => stops[stopIndex]?.reveal === undefined,
  ).all();
  return stops.map((_, stopIndex) => ({
    asked: asked.find((stop) => stop.stopIndex === stopIndex),
    decided: decided.find((stop) => stop.stopIndex === stopIndex),
  }));
}
