import { isClient } from '../../engine/simulation/types.ts';
import { getHostLabel, type LogicalClockKind, type Scenario } from '../../run/scenario/types.ts';
import type { Timeline } from '../../run/timeline/timeline.ts';
import type { Messages } from '../../texts/index.ts';
import type { HostNamer } from '../../texts/types.ts';
import { countDisplayColumns } from '../layout/text-metrics.ts';
import type { FigureMark, ShapeStyle, TextMark } from './mark.ts';
import { listNotRaftReasons } from './not-raft.ts';

/** What a picture is taken of: a run at a moment, and how its reader calls things. */
export interface FigureInput {
  readonly timeline: Timeline;
  /** The last event that has happened. */
  readonly step: number;
  /** The moment, which may lie after that event. */
  readonly atUs: number;
  /** Where the stretch begins that leads to the moment, for pictures that show one. */
  readonly fromUs: number;
  /** Where this is a frame of a recording: its end, and when its logs are longest. All frames have room for both, so that nothing jumps. */
  readonly recording?: { readonly last: RunPosition; readonly longest: RunPosition };
  /** How wide the logs or the time of a diagram are at most, px. A picture that is printed small has little room, and large words. */
  readonly room?: number;
  /** A question is open: the logs leave out what tells which entries are committed. */
  readonly isAsking?: boolean;
  readonly name: HostNamer;
  /** What stands on the events of a diagram. */
  readonly stamps: LogicalClockKind;
  /** Why the run is not Raft; empty if it is. */
  readonly notRaft: readonly string[];
  readonly text: Messages;
}

/** The last event that has happened, and the time. */
export interface RunPosition {
  readonly step: number;
  readonly atUs: number;
}

/** A moment of a scenario's run, with the stretch of time before it. */
export function createFigureInput(
  scenario: Scenario,
  timeline: Timeline,
  moment: RunPosition,
  fromUs: number,
  text: Messages,
): FigureInput {
  const isLesson = scenario.lesson !== undefined;
  const name = Object.assign((address: number) => getHostLabel(scenario, address), { isLesson });
  const notRaft = listNotRaftReasons(scenario, timeline, moment.step, text);
  const stamps = scenario.view?.stamps ?? 'none';
  return { timeline, step: moment.step, atUs: moment.atUs, fromUs, name, stamps, notRaft, text };
}

/** How wide a line of text is at most. Fonts differ, and a name must not touch what stands beside it. */
export function estimateMaxTextWidth(text: string, size: number): number {
  return countDisplayColumns(text) * size * 0.58;
}

/** Lanes and columns from first to last: who asks, then who answers. */
export function listLaneAddresses({ timeline, step }: Pick<FigureInput, 'timeline' | 'step'>): number[] {
  return timeline
    .worldAt(step)
    .hosts.map(({ address }) => address)
    .sort((a, b) => Number(isClient(b)) - Number(isClient(a)) || a - b);
}

/** Small grey words, unless `look` says otherwise. `middle` is the y of the middle of their capitals. */
export function captionAt(x: number, middle: number, text: string, style: Partial<TextMark> = {}): TextMark {
  const { size = 12 } = style;
  return { kind: 'text', x, y: middle + size * 0.35, text, size, ink: 'text-2', ...style };
}

export function horizontalLine(from: number, to: number, y: number, style: ShapeStyle): FigureMark {
  return { kind: 'line', points: [from, to].map((x) => ({ x, y })), stroke: 'text', ...style };
}

export function verticalLine(x: number, from: number, to: number, style: ShapeStyle): FigureMark {
  return { kind: 'line', points: [from, to].map((y) => ({ x, y })), stroke: 'text', ...style };
}
