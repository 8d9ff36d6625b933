import { expect, it } from 'vitest';
import { runToCompletion } from '#base/job.ts';
import { findLastChanges } from '#features/why-not/model/condition-history.ts';
import { answerWhyNotQuestion } from '#features/why-not/model/why-not.ts';
import type { WhyNotCondition } from '#languages/driver/model/preconditions/condition.ts';
import { triggerFromJson } from '#scenario/json/action-json.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import { StopFinder } from '#timeline/stop-finder.ts';
import { Timeline } from '#timeline/timeline.ts';
import { atLevel, sampleSize } from '../../../level.ts';
import { ALL_SCENES } from '../../../scenes/answer-keys.ts';
import { loadScene } from '../../../scenes/support.ts';
import { sampleReachableState } from './brute-force.ts';
import { evaluateClaimFromState } from './claim-oracle.ts';
import { getConditionId } from './condition-id.ts';
import { listAllOpenWhyNotQuestions } from './questions.ts';

function all(conditions: readonly WhyNotCondition[]): WhyNotCondition[] {
  return conditions.flatMap((condition) => [condition, ...all(condition.parts)]);
}

/** Returns the lines of all answers at a step that contradict the actual state, and the number of lines compared. */
function wrongLines(timeline: Timeline, step: number, withSince: boolean): { wrong: string[]; compared: number } {
  const worlds = Array.from({ length: withSince ? step + 1 : 0 }, (_, before) => timeline.worldAt(before));
  const world = timeline.worldAt(step);
  const wrong: string[] = [];
  let compared = 0;
  // Covers every kind of question, but only a sample of the entries.
  const questions = listAllOpenWhyNotQuestions(world).filter((_, place, { length }) => length < 40 || place % 7 === 0);
  for (const question of questions) {
    const answer = answerWhyNotQuestion(timeline.spec, world, question);
    const lastChanges = withSince ? runToCompletion(findLastChanges(timeline, step, all(answer.conditions))) : null;
    for (const condition of all(answer.conditions)) {
      const { claim, holds } = condition;
      const truth = evaluateClaimFromState(claim, world);
      if (truth === null) continue;
      compared++;
      const line = `${JSON.stringify(question)}: ${getConditionId(condition)}`;
      if (truth !== holds) wrong.push(line);
      const since = lastChanges?.get(condition);
      if (since === undefined) continue;

      const hasHeldSince = worlds.slice(since).every((then) => evaluateClaimFromState(claim, then) === truth);
      const before = worlds[since - 1] ?? world;
      // An unmet claim can also change its reason, as when a frozen server crashes.
      const hasChanged = !truth || !evaluateClaimFromState(claim, before);
      if (!hasHeldSince || !hasChanged) wrong.push(`${line} since ${since}`);
    }
  }
  return { wrong, compared };
}

it('every line of every answer matches the state, at the stops of scenes', async () => {
  let compared = 0;
  for (const [place, { id, variant, name }] of ALL_SCENES.entries()) {
    if (!atLevel('release') && place % 12 !== 0) continue;
    const scenario = await loadScene(id, variant);
    // A broken rule can change what counts as an up-to-date log.
    if (scenario.lesson !== undefined || scenario.broken !== undefined) continue;
    const timeline = Timeline.of(scenarioToSpec(scenario));
    timeline.extendTo({ atUs: 10_000_000, steps: 3000 });
    for (const { step } of new StopFinder(timeline, (scenario.beats ?? []).map(triggerFromJson)).all()) {
      const found = wrongLines(timeline, step, false);
      compared += found.compared;
      expect(found.wrong, `${name}, event ${step}`).toEqual([]);
    }
  }
  expect(compared).toBeGreaterThan(1000);
});

it('every line also matches in random outages, and has held since the event that it names', () => {
  for (let seed = 1; seed <= sampleSize(1, 6); seed++) {
    const { spec, world } = sampleReachableState(seed);
    const timeline = Timeline.of(spec);
    timeline.extendTo({ steps: Math.min(world.step, sampleSize(60, 150)) });
    expect(wrongLines(timeline, timeline.steps, true).wrong, `seed ${seed}`).toEqual([]);
  }
});
