import { expect, it } from 'vitest';
import { scenarioToSpec } from '#scenario/spec.ts';
import { sampleSeeds } from '../../level.ts';
import { runTimeline } from '../../run-timeline.ts';
import { getRandomSpec } from './paths/random-inputs.ts';
import { CORRECT_VARIATIONS, editCode, RAFT_CODE, withCode } from './programs.ts';

it.each(Object.entries({ 'is unchanged': RAFT_CODE, ...CORRECT_VARIATIONS }))(
  'a program that %s violates nothing',
  (_, text) => {
    for (const seed of sampleSeeds([1, 2], 12)) {
      const spec = getRandomSpec(16 * seed);
      const raft = seed % 2 === 0 ? ({ ...spec.raft, sessions: 'sessions', clientRetries: 3 } as const) : spec.raft;
      const timeline = runTimeline(withCode({ ...spec, raft }, text), { steps: 1000 });

      expect(timeline.laneChanges.some(({ role }) => role === 'leader')).toBe(true);
      expect(timeline.violations, `seed ${seed}`).toEqual([]);
    }
  },
);

it('reports the harm that a wrong program does, and not the rule of Raft that it breaks', () => {
  const text = editCode({ 'count.majority': 'if true:', 'timer.start': 'electionTimer.start(150)' });
  const { violations } = runTimeline(withCode(scenarioToSpec({ raftlight: 1, servers: 3 }), text), { steps: 30 });
  const violated = violations.map(({ invariant }) => invariant);

  expect(violated).toContain('electionSafety');
  expect(violated).not.toContain('majorityElects');
});
