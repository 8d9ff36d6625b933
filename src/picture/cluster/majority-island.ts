import { formatConfigurationLabel } from '#engine/cluster/command-text.ts';
import type { World } from '#engine/cluster/types.ts';
import type { Address } from '#engine/simulation/types.ts';
import { majority } from '#raft/configuration.ts';
import {
  angleTo,
  type Box,
  boxAround,
  interpolatePoint,
  type Point,
  polarToPoint,
  type Size,
} from '../layout/point.ts';
import { type AnnotationLayout, buildTextLines } from '../marks/annotations.ts';
import { doesLaneCross, listLanesOfHost } from '../messages/message-lane.ts';
import { type ClusterLayout, getHostPosition } from './cluster-layout.ts';
import { type ClusterDrawContext, showsInRing } from './hosts.ts';
import { type Island, listIslands } from './islands.ts';
import { OUTER_RADIUS } from './ring.ts';
import { listRunningServers } from './timeout-label.ts';

/** Distances from the line between two neighbours towards the outer shore, in radii of a server. */
const INLAND_OFFSETS = [0.75, 0.5, 0, -0.6, -1.2];
/** A message reaches this far from its lane. */
const GLYPH_REACH = 6;
const SHORT_NAME_COST = 0.3;

/** Names the island on which a majority of the voters is running, if there is one. */
export function addMajorityIslandName(annotations: AnnotationLayout, world: World, context: ClusterDrawContext): void {
  const { layout, texts, hidden } = context;
  if (layout.groups.length < 2 || hidden.outcomes || !showsInRing(context, 'majority')) return;

  // While the members change, there is no single majority.
  const running = listRunningServers(world);
  const configuration = running[0]?.configuration;
  const labels = new Set(running.map((server) => formatConfigurationLabel(server.configuration)));
  if (configuration?.old !== null || labels.size > 1) return;

  const { voters } = configuration;
  const countVoters = ({ servers }: Island): number =>
    running.filter(({ id }) => servers.includes(id) && voters.includes(id)).length;
  const island = listIslands(layout).find((each) => countVoters(each) >= majority(configuration));
  if (island === undefined) return;

  const count = texts.table.counts.all(countVoters(island), voters.length);
  const names = [texts.marks.majority + texts.common.signs.part + count, texts.marks.majority];
  const leaders = running.filter(({ role }) => role === 'leader').map(({ id }) => id);
  const options = names.flatMap((name, index) => {
    const form = buildTextLines([name], { isStrong: true, hasHalo: false });
    return listNamePlaces(layout, island, form).map((middle) => {
      const box = boxAround(middle, { width: form.width / 2, height: form.height / 2 + GLYPH_REACH });
      const cost = rateTraffic(layout, island, box, leaders) + SHORT_NAME_COST * index;
      return { middle, form, cost };
    });
  });
  options
    .sort((a, b) => a.cost - b.cost)
    .some(({ middle, form }) => annotations.addAt(middle, 'island-name', form, { kind: 'partition' }));
}

/** Rates how many messages would pass over a box. Nearly all are from or to a leader. */
function rateTraffic(layout: ClusterLayout, { servers }: Island, box: Box, leaders: readonly Address[]): number {
  const countLanes = (server: Address): number =>
    listLanesOfHost(layout, server, servers).filter((lane) => doesLaneCross(lane, box)).length;
  return servers.reduce((sum, server) => sum + countLanes(server) * (leaders.includes(server) ? 10 : 0.2), 0);
}

/** Lists places on an island between neighbours on the ring, the lowest first. */
function listNamePlaces(layout: ClusterLayout, island: Island, { width, height }: Size): Point[] {
  const { order, ring } = layout;
  const isOnLand = ({ x, y }: Point): boolean =>
    [-width / 2, 0, width / 2].every((offset) => island.getDepth({ x: x + offset, y }) >= height / 2);

  const coasts = order.flatMap((server, slot) => {
    const previous = order.at(slot - 1) ?? server;
    if (!island.servers.includes(server) || !island.servers.includes(previous)) return [];
    const from = getHostPosition(layout, previous);
    const to = getHostPosition(layout, server);
    return { between: interpolatePoint(from, to, 0.5), outwards: angleTo(from, to) - Math.PI / 2 };
  });
  coasts.sort((a, b) => Math.round(b.between.y - a.between.y));

  const radius = OUTER_RADIUS * ring.scale;
  return coasts
    .flatMap(({ between, outwards }) => INLAND_OFFSETS.map((share) => polarToPoint(between, share * radius, outwards)))
    .filter(isOnLand);
}
