import { expect, it } from 'vitest';
import { getLogicalClocks } from '#timeline/causality/causality.ts';
import { computeCausalCones, getCausalSide } from '#timeline/causality/cones.ts';
import { runTimeline } from '../../run-timeline.ts';

/** A run with message loss, a crash and a partition, so that not every server learns of every event. */
const groups = [
  ['S1', 'S2'],
  ['S3', 'S4', 'S5'],
];
const WITH_FAULTS = {
  raftlight: 1,
  seed: 5,
  servers: 5,
  clients: 1,
  network: { lossPercent: 10 },
  actions: [
    { at: 400, do: 'submit', client: 'C1', command: 'set x 1' },
    { at: 600, do: 'crash', server: 'S3' },
    { at: 700, do: 'partition', groups },
  ],
};

it('the causal cone of any event agrees with the vector clocks at every step', () => {
  const timeline = runTimeline(WITH_FAULTS, { atUs: 1_500_000 });
  const { index, steps } = timeline;
  const clocks = getLogicalClocks(timeline);
  let before = 0;
  let after = 0;
  let apart = 0;
  for (let step = 1; step <= steps; step += 7) {
    const cones = computeCausalCones(index, step, 6);
    if (cones === null) {
      expect(index.server(step)).toBeNull();
      continue;
    }
    for (let other = 1; other <= steps; other++) {
      const verdict = clocks.compare(other, step);
      const expected = verdict === 'before' ? 'past' : verdict === 'after' ? 'future' : null;
      expect(getCausalSide(cones, index, other), `${other} and ${step}`).toBe(expected);
      if (verdict === 'before') before++;
      if (verdict === 'after') after++;
      if (verdict === 'concurrent') apart++;
    }
  }
  expect(Math.min(before, after, apart)).toBeGreaterThan(300);
});
