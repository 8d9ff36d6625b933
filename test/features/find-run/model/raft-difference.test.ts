import { expect, test } from 'vitest';
import { assert } from '#base/assert.ts';
import { runToCompletion } from '#base/job.ts';
import type { InvariantName } from '#engine/safety/invariants.ts';
import { compareScriptRuns } from '#features/find-run/describe/compared-runs.ts';
import {
  explainCounterexample,
  formatScriptedCounterexample,
} from '#features/find-run/describe/scripted-counterexample.ts';
import { playCounterexample } from '#features/find-run/model/played-counterexample.ts';
import { findRaftDifference } from '#features/find-run/model/raft-difference.ts';
import { compileScript } from '#languages/script/model/compile.ts';
import { en as texts } from '#languages/script/texts/english.ts';

const toText = (lines: string): string => lines.replaceAll(' / ', '\n');

function compare(lines: string) {
  const script = compileScript(toText(lines));
  assert(script.ok, 'the script has no mistake');
  return runToCompletion(findRaftDifference(script.value));
}

function play(lines: string, invariant: InvariantName, harmLine: number) {
  return runToCompletion(playCounterexample({ text: toText(lines), invariant, firstLine: 3, harmLine }));
}

const FORGOTTEN_VOTE = 'servers: A B C / break: forgetVoteOnRestart / A wins with C / C restarts / B wins with C';

test('finds a difference that no line shows until later', () => {
  expect(compare(FORGOTTEN_VOTE)).toMatchObject({
    line: 4,
    server: { field: 'votedFor', own: { id: 3, votedFor: null }, raft: { votedFor: 1 } },
  });
});

test('finds the line that Raft refuses where a custom rule allows it', () => {
  const difference = compare('servers: 5 / rule win: votes >= 2 / S1 wins with S2');
  expect(difference?.line).toBe(3);
  expect(difference?.raft.lines.at(-1)?.status).toBe('refused');
});

test('finds none in Raft, or where the broken rule never matters', () => {
  expect(compare('S1 wins / S1 commits x=1')).toBeNull();
  expect(compare('break: commitOldTerm / S1 wins / S1 commits x=1')).toBeNull();
});

test('marks the line against Raft and the line of the harm, in the names of the script', () => {
  const { lines, raft } = explainCounterexample(play(FORGOTTEN_VOTE, 'electionSafety', 5), texts);
  expect(lines.flatMap(({ line, marks }) => marks.map(({ kind, text }) => [line, kind, text]))).toEqual([
    [4, 'cause', expect.stringContaining('C forgets its vote')],
    [5, 'harm', expect.stringContaining('B and A are both leaders of term 1')],
  ]);
  expect(raft).toMatchObject({ line: 4, text: expect.stringContaining('C’s votedFor is A, not none.') as string });
});

test('the harm of a lost disk has no line against Raft', () => {
  const lostDisk = 'servers: A B C / A wins with C / C loses its disk / C restarts / B wins with C';
  const { lines, raft } = explainCounterexample(play(lostDisk, 'electionSafety', 5), texts);
  expect(lines.flatMap(({ marks }) => marks.map(({ kind }) => kind))).toEqual(['harm']);
  expect(raft).toBeNull();
});

test('the printed lines can be run as they are', () => {
  const printed = formatScriptedCounterexample(play(FORGOTTEN_VOTE, 'electionSafety', 5), texts);
  const script = compileScript(printed.slice(0, -2).join('\n'));
  expect(script.ok && script.value.lines.map(({ status }) => status)).toEqual(['done', 'done', 'done']);
});

test('a line that appends unnamed commands says which names their cells show', () => {
  const lines = [
    'servers: A B C / break: voteTwice / A wins with C',
    'A appends 2 entries / A appends x=1 / A appends 5 entries / A appends e1 / B wins with C',
  ].join(' / ');
  const compared = play(lines, 'electionSafety', 8);
  const runs = compareScriptRuns(compared, explainCounterexample(compared, texts).lines, texts);
  expect(runs.lines.map(({ detail }) => detail)).toEqual(['', '(e1, e2)', '', '(e4, …, e8)', '', '']);
});
