import { expect, test } from 'vitest';
import { stateHash } from '#engine/cluster/encode.ts';
import { insertActions } from '#timeline/editing/edit.ts';
import { Timeline } from '#timeline/timeline.ts';
import { buildSpec } from '../../raft/test-cluster.ts';

function finalHash(timeline: Timeline): string {
  timeline.extendTo({ atUs: 400_000 });
  return stateHash(timeline.worldAt(timeline.steps));
}

test('a branch from any step equals a fresh run, although an action is waiting for its event', () => {
  const when = { type: 'MessageReceived', server: 2, fields: {}, nth: 2 };
  const original = Timeline.of(buildSpec({ actions: [{ place: { when }, action: { do: 'crash', server: 2 } }] }));
  original.extendTo({ atUs: 400_000 });
  expect(original.appliedActions).toHaveLength(1);

  for (let step = 0; step <= original.steps; step++) {
    const branch = insertActions(original, step, [{ do: 'healAll' }]);
    expect(finalHash(branch), `step ${step}`).toBe(finalHash(Timeline.of(branch.spec)));
  }
});
