import { expect, it } from 'vitest';
import { runCliInMemory } from '../../package/cli/memory-io.ts';
import { startingWith } from '../../text-patterns.ts';
import { en } from './texts.ts';

const twoLeaders = ['S1', 'S2'].flatMap((server) => [
  { at: 1, do: 'edit', server, currentTerm: 7 },
  { at: 2, do: 'edit', server, role: 'leader' },
]);

it('reports the own run of a scenario with custom rules, and names what the search does not use', async () => {
  const scenario = { rules: { win: 'votes > servers / 2' }, actions: twoLeaders };
  const { exit, output } = await runCliInMemory('search a.json', { 'a.json': scenario });
  expect(output).toMatch(/^UNSAFE after 4 events/);
  expect(output).toContain('NOT USED by the search: actions.');
  expect(exit).toBe(3);
});

it('reports the own run of a scenario in which the search finds nothing', async () => {
  const line = 'search a.json --rule electionSafety --seconds 1';
  const { exit, output } = await runCliInMemory(line, { 'a.json': { actions: twoLeaders } });
  expect(output).toMatch(
    startingWith(en.findRun.found(4, en.findRun.last.rules([en.invariants.electionSafety.title]))),
  );
  expect(exit).toBe(3);
});

it('names the members that --break replaces', async () => {
  const line = 'search a.json --break voteTwice --rule termsAndVotes --json';
  const { output } = await runCliInMemory(line, { 'a.json': { servers: 7, raft: { preVote: true } } });
  expect(JSON.parse(output)).toMatchObject({ unused: ['servers', 'raft'] });
});
