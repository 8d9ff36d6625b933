import { createWeakCache } from '#base/memoize.ts';
import { triggerFromJson } from '#scenario/json/action-json.ts';
import type { StopJson } from '#scenario/types.ts';
import { isSmallProtocol } from '#scenario/types.ts';
import { isWithinScript, listScriptLines } from '#timeline/source-map.ts';
import { StopFinder } from '#timeline/stop-finder.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { findHeadline } from './headlines.ts';

/** The part of a run that the text at a moment tells of. The picture keeps what has happened in it. */
export interface NarratedSteps {
  /** The last step before that part. */
  readonly sinceStep: number;
  /** The stop that is at this step, or whose question is answered at it. */
  readonly stop?: StopJson | undefined;
  readonly isAnswer?: boolean;
}

const cacheFinder = createWeakCache<Timeline, StopFinder>();

/** The finder has the positions of all stops, followed by those of their answers. */
function getFinder(timeline: Timeline, stops: readonly StopJson[]): StopFinder {
  return cacheFinder(timeline, [stops], () => {
    const positions = [...stops, ...stops.map((stop) => stop.reveal ?? stop)];
    const isStop = (triggerIndex: number): boolean => stops[triggerIndex - stops.length]?.reveal === undefined;
    return new StopFinder(timeline, positions.map(triggerFromJson), isStop);
  });
}

/**
 * Returns the steps since the previous stop, or else those of the script's line, or else those of the headline.
 * Several stops can lie between two steps, and those after `atUs` do not count.
 */
export function findNarratedSteps(
  timeline: Timeline,
  stops: readonly StopJson[],
  step: number,
  atUs = Infinity,
): NarratedSteps {
  const { spec } = timeline;
  const positions = stops.length === 0 ? [] : getFinder(timeline, stops).all();
  const here = positions
    .filter((position) => position.step === step && position.atUs <= atUs)
    .map(({ stopIndex }) => stopIndex);
  // A stop with a figure has no live picture.
  const indexes = here.map((triggerIndex) => triggerIndex % stops.length);
  const stopIndex = Math.max(-1, ...indexes.filter((index) => stops[index]?.figure === undefined));
  const stop = stops[stopIndex];
  const isAnswer = stop?.question !== undefined && here.includes(stops.length + stopIndex);

  if (spec.script !== undefined && isWithinScript(spec, step)) {
    const previousLine = listScriptLines(spec).findLast(({ lastStep }) => lastStep < step);
    return { sinceStep: previousLine?.lastStep ?? 0, stop, isAnswer };
  }

  const passed = positions.filter((position) => position.step < step && position.stopIndex < stops.length);
  if (stop !== undefined || passed.length < stops.length)
    return { sinceStep: passed.at(-1)?.step ?? 0, stop, isAnswer };

  const isTold = !isSmallProtocol(spec) && spec.recorded === undefined;
  const headline = isTold ? findHeadline(timeline, step) : null;
  return { sinceStep: headline === null ? step : headline.fact.steps[0].step - 1 };
}
