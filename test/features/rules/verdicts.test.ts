import { expect, test } from 'vitest';
import { tellCounterexample } from '#features/find-run/model/counterexample-stories.ts';
import { countFoundSteps } from '#features/find-run/model/played-counterexample.ts';
import { judgeRules } from '#features/find-run/model/rule-verdict.ts';
import { EXERCISES, listDecidingInputs, NAIVE_RULES } from '#features/rules/model/exercises.ts';
import { findCustomDeviation } from '#story/custom-rules.ts';
import { atLevel } from '../../level.ts';
import { findCounterexample, replayCounterexample } from '../find-run/model/find-counterexample.ts';

const OPTIONS = { seed: 1, triesStoredScripts: true };

test.each(atLevel('ci') ? EXERCISES : (['win'] as const))(
  'the naive %s rule fails in eight steps, and gives a hint',
  async (name) => {
    const rules = { [name]: NAIVE_RULES[name] };
    const found = findCounterexample(rules, OPTIONS);
    expect(await replayCounterexample(found)).toEqual({ failsFromLink: true, isHarmlessUnderRaft: true });
    const { own, deciding } = tellCounterexample(found);
    expect(found.stored && countFoundSteps(found.stored)).toBeLessThanOrEqual(8);
    const custom = findCustomDeviation(own.timeline, deciding?.step ?? 0, rules);
    expect(custom?.name).toBe(name);
    expect(listDecidingInputs(name, custom?.inputs ?? {})).not.toEqual([]);
  },
);

test("Raft's rule in other words needs no search", () => {
  expect(judgeRules({ win: 'votes > servers - votes' }, { seed: 1, known: null }).next().value).toEqual({
    events: 0,
    verdict: { kind: 'sameAsRaft' },
  });
});
