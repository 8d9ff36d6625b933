import { weakMemoize } from '../../base/memoize.ts';
import type { Address } from '../../engine/simulation/types.ts';
import { type ClusterLayout, getPathBetweenHosts } from './cluster-layout.ts';
import { getPointOnPath, MESSAGE_LANE_OFFSET, type MessagePath } from './message-path.ts';
import { type Box, distanceToBox, type Point, segmentCrossesBox } from './point.ts';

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

const getLaneCache = weakMemoize((_: ClusterLayout) => new Map<string, MessageLane>());

/** Returns the same object for as long as the layout is the same. */
export function getMessageLane(layout: ClusterLayout, from: Address, to: Address): MessageLane {
  const cache = getLaneCache(layout);
  const key = `${from} ${to}`;
  const lane = cache.get(key) ?? createLane(layout, from, to);
  cache.set(key, lane);
  return lane;
}

function createLane(layout: ClusterLayout, from: Address, to: Address): MessageLane {
  const createPath = (gap: number): MessagePath =>
    getPathBetweenHosts(layout, from, to, { gap, aside: MESSAGE_LANE_OFFSET });

  let path = createPath(GAP_TO_HOST);
  if (path.length < MIN_LENGTH)
    path = createPath(GAP_TO_HOST - Math.min(MAX_OVERREACH, (MIN_LENGTH - path.length) / 2));

  const count = Math.ceil(path.length / POINT_SPACING) || 1;
  return { ...path, points: Array.from({ length: count + 1 }, (_, nth) => getPointOnPath(path, nth / count)) };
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
