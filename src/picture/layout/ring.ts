import {
  type Box,
  boxAround,
  cheapest,
  distance,
  distanceToBox,
  grown,
  keptInside,
  ORIGIN,
  overlaps,
  type Point,
  polar,
  type Size,
} from './point.ts';

/** Radius of a server's disc at scale 1; its timer track reaches to `OUTER_RADIUS`. */
export const SERVER_RADIUS = 40;
export const OUTER_RADIUS = 48;

/** A badge on the ring of a server, from the server's middle. It lies on the timer track, but off the name of a small server. */
export function badgePlace(angle: number, scale: number): Point {
  return polar(ORIGIN, Math.max(45.5 * scale, 35 * scale + 10), angle);
}

export function badgeRadius(scale: number): number {
  return Math.max(9, 11 * scale);
}

/** How far a server reaches with the letter of its role. */
export function badgeReach(scale: number): number {
  return badgePlace(0, scale).x + badgeRadius(scale) + 1;
}

/**
 * Where everything stands for one size and number of servers. `scale` multiplies all sizes of servers and clients, but not of
 * text and messages.
 */
export interface Ring extends Size {
  readonly center: Point;
  /** Half the width and half the height of the oval on which servers stand. */
  readonly radius: Point;
  readonly scale: number;
  /** By slot; slot 0 is at the top, the others follow clockwise at equal distances. */
  readonly places: readonly Point[];
}

/** The direction away from the middle of the ring, radians clockwise from the right; up for a server that stands alone. */
export function outwards({ center }: Pick<Ring, 'center'>, { x, y }: Point): number {
  const [dx, dy] = [Math.round(x - center.x), Math.round(y - center.y)];
  return dx === 0 && dy === 0 ? -Math.PI / 2 : Math.atan2(dy, dx);
}

const PARTS = 360;

/** The angles of places at equal distances along an oval. Two servers stand side by side. */
function anglesOn(radius: Point, count: number): number[] {
  const first = count === 2 ? Math.PI : -Math.PI / 2;
  const turn = (2 * Math.PI) / PARTS;
  const lengths = Array.from({ length: PARTS }, (_, part) => {
    const angle = first + (part + 0.5) * turn;
    return Math.hypot(radius.x * Math.sin(angle), radius.y * Math.cos(angle)) || 1;
  });
  const whole = lengths.reduce((sum, length) => sum + length, 0);
  const angles = [first];
  let walked = 0;
  lengths.forEach((length, part) => {
    const next = (angles.length * whole) / count;
    if (walked + length > next && angles.length < count) angles.push(first + (part + (next - walked) / length) * turn);
    walked += length;
  });
  return angles;
}

const MARGIN = 3;
const LARGEST_SCALE = 1.2;
const SMALLEST_SCALE = 0.5;
/** From so many servers on, they are smaller and stand closer. */
export const MANY = 7;

function ringAt({ width, height }: Size, count: number, scale: number): Ring {
  const reach = badgeReach(scale) + MARGIN;
  // A wide drawing keeps room at its sides for votes and clients.
  const aside = Math.max(0, Math.min(130 * scale, width - 1.3 * height));
  const across = Math.max(1, Math.min(width - 2 * reach - aside, height * Math.min(2, 0.6 + 0.2 * count)));
  const down = Math.max(1, Math.min(height - 2 * reach, 1.3 * across));
  const units = anglesOn({ x: across, y: down }, count).map((angle) => polar(ORIGIN, 1, angle));
  // The servers fill the room, and not their oval: an odd number of them does not reach its lowest point.
  const radius = {
    x: count < 2 ? 0 : across / 2 / Math.max(...units.map(({ x }) => x)),
    y: count < 3 ? 0 : down / (1 + Math.max(...units.map(({ y }) => y))),
  };
  const center = { x: width / 2, y: count < 3 ? height / 2 : (height - down) / 2 + radius.y };
  const places = units.map(({ x, y }) => ({ x: center.x + x * radius.x, y: center.y + y * radius.y }));
  return { width, height, center, radius, scale, places };
}

/** The ring with the largest servers between which messages still have room. */
export function ringFor(size: Size, count: number): Ring {
  const apart = count >= MANY ? 1.45 : 1.75;
  const fitting = Math.min(size.height / 310, size.width / (count <= 3 ? 370 : 440));
  const largest = Math.min(count >= MANY ? 1 : LARGEST_SCALE, fitting);
  for (let scale = largest; scale > SMALLEST_SCALE; scale *= 0.97) {
    const ring = ringAt(size, count, scale);
    const gaps = ring.places.slice(1).map((place, slot) => distance(place, ring.places[slot] ?? place));
    if (Math.min(...gaps) >= 2 * OUTER_RADIUS * scale * apart) return ring;
  }
  return ringAt(size, count, SMALLEST_SCALE);
}

export function clientBox(place: Point, { scale }: Ring): Box {
  return boxAround(place, { width: Math.max(18, 24 * scale), height: Math.max(12, 15 * scale) });
}

/** The directions in which clients stand, in radians. The corners of the drawing come first, as they have most room. */
const CLIENT_ANGLES = [-0.95, 0.6, 2.54, -2.19, 1.57, 0, 3.14];
/** Into so many columns and rows a drawing is divided in search of a place. */
const GRID = 28;

/** Clients stand outside of the ring, if possible so far from all servers that a message fits in between. */
export function clientPlaces(ring: Ring, clients: number): Point[] {
  const { center, radius, scale, width, height } = ring;
  const own = clientBox(ORIGIN, ring);
  const half = { width: own.width / 2 + 6, height: own.height / 2 + 6 };
  const grid = Array.from({ length: GRID * GRID }, (_, nth) => {
    const place = { x: ((nth % GRID) * width) / (GRID - 1), y: (Math.floor(nth / GRID) * height) / (GRID - 1) };
    return keptInside(place, half, ring);
  });
  const places: Point[] = [];
  for (let nth = 0; nth < clients; nth++) {
    const { x, y } = polar(ORIGIN, 1, CLIENT_ANGLES[nth] ?? nth);
    const wish = { x: center.x + x * (radius.x + 70 * scale), y: center.y + y * (radius.y + 70 * scale) };
    const costOf = (place: Point): number => {
      const box = clientBox(place, ring);
      const gap = Math.min(...ring.places.map((server) => distanceToBox(server, box))) - badgeReach(scale);
      const isNear = (within: number) => places.some((other) => overlaps(grown(box, within), clientBox(other, ring)));
      const isInRing = Math.hypot((place.x - center.x) / radius.x, (place.y - center.y) / radius.y) < 0.9;
      const troubles = (gap < 0 || isNear(3) ? 10 : 0) + Number(isNear(36)) + Number(isInRing);
      return distance(place, wish) + 4 * Math.max(0, 50 * scale - gap) + 300 * troubles;
    };
    places.push(cheapest(grid, costOf) ?? wish);
  }
  return places;
}
