import type { Period } from '#timeline/history/periods.ts';
import type { ShapeStyle } from '../marks/mark.ts';
import { inGeneral } from '../marks/meaning.ts';

/** A `round` is the first part of a lease, in which its heartbeat has not been answered yet. */
export type BarKind = Period['kind'] | 'round' | 'overlap' | 'clock';

/** Returns the look of a mark about time, for the diagram and its legend. Its class is `bar-<kind>`. */
export function getBarStyle(kind: BarKind, term: number): ShapeStyle {
  const styles: Record<BarKind, ShapeStyle> = {
    lease: { fill: `term-${term}`, stroke: `edge-${term}` },
    round: { fill: `tint-${term}`, stroke: `edge-${term}`, dash: [4, 2] },
    promise: { fill: 'line', stroke: 'line-strong' },
    write: { fill: `tint-${term}`, stroke: 'text', thickness: 1.4 },
    timeout: { fill: 'region', stroke: 'text-2', dash: [2, 2] },
    overlap: { fill: 'lit', stroke: 'accent', thickness: 2.5 },
    clock: { stroke: 'text-2', thickness: 1.5 },
  };
  return { ...styles[kind], className: `bar-${kind}`, meaning: inGeneral(`${kind}Bar`) };
}
