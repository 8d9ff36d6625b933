import type { Timeout } from '#story/moment/reason.ts';
import type { TextContext } from '#texts/types.ts';
import { describeTimeout } from '../cluster/ring-reason.ts';
import { captionAt, verticalLine } from '../figure-input.ts';
import { FontSize } from '../layout/font-size.ts';
import { estimateTextWidth } from '../layout/text-metrics.ts';
import { type FigureMark, withMeaning } from '../marks/mark.ts';
import { NOTE_TEXT } from '../marks/tags.ts';
import { getLaneY, type SpaceTimeGeometry, timeToX } from './layout.ts';

/** How far below its lane the arrow runs. Bars lie above a lane. */
const ARROW_OFFSET = 13;
const LABEL_OFFSET = 23;
const TICK_REACH = 4;
const LABEL_GAP = 10;
/** The length of the arrow of a timer that an action has fired. */
const MIN_ARROW_LENGTH = 18;

/** Draws the timer that has run out as an arrow below its server's lane, from when it was set to the timeout. */
export function drawTimeout(geometry: SpaceTimeGeometry, timeout: Timeout, context: TextContext): FigureMark[] {
  const { server, setAtUs, atUs } = timeout;
  const endX = timeToX(geometry, atUs);
  if (!geometry.addresses.includes(server) || endX <= geometry.left || endX > geometry.right) return [];

  const laneY = getLaneY(geometry, server);
  const y = laneY + Math.min(ARROW_OFFSET, geometry.laneGap / 2);
  const startX = Math.max(geometry.left, Math.min(timeToX(geometry, setAtUs ?? atUs), endX - MIN_ARROW_LENGTH));
  const points = [startX, endX - 1].map((x) => ({ x, y }));
  const marks: FigureMark[] = [
    { kind: 'line', points, hasArrow: true, stroke: 'accent', thickness: 2.2 },
    verticalLine(endX, y - TICK_REACH, y + TICK_REACH, { stroke: 'accent', thickness: 2.5 }),
  ];

  // The label ends before the timeout, where the vote requests leave.
  const labels = [describeTimeout(timeout, context), context.texts.reasonLabels.timedOut];
  const label = labels.find((each) => endX - LABEL_GAP - estimateTextWidth(each, FontSize.caption) >= geometry.left);
  const labelY = geometry.laneGap >= LABEL_OFFSET + ARROW_OFFSET ? laneY + LABEL_OFFSET : y;
  if (label !== undefined)
    marks.push(captionAt(endX - LABEL_GAP, labelY, label, { ...NOTE_TEXT, anchor: 'end', hasHalo: true }));
  return withMeaning({ kind: 'timedOut', server }, marks);
}
