import { expect, test } from 'vitest';
import { findFirstDeviation, judgeRules } from '../../../src/run/search/rule-verdict.ts';
import { EXERCISES, listDecidingInputs, NAIVE_RULES } from '../../../src/tools/rules/model/exercises.ts';
import { heavyTest, isFullSuite } from '../../full-suite.ts';
import { runCliInMemory } from '../../package/cli/memory-io.ts';
import { findFirstCounterexample, replayCounterexample } from '../../run/search/counterexample.ts';

test.each(isFullSuite ? EXERCISES : (['win'] as const))('the naive %s rule fails, and gives a hint', async (name) => {
  const found = findFirstCounterexample({ [name]: NAIVE_RULES[name] });
  expect(await replayCounterexample(found)).toEqual({ failsFromLink: true, isHarmlessUnderRaft: true });
  const custom = findFirstDeviation(found)?.custom;
  expect(custom?.name).toBe(name);
  expect(listDecidingInputs(name, custom?.inputs ?? {})).not.toEqual([]);
});

test("Raft's rule in other words needs no search", () => {
  expect(judgeRules({ win: 'votes > servers - votes' }).next().value).toEqual({
    events: 0,
    verdict: { kind: 'sameAsRaft' },
  });
});

const search = (rules: object, options = '') =>
  runCliInMemory(`search rule.json${options}`, { 'rule.json': { rules } });

test('search exits with 0 for the same rule as Raft, and for one that it cannot break', async () => {
  const same = await search({ win: '2 * votes > servers' });
  expect(same.exit).toBe(0);
  expect(same.output).toMatch(/^THE SAME AS RAFT/);
  const commit = 'copies == servers || 2 * copies > servers && entryTerm == currentTerm';
  const { exit, output } = await search({ commit }, ' --seconds 1');
  expect(exit).toBe(0);
  expect(output).toMatch(/^NOTHING FOUND.*no proof\.\nIt is not Raft: for /);
});

heavyTest.each([
  ['votes >= servers / 2', 'unsafe'],
  ['votes == servers', 'stuck'],
])('search exits with 3 for the rule %s, which is %s', async (win, verdict) => {
  const { exit, output } = await search({ win }, ' --json');
  expect(exit).toBe(3);
  expect(JSON.parse(output)).toMatchObject({ verdict, scenario: { rules: { win } } });
});
