import type { Address } from '#engine/simulation/types.ts';
import type { Point } from '../layout/point.ts';
import type { ColourToken, FigureMark } from '../marks/mark.ts';
import type { ClusterLayout } from './cluster-layout.ts';
import { drawOutline } from './connections.ts';
import { buildOutlineAround, convexHull, distanceToHull } from './islands.ts';

/** The sides that a drag or a stroke is about to leave. They may overlap, and so are no islands. */

/** A preview reaches this far from its servers, and a dropped server joins it from a little further. At scale 1. */
const PREVIEW_RADIUS = 52;
const DROP_REACH = 65;

export function drawGroupPreview(layout: ClusterLayout, group: readonly Address[], fill: ColourToken): FigureMark {
  const outline = buildOutlineAround(layout, group, PREVIEW_RADIUS * layout.ring.scale);
  return drawOutline(outline, { fill, meaning: 'decoration' });
}

/**
 * Returns the index of the group whose region contains the drop point, or -1 if the server ends up alone.
 * `groupPositions` holds each group's member positions, without the dragged server.
 */
export function findGroupAtPoint(point: Point, groupPositions: readonly (readonly Point[])[], scale: number): number {
  return groupPositions.findIndex((members) => distanceToHull(point, convexHull(members)) <= DROP_REACH * scale);
}
