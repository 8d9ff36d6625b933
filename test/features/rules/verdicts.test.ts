import { expect, test } from 'vitest';
import { EXERCISES, listDecidingInputs, NAIVE_RULES } from '../../../src/features/rules/model/exercises.ts';
import { KNOWN_RUNS } from '../../../src/run/scenario/known-runs.ts';
import { judgeRules } from '../../../src/run/search/rule-verdict.ts';
import { tellCounterexample } from '../../../src/run/story/counterexample-stories.ts';
import { findCustomDeviation } from '../../../src/run/story/custom-rules.ts';
import { atLevel } from '../../level.ts';
import { findCounterexample, replayCounterexample } from '../../run/search/find-counterexample.ts';

const OPTIONS = { seed: 1, knownRuns: KNOWN_RUNS };

test.each(atLevel('ci') ? EXERCISES : (['win'] as const))(
  'the naive %s rule fails in eight rows, and gives a hint',
  async (name) => {
    const rules = { [name]: NAIVE_RULES[name] };
    const found = findCounterexample(rules, OPTIONS);
    expect(await replayCounterexample(found)).toEqual({ failsFromLink: true, isHarmlessUnderRaft: true });
    const { own, deciding } = tellCounterexample(found);
    expect(own.items.length).toBeLessThanOrEqual(8);
    const custom = findCustomDeviation(own.timeline, deciding?.step ?? 0, rules);
    expect(custom?.name).toBe(name);
    expect(listDecidingInputs(name, custom?.inputs ?? {})).not.toEqual([]);
  },
);

test("Raft's rule in other words needs no search", () => {
  expect(judgeRules({ win: 'votes > servers - votes' }, OPTIONS).next().value).toEqual({
    events: 0,
    verdict: { kind: 'sameAsRaft' },
  });
});
