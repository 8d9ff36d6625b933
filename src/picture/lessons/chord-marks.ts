import type { ChordNode } from '../../engine/protocols/chord-ring.ts';
import type { Address } from '../../engine/simulation/types.ts';
import type { Timeline } from '../../run/timeline/timeline.ts';
import { fillTemplate } from '../../texts/text.ts';
import type { AnnotationLayout } from '../figure/annotations.ts';
import type { LessonMoment } from '../figure/cluster.ts';
import type { ClusterDrawContext } from '../figure/hosts.ts';
import { circleMark, type FigureMark, labelAt } from '../figure/mark.ts';
import { getHostPosition } from '../layout/cluster-layout.ts';
import { createMessagePath } from '../layout/message-path.ts';
import { interpolatePoint, ORIGIN } from '../layout/point.ts';
import { SERVER_RADIUS } from '../layout/ring.ts';
import { buildCellRow } from './cells.ts';

/** A lookup stays in the picture for this many steps, unless another one replaces it. */
const LOOKUP_STEPS = 60;

/** Returns the nodes that the latest lookup of a user has visited, or none if a join or nothing came last. */
function findLatestLookup(timeline: Timeline, step: number): readonly Address[] {
  let way: readonly Address[] = [];
  timeline.visitEvents(Math.max(1, step - LOOKUP_STEPS), step, (_, events) => {
    for (const { fact } of events) {
      if (fact.type === 'OrderGiven' || fact.type === 'Crashed') way = [];
      if (fact.type !== 'MessageReceived' || fact.envelope.message.type !== 'Telling') continue;
      const { ask, way: visited } = fact.envelope.message.values;
      if (Array.isArray(visited) && ask !== 'FINGER') way = visited as readonly Address[];
    }
  });
  return way;
}

/** Puts each key at its place on the circle, and returns the numbered hops of the latest lookup. */
export function addChordMarks(
  notes: AnnotationLayout,
  { world, timeline, step }: LessonMoment,
  { scene, name, text }: ClusterDrawContext,
): FigureMark[] {
  for (const { address, state } of world.hosts.filter(({ up }) => up)) {
    const { keys = [] }: Partial<ChordNode> = state.kind === 'process' ? state.values : {};
    for (const [key, value] of keys) {
      const cells = [{ label: `${key} = ${value}`, look: 'solid' }] as const;
      // The process with address n stands at place n - 1.
      const caption = fillTemplate(text.lessonTexts.storedAt, { node: name(address) });
      notes.add(key + 1, 'chord-key', [buildCellRow(cells, caption), buildCellRow(cells)]);
    }
  }
  const way = findLatestLookup(timeline, step);
  const trim = (SERVER_RADIUS + 5) * scene.ring.scale;
  return way.slice(1).flatMap((to, nth): FigureMark[] => {
    const from = way[nth] ?? to;
    if (from === to) return [];
    const { start, end } = createMessagePath(getHostPosition(scene, from), getHostPosition(scene, to), {
      trimStart: trim,
      trimEnd: trim,
      aside: 14,
    });
    const marks = [circleMark(9, { fill: 'accent' }), labelAt(ORIGIN, String(nth + 1), 13, { ink: 'paper' })];
    const number = { width: 18, height: 18, marks };
    const middle = interpolatePoint(start, end, 0.5);
    if (!notes.addAt(middle, 'chord-hop', number)) notes.add(middle, 'chord-hop', [number]);
    return [{ kind: 'line', points: [start, end], stroke: 'accent', thickness: 2.4, hasArrow: true }];
  });
}
