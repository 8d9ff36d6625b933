import { expect, it } from 'vitest';
import { findMissingEventField, parseBreakpoint } from '#scenario/conditions/breakpoint.ts';
import { parseCondition, parseSceneQuery } from '#scenario/conditions/compile.ts';
import { getQueryCompletions } from '#scenario/conditions/complete.ts';
import { findHitsBetween } from '#timeline/query-scan.ts';
import { runTimeline } from '../../run-timeline.ts';

it.each([
  ['S2.votedFor changes', 'changed(S2.votedFor)'],
  [' when S2’s currentTerm Changes. ', 'changed(S2.currentTerm)'],
  ['matchIndex changes', 'any(changed(matchIndex))'],
  ['lastApplied changes', 'any(changed(lastApplied))'],
  ['S2 becomes the leader', 'changed(S2.role) && S2.role == "leader"'],
  ['any server becomes a candidate', 'any(changed(role) && role == "candidate")'],
  ['S2.commitIndex becomes 4', 'S2.commitIndex == 4'],
  ["S2's lastApplied becomes 3", 'S2.lastApplied == 3'],
  ['S3 becomes “candidate”', 'changed(S3.role) && S3.role == "candidate"'],
  ['S1.role becomes "leader"', 'S1.role == leader'],
  ['last log index changes', 'any(changed(lastLogIndex))'],
  ['commit index changes', 'any(changed(commitIndex))'],
  ['the term changes。', 'any(changed(currentTerm))'],
  ['S2 term becomes 3', 'S2.currentTerm == 3'],
  ['term becomes 3', 'any(changed(currentTerm) && currentTerm == 3)'],
  ['y = 2 is committed', 'event.type == "Applied" && event.command == "y=2"'],
  ['S3 crashes', 'changed(S3.up) && !S3.up'],
  ['when a server restarts', 'any(changed(up) && up)'],
  ['S1 freezes', 'changed(S1.paused) && S1.paused'],
  ['entry 3 is committed', 'max(commitIndex) >= 3'],
  ['S1.commitIndex > 2。', 'S1.commitIndex > 2'],
])('reads "%s" as a breakpoint, and nowhere else', (phrase, source) => {
  expect(parseBreakpoint(phrase, 3)).toMatchObject({ query: { source } });
  expect(parseCondition(phrase, 3)).toHaveProperty('problem');
});

it.each([
  ['S2.comitIndex changes', { type: 'unknownField', near: 'commitIndex' }],
  ['S2 becomes leeder', { type: 'unknownWord', near: 'leader' }],
  ['S2 changes', { type: 'needsState' }],
  ['changed(S2)', { type: 'needsState' }],
  ['changed(time)', { type: 'needsState' }],
  ['changed(event.type)', { type: 'needsState' }],
])('says why "%s" cannot be a breakpoint', (source, problem) => {
  expect(parseBreakpoint(source, 3)).toMatchObject({ problem });
});

it('first pauses for “y=2 is committed” at the commit', () => {
  const submit = (command: string) => ({ at: 400, do: 'submit', client: 'C1', command, server: 'leader' });
  const timeline = runTimeline(
    { raftlight: 1, servers: 3, actions: ['set y 2', 'set y 3'].map(submit) },
    { atUs: 900_000 },
  );
  const findFirstHit = (source: string): number | undefined => {
    const parsed = parseBreakpoint(source, 3);
    return 'query' in parsed ? findHitsBetween(timeline, parsed.query, 0, timeline.steps)[0]?.step : undefined;
  };

  const step = findFirstHit('y=2 is committed');
  expect(step).toBeGreaterThan(0);
  expect(step).toBe(findFirstHit('any(machine["y"] == 2)'));
  expect(parseCondition('y=2 is committed')).toMatchObject({ problem: { near: null } });
});

it.each([
  ['S2 crashes', 100],
  ['a server restarts', 200],
  ['S2 freezes', 300],
])('pauses for “%s” only at that event', (phrase, atMs) => {
  const actions = ['crash', 'restart', 'pause'].map((action, index) => ({
    at: 100 * (index + 1),
    do: action,
    server: 'S2',
  }));
  const timeline = runTimeline({ raftlight: 1, servers: 3, actions }, { atUs: 500_000 });
  const parsed = parseBreakpoint(phrase, 3);
  const hits = 'query' in parsed ? findHitsBetween(timeline, parsed.query, 0, timeline.steps) : [];
  expect(hits.map(({ step }) => timeline.index.atUs(step) / 1000)).toEqual([atMs]);
});

it('a scene’s question cannot ask for a change', () => {
  expect(parseSceneQuery('changed(S1.role)')).toHaveProperty('problem');
});

it.each([
  ['changed(S1.currentTerm)', [1, 2, 3]],
  ['changed(S1.currentTerm) && event.type == "EditedByHand"', [1, 2, 3]],
  ['changed(S2.currentTerm) || S1.currentTerm > 4', [2]],
])('%s matches in consecutive steps only where something changes', (source, steps) => {
  const actions = [4, 5, 6].map((currentTerm) => ({ at: 1, do: 'edit', server: 'S1', currentTerm }));
  const timeline = runTimeline({ raftlight: 1, servers: 3, actions }, { atUs: 2000 });
  const parsed = parseCondition(source);
  expect(
    'query' in parsed && findHitsBetween(timeline, parsed.query, 0, timeline.steps).map(({ step }) => step),
  ).toEqual(steps);
});

it('refuses an overlong phrase by its length, and suggests nothing for it', () => {
  const padding = ' '.repeat(20_000);
  expect(parseBreakpoint(`${padding}S2 becomes leader`, 3)).toMatchObject({ problem: { type: 'tooLong' } });
  expect(getQueryCompletions(padding, padding.length, 3).words).toEqual([]);
});

it('reads a run of spaces in a phrase as one', () => {
  expect(parseBreakpoint('S1.commitIndex   +   1 changes', 3)).toMatchObject({
    query: { source: 'changed(S1.commitIndex + 1)' },
  });
});

it.each([
  ['event.reason == "term" && "RoleChanged" == event.type', { type: 'RoleChanged', field: 'reason' }],
  ['event.type == "Crashed" && event.granted', { type: 'Crashed', field: 'granted' }],
  ['event.type == "VoteDecided" && event.granted && event.server == S1', null],
  ['event.type == "MessageLost" && event.reason == "cut" && event.term > 1', null],
  ['event.type == "Crashed" || event.granted', null],
])('finds the field that the events of %s do not have', (source, missing) => {
  expect(findMissingEventField(source)).toEqual(missing);
});
