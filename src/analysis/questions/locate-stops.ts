import { US_PER_SECOND } from '#base/time.ts';
import { triggerFromJson } from '#scenario/json/action-json.ts';
import type { PanelJson, StopJson } from '#scenario/types.ts';
import { compareCursors, type RunCursor, type SceneStop, StopFinder } from '#timeline/stop-finder.ts';
import type { Timeline } from '#timeline/timeline.ts';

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

/** Locates the panels of a stop's figure, as stops are located. Undefined for one that is not reached by `stop`. */
export function locatePanels(
  timeline: Timeline,
  frames: readonly PanelJson[],
  stop: RunCursor,
): (RunCursor | undefined)[] {
  const found = new StopFinder(timeline, frames.map(triggerFromJson), () => true).all();
  return frames.map((_, frameIndex) => {
    const position = found.find(({ stopIndex }) => stopIndex === frameIndex);
    const moment = position && { step: position.step, atUs: position.atUs };
    return moment !== undefined && compareCursors(moment, stop) <= 0 ? moment : undefined;
  });
}

export interface UnreachedFrame {
  readonly stopIndex: number;
  readonly frameIndex: number;
}

/** Lists the panels that are missing from the figures of the stops that the run has reached. */
export function listUnreachedFrames(timeline: Timeline, stops: readonly StopJson[]): UnreachedFrame[] {
  return locateStops(timeline, stops).flatMap(({ asked }, stopIndex) => {
    const frames = stops[stopIndex]?.figure?.frames;
    if (asked === undefined || frames === undefined) return [];
    return locatePanels(timeline, frames, asked).flatMap((moment, frameIndex) =>
      moment === undefined ? { stopIndex, frameIndex } : [],
    );
  });
}

/** Every scene ends within this time. */
const MAX_SCENE_US = 64 * US_PER_SECOND;

/** Extends a run until all stops are reached and decided, and locates them. */
export function simulateToLastStop(timeline: Timeline, stops: readonly StopJson[]): StopPositions[] {
  for (let atUs = US_PER_SECOND; ; atUs *= 4) {
    timeline.extendTo({ atUs });
    const positions = locateStops(timeline, stops);
    if (atUs >= MAX_SCENE_US || positions.every(({ asked, decided }) => asked && decided)) return positions;
  }
}

/** Returns the last moment that a scene shows. */
export function findSceneEnd(positions: readonly StopPositions[]): Pick<SceneStop, 'step' | 'atUs'> {
  const moments = positions.flatMap(({ asked, decided }) => [asked ?? [], decided ?? []].flat());
  return {
    step: Math.max(0, ...moments.map(({ step }) => step)),
    atUs: Math.max(0, ...moments.map(({ atUs }) => atUs)),
  };
}
