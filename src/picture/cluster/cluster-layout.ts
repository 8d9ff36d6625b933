import { weakMemoize } from '#base/memoize.ts';
import type { ClusterHost, World } from '#engine/cluster/types.ts';
import { type Address, isClient, type NetworkLink } from '#engine/simulation/types.ts';
import {
  type Box,
  boxesOverlap,
  distance,
  distanceToBox,
  expandBox,
  interpolatePoint,
  isBoxInside,
  minBy,
  ORIGIN,
  type Point,
  type Size,
} from '../layout/point.ts';
import { createMessagePath, getPointOnPath, isLineObstructed, type MessagePath } from '../messages/message-path.ts';
import { getSceneDetail } from './detail-level.ts';
import {
  clientBox,
  layOutRing,
  listGapMiddles,
  OUTER_RADIUS,
  positionClients,
  type RingLayout,
  SERVER_RADIUS,
} from './ring.ts';

/** How far from the centre towards the client an obstructed path bends, as a share of that distance. */
const CLIENT_PATH_BEND = 0.35;
/** How far towards the centre an obstructed path between servers bends, as a share of that distance. */
const SERVER_PATH_BEND = 0.8;
const OBSTACLE_GAP = 4;
/** Control points on the line from a client through a gap in the ring, in multiples of its distance to the gap. */
const GAP_DEPTHS = [1.5, 2, 3, 4];
/** The fractions of a curved path at which it is checked against the servers. */
const PATH_SAMPLES = [0, 0.1, 0.2, 0.3, 0.4, 0.5, 0.6, 0.7, 0.8, 0.9, 1];

/** The positions of all hosts at a given size. Valid until a host joins or leaves, or a link changes. */
export interface ClusterLayout {
  readonly ring: RingLayout;
  readonly servers: readonly Address[];
  readonly clients: readonly Address[];
  /** The groups of servers that can reach each other. */
  readonly groups: readonly (readonly Address[])[];
  /** The servers in ring order. */
  readonly order: readonly Address[];
  readonly places: ReadonlyMap<Address, Point>;
  /** Maps an address to the host index that a world uses for its links and timers. */
  readonly hostIndex: ReadonlyMap<Address, number>;
}

export function getLinkBetween(
  world: Pick<World, 'links'>,
  layout: ClusterLayout,
  from: Address,
  to: Address,
): NetworkLink | undefined {
  const fromIndex = layout.hostIndex.get(from) ?? 0;
  const toIndex = layout.hostIndex.get(to) ?? 0;
  return world.links[fromIndex * layout.hostIndex.size + toIndex];
}

export function getHostPosition(layout: ClusterLayout, address: Address): Point {
  return layout.places.get(address) ?? layout.ring.center;
}

export function findHostByAddress(world: World, layout: ClusterLayout, address: Address): ClusterHost | undefined {
  return world.hosts[layout.hostIndex.get(address) ?? -1];
}

/** Returns the radius around a server or client that passing paths must avoid. */
export function getHostClearance(address: Address, { scale, detail }: RingLayout): number {
  if (!isClient(address)) return OUTER_RADIUS * scale + 2;
  return detail.hasCaptions ? Math.max(28, clientBox(ORIGIN, { scale, detail }).width / 2 + 3) : 22;
}

/** A path's distance from the hosts at its ends, and its offset to the right. */
interface PathClearance {
  readonly gap: number;
  readonly aside: number;
  /** Forces a curve towards the ring's centre, by this share of the distance to it. */
  readonly bend?: number | undefined;
}

/** Clearance for a plain line along the centre of a link. */
const PLAIN_LINE: PathClearance = { gap: 4, aside: 0 };

/**
 * Returns the path between two hosts, trimmed to stay outside both. If other servers are in the way, it
 * curves around them through the centre of the ring.
 */
export function getPathBetweenHosts(
  layout: ClusterLayout,
  from: Address,
  to: Address,
  { gap, aside, bend }: PathClearance = PLAIN_LINE,
): MessagePath {
  const { ring } = layout;
  const a = getHostPosition(layout, from);
  const b = getHostPosition(layout, to);
  const options = {
    trimStart: getHostClearance(from, ring) + gap,
    trimEnd: getHostClearance(to, ring) + gap,
    aside,
  };

  const curveVia = (via: Point): MessagePath => createMessagePath(a, b, { ...options, via });
  const bendInwards = (share: number): MessagePath =>
    curveVia(interpolatePoint(interpolatePoint(a, b, 0.5), ring.center, share));
  if (bend !== undefined) return bendInwards(bend);

  const others = layout.servers.filter((server) => server !== from && server !== to);
  const obstacles = others.map((server) => getHostPosition(layout, server));
  if (!isLineObstructed(a, b, obstacles, OUTER_RADIUS * ring.scale + aside + OBSTACLE_GAP))
    return createMessagePath(a, b, options);

  if (!isClient(from) && !isClient(to)) return bendInwards(SERVER_PATH_BEND);

  // In a flat ring, a line that just clears a server is better than a detour across the ring.
  const lane = createMessagePath(a, b, { trimStart: 0, trimEnd: 0, aside });
  if (!isLineObstructed(lane.start, lane.end, obstacles, OUTER_RADIUS * ring.scale))
    return createMessagePath(a, b, options);

  // Also checks the server at the end of the path, because a strongly curved path can pass through that server's disc.
  const measureIntrusion = (path: MessagePath): number => {
    const points = PATH_SAMPLES.map((fraction) => getPointOnPath(path, fraction));
    const nearest = Math.min(...points.flatMap((point) => ring.places.map((server) => distance(point, server))));
    return Math.max(0, OUTER_RADIUS * ring.scale - nearest);
  };
  const [client, target] = isClient(from) ? [a, b] : [b, a];
  const inwards = interpolatePoint(ring.center, client, CLIENT_PATH_BEND);
  // The path ends short of the server. A control point closer to the server than that would reverse the arrowhead.
  const moveClearOfTarget = (point: Point): Point => {
    const stretch = (2 * OUTER_RADIUS * ring.scale) / (distance(point, target) || 1);
    return stretch > 1 ? interpolatePoint(target, point, stretch) : point;
  };
  const via = minBy([inwards, ...listPointsThroughGap(ring, client).map(moveClearOfTarget)], (point) =>
    measureIntrusion(
      createMessagePath(a, b, {
        trimStart: getHostClearance(from, ring),
        trimEnd: getHostClearance(to, ring),
        aside,
        via: point,
      }),
    ),
  );
  return curveVia(via ?? inwards);
}

/** Returns points on the line from a client through the nearest gap between two servers. */
function listPointsThroughGap(ring: RingLayout, client: Point): Point[] {
  const gap = minBy(listGapMiddles(ring), (middle) => distance(middle, client)) ?? ring.center;
  const points = GAP_DEPTHS.map((depth) => interpolatePoint(client, gap, depth));
  return points.filter(({ x, y }) => x > 0 && x < ring.width && y > 0 && y < ring.height);
}

interface Circle extends Point {
  readonly radius: number;
}

/** The areas of a picture that are already occupied, which anything placed later must avoid. */
export interface OccupiedAreas {
  readonly paper: Box;
  readonly circles: Circle[];
  readonly boxes: Box[];
  /** Closely spaced points along the shores between the sides of a partition. */
  readonly cuts: readonly Point[];
  /** Closely spaced points along the arrows of messages. Only labels avoid them. */
  readonly arrows: Point[];
}

/** Returns the areas occupied by the servers and the clients. */
export function getAreasOccupiedByHosts(layout: ClusterLayout): OccupiedAreas {
  const { ring } = layout;
  const radius = OUTER_RADIUS * ring.scale + 1;
  const circles = layout.servers.map((server) => ({ ...getHostPosition(layout, server), radius }));
  const boxes = layout.clients.map((client) => expandBox(clientBox(getHostPosition(layout, client), ring), 4));
  return { paper: { x: 0, y: 0, width: ring.width, height: ring.height }, circles, boxes, cuts: [], arrows: [] };
}

/** The words in a server's disc stay within this share of its radius. */
const DISC_WORDS_SHARE = 0.7;
const CLIENT_BOX_PADDING = 6;

/** Returns the inner parts of the hosts, which hold their words. */
export const getHostLabelAreas = weakMemoize((layout: ClusterLayout): OccupiedAreas => {
  const { ring } = layout;
  const hosts = getAreasOccupiedByHosts(layout);
  const radius = DISC_WORDS_SHARE * SERVER_RADIUS * ring.scale;
  return {
    ...hosts,
    circles: hosts.circles.map((circle) => ({ ...circle, radius })),
    boxes: layout.clients.map((client) =>
      expandBox(clientBox(getHostPosition(layout, client), ring), -CLIENT_BOX_PADDING),
    ),
  };
});

const MIN_DISTANCE_TO_ARROW = 2;

export function isOnArrow(box: Box, { arrows }: OccupiedAreas): boolean {
  return arrows.some((point) => distanceToBox(point, box) < MIN_DISTANCE_TO_ARROW);
}

const MIN_DISTANCE_TO_CUT = 5;

export function isOnCut(box: Box, cuts: readonly Point[]): boolean {
  return cuts.some((point) => distanceToBox(point, box) < MIN_DISTANCE_TO_CUT);
}

export function isAreaFree(box: Box, { paper, circles, boxes }: OccupiedAreas): boolean {
  return (
    isBoxInside(box, paper) &&
    !boxes.some((other) => boxesOverlap(box, other)) &&
    circles.every((circle) => distanceToBox(circle, box) >= circle.radius)
  );
}

/** Lays out the hosts of a world in a space of the given size. */
export function layOutCluster(
  addresses: readonly Address[],
  links: World['links'],
  size: Size,
  hasTable = false,
): ClusterLayout {
  const servers = addresses.filter((address) => !isClient(address));
  const clients = addresses.filter(isClient);
  const hostIndex = new Map(addresses.map((address, index) => [address, index]));
  const connects = (from: Address, to: Address): boolean =>
    links[(hostIndex.get(from) ?? 0) * addresses.length + (hostIndex.get(to) ?? 0)]?.cut === false;
  const groups = findConnectedGroups(servers, connects);
  const order = orderServersOnRing(servers, groups);
  const ring = layOutRing(size, servers.length, hasTable, clients.length);
  const places = new Map<Address, Point>();
  order.forEach((server, slot) => {
    places.set(server, ring.places[slot] ?? ring.center);
  });
  positionClients(ring, clients.length).forEach((position, index) => {
    places.set(clients[index] ?? 0, position);
  });
  return { ring, servers, clients, groups, order, places, hostIndex };
}

/** Leaves out the clients that have no part in a scene, and the words for which its ring is too low. */
export function simplifyForScene(layout: ClusterLayout, idleClients: readonly Address[]): ClusterLayout {
  const { ring, clients } = layout;
  return {
    ...layout,
    ring: { ...ring, detail: getSceneDetail(ring.detail, ring.height) },
    clients: clients.filter((client) => !idleClients.includes(client)),
  };
}

/**
 * Returns the connected components of the servers, counting a link that works in either direction. Groups and their
 * members are in ascending order.
 */
export function findConnectedGroups(
  servers: readonly number[],
  connects: (from: number, to: number) => boolean,
): number[][] {
  const groups: number[][] = [];
  for (const server of servers) {
    const joined = groups.filter((group) => group.some((other) => connects(server, other) || connects(other, server)));
    const merged = [...joined.flat(), server].sort((a, b) => a - b);
    for (const group of joined) groups.splice(groups.indexOf(group), 1);
    groups.push(merged);
  }
  return groups.sort((a, b) => (a[0] ?? 0) - (b[0] ?? 0));
}

/** Counts how often the group changes in one lap around the ring. */
function countGroupBoundaries(order: readonly number[], groups: readonly (readonly number[])[]): number {
  const groupOf = (server: number | undefined): number => groups.findIndex((group) => group.includes(server ?? -1));
  return order.filter((server, slot) => groupOf(server) !== groupOf(order[(slot + 1) % order.length])).length;
}

/**
 * Returns the servers in ring order. They keep their positions unless the groups are interleaved so that their
 * islands would cross, in which case each group is moved together.
 */
export function orderServersOnRing(servers: readonly number[], groups: readonly (readonly number[])[]): number[] {
  const isInterleaved = groups.length > 1 && countGroupBoundaries(servers, groups) > groups.length;
  return isInterleaved ? groups.flat() : [...servers];
}
