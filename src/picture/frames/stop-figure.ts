import { locateFrames } from '#analysis/questions/locate-stops.ts';
import { clamp } from '#base/clamp.ts';
import type { FigureJson, FrameJson, Scenario, TranslatedTextJson } from '#scenario/types.ts';
import { deriveMomentView, type MomentView } from '#story/moment/moment-view.ts';
import type { Texts } from '#texts/texts.ts';
import type { RunCursor } from '#timeline/stop-finder.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { createFigureInput } from '../figure-input.ts';
import type { Size } from '../layout/point.ts';
import type { Figure } from '../marks/mark.ts';
import { createLogFrames } from './log-frames.ts';
import { createRingFrames } from './ring-frames.ts';
import type { FrameRenderer, ReachedFrame } from './types.ts';

/** A stop's figure: two or three captioned moments of its run, which the page and the handouts draw alike. */

interface StopFigureInput {
  readonly scenario: Scenario;
  /** It must have reached `stop`. */
  readonly timeline: Timeline;
  readonly stop: RunCursor;
  readonly figure: FigureJson;
  readonly texts: Texts;
  readonly localize: (text: TranslatedTextJson) => string;
}

export interface StopFrame {
  /** "First", "Then" or "In the end". */
  readonly order: string;
  readonly caption: string;
  /** Null if the run has not reached the frame by its stop. */
  readonly picture: { readonly moment: RunCursor; readonly draw: (size: Size, isStacked?: boolean) => Figure } | null;
}

export interface StopFigure extends Omit<FrameRenderer, 'draw'> {
  readonly frames: readonly StopFrame[];
}

export function prepareStopFigure({ scenario, timeline, stop, figure, texts, localize }: StopFigureInput): StopFigure {
  const moments = locateFrames(timeline, figure.frames, stop);
  const reached = figure.frames.map((json, index): ReachedFrame | undefined => {
    const moment = moments[index];
    if (moment === undefined) return undefined;

    const input = createFigureInput(scenario, timeline, moment, 0, texts);
    return { json, input, view: deriveFrameView(json, input), world: timeline.worldAt(moment.step) };
  });

  const shown = reached.filter((frame) => frame !== undefined);
  const { draw, ...sizes } =
    figure.view === 'logs' ? createLogFrames(figure, shown) : createRingFrames(shown, localize);

  const { first, middle, last } = texts.scenePlayback.figure.order;
  const orders = figure.frames.length === 2 ? [first, last] : [first, middle, last];
  const frames = figure.frames.map(({ caption }, index): StopFrame => {
    const frame = reached[index];
    const moment = moments[index];
    return {
      order: orders[index] ?? last,
      caption: localize(caption),
      picture: frame && moment ? { moment, draw: (size, isStacked) => draw(frame, size, isStacked) } : null,
    };
  });
  return { ...sizes, frames };
}

/** Like an answer with a focus, a frame shows only what its author has named. */
function deriveFrameView({ caption, focus = {} }: FrameJson, input: ReachedFrame['input']): MomentView {
  return deriveMomentView({ ...input, topic: { kind: 'answer', stop: { text: caption, answerFocus: focus } } });
}

export type FrameDirection = 'row' | 'column';

/** What each frame takes besides its picture, in px: the gap beside it, and a line of its caption. */
export interface FrameMargins {
  readonly gap: number;
  readonly caption: number;
}

const MIN_FIT_OF_ROW = 0.75;
const MIN_GAIN_OF_COLUMN = 1.2;
const MIN_SCALE = 0.65;
const MAX_SCALE = 2;
/** A picture is squeezed to this share of its minimum height before its column scrolls. */
export const MIN_HEIGHT_SHARE = 0.8;

function measureFit(room: Size, sizes: readonly Size[]): number {
  return Math.max(...sizes.map(({ width, height }) => Math.min(room.width / width, room.height / height)));
}

/** Puts the frames in a row, as a sequence is read, unless they are much larger above each other. */
export function arrangeFrames(
  figure: StopFigure,
  space: Size,
  { gap, caption }: FrameMargins,
  isEnlarged: boolean,
): FrameDirection {
  const count = figure.frames.length;
  const compare = (sizes: readonly Size[]) => ({
    row: measureFit({ width: (space.width + gap) / count - gap, height: space.height - 2 * caption }, sizes),
    column: measureFit({ width: space.width, height: space.height / count - caption }, sizes),
  });

  const least = compare([figure.minSize]);
  // A clicker cannot scroll, but enlarged frames can shrink and stay legible.
  if (isEnlarged && least.column < MIN_HEIGHT_SHARE) return 'row';
  // A column can scroll, but a row that is too narrow loses its words.
  if (least.row < MIN_FIT_OF_ROW) return 'column';
  if (Math.min(least.row, least.column) < 1) return least.row >= least.column ? 'row' : 'column';

  const { row, column } = compare(figure.preferredSizes);
  return column > MIN_GAIN_OF_COLUMN * row ? 'column' : 'row';
}

/** Returns how much a frame's picture is scaled to fill its room. It shrinks only where the whole page is enlarged. */
export function getFrameScale({ preferredSizes, minSize }: StopFigure, room: Size, isEnlarged: boolean): number {
  const narrowing = room.width / minSize.width;
  if (isEnlarged && narrowing < 1) return Math.max(MIN_SCALE, narrowing);
  return clamp(measureFit(room, preferredSizes), 1, MAX_SCALE);
}
