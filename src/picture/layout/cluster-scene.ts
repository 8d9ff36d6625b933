import type { ClusterHost, World } from '../../engine/cluster/types.ts';
import { type Address, isClient, type NetworkLink } from '../../engine/simulation/types.ts';
import { type Box, between, distanceToBox, grown, isInside, overlaps, type Point, type Size } from './point.ts';
import {
  badgePlace,
  badgeRadius,
  clientBox,
  clientPlaces,
  OUTER_RADIUS,
  outwards,
  type Ring,
  ringFor,
} from './ring.ts';
import { isBlocked, type Road, roadBetween } from './road.ts';

/** Where everything of the cluster stands at this size, as long as nobody joins, leaves or is cut off. */
export interface ClusterScene {
  readonly ring: Ring;
  readonly servers: readonly Address[];
  readonly clients: readonly Address[];
  /** Who can talk to whom. */
  readonly groups: readonly (readonly Address[])[];
  /** The servers by slot of the ring. */
  readonly order: readonly Address[];
  readonly places: ReadonlyMap<Address, Point>;
  /** Host indexes by address, as worlds count links and timers. */
  readonly hostIndex: ReadonlyMap<Address, number>;
}

export function linkBetween(
  world: Pick<World, 'links'>,
  scene: ClusterScene,
  from: Address,
  to: Address,
): NetworkLink | undefined {
  const fromIndex = scene.hostIndex.get(from) ?? 0;
  const toIndex = scene.hostIndex.get(to) ?? 0;
  return world.links[fromIndex * scene.hostIndex.size + toIndex];
}

export function placeOf(scene: ClusterScene, address: Address): Point {
  return scene.places.get(address) ?? scene.ring.center;
}

export function hostOf(world: World, scene: ClusterScene, address: Address): ClusterHost | undefined {
  return world.hosts[scene.hostIndex.get(address) ?? -1];
}

/** How far from the middle of a server or client nothing may be that passes it. */
export function reachOf(address: Address, { scale }: Ring): number {
  return (isClient(address) ? 26 * Math.max(0.75, scale) : OUTER_RADIUS * scale) + 2;
}

/** What a message needs of its road: half its own length, the arrow ahead of it, and whether it has a lane of its own. */
interface Traveller {
  readonly half: number;
  readonly ahead: number;
  readonly aside: number;
}

/** The middle of a connection, as a line. */
const LINE: Traveller = { half: 4, ahead: 0, aside: 0 };

/**
 * The road from one place to another. A message on it stays outside of the rings of both servers. Where others stand in
 * between, it bends around them, through the middle of the ring.
 */
export function roadIn(
  scene: ClusterScene,
  from: Address,
  to: Address,
  { half, ahead, aside }: Traveller = LINE,
): Road {
  const { ring } = scene;
  const [a, b] = [placeOf(scene, from), placeOf(scene, to)];
  const wish = { trimStart: reachOf(from, ring) + half, trimEnd: reachOf(to, ring) + half + ahead, aside };
  const others = scene.servers.filter((server) => server !== from && server !== to);
  const places = others.map((server) => placeOf(scene, server));
  if (!isBlocked(a, b, places, OUTER_RADIUS * ring.scale + aside + 4)) return roadBetween(a, b, wish);
  const client = isClient(from) ? a : isClient(to) ? b : null;
  const via = client === null ? between(between(a, b, 0.5), ring.center, 0.8) : between(ring.center, client, 0.35);
  return roadBetween(a, b, { ...wish, via });
}

interface Circle extends Point {
  readonly radius: number;
}

/** What stands in a picture already. Whatever is placed next keeps off it. */
export interface Taken {
  readonly paper: Box;
  readonly circles: Circle[];
  readonly boxes: Box[];
  /** Points along the cuts, close to each other. */
  readonly cuts: readonly Point[];
}

/** The servers with the letters of their roles, and the clients. */
export function takenByHosts(scene: ClusterScene): Taken {
  const { ring } = scene;
  const circles = scene.servers.flatMap((server) => {
    const place = placeOf(scene, server);
    const { x, y } = badgePlace(outwards(ring, place), ring.scale);
    return [
      { ...place, radius: OUTER_RADIUS * ring.scale + 1 },
      { x: place.x + x, y: place.y + y, radius: badgeRadius(ring.scale) + 2 },
    ];
  });
  const boxes = scene.clients.map((client) => grown(clientBox(placeOf(scene, client), ring), 4));
  return { paper: { x: 0, y: 0, width: ring.width, height: ring.height }, circles, boxes, cuts: [] };
}

export function isFree(box: Box, { paper, circles, boxes }: Taken): boolean {
  return (
    isInside(box, paper) &&
    !boxes.some((other) => overlaps(box, other)) &&
    circles.every((circle) => distanceToBox(circle, box) >= circle.radius)
  );
}

/** The scene of a world in a space of this size. */
export function sceneOf(addresses: readonly Address[], links: World['links'], size: Size): ClusterScene {
  const servers = addresses.filter((address) => !isClient(address));
  const clients = addresses.filter(isClient);
  const hostIndex = new Map(addresses.map((address, index) => [address, index]));
  const connects = (from: Address, to: Address): boolean =>
    links[(hostIndex.get(from) ?? 0) * addresses.length + (hostIndex.get(to) ?? 0)]?.cut === false;
  const groups = groupsOf(servers, connects);
  const order = slotOrder(servers, groups);
  const ring = ringFor(size, servers.length);
  const places = new Map<Address, Point>();
  order.forEach((server, slot) => {
    places.set(server, ring.places[slot] ?? ring.center);
  });
  clientPlaces(ring, clients.length).forEach((place, index) => {
    places.set(clients[index] ?? 0, place);
  });
  return { ring, servers, clients, groups, order, places, hostIndex };
}

/**
 * Who can still talk to whom: servers that at least one direction connects, directly or over others. Groups and their
 * members are in ascending order.
 */
export function groupsOf(servers: readonly number[], connects: (from: number, to: number) => boolean): number[][] {
  const groups: number[][] = [];
  for (const server of servers) {
    const joined = groups.filter((group) => group.some((other) => connects(server, other) || connects(other, server)));
    const merged = [...joined.flat(), server].sort((a, b) => a - b);
    for (const group of joined) groups.splice(groups.indexOf(group), 1);
    groups.push(merged);
  }
  return groups.sort((a, b) => (a[0] ?? 0) - (b[0] ?? 0));
}

/** How often a walk around the ring passes from one group to another. */
function borders(order: readonly number[], groups: readonly (readonly number[])[]): number {
  const groupOf = (server: number | undefined): number => groups.findIndex((group) => group.includes(server ?? -1));
  return order.filter((server, slot) => groupOf(server) !== groupOf(order[(slot + 1) % order.length])).length;
}

/**
 * Which server stands in which slot. Servers keep their places; only where the groups lie crosswise, so that no line
 * could separate them, the servers of a group move together.
 */
export function slotOrder(servers: readonly number[], groups: readonly (readonly number[])[]): number[] {
  const crosswise = groups.length > 1 && borders(servers, groups) > groups.length;
  return crosswise ? groups.flat() : [...servers];
}
