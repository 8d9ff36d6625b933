import { FontSize } from '../layout/font-size.ts';
import { angleTo, type Box, boxAround, ORIGIN, type Point, polarToPoint } from '../layout/point.ts';
import { type FigureMark, groupAt, labelAt, type ShapeStyle, strokedPathMark, withMeaning } from '../marks/mark.ts';
import type { Meaning } from '../marks/meaning.ts';
import { DEFAULT_MESSAGE_APPEARANCE, getMessageMeaning } from './message-appearance.ts';
import {
  drawGlyphShape,
  drawMessageGlyph,
  drawMessagePointer,
  getGlyphEdgeDistance,
  OUTLINE_STYLE,
} from './message-glyph.ts';
import { getGlyphBox, type PlacedMessage } from './message-layout.ts';
import { formatTravelledPath, getDirectionOnPath, type MessagePath } from './message-path.ts';

/** Draws a message's glyph centred on (0, 0), with its pointer and the count of its stack. */
export function drawPlacedMessage(message: PlacedMessage): FigureMark[] {
  const { envelopes, look, pointer, lane } = message;
  // A duplicate has an outline of its glyph behind it.
  const shadow =
    envelopes[0].copy > 0
      ? [groupAt({ x: 3, y: -3 }, [drawGlyphShape(look, OUTLINE_STYLE)], { meaning: { kind: 'duplicate' } })]
      : [];
  const marks: FigureMark[] = [groupAt(ORIGIN, [...shadow, ...drawMessageGlyph(look)], { className: 'message-body' })];

  if (pointer !== null) marks.push(drawMessagePointer(look, angleTo(lane.start, lane.end), pointer));
  if (envelopes.length === 1) return withMeaning(getMessageMeaning(envelopes[0], look), marks);

  const stack: Meaning = { kind: 'stack', count: envelopes.length };
  // The counts of an isolated server's lanes would crowd its shore.
  if (pointer === 'stopped') return withMeaning(stack, marks);

  const style = { hasHalo: true, className: 'message-count', meaning: stack };
  marks.push(labelAt(locateCount(message, ORIGIN), `${envelopes.length}×`, FontSize.caption, style));

  // A stack of different kinds has the default glyph, which says nothing about its messages.
  const isMixed = look === DEFAULT_MESSAGE_APPEARANCE;
  return withMeaning(isMixed ? stack : getMessageMeaning(envelopes[0], look), marks);
}

const COUNT_HALF_SIZE = { width: 11, height: 8 };

/** The count stands to the right of its lane, away from the oncoming messages. */
function locateCount({ look, lane }: PlacedMessage, glyph: Point): Point {
  const right = angleTo(lane.start, lane.end) + Math.PI / 2;
  return polarToPoint(glyph, getGlyphEdgeDistance(look, right) + COUNT_HALF_SIZE.width, right);
}

/** Returns the boxes of a message's glyph and count. */
export function listCoveredBoxes(message: PlacedMessage): Box[] {
  const boxes = [getGlyphBox(message)];
  if (message.envelopes.length > 1 && message.pointer !== 'stopped')
    boxes.push(boxAround(locateCount(message, message.at), COUNT_HALF_SIZE));
  return boxes;
}

/** Draws the arrowhead at the end of a path. */
export function drawArrowhead(path: MessagePath, style: ShapeStyle = {}): FigureMark {
  const head = strokedPathMark('M-6 -3.5L0 0L-6 3.5', { stroke: 'line-strong', thickness: 1.4, ...style });
  return groupAt(path.end, [head], { turn: getDirectionOnPath(path, 1), className: 'arrowhead' });
}

/** Draws a message's arrow: a strong line behind it, which is the first mark, and a thin one along its whole lane. */
export function drawMessageTrail({ envelopes, lane, fraction, hasLineAhead }: PlacedMessage): FigureMark[] {
  const { from, to } = envelopes[0];
  const meaning: Meaning = { kind: 'messagePath', from, to };
  const thickness = hasLineAhead ? 1.6 : 1;
  const behind = strokedPathMark(formatTravelledPath(lane, fraction), { stroke: 'line-strong', thickness, meaning });
  if (!hasLineAhead) return [behind];

  const whole = strokedPathMark(formatTravelledPath(lane, 1), { stroke: 'line-strong', thickness: 0.5, meaning });
  return [behind, whole, drawArrowhead(lane, { meaning })];
}
