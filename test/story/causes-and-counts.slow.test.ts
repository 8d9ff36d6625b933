import { describe, expect, it } from 'vitest';
import { formatAddress as name } from '#engine/cluster/names.ts';
import { describeReason } from '#features/debugger/event/explain-event.ts';
import { pickPrincipalEvent } from '#texts/principal.ts';
import { en } from '../english.ts';
import { patternOf } from '../text-patterns.ts';
import { playDebuggedRun } from '../texts/describe/truth/debugged-runs.ts';
import { readRows, type SeenRow } from '../texts/describe/truth/rows/read-rows.ts';

/** Rows and cards of random runs, where words that are true in themselves could suggest a wrong cause or count. */

const { logs, messages, objections, elections, deviations } = en.story;

function readRow(seed: number, step: number): SeenRow {
  const row = readRows(playDebuggedRun(seed)).find(({ steps }) => steps.includes(step));
  if (row === undefined) throw new Error(`no row has event ${step}`);
  return row;
}

function readCard(seed: number, step: number): string {
  const timeline = playDebuggedRun(seed);
  const event = pickPrincipalEvent(timeline.eventsOf(step));
  if (event === null) throw new Error(`no event ${step}`);
  const { reason, background } = describeReason(timeline, event, { name, texts: en });
  return `${reason} ${background}`;
}

const listRedKinds = ({ marks }: SeenRow): string[] =>
  marks.flatMap(({ meaning: { kind, also } }) => (kind === 'againstRaft' || also === 'againstRaft' ? kind : []));

describe('a row', () => {
  it('does not credit a commit to a copy whose reply is still under way', () => {
    const { sentence } = readRow(70015, 101);
    expect(sentence).not.toMatch(patternOf(logs.copiesAndCommits));
    expect(sentence).toMatch(patternOf(logs.needsOnlyEarlier, { leader: 'S5', who: 'S1 and S4' }));
  });

  it('does not join a commit to the last copy, if it counts only the one before', () => {
    expect(readRow(7215, 166).sentence).not.toMatch(patternOf(logs.copiesAndCommits));
  });

  it('counts a client’s lost requests', () => {
    expect(readRow(70018, 429).sentence).toMatch(patternOf(messages.requestsLostByCrash, { size: 4 }));
  });

  it('does not tell a refused keep-alive as an unanswered one', () => {
    expect(readRow(91028, 775).sentence).toContain('C2 gets no confirmation of its keep-alive.');
  });

  it('names a lost request among other commands', () => {
    expect(readRow(91016, 603).sentence).toContain('C2’s z✕ is lost');
  });

  it('tells a loss after the resend that is lost', () => {
    expect(readRow(91016, 193).sentence).toMatch(/z\+0 is lost.*sends z=6 again.*z=6 is lost/);
  });

  it('tells a candidate’s log in the past tense if it has changed since the request', () => {
    expect(readRow(91018, 297).sentence).toMatch(patternOf(objections.shorterLogThen, { theirs: 6, own: 7 }));
  });

  it.each([
    [148, 'S2'],
    [190, 'S1'],
    [7, 'S3'],
  ])('blames neither the start of an election nor a later win for a missed win, event %i', (step, who) => {
    const row = readRow(91019, step);
    expect(listRedKinds(row)).toEqual([]);
    expect(row.notes.join()).toMatch(patternOf(deviations.missesWin, { who, votes: 2, voters: 3 }));
  });

  it('tells a follower’s belief about the leader as a belief', () => {
    expect(readRow(70021, 187).sentence).toContain('S2 believes that S3 is the leader');
  });

  it.each([400, 403])('does not promise one vote to two rivals, event %i', (step) => {
    expect(readRow(70014, step).notes.join()).toMatch(patternOf(deviations.refusesOneOfRivals));
  });

  it('tells the refusals of rivals where they rule out a majority', () => {
    expect(readRow(70014, 610).sentence).toMatch(patternOf(elections.refuses, { who: 'S1 and S2', candidate: 'S3' }));
  });

  it('blames neither an append nor an answer for a commitIndex that stays behind', () => {
    const append = readRow(70019, 283);
    expect(listRedKinds(append)).toEqual([]);
    expect(append.notes.join()).toMatch(patternOf(deviations.followerCommit, { who: 'S1', allowed: 19, index: 0 }));
    expect(listRedKinds(readRow(70019, 342))).toEqual(['againstRaft']);
  });
});

describe('a card', () => {
  it('calls no check an assumption', () => {
    expect(readCard(70001, 289)).toContain('finds no conflict');
    expect(readCard(70016, 52)).toContain('its request covers the log up to index 1');
  });

  it('does not take the rejection of an old term’s request for proof that the logs differ', () => {
    expect(readCard(9003, 474)).toContain('S3 takes that to mean');
  });

  it('counts both halves of a joint configuration', () => {
    expect(readCard(70006, 477)).toContain('4 of 4 old voters and 2 of 2 new voters');
  });

  it('says how far Raft would have moved a commitIndex', () => {
    expect(readCard(70019, 132)).toMatch(patternOf(deviations.followerCommit, { who: 'S3', allowed: 8, index: 0 }));
  });
});
