import { FontSize } from '../layout/font-size.ts';
import { ORIGIN } from '../layout/point.ts';
import {
  type ColourToken,
  circleMark,
  type FigureMark,
  groupAt,
  labelAt,
  roundToTenth,
  strokedPathMark,
} from '../marks/mark.ts';

/**
 * `uncounted` has given its vote or has the entry, and is not in the count. `repeated` and `countedWithoutEvidence` are counted under
 * a broken rule. `hidden` is a voter while a question is open.
 */
export type TallyMarkerState =
  'counted' | 'repeated' | 'countedWithoutEvidence' | 'uncounted' | 'refused' | 'open' | 'hidden';

/** The radius of the marker that the tick's path fits. */
const TICK_RADIUS = 10;

/** Draws a server's marker in a tally, centred on (0, 0). */
export function drawTallyMarker(state: TallyMarkerState, term: number, radius: number, times = 2): FigureMark[] {
  const filled = circleMark(radius, { fill: `term-${term}`, stroke: `edge-${term}`, thickness: 1.2 });
  const withSign = (sign: string): FigureMark[] => [
    filled,
    labelAt(ORIGIN, sign, FontSize.caption, { ink: `on-term-${term}` }),
  ];
  const arm = roundToTenth(radius * 0.55);
  const drawTick = (stroke: ColourToken): FigureMark =>
    groupAt(ORIGIN, [strokedPathMark('M-4.5 0.3l3 3l6 -6.5', { stroke })], { scale: radius / TICK_RADIUS });

  switch (state) {
    case 'counted':
      return [filled, drawTick(`on-term-${term}`)];
    case 'repeated':
      return withSign(String(times));
    case 'countedWithoutEvidence':
      return withSign('!');
    case 'uncounted':
      return [
        circleMark(radius, { fill: 'paper', stroke: `edge-${term}`, thickness: 1.2, dash: [3, 2] }),
        drawTick('text-2'),
      ];
    case 'refused':
      return [strokedPathMark(`M${-arm} ${-arm}L${arm} ${arm}M${arm} ${-arm}L${-arm} ${arm}`, { thickness: 1.8 })];
    case 'open':
      return [circleMark(2, { fill: 'line-strong' })];
    case 'hidden':
      return [labelAt(ORIGIN, '?', FontSize.caption, { ink: 'text-2' })];
  }
}

/** Draws the rounded band behind a column of markers, given the middles of the first and the last. */
export function drawMarkerTrack(x: number, firstY: number, lastY: number, radius: number): FigureMark {
  const height = lastY - firstY + 2 * radius;
  return {
    kind: 'rect',
    x: x - radius,
    y: firstY - radius,
    width: 2 * radius,
    height,
    radius,
    fill: 'region',
    meaning: 'decoration',
  };
}
