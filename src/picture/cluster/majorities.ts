import type { Address } from '#engine/simulation/types.ts';
import { interpolatePoint, ORIGIN, type Point } from '../layout/point.ts';
import { type AnnotationLayout, buildTextAnnotationVariants } from '../marks/annotations.ts';
import { type FigureMark, groupAt } from '../marks/mark.ts';
import type { Meaning } from '../marks/meaning.ts';
import type { ClusterLayout } from './cluster-layout.ts';
import { drawOutline } from './connections.ts';
import { buildOutlineAround } from './islands.ts';
import { OUTER_RADIUS } from './ring.ts';

/** A set of servers with what they have in common, such as a vote or an entry. */
export interface LabelledMajority {
  readonly servers: readonly Address[];
  readonly label: string;
}

const FILL_OPACITY = 0.09;

/** Outlines each majority. The outlines differ in radius and dash, so that both show around a shared server. */
export function drawMajorityOutlines(layout: ClusterLayout, majorities: readonly LabelledMajority[]): FigureMark[] {
  return majorities.map(({ servers, label }, index) => {
    const radius = OUTER_RADIUS * layout.ring.scale + 1 + 4 * index;
    const outline = buildOutlineAround(layout, servers, radius);
    const marks: FigureMark[] = [
      groupAt(ORIGIN, [drawOutline(outline, { fill: 'accent' })], { opacity: FILL_OPACITY }),
      drawOutline(outline, { stroke: 'accent', thickness: 1.5, ...(index > 0 && { dash: [6, 4] }) }),
    ];
    return groupAt(ORIGIN, marks, { className: 'majority', meaning: { kind: 'majority', value: label } });
  });
}

const POINTS_PER_EDGE = 12;

function listOutlinePoints(layout: ClusterLayout, servers: readonly Address[]): Point[] {
  const corners = buildOutlineAround(layout, servers, OUTER_RADIUS * layout.ring.scale);
  return corners.flatMap((corner, index) => {
    const previous = corners.at(index - 1) ?? corner;
    return Array.from({ length: POINTS_PER_EDGE }, (_, step) =>
      interpolatePoint(previous, corner, step / POINTS_PER_EDGE),
    );
  });
}

/** Puts each label beside a server that belongs to no other majority, so that it is clear which outline it names. */
export function addMajorityLabels(
  annotations: AnnotationLayout,
  layout: ClusterLayout,
  majorities: readonly LabelledMajority[],
): void {
  const outlines = majorities.flatMap(({ servers }) => listOutlinePoints(layout, servers));
  const lines = [...annotations.taken.cuts, ...outlines];

  for (const majority of majorities) {
    const others = majorities.flatMap((other) => (other === majority ? [] : other.servers));
    const forms = buildTextAnnotationVariants(majority.label, annotations.noteStyle);
    const meaning: Meaning = { kind: 'majority', value: majority.label };
    const owners = majority.servers.filter((server) => !others.includes(server));
    const isPlaced = owners.some((server) => annotations.addClearOf(lines, server, 'majority-label', forms, meaning));
    if (!isPlaced) owners.some((server) => annotations.add(server, 'majority-label', forms, meaning));
  }
}
