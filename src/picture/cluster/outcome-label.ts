import type { Address } from '#engine/simulation/types.ts';
import { angleTo, type Point, polarToPoint } from '../layout/point.ts';
import { type AnnotationLayout, buildTextAnnotationVariants } from '../marks/annotations.ts';
import type { FigureMark } from '../marks/mark.ts';
import type { Meaning } from '../marks/meaning.ts';
import { type Annotation, toTag } from '../marks/tags.ts';
import { type ClusterLayout, getHostPosition } from './cluster-layout.ts';
import { OUTER_RADIUS, SERVER_RADIUS } from './ring.ts';

const CLASS_NAME = 'subject-outcome';
/** Where no place touches the server, the label's centre may be this far from its rim. */
const FALLBACK_DISTANCES = [30, 45, 60, 75, 90, 110];
const FALLBACK_ANGLES = Array.from({ length: 24 }, (_, index) => (index * Math.PI) / 12);

/** Writes beside a server what it has decided. Returns the line that joins them. */
export function addOutcomeLabel(
  annotations: AnnotationLayout,
  server: Address,
  outcome: string,
  meaning: Meaning,
  layout: ClusterLayout,
): FigureMark[] {
  const variants = buildTextAnnotationVariants(outcome, annotations.noteStyle);
  // Of two forms with as many lines, the narrower one has the more even breaks.
  const forms = variants.toSorted((a, b) => a.height - b.height || a.width - b.width).map((form) => toTag(form));
  return addSubjectLabel(annotations, server, forms, meaning, layout);
}

/** Adds the first form of the subject's label that fits near its server. Returns the line that joins them. */
export function addSubjectLabel(
  annotations: AnnotationLayout,
  server: Address,
  forms: readonly Annotation[],
  meaning: Meaning,
  layout: ClusterLayout,
): FigureMark[] {
  const centre = getHostPosition(layout, server);
  const { scale } = layout.ring;

  const addFurtherAway = (): Point | undefined =>
    FALLBACK_DISTANCES.flatMap((distance) =>
      FALLBACK_ANGLES.map((angle) => polarToPoint(centre, OUTER_RADIUS * scale + distance, angle)),
    ).find((point) => forms.some((form) => annotations.addAt(point, CLASS_NAME, form, meaning)));
  const middle =
    annotations.addUncovered(server, CLASS_NAME, forms, meaning) ??
    addFurtherAway() ??
    annotations.add(server, CLASS_NAME, forms, meaning);
  if (middle === null) {
    annotations.lacksSubject = true;
    return [];
  }

  const rim = polarToPoint(centre, SERVER_RADIUS * scale, angleTo(centre, middle));
  return [{ kind: 'line', points: [rim, middle], stroke: 'accent', thickness: 1.5, meaning }];
}
