import { expect, it } from 'vitest';
import { openClusterRun } from '#engine/cluster/cluster.ts';
import { getHostPosition, layOutCluster } from '#picture/cluster/cluster-layout.ts';
import { SERVER_RADIUS } from '#picture/cluster/ring.ts';
import { distance, type Size } from '#picture/layout/point.ts';
import { listLanesOfHost } from '#picture/messages/message-lane.ts';
import { scenarioToSpec } from '#scenario/spec.ts';

const SIZES = [
  { width: 300, height: 270 },
  { width: 344, height: 260 },
  { width: 374, height: 300 },
  { width: 380, height: 290 },
];

function layOut(servers: number, size: Size, hasTable = false) {
  const { hosts, links } = openClusterRun(scenarioToSpec({ raftlight: 1, servers })).world();
  const addresses = hosts.map(({ address }) => address);
  return layOutCluster(addresses, links, size, hasTable);
}

it("in a flat ring, a client's lane does not pass through the server at its end", () => {
  const layout = layOut(7, { width: 380, height: 125 }, true);
  const lanes = listLanesOfHost(layout, 4, layout.clients);
  const distances = lanes.flatMap(({ points }) => points).map((point) => distance(point, getHostPosition(layout, 4)));

  expect(lanes).toHaveLength(2);
  expect(Math.min(...distances)).toBeGreaterThan(SERVER_RADIUS * layout.ring.scale);
});

it.each([3, 4, 5, 6, 7, 8, 9])('in a small ring of %i servers, no lane passes over a server', (servers) => {
  for (const size of SIZES) {
    const layout = layOut(servers, size);
    const { places, scale } = layout.ring;
    const points = [...layout.places.keys()]
      .flatMap((host) => listLanesOfHost(layout, host))
      .flatMap((lane) => lane.points);
    const onServers = points.filter((point) => places.some((place) => distance(point, place) < SERVER_RADIUS * scale));
    expect(onServers, JSON.stringify(size)).toEqual([]);
  }
});
