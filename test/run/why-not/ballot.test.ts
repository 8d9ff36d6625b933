import { expect, it } from 'vitest';
import type { WhyNotCondition } from '../../../src/run/why-not/condition.ts';
import { answerWhyNotQuestion } from '../../../src/run/why-not/why-not.ts';
import { runTimeline } from '../../run-timeline.ts';

function flatten(conditions: readonly WhyNotCondition[]): WhyNotCondition[] {
  return conditions.flatMap((condition) => [condition, ...flatten(condition.parts)]);
}

it('a vote given in a newer term does not count against a candidate, who asks again in the term after it', () => {
  const servers = [{ id: 'S1' }, { id: 'S2', state: { currentTerm: 5, votedFor: 'S3' } }, { id: 'S3' }];
  const timeline = runTimeline({ raftlight: 1, servers }, { steps: 0 });
  const answer = answerWhyNotQuestion(timeline.spec, timeline.worldAt(0), { kind: 'vote', voter: 2, candidate: 1 });
  const holds = Object.fromEntries(flatten(answer.conditions).map(({ claim, holds }) => [claim.key, holds]));
  expect(holds).toMatchObject({ termNotOlder: false, voteFree: true });
});
