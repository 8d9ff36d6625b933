import { expect, it } from 'vitest';
import { parseQuery, type Query } from '#scenario/conditions/compile.ts';
import type { QueryServers } from '#scenario/conditions/server-names.ts';
import { findHitsBetween, getQueryScopeAt } from '#timeline/query-scan.ts';
import { runTimeline } from '../../run-timeline.ts';

const timeline = runTimeline(
  {
    raftlight: 1,
    servers: 3,
    timers: { scriptMs: { S1: [10] } },
    actions: [{ at: 100, do: 'submit', client: 'C1', server: 'S1', command: 'set x 4' }],
  },
  { atUs: 300_000 },
);

function compile(source: string, servers: QueryServers = 3): Query {
  const parsed = parseQuery(source, servers);
  if ('problem' in parsed) throw new Error(`${source}: ${parsed.problem.type}`);
  return parsed.query;
}

const read = (query: Query) => query.read(getQueryScopeAt(timeline, timeline.steps));

it.each([
  ['S1.matchIndex', '{S2: 1, S3: 1}'],
  ['S1.nextIndex', '{S2: 2, S3: 2}'],
  ['S1.nextIndex[S2]', 2],
  ['S2.nextIndex', null],
  ['S1.machine', '{x=4}'],
  ['S1.log[1]', expect.stringMatching(/^\{term: 1, command: set x 4\b/)],
  ['S1.log[2]', null],
  ['S2.disk', '{currentTerm: 1, votedFor: S1, log: 1@1}'],
])('writes out %s', (source, value) => {
  expect(read(compile(source))).toEqual(value);
});

it('calls the followers by their own names', () => {
  expect(read(compile('A.matchIndex', ['A', 'B', 'C']))).toBe('{B: 1, C: 1}');
});

it.each([
  ['S3.log[1].command == "x=4"', true],
  ['"set x 4" == S3.log[1].command', true],
  ['S3.log[1].command != "x = 4"', false],
  ['S3.log[1].command == "x=5"', false],
  ['S3.log[2].command == "x=4"', false],
  ['S3.log[1].command == S2.log[1].command', true],
])('%s is %s', (source, holds) => {
  expect(read(compile(source))).toBe(holds);
});

it('sees matchIndex change at the win, and at each acknowledgement', () => {
  expect(findHitsBetween(timeline, compile('any(changed(matchIndex))'), 1, timeline.steps)).toHaveLength(3);
});
