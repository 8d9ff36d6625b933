import { expect, it } from 'vitest';
import { diagnoseWhyNotAt } from '#features/why-not/model/finding.ts';
import type { WhyNotCondition } from '#languages/driver/model/preconditions/condition.ts';
import { runTimeline } from '../../../run-timeline.ts';

const flatten = (conditions: readonly WhyNotCondition[]): WhyNotCondition[] =>
  conditions.flatMap((condition) => [condition, ...flatten(condition.parts)]);

it.each([1000, 3000, 5000])('keeps to one candidate, and blames no split vote, after %i ms of total loss', (atMs) => {
  const timeline = runTimeline({ raftlight: 1, servers: 5, network: { lossPercent: 100 } }, { atUs: atMs * 1000 });
  const { obstacle, conditions } = diagnoseWhyNotAt(timeline, timeline.steps, { kind: 'anyLeader' });
  if (obstacle?.kind !== 'quorum') throw new Error('the answer is not about a majority');

  const subjects = conditions.flatMap(({ claim }) => ('server' in claim ? [claim.server] : []));
  expect(new Set(subjects)).toEqual(new Set([obstacle.quorum.tally.server]));
  expect(flatten(conditions).map(({ rule }) => rule)).not.toContain('splitVote');
});

it('blames a split vote where the voters have chosen rivals', () => {
  const timers = { scriptMs: { S1: [20], S2: [20], S3: [20] } };
  const timeline = runTimeline({ raftlight: 1, servers: 3, network: { latencyMs: 10 }, timers }, { atUs: 60_000 });
  const { conditions } = diagnoseWhyNotAt(timeline, timeline.steps, { kind: 'anyLeader' });
  expect(conditions.map(({ rule }) => rule)).toContain('splitVote');
});
