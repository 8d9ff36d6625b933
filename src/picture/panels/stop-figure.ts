import { locatePanels } from '#analysis/questions/locate-stops.ts';
import { clamp } from '#base/clamp.ts';
import type { FigureJson, PanelJson, Scenario, TranslatedTextJson } from '#scenario/types.ts';
import { deriveMomentView, type MomentView } from '#story/moment/moment-view.ts';
import type { Texts } from '#texts/texts.ts';
import type { RunCursor } from '#timeline/stop-finder.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { createFigureInput } from '../figure-input.ts';
import type { Size } from '../layout/point.ts';
import type { Figure } from '../marks/mark.ts';
import { createLogPanels } from './log-panels.ts';
import { createRingPanels } from './ring-panels.ts';
import type { PanelRenderer, ReachedPanel } from './types.ts';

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

export interface StopPanel {
  /** "First", "Then" or "In the end". */
  readonly order: string;
  readonly caption: string;
  /** Null if the run has not reached the panel by its stop. */
  readonly picture: { readonly moment: RunCursor; readonly draw: (size: Size, isStacked?: boolean) => Figure } | null;
}

export interface StopFigure extends Omit<PanelRenderer, 'draw'> {
  readonly panels: readonly StopPanel[];
}

export function prepareStopFigure({ scenario, timeline, stop, figure, texts, localize }: StopFigureInput): StopFigure {
  const moments = locatePanels(timeline, figure.frames, stop);
  const reached = figure.frames.map((json, index): ReachedPanel | undefined => {
    const moment = moments[index];
    if (moment === undefined) return undefined;

    const input = createFigureInput(scenario, timeline, moment, 0, texts);
    return { json, input, view: derivePanelView(json, input), world: timeline.worldAt(moment.step) };
  });

  const shown = reached.filter((panel) => panel !== undefined);
  const { draw, ...sizes } =
    figure.view === 'logs' ? createLogPanels(figure, shown) : createRingPanels(shown, localize);

  const { first, middle, last } = texts.scenePlayback.figure.order;
  const orders = figure.frames.length === 2 ? [first, last] : [first, middle, last];
  const panels = figure.frames.map(({ caption }, index): StopPanel => {
    const panel = reached[index];
    const moment = moments[index];
    return {
      order: orders[index] ?? last,
      caption: localize(caption),
      picture: panel && moment ? { moment, draw: (size, isStacked) => draw(panel, size, isStacked) } : null,
    };
  });
  return { ...sizes, panels };
}

/** Derives the view of a panel. Like an answer with a focus, a panel shows only what its author has named. */
function derivePanelView({ caption, focus = {} }: PanelJson, input: ReachedPanel['input']): MomentView {
  return deriveMomentView({ ...input, topic: { kind: 'answer', stop: { text: caption, answerFocus: focus } } });
}

export type PanelDirection = 'row' | 'column';

/** What each panel takes besides its picture, in px: the gap beside it, and a line of its caption. */
export interface PanelMargins {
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

/** Puts the panels in a row, as a sequence is read, unless they are much larger above each other. */
export function arrangePanels(
  figure: StopFigure,
  space: Size,
  { gap, caption }: PanelMargins,
  isEnlarged: boolean,
): PanelDirection {
  const count = figure.panels.length;
  const compare = (sizes: readonly Size[]) => ({
    row: measureFit({ width: (space.width + gap) / count - gap, height: space.height - 2 * caption }, sizes),
    column: measureFit({ width: space.width, height: space.height / count - caption }, sizes),
  });

  const least = compare([figure.minSize]);
  // A clicker cannot scroll, but enlarged panels can shrink and stay legible.
  if (isEnlarged && least.column < MIN_HEIGHT_SHARE) return 'row';
  // A column can scroll, but a row that is too narrow loses its words.
  if (least.row < MIN_FIT_OF_ROW) return 'column';
  if (Math.min(least.row, least.column) < 1) return least.row >= least.column ? 'row' : 'column';

  const { row, column } = compare(figure.preferredSizes);
  return column > MIN_GAIN_OF_COLUMN * row ? 'column' : 'row';
}

/** Returns how much a panel's picture is scaled to fill its room. It shrinks only where the whole page is enlarged. */
export function getPanelScale({ preferredSizes, minSize }: StopFigure, room: Size, isEnlarged: boolean): number {
  const narrowing = room.width / minSize.width;
  if (isEnlarged && narrowing < 1) return Math.max(MIN_SCALE, narrowing);
  return clamp(measureFit(room, preferredSizes), 1, MAX_SCALE);
}
