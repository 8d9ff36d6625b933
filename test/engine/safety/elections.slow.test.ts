import { beforeAll, describe, expect, it } from 'vitest';
import { runToCompletion } from '#base/job.ts';
import type { ClusterSpec } from '#engine/cluster/types.ts';
import {
  computeElectionStats,
  ELECTION_SAMPLE_COUNT,
  ElectionSeries,
  type ElectionTrialResult,
  electionTimeLimitUs,
} from '#engine/safety/elections.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import { loadScene } from '../../scenes/support.ts';

let spec: ClusterSpec;

beforeAll(async () => {
  spec = scenarioToSpec(await loadScene('election-timeout'));
});

/** Caches the series that several tests use. */
const cache = new Map<string, readonly ElectionTrialResult[]>();

function elections(timeoutMs: number, latencyMs: number): readonly ElectionTrialResult[] {
  const name = `${timeoutMs} ${latencyMs}`;
  const found = cache.get(name) ?? play(timeoutMs, latencyMs);
  cache.set(name, found);
  return found;
}

function play(timeoutMs: number, latencyMs: number): readonly ElectionTrialResult[] {
  const series = new ElectionSeries(spec, { timeoutUs: timeoutMs * 1000, latencyUs: latencyMs * 1000 });
  runToCompletion(series.simulate());
  return series.outcomes;
}

describe('200 elections', () => {
  it('elect no leader unless the timeout allows for a round trip, and split fewer votes as the timeout grows', () => {
    const counts = [15, 30, 60, 150, 600].map((timeoutMs) => computeElectionStats(elections(timeoutMs, 15)));
    expect(counts.map(({ runs }) => runs)).toEqual([200, 200, 200, 200, 200]);
    expect(counts.map(({ found }) => found)).toEqual([0, 200, 200, 200, 200]);
    expect(counts.map(({ split }) => split)).toEqual([200, 90, 15, 0, 0]);
    expect(counts.map(({ medianUs }) => medianUs)).toEqual([null, 67093, 97849, 198801, 705205]);
  });

  it('depend only on the ratio of timeout to latency', () => {
    const near = elections(150, 15);
    const far = elections(1500, 150);
    expect(computeElectionStats(far).byTerm).toEqual(computeElectionStats(near).byTerm);
    expect(computeElectionStats(elections(150, 150)).found).toBe(0);
  });

  it('are deterministic', () => {
    const once = play(60, 15);
    expect(once).toEqual(elections(60, 15));
    expect(once.map(({ seed }) => seed)).toEqual(
      Array.from({ length: ELECTION_SAMPLE_COUNT }, (_, place) => place + 1),
    );
    const limitUs = electionTimeLimitUs({ timeoutUs: 60_000, latencyUs: 15_000 });
    for (const { tookUs } of once) if (tookUs !== null) expect(tookUs).toBeLessThanOrEqual(limitUs);
  });
});
