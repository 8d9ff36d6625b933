import { expect, test } from 'vitest';
import { openRun, ScenarioError } from '#package/index.ts';
import { runCliInMemory } from './cli/memory-io.ts';

test.each(['voteTwice', 'countUnwrittenVote'])('the command line plays bug:%s to its harm', async (rule) => {
  const { exit, output } = await runCliInMemory(`run bug:${rule} --json`);
  expect(exit).toBe(3);
  expect(output).toContain('electionSafety');
});

test('openRun opens a demonstration, and rejects an unknown one', async () => {
  expect((await openRun('bug:voteTwice')).scenario.broken).toEqual(['voteTwice']);
  await expect(openRun('bug:nothing')).rejects.toThrow(ScenarioError);
});
