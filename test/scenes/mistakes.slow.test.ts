import { describe, expect, it } from 'vitest';
import type { BrokenRuleName } from '#engine/broken-rules/broken-rules.ts';
import { type ClaimChoiceJson, isClaimChoice, type Scenario } from '#scenario/types.ts';
import { ALL_SCENES, getAnswerKeys } from './answer-keys.ts';
import { loadScene } from './support.ts';

/** The extra time that a run with a broken rule gets to decide the question. */
const AFTERWARDS_US = 2_000_000;

interface WrongChoice {
  readonly name: string;
  readonly rule: BrokenRuleName;
  readonly scenario: Scenario;
  readonly stopIndex: number;
  readonly wrong: ClaimChoiceJson;
  readonly right: ClaimChoiceJson;
  readonly decidedUs: number;
}

/** Returns a scene's wrong choices that name a broken rule under which they would be correct. */
async function listWrongChoices({ name: scene, id, variant }: (typeof ALL_SCENES)[number]): Promise<WrongChoice[]> {
  const scenario = await loadScene(id, variant);
  return getAnswerKeys(scenario).flatMap(({ stopIndex, answer, decided }) => {
    const claims = (scenario.beats?.[stopIndex]?.choices ?? []).filter(isClaimChoice);
    const right = answer?.kind === 'choice' && answer.right !== null ? claims[answer.right] : undefined;
    if (right === undefined) return [];
    return claims.flatMap((wrong) => {
      const { mistake: rule } = wrong;
      const place = { name: `${scene} ${stopIndex}: “${wrong.says.en}”`, scenario, stopIndex, decidedUs: decided.atUs };
      return rule === undefined ? [] : [{ ...place, rule, wrong, right }];
    });
  });
}

const MISTAKES = (await Promise.all(ALL_SCENES.map(listWrongChoices))).flat();

/** Returns the same scenario with the rule broken, and the question reduced to the wrong choice and the correct one. */
function withRuleBroken({ scenario, rule, stopIndex, wrong, right }: WrongChoice): Scenario {
  const stops = (scenario.beats ?? []).map((json, place) =>
    place === stopIndex ? { ...json, choices: [wrong, right] } : json,
  );
  return { ...scenario, broken: [...(scenario.broken ?? []), rule], beats: stops };
}

/** The page says that such a wrong choice would be correct with the rule broken. This checks that it would. */
describe('a wrong choice that names a broken rule', () => {
  it.each(MISTAKES)('$name holds with $rule, and the right one does not', (mistaken) => {
    const keys = getAnswerKeys(withRuleBroken(mistaken), mistaken.decidedUs + AFTERWARDS_US);
    expect(keys.find(({ stopIndex }) => stopIndex === mistaken.stopIndex)?.answer).toMatchObject({
      right: 0,
      holding: 1,
    });
  });

  it('is never the correct choice, and its rule is not broken already', () => {
    for (const { wrong, right, rule, scenario } of MISTAKES) {
      expect(wrong).not.toBe(right);
      expect(scenario.broken ?? []).not.toContain(rule);
    }
  });
});
