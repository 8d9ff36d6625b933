import { expect, it } from 'vitest';
import { answerWhyNotQuestion } from '#features/why-not/model/why-not.ts';
import type { WhyNotCondition } from '#languages/driver/model/preconditions/condition.ts';
import { runTimeline } from '../../run-timeline.ts';

function flatten(conditions: readonly WhyNotCondition[]): WhyNotCondition[] {
  return conditions.flatMap((condition) => [condition, ...flatten(condition.parts)]);
}

/** Returns which conditions hold for S2 to vote for S1 in the initial state. */
function askForVote(servers: readonly object[]): Record<string, boolean> {
  const timeline = runTimeline({ raftlight: 1, servers }, { steps: 0 });
  const answer = answerWhyNotQuestion(timeline.spec, timeline.worldAt(0), { kind: 'vote', voter: 2, candidate: 1 });
  return Object.fromEntries(flatten(answer.conditions).map(({ claim, holds }) => [claim.key, holds]));
}

it('a vote given in a newer term does not count against a candidate, who asks again in the term after it', () => {
  const servers = [{ id: 'S1' }, { id: 'S2', state: { currentTerm: 5, votedFor: 'S3' } }, { id: 'S3' }];
  expect(askForVote(servers)).toMatchObject({ termNotOlder: false, voteFree: true });
});

it('a vote given to another server in the candidate’s term counts against it, however good its log is', () => {
  const servers = [{ id: 'S1' }, { id: 'S2', state: { currentTerm: 1, votedFor: 'S3' } }, { id: 'S3' }];
  expect(askForVote(servers)).toMatchObject({ voteFree: false, upToDate: true });
});
