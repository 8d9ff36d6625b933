import { weakMemoize } from '#base/memoize.ts';
import type { Address } from '#engine/simulation/types.ts';
import { type ClusterLayout, getAreasOccupiedByHosts, getHostPosition, isAreaFree } from '../cluster/cluster-layout.ts';
import { SERVER_RADIUS } from '../cluster/ring.ts';
import { FontSize } from '../layout/font-size.ts';
import {
  type Box,
  boxAround,
  boxesOverlap,
  expandBox,
  minBy,
  type Point,
  polarToPoint,
  type Size,
} from '../layout/point.ts';
import { estimateTextWidth } from '../layout/text-metrics.ts';
import { doesLaneCross, getMessageLane, listLanesOfHost, type MessageLane } from './message-lane.ts';
import { getDirectionOnPath, getPointOnPath } from './message-path.ts';

/** The place of a name. Beside a lane it depends only on the layout, so that the name stands still. */
export interface NamePosition {
  readonly centre: Point;
  readonly box: Box;
  /** How likely the name is to be covered. Zero if no lane and no tag comes near it. */
  readonly cost: number;
}

export interface NamedLane {
  readonly name: string;
  readonly from: Address;
  readonly to: Address;
  /** The end that the other messages of the round share: the sender of requests, or the receiver of replies. */
  readonly hub: Address;
}

const HALF_HEIGHT = 8;
/** Candidate positions along the lane, best first. */
const FRACTIONS = [0.5, 0.4, 0.6, 0.3, 0.7, 0.2, 0.8];
/** The distances to the passing glyphs. The second is for a short lane between two hosts. */
const GAPS = { usual: 2, wide: 18 };
/** Half the size of the glyphs that pass a name without touching it. */
const PASSING_GLYPH = { width: 14, height: 9 };
/** How far a client's status reaches beyond its box. */
const CLIENT_TAG_REACH = { width: 100, height: 32 };
/** How far a candidate's votes reach from its centre, in radii. */
const VOTE_TAG_REACH = 1.4;
/** A tag would hide the name. The lanes of its round are certain to be in use, and the others are not. */
const COSTS = { tagIsNear: 1000, ownLaneCrosses: 100, ownLanePasses: 10, otherLaneCrosses: 1 };

const getPositionCache = weakMemoize((_: MessageLane) => new Map<string, NamePosition | undefined>());

/** Returns undefined if the hosts leave no space beside the lane. */
export function findNamePosition(layout: ClusterLayout, named: NamedLane): NamePosition | undefined {
  const lane = getMessageLane(layout, named.from, named.to);
  const cache = getPositionCache(lane);
  const key = `${named.hub} ${named.name}`;
  const findBest = (gap: number): NamePosition | undefined =>
    minBy(listPositions(layout, lane, named, gap), ({ cost }) => cost);

  if (!cache.has(key)) cache.set(key, findBest(GAPS.usual) ?? findBest(GAPS.wide));
  return cache.get(key);
}

function listPositions(
  layout: ClusterLayout,
  lane: MessageLane,
  { name, from, hub }: NamedLane,
  gap: number,
): NamePosition[] {
  const half = { width: estimateTextWidth(name, FontSize.label) / 2, height: HALF_HEIGHT };
  const hosts = getAreasOccupiedByHosts(layout);
  const tagAreas = hosts.boxes.map((box) => expandBox(box, CLIENT_TAG_REACH.width, CLIENT_TAG_REACH.height));
  const reach = VOTE_TAG_REACH * SERVER_RADIUS * layout.ring.scale;
  tagAreas.push(boxAround(getHostPosition(layout, hub), { width: reach, height: reach }));

  const ownLanes = layout.servers
    .filter((server) => server !== hub)
    .map((server) => (hub === from ? getMessageLane(layout, hub, server) : getMessageLane(layout, server, hub)));
  const allLanes = [...new Set(layout.servers.flatMap((server) => listLanesOfHost(layout, server)))];
  const countCrossing = (lanes: readonly MessageLane[], box: Box): number =>
    lanes.filter((other) => doesLaneCross(other, box)).length;

  return listCentres(lane, half, gap).flatMap((centre) => {
    const box = boxAround(centre, half);
    if (!isAreaFree(box, hosts)) return [];

    const cost =
      COSTS.tagIsNear * Number(tagAreas.some((area) => boxesOverlap(area, box))) +
      COSTS.ownLaneCrosses * countCrossing(ownLanes, box) +
      COSTS.ownLanePasses * countCrossing(ownLanes, expandBox(box, PASSING_GLYPH.width, PASSING_GLYPH.height)) +
      COSTS.otherLaneCrosses * countCrossing(allLanes, box);
    return { centre, box, cost };
  });
}

/** A name stands at a right angle to its lane, or level with a steep one, where it fits between two servers. */
function listCentres(lane: MessageLane, half: Size, gap: number): Point[] {
  const perpendicular: Point[] = [];
  const level: Point[] = [];

  // The right side comes first, because the oncoming lane is on the left.
  for (const side of [90, -90]) {
    for (const fraction of FRACTIONS) {
      const point = getPointOnPath(lane, fraction);
      const angle = ((getDirectionOnPath(lane, fraction) + side) * Math.PI) / 180;
      const across = Math.abs(Math.cos(angle)) * (half.width + PASSING_GLYPH.width);
      const down = Math.abs(Math.sin(angle)) * (half.height + PASSING_GLYPH.height);
      const reach = across + down + gap;

      perpendicular.push(polarToPoint(point, reach, angle));
      const isSteep = Math.abs(Math.cos(angle)) > Math.SQRT1_2;
      if (isSteep) level.push({ x: point.x + reach / Math.cos(angle), y: point.y });
    }
  }
  return [...perpendicular, ...level];
}

const GLYPH_GAP = 4;
/** In multiples of the distances at which a name just clears a glyph: beside it, above or below it, then at its corners. */
const GLYPH_SIDES = [
  [1, 0],
  [-1, 0],
  [0, -1],
  [0, 1],
  [0.6, -1],
  [-0.6, -1],
  [0.6, 1],
  [-0.6, 1],
  [1, -0.5],
  [-1, -0.5],
  [1, 0.5],
  [-1, 0.5],
] as const;

/** Lists the places at which a name touches a resting glyph, best first. */
export function listPositionsAtGlyph(glyph: Box, name: string): NamePosition[] {
  const half = { width: estimateTextWidth(name, FontSize.label) / 2, height: HALF_HEIGHT };
  const across = glyph.width / 2 + half.width + GLYPH_GAP;
  const down = glyph.height / 2 + half.height + GLYPH_GAP / 2;

  return GLYPH_SIDES.map(([right, below]) => {
    const centre = { x: glyph.x + glyph.width / 2 + right * across, y: glyph.y + glyph.height / 2 + below * down };
    return { centre, box: boxAround(centre, half), cost: 0 };
  });
}
