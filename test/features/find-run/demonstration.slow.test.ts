import { expect, test } from 'vitest';
import { assert } from '#base/assert.ts';
import { runToCompletion } from '#base/job.ts';
import type { BrokenRuleName } from '#engine/broken-rules/broken-rules.ts';
import { playDemonstration } from '#features/find-run/demonstration.ts';
import type { ComparedRuns } from '#features/find-run/describe/compared-runs.ts';
import { drawComparison, layOutComparison } from '#features/find-run/picture/draw-counterexample.ts';
import { buildHarmFigure } from '#features/find-run/picture/harm.ts';
import { en } from '#languages/script/texts/english.ts';
import { createFigureInput } from '#picture/figure-input.ts';
import type { FigureMark } from '#picture/marks/mark.ts';
import { DEMONSTRATIONS } from '#scenario/library/demonstrations.ts';
import { describeStoryItem } from '#texts/describe/story/story.ts';
import { getHostNamer } from '#texts/host-namer.ts';

const LAPTOP_WIDTH = 1200;
const PHONE_WIDTH = 358;

function play(rule: BrokenRuleName): ComparedRuns {
  const demonstration = DEMONSTRATIONS.find((each) => each.rule === rule);
  assert(demonstration !== undefined, 'every rule has a demonstration');
  return runToCompletion(playDemonstration(demonstration, en, 'en'));
}

function flatten(marks: readonly FigureMark[]): FigureMark[] {
  return marks.flatMap((mark) => (mark.kind === 'group' ? flatten(mark.marks) : mark));
}

function draw(rule: BrokenRuleName, width = LAPTOP_WIDTH): Record<'own' | 'raft', FigureMark[]> {
  const runs = play(rule);
  const layout = layOutComparison(runs, width, false);
  const { own, raft } = drawComparison(runs, { ...layout, texts: en, first: 0, textHeights: [] });
  return { own: flatten(own.marks), raft: flatten(raft?.marks ?? []) };
}

function drawHarm(rule: BrokenRuleName, width = PHONE_WIDTH): FigureMark[] {
  const { scenario, own, harm } = play(rule);
  const { timeline } = own.story;
  const step = harm?.step ?? 0;
  const subject = createFigureInput(scenario, timeline, { step, atUs: timeline.index.atUs(step) }, 0, en);
  return flatten(buildHarmFigure(subject, width).marks);
}

const readTexts = (marks: readonly FigureMark[]): string[] =>
  marks.flatMap((mark) => (mark.kind === 'text' ? mark.text : []));
const isRed = (mark: FigureMark): boolean => JSON.stringify(mark).includes('"violation');

test('both votes are on the lane of the server that votes twice, and Raft refuses the second', () => {
  const { own, raft } = draw('voteTwice');
  expect(readTexts(own)).toEqual(expect.arrayContaining(['voted S1', 'voted S2']));
  expect(readTexts(raft)).toContain('refuses vote');
  expect(raft.filter(isRed)).toEqual([]);
});

test('a phone has Raft’s decision below the wrong one', () => {
  expect(readTexts(draw('forgetVoteOnRestart', PHONE_WIDTH).own).join()).toContain('vote cleared,Raft: voted S1');
});

test.each([
  ['ignoreClockDrift', ['lease: 140 ms left', 'to client: x is 1']],
  ['filterWhenProposed', ['x is now 2', 'to client: x is 2']],
] as const)('in %s, only the labels of the first wrong decision and of the harm are red', (rule, labels) => {
  const red = draw(rule).own.filter(isRed);
  expect(red.map(({ kind }) => kind)).toEqual(['rect', 'text', 'rect', 'text']);
  expect(readTexts(red)).toEqual(labels);
});

test.each([
  ['stackChanges', 'S1 removes S5'],
  ['forgetVoteOnRestart', 'S2 becomes leader with S3'],
  ['commitOldTerm', 'S3 does not have x=1'],
] as const)('beside %s, Raft’s run ends at “%s”, without the editor’s advice', (rule, text) => {
  const { lines, raft } = play(rule);
  expect(lines[(raft?.lines.length ?? 0) - 1]?.text).toBe(text);
  expect(raft?.ending).not.toContain('Write');
});

test('a vote that waits for the disk has one label', () => {
  const votes = play('countUnwrittenVote').own.labels.filter(({ text }) => text.startsWith('vote'));
  expect(votes.map(({ text }) => text)).toEqual(['voted S1', 'voted S3']);
});

test.each([
  ['stepDownOnAppend', 'voters: S1 S2'],
  ['trustSupersededWrite', en.story.laneLabels.writing],
] as const)('%s does not have the label “%s”, which its line contradicts', (rule, label) => {
  expect(readTexts(draw(rule).own)).not.toContain(label);
});

test('actions at the same time each keep their line in Raft’s run', () => {
  const { lines } = play('countUnwritten');
  expect(lines.find(({ text }) => text === 'S1 restarts.')?.raftText).toBe('S1 restarts.');
});

test('an answer does not name the broken rule by its identifier', () => {
  expect(play('forgetOwnOldVote').lines.at(-1)?.detail).toMatch(/new votes\. It happened in no trial run\.$/);
});

test('the picture of two leaders has both elections', () => {
  expect(readTexts(drawHarm('voteTwice')).filter((text) => text === '2 of 3')).toHaveLength(2);
});

test('a table with an old and a new leader has their terms', () => {
  expect(readTexts(drawHarm('commitOldTerm', LAPTOP_WIDTH))).toContain(en.table.columns.term);
});

test('a table has roles instead of states if no server has applied anything', () => {
  const texts = readTexts(drawHarm('answerOnAppend', LAPTOP_WIDTH));
  expect(texts).toContain('leader');
  expect(texts).not.toContain('state');
});

test('the messages behind the bars of a lease are faint', () => {
  const messages = drawHarm('ignoreClockDrift').filter(({ key }) => /^(?:vote|append|client) /.test(key ?? ''));
  expect(messages).not.toEqual([]);
  for (const message of messages) expect(message).toMatchObject({ stroke: 'line-strong' });
});

test('the story tells a second vote once, and still names the safety rule', () => {
  const { scenario, own } = play('voteTwice');
  const context = { timeline: own.story.timeline, name: getHostNamer(scenario), texts: en };
  const notes = own.story.items.flatMap((item) => describeStoryItem(item, context).notes).join(' ');
  expect(notes.match(/already voted/g)).toHaveLength(1);
  expect(notes).toContain(en.invariants.termsAndVotes.title);
});

test('no demonstration calls its mistake harmless, which one run cannot show', () => {
  expect(JSON.stringify(DEMONSTRATIONS)).not.toMatch(/no data is at risk|no (?:worse )?harm|harmless/i);
});

test('a harm that depends on Raftlight’s own rule for TimeoutNow says so', () => {
  expect(play('acceptsWhileTransferring').harm?.text).toMatch(/Raftlight.*dissertation/);
});

test.each(['filterWhenProposed', 'ignoreClockDrift'] as const)(
  'both sides of %s have the same locks and requests',
  (rule) => {
    const { own, raft } = draw(rule);
    const listLocks = (marks: readonly FigureMark[]): FigureMark[] =>
      marks.filter((mark) => JSON.stringify(mark).includes('"lock"'));
    const listRequests = (marks: readonly FigureMark[]): string[] =>
      readTexts(marks).filter((text) => text.startsWith('C1'));

    expect(listLocks(own)).not.toEqual([]);
    expect(listLocks(raft)).toEqual(listLocks(own));
    expect(listRequests(raft)).toEqual(listRequests(own));
  },
);

test('a row has the time of its end too', () => {
  expect(play('ignoreClockDrift').lines.find(({ text }) => text === 'S2 wins term 2.')?.detail).toBe('(85–95 ms)');
});

test('a vote for an older log has the comparison on both sides and in the harm', () => {
  for (const side of Object.values(draw('longerLogWins'))) expect(readTexts(side)).toContain('last term 1 < 2');
  expect(readTexts(drawHarm('longerLogWins', LAPTOP_WIDTH))).toContain('S1: last term 1 < 2');
});

test('a mistake that comes after the last line is red on its lanes', () => {
  const { ignoresTimeout } = en.story.laneLabels;
  expect(readTexts(draw('candidateWaits').own.filter(isRed))).toEqual([ignoresTimeout, ignoresTimeout]);
});

test('a lost copy is red, and the lawful vote after it is not', () => {
  const marks = drawHarm('alwaysTruncate', LAPTOP_WIDTH);
  const copiesEnd = marks.findIndex((mark) => mark.kind === 'text' && mark.text === en.tallies.succeeded.copies);
  expect(
    marks
      .slice(0, copiesEnd)
      .filter(isRed)
      .map(({ className }) => className),
  ).toEqual(['marker-at-fault']);
});
