import { expect, test } from 'vitest';
import { getMoment } from '#features/article/figure-run.ts';
import { evaluate, runFigure } from '#features/article/model/figure.ts';
import { ARTICLE, FIGURE_NAMES, listRuns } from './figures.ts';

/** Which values of a control a claim is about: one by its label, or the numbers in a closed range. All by default. */
type Values = string | readonly [from: number, to: number];

/** Words of the article, and a condition that must hold at the figure's end, or at `atMs`. */
interface Claim {
  readonly says: string;
  readonly holds: string;
  readonly at?: Values;
  /** The same for the second control. */
  readonly and?: Values;
  /** The panel whose variant of the run the claim is about. */
  readonly panel?: number;
  readonly atMs?: number;
}

const x = (server: string): string => `remembers("${server}.x")`;
const allNine = `${x('S1')} == 9 && ${x('S2')} == 9 && ${x('S3')} == 9`;
const leaders = 'count(role == "leader" && up)';
const times = (type: string): string => `timesInAll(event.type == "${type}")`;
const crashes = times('Crashed');
const isDone = (client: string): string => `${client}.last.outcome == "ok"`;

const CLAIMS: Readonly<Record<string, readonly Claim[]>> = {
  toy: [{ says: 'the value survives', holds: 'count(up && machine["x"] == 7) == 4' }],
  'one-server': [
    { says: 'And then the server crashes', holds: `${crashes} == 1` },
    { says: 'Later commands get no answer', at: [0, 61], holds: 'timesInAll(event.type == "ActionIgnored") > 0' },
  ],
  'three-copies': [
    { says: 'With enough time between the commands, all is well', at: [44, 99], holds: allNine },
    {
      says: 'S1 computes (1 + 2) × 3 while S3 computes 1 × 3 + 2',
      at: [0, 43],
      holds: `${x('S1')} == 9 && ${x('S3')} == 5`,
    },
    { says: 'Every server ran every command exactly once', holds: 'timesInAll(event.type == "Did") == 6' },
  ],
  'one-order': [{ says: 'Timing no longer matters', holds: allNine }],
  'leader-crashes': [
    { says: 'no copy, one copy or both copies have it', at: [0, 19], holds: `${x('S2')} == 1 && ${x('S3')} == 1` },
    {
      says: 'they may disagree about what the old leader did last',
      at: [20, 61],
      holds: `${x('S2')} == 3 && ${x('S3')} == 1`,
    },
    { says: 'or both copies have it', at: [62, 99], holds: `${x('S2')} == 3 && ${x('S3')} == 3` },
  ],
  heartbeats: [
    { says: 'every heartbeat restarts it', atMs: 274, holds: `leader(S1) && ${leaders} == 1` },
    {
      says: 'After a crash, this works nicely',
      panel: 1,
      atMs: 275,
      holds: `leader(S3) && ${leaders} == 1 && time == 275`,
    },
    { says: 'the two runs are exactly the same', atMs: 275, holds: 'leader(S3) && leader(S1) && time == 275' },
  ],
  'two-time-out': [
    { says: 'S2 is first', atMs: 150, holds: `leader(S2) && ${leaders} == 1` },
    {
      says: 'before the news from S2 reaches it, there are two leaders',
      at: [0, 239],
      atMs: 228,
      holds: `${leaders} == 2`,
    },
    { says: 'before the news from S2 reaches it', at: [240, 400], holds: `${leaders} == 1 && S3.leaderId == S2` },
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
      at: [211, 300],
      and: 'In memory',
      holds: `${leaders} == 2 && all(currentTerm == 1)`,
    },
    { says: 'Drag that request', at: [0, 199], holds: `${leaders} == 1` },
    { says: 'keep the vote on disk', and: 'On disk', holds: `${leaders} == 1` },
  ],
  'split-vote': [
    { says: 'they can tie again', at: [150, 150], holds: 'max(currentTerm) == 4 && all(role == "candidate")' },
    { says: 'one server soon wins', at: [200, 300], holds: `max(currentTerm) == 1 && ${leaders} == 1` },
  ],
  quorum: [
    {
      says: 'both sides elect a leader in the same term',
      at: [2, 3],
      and: [1, 2],
      holds: `${leaders} == 2 && all(currentTerm == 1)`,
    },
    { says: 'With three, no cut gives two leaders', and: [3, 3], holds: `${leaders} == 1` },
    { says: 'Ask for too many, and neither does', at: [2, 3], and: [4, 5], holds: `${leaders} == 0` },
  ],
  majorities: [{ says: 'Any two majorities overlap', holds: '$first < 3 || $second < 3 || $shared > 0' }],
  'new-leader': [
    {
      says: 'it ends up with 9, and the new leader with 3',
      at: [20, 61],
      holds: `${x('S2')} == 9 && ${x('S3')} == 3`,
    },
    { says: 'If only S2 has run that command', at: [0, 19], holds: `${x('S2')} == ${x('S3')}` },
    { says: 'If only S2 got the first command', at: [62, 99], holds: `${x('S2')} == ${x('S3')}` },
  ],
  log: [
    { says: 'S3 lags behind', atMs: 110, holds: 'S3.lastLogIndex < S2.lastLogIndex' },
    { says: 'not a different story', holds: 'S1.lastLogIndex == 3 && S3.lastLogIndex == 1 && !logsDiffer' },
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
    { says: 'lost and unanswered', at: [0, 25], holds: 'C1.waiting == 1 && all(lastLogIndex == 0)' },
    {
      says: 'a committed entry that no server knows to be committed',
      at: [55, 55],
      holds: 'safeIndex(S3) == 1 && all(commitIndex == 0)',
    },
    { says: 'kept and unanswered', at: [26, 65], holds: 'C1.waiting == 1 && leader(S3) && safeIndex(S3) == 1' },
    {
      says: 'A client that got an answer never loses its entry',
      at: [66, 99],
      holds: `${isDone('C1')} && leader(S3) && safeIndex(S3) == 1`,
    },
  ],
  'two-leaders': [
    {
      says: 'reaches three copies and commits',
      at: [320, 320],
      atMs: 252,
      holds: `${leaders} == 2 && S3.commitIndex == 2 && S1.commitIndex == 1`,
    },
    {
      says: 'no server ran it, and no client was told',
      at: [320, 320],
      holds: `all(log[2].term == 2) && !(${isDone('C1')}) && !broken`,
    },
    { says: 'let the network heal earlier', at: [0, 159], holds: `all(currentTerm == 1) && ${isDone('C1')}` },
  ],
  'log-check': [
    { says: 'commits the leftover', at: 'Nothing', holds: 'S3.machine["x"] == 8 && S1.machine["x"] == 2' },
    {
      says: 'With the check, it rejects entry 3',
      at: 'The entry before',
      holds: 'S3.lastLogIndex == 2 && S3.commitIndex == 1',
    },
  ],
  repair: [
    { says: 'it steps back until the follower accepts', atMs: 225, holds: 'S1.nextIndex[S3] == 2 && logsDiffer' },
    { says: 'the others are made to match', holds: 'S2.log == S1.log && S3.log == S1.log' },
  ],
  'stale-candidate': [
    { says: 'we elect whoever times out first', at: 'true', holds: 'leader(S4) && S2.log[2].term != 3' },
    { says: 'it elects S5', at: 'lastLogIndex >= myLastLogIndex', holds: 'leader(S5) && S2.log[2].term != 3' },
    {
      says: 'it has every entry that was committed',
      at: 'lastLogTerm > myLastLogTerm || lastLogTerm == myLastLogTerm && lastLogIndex >= myLastLogIndex',
      holds: 'leader(S2) && count(log[2].term == 3) >= 3 && !broken',
    },
  ],
  witness: [
    {
      says: 'The server that is in both refuses',
      holds: 'count(votedFor == S5) == $second - $shared && all(lastLogIndex == 0 || votedFor == none)',
    },
    { says: 'so S5 cannot win', holds: '$first < 3 || !leader(S5)' },
  ],
  'witness-votes': [{ says: 'so S5 stays at two votes', holds: 'S5.votes == 2 && !leader(S5)' }],
  'figure-8': [
    {
      says: 'Soon four of the five servers store',
      at: [96, 200],
      atMs: 120,
      holds: 'count(log[2].term == 2) == 4 && S1.currentTerm == 4',
    },
    { says: 'By our rule, it is committed', at: [120, 200], and: 'Any entry', atMs: 120, holds: 'S1.commitIndex == 2' },
    { says: 'It is overwritten however the leader counts', holds: 'leader(S5) && count(log[2].term == 3) == 4' },
    { says: 'this one never gets a lock', and: 'Entries of its own term', atMs: 129, holds: 'max(commitIndex) == 1' },
    { says: 'The answer is to make no promise', and: 'Entries of its own term', holds: '!broken' },
  ],
  'figure-8-votes': [{ says: 'overlap, and S5 still wins', holds: 'leader(S5) && count(log[2].term == 2) == 4' }],
  'own-term': [
    { says: 'how long S1 has to live', at: [0, 150], holds: 'leader(S5) && !broken' },
    {
      says: 'S5 cannot win, and the older entry is safe too',
      at: [160, 220],
      holds: '!couldWin(S5) && safeIndex(S2) == 3',
    },
  ],

  snapshot: [
    { says: 'Change who has taken one', at: 'Nobody', holds: 'all(log.baseIndex == 0)' },
    {
      says: 'replaces the four committed entries of a log. The fifth, which is not committed, stays',
      at: 'S1',
      holds: 'S1.log.baseIndex == 4 && S1.log.baseTerm == 2 && S1.commitIndex == 4 && S1.log[5].term == 2',
    },
    { says: 'nobody asks the leader', at: 'S1 and S3', holds: `S3.log.baseIndex == 4 && ${times('MessageSent')} == 0` },
  ],
  'missing-entries': [
    { says: 'Drag its restart', at: [0, 159], holds: 'S3.log[2].term == 1' },
    { says: 'It stays behind', at: [160, 999], and: 'Only entries', holds: 'S3.up && S3.lastLogIndex == 1' },
    {
      says: 'The follower replaces its state with that of the snapshot',
      at: [160, 999],
      and: 'Its snapshot too',
      holds: 'S3.log.baseIndex == 2 && S3.machine["x"] == 2',
    },
  ],
  'late-snapshot': [
    { says: 'with S3 alone', atMs: 270, holds: `${isDone('C1')} && S2.lastLogIndex == 2 && S3.lastLogIndex == 3` },
    { says: 'Drag the old snapshot', at: [0, 274], holds: '!leader(S2) && S3.machine["x"] == 7' },
    {
      says: 'S3 loses a committed entry, and S2 wins without it',
      at: [275, 999],
      and: 'Any snapshot',
      holds: 'leader(S2) && S2.lastLogIndex == 2 && S3.lastLogIndex == 2 && S3.machine["x"] == 2',
    },
    {
      says: 'A follower ignores a snapshot that ends at or before its `commitIndex`',
      and: 'A newer one',
      holds: `${times('SnapshotIgnored')} == 1 && !leader(S2) && S3.machine["x"] == 7`,
    },
  ],
  'three-to-five': [
    {
      says: 'both sides elect a leader for term 2',
      at: 'S4 and S5',
      and: 'Directly',
      holds: 'leader(S1) && leader(S4) && all(currentTerm == 2)',
    },
    {
      says: 'an election or a commit needs a majority of the old members',
      and: 'By joint consensus',
      holds: 'leader(S1) && !leader(S4) && all(commitIndex == 0)',
    },
    { says: 'even the direct switch does no harm', at: 'Only S4', holds: `${leaders} == 1 && all(commitIndex == 0)` },
  ],
  'three-to-five-votes': [
    { says: 'S1 and S4 win with different voters', at: 'Directly', holds: 'leader(S1) && leader(S4)' },
    { says: 'S4 lacks a majority of the old members', at: 'By joint consensus', holds: 'S4.votes == 3 && !leader(S4)' },
  ],
  'two-changes': [
    {
      says: 'that entry has reached only S5',
      atMs: 132,
      holds: 'leader(S2) && S1.log[2].term == 1 && S5.log[2].term == 1 && count(log[2].term == 1) == 2',
    },
    {
      says: 'and then the change. S1 wins with three of its five',
      at: [0, 144],
      and: 'At once',
      holds:
        'S2.commitIndex == 3 && count(log[3].term == 2) == 2 && leader(S1) && S1.votes == 3 && S1.log[2].term == 1',
    },
    {
      says: 'when it has committed an entry of its own term',
      at: [0, 144],
      and: 'After a commit',
      holds: 'S2.lastLogIndex == 2 && S2.commitIndex == 1',
    },
    { says: 'that majority refuses S1', at: [145, 999], holds: 'S2.commitIndex == 3 && !leader(S1) && !couldWin(S1)' },
  ],
  'two-changes-votes': [
    {
      says: 'are not among those that elect S1',
      at: 'Only S3',
      holds: 'leader(S1) && S2.commitIndex == 3 && S3.votedFor == S2',
    },
    { says: 'If S4 has the no-op too, it refuses S1', at: 'S3 and S4', holds: '!leader(S1) && S4.votedFor != S1' },
  ],
  'removed-server': [
    {
      says: 'S4 cannot win, because its log lacks the entry that removed it',
      holds: 'S4.lastLogIndex == 0 && !couldWin(S4)',
    },
    {
      says: 'its newer terms depose the leaders',
      at: 'Answers',
      holds: `${leaders} == 0 && all(currentTerm == 4)`,
    },
    { says: 'unless the others ignore it', at: 'Ignores it', holds: 'leader(S1) && count(currentTerm == 1) == 3' },
  ],
  retry: [
    { says: 'Without sessions, the command runs twice', at: [221, 249], and: 'Only x', holds: 'S2.machine["x"] == 5' },
    {
      says: 'it cannot tell a lost command from a lost answer',
      at: [0, 249],
      holds: `${times('OperationRetried')} == 1`,
    },
    {
      says: 'it repeats the stored answer',
      and: 'Sessions too',
      holds: `C1.last.value == 3 && all(machine["x"] != 5)`,
    },
  ],
  'retry-sessions': [
    {
      says: 'so the second is skipped',
      at: 'Before it answers',
      holds: `${times('CopyFiltered')} > 0 && S2.machine["x"] == 3`,
    },
  ],
  'stale-read': [
    {
      says: 'the client gets the old value 7',
      at: [300, 999],
      and: 'At once',
      holds: `timesInAll(event.type == "ReadServed" && ${isDone('C1')}) == 1 && C2.last.value == 7`,
    },
    {
      says: 'it has to check that it still leads',
      at: [80, 999],
      and: 'After asking a majority',
      holds: 'C2.finished == 0',
    },
    { says: 'nothing is written to disk', at: [0, 79], holds: 'C2.last.value == 7 && S1.lastLogIndex == 1' },
  ],
  'early-read': [
    {
      says: 'crashes before the followers hear of the commit',
      atMs: 99,
      holds: `${isDone('C1')} && S2.commitIndex == 1`,
    },
    { says: 'a client reads the old value', at: 'From the start', holds: 'C1[2].value == 1 && S2.lastLogIndex == 2' },
    {
      says: 'It finds out by committing one of its own',
      at: 'After its no-op',
      holds: 'C1[2].value == 7 && S2.commitIndex == 3',
    },
  ],
  lease: [
    {
      says: 'S1 trusts its lease after S3 has been elected',
      at: 'Half',
      and: 'A timeout',
      holds: `${isDone('C1')} && C2.last.value == 7`,
    },
    { says: 'A shorter lease helps', at: 'Half', and: 'Half as long', holds: 'C2.finished == 0' },
    { says: 'unless the clock is slower still', at: 'A quarter', holds: `${isDone('C1')} && C2.last.value == 7` },
    { says: 'they must run at nearly the same speed', at: 'Normal', holds: 'C2.finished == 0' },
  ],
};

test('every figure has claims', () => {
  expect(Object.keys(CLAIMS)).toEqual(FIGURE_NAMES);
});

const cases = Object.entries(CLAIMS).flatMap(([name, claims]) => claims.map((claim) => ({ name, ...claim })));

function matches(values: Values | undefined, value = ''): boolean {
  return typeof values === 'object'
    ? Number(value) >= values[0] && Number(value) <= values[1]
    : (values ?? value) === value;
}

test.each(cases)('$name: $says', async ({ name, says, holds, at, and, panel, atMs }) => {
  expect(ARTICLE).toContain(says);
  const runs = (await listRuns(name)).filter(({ setting }) => matches(at, setting[0]) && matches(and, setting[1]));
  expect(runs).not.toEqual([]);
  for (const base of runs) {
    const { file, setting } = base;
    const { picture, endMs } = file.figure;
    const variant = picture.kind === 'moments' && panel !== undefined ? picture.panels[panel]?.sets : undefined;
    const run = variant === undefined ? base : runFigure(file, setting, variant);
    expect(evaluate(run, holds, getMoment(run, atMs ?? endMs).step), `at ${setting.join(' and ')}`).toBe(true);
  }
});
