import { expect, test } from 'vitest';
import { getMoment, loadFigure } from '../../../src/tools/article/figure-run.ts';
import { evaluate } from '../../../src/tools/article/model/figure.ts';
import { ARTICLE, FIGURE_NAMES, listValues, play } from './figures.ts';

/** Which values of the control a claim is about: one by its label, or the numbers in a closed range. All by default. */
type Values = string | readonly [from: number, to: number];

/** Words of the article, and a condition that must hold at the figure's end, or at `atMs`. */
interface Claim {
  readonly says: string;
  readonly holds: string;
  readonly at?: Values;
  readonly atMs?: number;
}

const x = (server: string): string => `remembers("${server}.x")`;
const allNine = `${x('S1')} == 9 && ${x('S2')} == 9 && ${x('S3')} == 9`;
const leaders = 'count(role == "leader" && up)';
const crashes = 'timesInAll(event.type == "Crashed")';
const isDone = (client: string): string => `${client}.last.outcome == "ok"`;

const CLAIMS: Readonly<Record<string, readonly Claim[]>> = {
  'one-server': [
    { says: 'at 80 milliseconds, the server crashes', atMs: 79, holds: `${crashes} == 0 && ${x('S1')} == 13` },
    { says: 'at 80 milliseconds, the server crashes', atMs: 80, holds: `${crashes} == 1` },
  ],
  'three-copies': [
    { says: 'With enough time between the commands, all is well', at: [21, 39], holds: allNine },
    {
      says: 'S1 computes (1 + 2) × 3 while S3 computes 1 × 3 + 2',
      at: [0, 20],
      holds: `${x('S1')} == 9 && ${x('S3')} == 5`,
    },
    { says: 'Every server ran every command exactly once', holds: 'timesInAll(event.type == "Did") == 6' },
  ],
  'one-order': [{ says: 'Timing no longer matters', holds: allNine }],
  'leader-crashes': [
    { says: 'no copy, one copy or both copies have it', at: [0, 20], holds: `${x('S2')} == 1 && ${x('S3')} == 1` },
    {
      says: 'they may disagree about what the old leader did last',
      at: [21, 40],
      holds: `${x('S2')} == 3 && ${x('S3')} == 1`,
    },
  ],
  heartbeats: [
    { says: 'every heartbeat restarts it', at: 'Nothing happens', holds: `leader(S1) && ${leaders} == 1` },
    { says: 'After a crash, this works nicely', at: 'S1 crashes', holds: 'leader(S3) && time == 275' },
    {
      says: 'the two runs are exactly the same',
      at: 'S1–S3 is cut',
      atMs: 275,
      holds: 'leader(S3) && leader(S1) && time == 275',
    },
  ],
  'two-time-out': [
    { says: 'S2 does so at 150 ms', atMs: 150, holds: 'leader(S2) && time == 150' },
    { says: 'before the news from S2 reaches it, there are two leaders', at: [0, 174], holds: `${leaders} == 2` },
    { says: 'before the news from S2 reaches it', at: [176, 300], holds: `${leaders} == 1` },
  ],
  'one-vote': [
    { says: 'If servers vote for everyone, both win', at: 'For everyone who asks', holds: 'leader(S2) && leader(S5)' },
    { says: 'If they vote once, only S2 wins', at: 'Only once', holds: `leader(S2) && ${leaders} == 1` },
  ],
  terms: [
    { says: 'giving orders to nobody', at: 'Carries on', holds: 'leader(S1) && count(leaderId == S3) == 4' },
    {
      says: 'adopts that term and becomes a follower',
      at: 'Steps down',
      holds: `all(currentTerm == 2) && ${leaders} == 1`,
    },
  ],
  'forgotten-vote': [
    {
      says: 'it votes again, and term 1 has two leaders',
      at: 'In memory',
      holds: `${leaders} == 2 && all(currentTerm == 1)`,
    },
    { says: 'keep the vote on disk', at: 'On disk', holds: `${leaders} == 1 && S2.votedFor == S1` },
  ],
  'split-vote': [
    { says: 'they tie again', at: [150, 150], holds: 'max(currentTerm) == 6 && all(role == "candidate")' },
    { says: 'one server soon wins', at: [200, 300], holds: `max(currentTerm) == 1 && ${leaders} == 1` },
  ],
  quorum: [
    {
      says: 'both sides elect a leader in the same term',
      at: [1, 2],
      holds: `${leaders} == 2 && all(currentTerm == 1)`,
    },
    { says: 'only one of the groups can get it', at: [3, 3], holds: `${leaders} == 1` },
    { says: 'Ask for too many, and neither does', at: [4, 5], holds: `${leaders} == 0` },
  ],
  log: [
    { says: 'S3 lags behind', atMs: 110, holds: 'S3.lastLogIndex < S2.lastLogIndex' },
    { says: 'not a different story', holds: 'all(lastLogIndex == 3) && !logsDiffer' },
  ],
  copies: [
    {
      says: 'has reached only S1 and S2 when both crash',
      atMs: 70,
      holds: 'count(lastLogIndex == 1) == 2 && count(up && lastLogIndex == 0) == 3',
    },
    { says: 'With one or two copies', at: [1, 2], holds: `${isDone('C1')} && leader(S3) && S3.log[1].term == 2` },
    {
      says: 'With four or five, two crashes stop the service',
      at: [4, 5],
      holds: 'C1.waiting == 1 && C2.waiting == 1',
    },
    { says: 'With three', at: [3, 3], holds: `C1.waiting == 1 && ${isDone('C2')}` },
  ],
  'crash-window': [
    { says: 'There are three endings', at: [0, 25], holds: 'C1.waiting == 1 && S3.machine["x"] == none' },
    {
      says: 'The client heard nothing, and yet its command took effect',
      at: [26, 65],
      holds: 'C1.waiting == 1 && S3.machine["x"] == 7',
    },
    {
      says: 'A client that got an answer never loses its entry',
      at: [66, 99],
      holds: `${isDone('C1')} && S3.machine["x"] == 7`,
    },
    { says: 'the new leader could not tell that', at: [26, 65], atMs: 300, holds: 'leader(S3) && S3.commitIndex == 0' },
  ],
  'two-leaders': [
    {
      says: 'reaches three copies and commits',
      atMs: 252,
      holds: `${leaders} == 2 && S3.commitIndex == 2 && S1.commitIndex == 1`,
    },
    {
      says: 'no server ran it, and no client was told',
      holds: `all(log[2].term == 2) && !(${isDone('C1')}) && !broken`,
    },
  ],
  'log-check': [
    { says: 'commits the leftover', at: 'Checks nothing', holds: 'S3.machine["x"] == 8 && S1.machine["x"] == 2' },
    {
      says: 'With the check, it rejects entry 3',
      at: 'Checks the entry before',
      holds: 'S3.lastLogIndex == 2 && S3.commitIndex == 1',
    },
  ],
  repair: [
    { says: 'it steps back until the follower accepts', atMs: 90, holds: 'S1.nextIndex[S3] == 2 && logsDiffer' },
    { says: 'the others are made to match', holds: 'S2.log == S1.log && S3.log == S1.log' },
  ],
  'stale-candidate': [
    { says: 'we elect whoever times out first', at: 'true', holds: 'leader(S4) && S2.log[2].term != 3' },
    { says: 'it elects S5', at: 'lastLogIndex >= myLastLogIndex', holds: 'leader(S5) && S2.log[2].term != 3' },
    {
      says: 'It has all committed entries',
      at: 'lastLogTerm > myLastLogTerm || lastLogTerm == myLastLogTerm && lastLogIndex >= myLastLogIndex',
      holds: 'leader(S2) && all(log[2].term == 3) && !broken',
    },
  ],
  'figure-8': [
    {
      says: 'Soon four of the five servers store',
      atMs: 120,
      holds: 'count(log[2].term == 2) == 4 && S1.currentTerm == 4',
    },
    { says: 'By our rule, it is committed', at: 'Any entry', atMs: 120, holds: 'S1.commitIndex == 2' },
    { says: 'With either setting, it is overwritten', holds: 'leader(S5) && count(log[2].term == 3) == 4' },
    { says: 'The answer is to make no promise', at: 'Entries of its own term', holds: '!broken' },
  ],
  'own-term': [
    { says: 'until S1 lives long enough to send it', at: [0, 150], holds: 'leader(S5) && !broken' },
    {
      says: 'S5 cannot win, and the older entry is safe too',
      at: [160, 220],
      holds: '!couldWin(S5) && safeIndex(S2) == 3',
    },
  ],
};

test('every figure has claims', () => {
  expect(Object.keys(CLAIMS)).toEqual(FIGURE_NAMES);
});

const cases = Object.entries(CLAIMS).flatMap(([name, claims]) => claims.map((claim) => ({ name, ...claim })));

test.each(cases)('$name: $says', async ({ name, says, holds, at, atMs }) => {
  expect(ARTICLE).toContain(says);
  const file = await loadFigure(name);
  const values = listValues(file).filter((value) =>
    typeof at === 'object' ? Number(value) >= at[0] && Number(value) <= at[1] : (at ?? value) === value,
  );
  expect(values).not.toEqual([]);
  for (const value of values) {
    const run = await play(name, value);
    expect(evaluate(run, getMoment(run, atMs ?? file.figure.endMs).step, holds), `at ${value}`).toBe(true);
  }
});
