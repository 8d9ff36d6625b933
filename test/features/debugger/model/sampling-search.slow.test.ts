import { expect, it } from 'vitest';
import { runToCompletion } from '#base/job.ts';
import { stateHash, stateHashIncrementally } from '#engine/cluster/encode.ts';
import { SamplingSearch } from '#features/debugger/model/sampling-search.ts';
import { parseCondition } from '#scenario/conditions/compile.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import { findHitsBetween } from '#timeline/query-scan.ts';
import { Timeline } from '#timeline/timeline.ts';

const timeline = Timeline.of(
  scenarioToSpec({
    raftlight: 1,
    seed: 10,
    servers: 5,
    clients: 1,
    actions: [
      { at: 500, every: 2, until: 3000, do: 'submit', client: 'C1', command: 'set k 1' },
      { at: 2500, do: 'crash', server: 'leader' },
    ],
  }),
);
timeline.extendTo({ atUs: 3_000_000 });

it.each(['event.type == "Crashed"', 'S2.commitIndex > 700'])('sampling finds %s in a few probes', (written) => {
  const parsed = parseCondition(written, 5);
  if ('problem' in parsed) throw new Error(written);
  const glance = new SamplingSearch(timeline, parsed.query);
  const search = glance.search();
  for (let looks = 0; looks < 64; looks++) search.next();
  const all = findHitsBetween(timeline, parsed.query, 0, timeline.steps);
  expect(all[0]?.step).toBeGreaterThan(2000);
  expect(glance.hits).toEqual(all);
});

it('the hash of a long run is the same with pauses', () => {
  const world = timeline.worldAt(timeline.steps);
  expect(runToCompletion(stateHashIncrementally(world))).toBe(stateHash(world));
  expect([...stateHashIncrementally(world)].length).toBeGreaterThan(10);
});
