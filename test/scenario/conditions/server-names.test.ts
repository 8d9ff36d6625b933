import { expect, it } from 'vitest';
import { runSwarm } from '#engine/safety/swarm/swarm.ts';
import { parseQuery } from '#scenario/conditions/compile.ts';
import { getQueryCompletions } from '#scenario/conditions/complete.ts';
import type { QueryServers } from '#scenario/conditions/server-names.ts';
import { findHitsBetween, getWatchScan } from '#timeline/query-scan.ts';
import { runTimeline } from '../../run-timeline.ts';

const timeline = runTimeline(runSwarm(2).spec, { steps: 400 });
const FROM_ZERO = ['S1', 'S2', 'S0'];
const FROM_TWO = ['S2', 'S3', 'S4'];

function parse(source: string, servers: QueryServers) {
  const parsed = parseQuery(source, servers);
  if ('problem' in parsed) throw new Error(JSON.stringify(parsed.problem));
  return parsed.query;
}

const hits = (source: string, servers: QueryServers) =>
  findHitsBetween(timeline, parse(source, servers), 1, timeline.steps);

it.each([
  ['S0', FROM_ZERO, 'S3'],
  ['S3', FROM_ZERO, 'S3'],
  ['S2', FROM_TWO, 'S1'],
])('%s among %j finds the events of the server %s', (name, servers, standard) => {
  const expected = hits(`event.server == ${standard}`, 3);
  expect(expected.length).toBeGreaterThan(0);
  expect(hits(`event.server == ${name}`, servers)).toEqual(expected);
});

it('reports a server under the name that the query would use', () => {
  const scan = getWatchScan(timeline, parse('S0', FROM_ZERO));
  scan.scanTo(1);
  expect(scan.readings.map(({ value }) => value)).toEqual(['S0']);
});

it('suggests the names, and knows S0 only where a server has that name', () => {
  expect(getQueryCompletions('event.server == ', 16, FROM_ZERO).words).toEqual([...FROM_ZERO, 'none']);
  expect(getQueryCompletions('S0.comm', 7, FROM_ZERO).words).toEqual(['commitIndex']);
  expect(parseQuery('S0.commitIndex', 3)).toMatchObject({ problem: { type: 'unknownName', name: 'S0' } });
});
