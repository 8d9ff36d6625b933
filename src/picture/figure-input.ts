import { type HiddenValues, NOTHING_HIDDEN } from '#analysis/questions/hidden-values.ts';
import { isClient, type MessageRef } from '#engine/simulation/types.ts';
import { type FocusJson, getStops, type LogicalClockKind, type Scenario, type StopJson } from '#scenario/types.ts';
import type { Topic } from '#story/moment/subject.ts';
import { getNamerAt } from '#texts/host-namer.ts';
import type { Texts } from '#texts/texts.ts';
import type { TextContext } from '#texts/types.ts';
import type { Pace } from '#timeline/playback/speed-limits.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { FontSize } from './layout/font-size.ts';
import type { FigureMark, ShapeStyle, TextMark } from './marks/mark.ts';
import { listNotRaftReasons } from './not-raft.ts';

/** The input for drawing a figure: a run at a given moment, with names and texts in the reader's language. */
export interface FigureInput extends TextContext {
  readonly timeline: Timeline;
  /** The last executed step. */
  readonly step: number;
  /** The virtual time, which can be later than that step. */
  readonly atUs: number;
  /** Set for a frame of a figure that is playing. */
  readonly pace?: Pace | undefined;
  /** Start of the time range that leads up to the moment, for figures that show a range. */
  readonly fromUs: number;
  /**
   * Set for a frame of an exported animation: the animation's last moment and the one with the longest logs. Every
   * frame reserves space for both, so that the layout is stable.
   */
  readonly recording?: { readonly last: RunPosition; readonly longest: RunPosition };
  /**
   * Maximum width in px of the logs, a story, or a diagram's time axis. Less gives larger text when printed small.
   */
  readonly room?: number;
  readonly hidden: HiddenValues;
  readonly topic?: Topic | undefined;
  /**
   * What the cluster leaves out, for readers who have not met it yet: terms, timers, the messages of an election, or the
   * name of a partition's majority.
   */
  readonly omits?: readonly ('terms' | 'timers' | 'votes' | 'majority')[];
  /** The columns and the look of cells that the scene asks for. */
  readonly table?: Pick<FocusJson, 'columns' | 'cells'>;
  /** The scene's stops. The picture keeps what has happened since the previous one. */
  readonly stops: readonly StopJson[];
  /** If set, a diagram is about its bars, and fades all messages but these. */
  readonly keptMessages?: readonly MessageRef[] | undefined;
  /** Which logical timestamps to show on a diagram's events. */
  readonly stamps: LogicalClockKind;
  /** The reasons why the run is not correct Raft. Empty if it is. */
  readonly notRaft: readonly string[];
  /** The same reasons, with what each rule does instead of Raft's. */
  readonly notRaftInFull: readonly string[];
}

/** The last executed step and the virtual time. */
export interface RunPosition {
  readonly step: number;
  readonly atUs: number;
}

/** Creates the figure input for a moment of a scenario's run and the time range before it. */
export function createFigureInput(
  scenario: Scenario,
  timeline: Timeline,
  moment: RunPosition,
  fromUs: number,
  texts: Texts,
): FigureInput {
  const name = getNamerAt(scenario, timeline.spec, moment.step);
  const notRaft = listNotRaftReasons(scenario, timeline, moment.step, texts);
  const stamps = scenario.view?.stamps ?? 'none';

  return {
    timeline,
    step: moment.step,
    atUs: moment.atUs,
    fromUs,
    hidden: NOTHING_HIDDEN,
    name,
    stamps,
    notRaft,
    notRaftInFull: listNotRaftReasons(scenario, timeline, moment.step, texts, true),
    texts,
    table: scenario.view ?? {},
    stops: getStops(scenario),
  };
}

/** Returns the hosts in lane order: clients first, then servers. */
export function listLaneAddresses({ timeline, step }: Pick<FigureInput, 'timeline' | 'step'>): number[] {
  return timeline
    .worldAt(step)
    .hosts.map(({ address }) => address)
    .sort((a, b) => Number(isClient(b)) - Number(isClient(a)) || a - b);
}

/** Creates small grey text, unless `style` overrides that. `middle` is the vertical centre of its capital letters. */
export function captionAt(x: number, middle: number, text: string, style: Partial<TextMark> = {}): TextMark {
  const { size = FontSize.caption } = style;
  return { kind: 'text', x, y: middle + size * 0.35, text, size, ink: 'text-2', ...style };
}

export function horizontalLine(from: number, to: number, y: number, style: ShapeStyle): FigureMark {
  return { kind: 'line', points: [from, to].map((x) => ({ x, y })), stroke: 'text', ...style };
}

export function verticalLine(x: number, from: number, to: number, style: ShapeStyle): FigureMark {
  return { kind: 'line', points: [from, to].map((y) => ({ x, y })), stroke: 'text', ...style };
}
