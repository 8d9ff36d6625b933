import { expect, test } from 'vitest';
import { SWARM_FAULTS } from '#engine/safety/swarm/faults.ts';
import { runSwarm } from '#engine/safety/swarm/swarm.ts';
import { sampleSeeds } from '../../../level.ts';
import { COVERAGE_SITUATIONS, CoverageTally } from './tally.ts';

/** Together, these seeds reach every situation that the swarm counts. */
const COVERING_SEEDS = [191, 224, 307, 308, 320, 331, 354, 364, 367];

/** The seeds to test. `npm run more -- random-clusters --seeds A..B` runs more (docs/reference/figures.md). */
const SEEDS = sampleSeeds(COVERING_SEEDS, 200);

test('random clusters with faults keep every safety rule and recover', () => {
  const counts = new Map<string, number>();
  const add = (name: string, count: number): unknown => counts.set(name, (counts.get(name) ?? 0) + count);
  for (const seed of SEEDS) {
    const tally = new CoverageTally();
    const { violations, healing, faults } = runSwarm(seed, undefined, tally.observe);
    expect(violations, `seed ${seed}`).toEqual([]);
    const { ok, leader, committed, equalLogs } = healing;
    expect({ ok, committed, equalLogs }, `seed ${seed}, leader ${leader}`).toEqual({
      ok: true,
      committed: true,
      equalLogs: true,
    });
    for (const [fault, count] of faults) add(fault, count);
    for (const [situation, count] of tally.counts) add(situation, count);
  }
  // Every fault and situation must occur, or the swarm has not tested it.
  expect([...SWARM_FAULTS, ...COVERAGE_SITUATIONS].filter((name) => (counts.get(name) ?? 0) === 0)).toEqual([]);
});
