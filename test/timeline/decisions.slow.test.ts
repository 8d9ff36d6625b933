import { expect, it } from 'vitest';
import { openClusterRun } from '#engine/cluster/cluster.ts';
import { stateHash } from '#engine/cluster/encode.ts';
import { scheduledActionsFromJson, scheduledActionToJson } from '#scenario/json/action-json.ts';
import { listDecisionsAt, toFlippingAction } from '#timeline/decisions.ts';
import { insertActions } from '#timeline/editing/edit.ts';
import { sampleRun } from '../engine/custom-rules/random-run.ts';
import { sampleSeeds } from '../level.ts';
import { runTimeline } from '../run-timeline.ts';

const election = runTimeline({ raftlight: 1, servers: 3, timers: { scriptMs: { S1: [100] } } }, { atUs: 200_000 });

it('lists the decisions of a step in their order, those that said no included', () => {
  const decisions = listDecisionsAt(election, 2);
  expect(decisions.map(({ decision }) => [decision.rule, decision.outcome])).toEqual([
    ['newerTermRule', true],
    ['staleRequestRule', false],
    ['voteRule', true],
    ['completedWriteRule', true],
  ]);
  expect(decisions[2]?.custom).toMatchObject({ name: 'vote', inputs: { candidateId: 'S1', votedFor: null } });
});

it.each(sampleSeeds([10, 28], 10))(
  'any decision can be flipped, and the run then replays from its file (seed %i)',
  (seed) => {
    const { spec, steps } = sampleRun(seed);
    const run = runTimeline(spec, { steps });
    const seen = new Set<string>();
    for (let step = 1; step <= run.steps; step++) {
      for (const listed of listDecisionsAt(run, step)) {
        const { rule, outcome } = listed.decision;
        if (!listed.canBeFlipped || seen.has(`${rule} ${outcome}`)) continue;
        seen.add(`${rule} ${outcome}`);
        const timeline = insertActions(run, step - 1, [toFlippingAction(listed, false)]);
        timeline.extendTo({ steps: step + 60 });
        const flipped = listDecisionsAt(timeline, step + 1).filter(({ decision }) => decision.rule === rule);
        expect(
          flipped.map(({ decision }) => decision.outcome),
          `${rule} at step ${step}`,
        ).toContain(!outcome);
        const actions = timeline.spec.actions.map(scheduledActionToJson).flatMap(scheduledActionsFromJson);
        const explained = openClusterRun({ ...spec, actions }, null, true);
        while (explained.step < timeline.steps && explained.advance());
        expect(stateHash(explained.world()), `${rule} at step ${step}`).toBe(
          stateHash(timeline.worldAt(timeline.steps)),
        );
      }
    }
    expect(seen.size).toBeGreaterThan(3);
  },
);
