import { weakMemoize } from '#base/memoize.ts';
import type { Address } from '#engine/simulation/types.ts';
import { type ClusterLayout, getHostPosition, getPathBetweenHosts } from '../cluster/cluster-layout.ts';
import { findIsland } from '../cluster/islands.ts';
import { OUTER_RADIUS, SERVER_RADIUS } from '../cluster/ring.ts';
import { type Box, distance, distanceToBox, minBy, type Point, segmentCrossesBox } from '../layout/point.ts';
import { getPointOnPath, MESSAGE_LANE_OFFSET, type MessagePath } from './message-path.ts';

/** The path that all messages from one host to another take, from rim to rim. */
export interface MessageLane extends MessagePath {
  /** Closely spaced points along it. */
  readonly points: readonly Point[];
}

const GAP_TO_HOST = 3;
const POINT_SPACING = 4;
/** Between close neighbours, a lane reaches this many px into their timer arcs, so that its messages can still move. */
const MAX_OVERREACH = 8;
const MIN_LENGTH = 24;
/** A lane keeps this far from its island's shore if it can, so that a small message does not touch it. */
const SHORE_GAP = 8;
const CROSSING_COST = 1000;
/** How far a detour bends towards the ring's centre, as a share of that distance. */
const DETOUR_BENDS = [0, 0.15, 0.3, 0.45, 0.6, 0.8, 1, 1.3, -0.2, -0.5];

const getLaneCache = weakMemoize((_: ClusterLayout) => new Map<string, MessageLane>());

/** Returns the same object for as long as the layout is the same. */
export function getMessageLane(layout: ClusterLayout, from: Address, to: Address): MessageLane {
  const cache = getLaneCache(layout);
  const key = `${from} ${to}`;
  const lane = cache.get(key) ?? keepOnOwnSide(chooseLane(layout, from, to), layout, from, to);
  cache.set(key, lane);
  return lane;
}

/** A lane keeps to the right, unless that takes it over another server, as when a client stands right behind one. */
function chooseLane(layout: ClusterLayout, from: Address, to: Address): MessageLane {
  const radius = SERVER_RADIUS * layout.ring.scale;
  const others = layout.servers.filter((server) => server !== from && server !== to);
  const obstacles = others.map((server) => getHostPosition(layout, server));
  const isOnObstacle = (point: Point): boolean => obstacles.some((centre) => distance(point, centre) < radius);

  for (const aside of [MESSAGE_LANE_OFFSET, 0, -MESSAGE_LANE_OFFSET]) {
    const lane = createLane(layout, from, to, aside);
    if (!lane.points.some(isOnObstacle)) return lane;
  }
  return createLane(layout, from, to, MESSAGE_LANE_OFFSET);
}

/** Reroutes a lane within one side of a partition that would leave its island, and so seem to cross the partition. */
function keepOnOwnSide(usual: MessageLane, layout: ClusterLayout, from: Address, to: Address): MessageLane {
  const island = findIsland(layout, from);
  if (island?.servers.includes(to) !== true) return usual;

  const measureGapToShore = ({ points }: MessageLane): number => Math.min(...points.map(island.getDepth));
  if (measureGapToShore(usual) >= SHORE_GAP) return usual;

  const others = layout.servers.filter((server) => server !== from && server !== to);
  const obstacles = others.map((server) => getHostPosition(layout, server));
  const getCost = (lane: MessageLane): number => {
    const gap = measureGapToShore(lane);
    const nearest = Math.min(...lane.points.flatMap((point) => obstacles.map((centre) => distance(point, centre))));
    const intrusion = Math.max(0, OUTER_RADIUS * layout.ring.scale - nearest);
    return (gap <= 0 ? CROSSING_COST : 0) + Math.max(0, SHORE_GAP - gap) + intrusion;
  };

  const detours = [MESSAGE_LANE_OFFSET, MESSAGE_LANE_OFFSET / 3].flatMap((aside) =>
    DETOUR_BENDS.map((bend) => createLane(layout, from, to, aside, bend)),
  );
  return minBy([usual, ...detours], getCost) ?? usual;
}

function createLane(layout: ClusterLayout, from: Address, to: Address, aside: number, bend?: number): MessageLane {
  const createPath = (gap: number): MessagePath => getPathBetweenHosts(layout, from, to, { gap, aside, bend });

  let path = createPath(GAP_TO_HOST);
  if (path.length < MIN_LENGTH)
    path = createPath(GAP_TO_HOST - Math.min(MAX_OVERREACH, (MIN_LENGTH - path.length) / 2));

  const count = Math.ceil(path.length / POINT_SPACING) || 1;
  return { ...path, points: Array.from({ length: count + 1 }, (_, index) => getPointOnPath(path, index / count)) };
}

/** Returns the lanes between a host and the servers, in both directions. */
export function listLanesOfHost(layout: ClusterLayout, host: Address, servers = layout.servers): MessageLane[] {
  return servers
    .filter((server) => server !== host)
    .flatMap((server) => [getMessageLane(layout, host, server), getMessageLane(layout, server, host)]);
}

export function doesLaneCross({ start, end, via, points }: MessageLane, box: Box): boolean {
  if (via === null) return segmentCrossesBox(start, end, box);
  return points.some((point) => distanceToBox(point, box) === 0);
}
