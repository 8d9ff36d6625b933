import { expect, test } from 'vitest';
import { en } from '#languages/script/texts/english.ts';
import { patternOf } from '../../text-patterns.ts';
import { runCliInMemory } from './memory-io.ts';

const { remarks } = en.scriptTexts;

async function print(command: string, ...lines: string[]): Promise<string> {
  return (await runCliInMemory(command, { 'a.raft': lines.join('\n') })).output;
}

test('a value that could not be set does not mark the run', async () => {
  expect(await print('run a.raft', 'S2 wins', 'set S2.lastApplied = 7')).not.toContain('NOT RAFT');
});

test('entries that are forced on a server in a newer term mark the run', async () => {
  const lines = ['S1 wins', 'S1 appends k=1', 'S2 times out', 'S1 replicates to S2 anyway'];
  expect(await print('run a.raft', ...lines)).toContain('NOT RAFT');
});

test('a timed run tells of an earlier leader in a sentence', async () => {
  expect(await print('run bug:countUnwrittenVote')).toMatch(patternOf(en.findings.formerLeader, { second: 'S1' }));
});

test('a violation blames no command while only the sessions differ', async () => {
  const output = await print('run bug:expireByLocalClock');
  expect(output).toMatch(patternOf(en.findings.sessionsDiffer, { first: 'S1', index: 1 }));
  expect(output).not.toMatch(patternOf(en.findings.machineDiffers));
});

test('a violation blames a command once the data differs', async () => {
  expect(await print('run bug:filterWhenProposed')).toMatch(patternOf(en.findings.machineDiffers));
});

test.each([
  ['forgetOwnOldVote', remarks.ignoresMajority],
  ['dropStaleAppends', remarks.dropsRequest],
] as const)('a verdict says what %s did, and names it', async (rule, sentence) => {
  const output = await print(`run bug:${rule}`);
  expect(output).toMatch(patternOf(sentence));
  expect(output).toMatch(patternOf(remarks.brokenRule, { value: rule }));
});

test('the story does not say that a compacted log keeps an entry', async () => {
  const late = ['S1 wins', 'S1 appends k=1', 'S1 replicates to S3, duplicated', 'S1 commits k=2, k=3'];
  const compacted = ['S1 sends a heartbeat', 'S3 takes a snapshot', 'the delayed message arrives'];
  expect(await print('story a.raft', ...late, ...compacted)).toMatch(
    patternOf(en.story.outcomes.snapshotCovers, { index: 3 }),
  );
});

test('why explains the read that waits at a deposed leader', async () => {
  const lines = ['with: reads=readIndex', 'S2 wins', 'S2 commits k=1', 'S3 wins with S1', 'S2 tries to read k'];
  const output = await print('why a.raft --about C1', ...lines);
  expect(output).toMatch(patternOf(en.whyNotTexts.conditions.unconfirmed, { server: 'S2' }));
  expect(output).not.toContain('readIndex');
});

test('why does not deny a confirmation that has arrived', async () => {
  const lines = [
    'servers: 5',
    'with: reads=readIndex',
    'S1 wins',
    'S1 commits k=1',
    'S3, S4 and S5 crash',
    'S1 tries to read k',
  ];
  const output = await print('why a.raft --about C1', ...lines);
  expect(output).toMatch(patternOf(en.whyNotTexts.conditions.answers, { server: 'S3' }));
  expect(output).not.toMatch(patternOf(en.whyNotTexts.conditions.answers, { server: 'S2' }));
});

test('the story tells of no confirmation whose way back is cut', async () => {
  const lines = [
    'with: reads=readIndex',
    'S1 wins',
    'S1 commits k=1',
    'S2 cannot reach S1',
    'S3 crashes',
    'S1 tries to read k',
  ];
  expect(await print('story a.raft', ...lines)).not.toMatch(patternOf(en.story.clients.confirms));
});
