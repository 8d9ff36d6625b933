import { RandomPurpose, randomBits } from '#base/random.ts';
import { openClusterRun } from '#engine/cluster/cluster.ts';
import { findCurrentLeader } from '#engine/cluster/leader.ts';
import type { ClusterSpec } from '#engine/cluster/types.ts';
import { runActionStep } from '#engine/simulation/actions.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import type { Scenario } from '#scenario/types.ts';
import type { ElectionTimeoutCost } from '../src/model/timeout-advice.ts';

/** Statistics from a long simulation with periodic leader crashes. */
export interface LeaderCrashStats {
  readonly crashes: number;
  /** Number of leaders elected although the previous leader had not crashed. */
  readonly needless: number;
  /** Time without a leader after each crash, in ms. */
  readonly outages: readonly number[];
}

const SECOND_US = 1_000_000;

/** Returns the scenario's cluster spec with the recommended timeouts applied. */
export function createSpecWithTimeouts(
  scenario: Scenario,
  { timeoutMs, longestMs, heartbeatMs }: ElectionTimeoutCost,
): ClusterSpec {
  const raft = { ...scenario.raft, electionTimeoutMs: [timeoutMs, longestMs] as const, heartbeatMs };
  return scenarioToSpec({ ...scenario, raft });
}

/**
 * Simulates a cluster for `seconds`. The leader crashes at a random time in each `crashEvery` interval and restarts ten
 * seconds later.
 */
export function simulateLeaderCrashes(
  spec: ClusterSpec,
  seed: number,
  seconds: number,
  crashEvery: number,
): LeaderCrashStats {
  const run = openClusterRun({ ...spec, seed });
  const outages: number[] = [];
  let needless = 0;
  let term = 0;
  let crashedUs: number | null = 0;
  const advanceTo = (untilUs: number): void => {
    while (run.advance(untilUs)) {
      const state = run.record.after?.state;
      if (state?.kind !== 'server' || state.raft.role !== 'leader' || state.raft.currentTerm <= term) continue;
      term = state.raft.currentTerm;
      if (crashedUs === null) needless++;
      // The initial election does not end an outage.
      else if (crashedUs > 0) outages.push((run.nowUs - crashedUs) / 1000);
      crashedUs = null;
    }
  };
  let crashes = 0;
  for (let from = 0; from < seconds; from += crashEvery) {
    const part = (randomBits(seed, RandomPurpose.experiment, 1, 0, from) / 2 ** 32) * 0.5 + 0.25;
    const atUs = Math.round((from + crashEvery * part) * SECOND_US);
    advanceTo(atUs);
    const leader = findCurrentLeader(run)?.raft.id ?? 1;
    runActionStep(run, { do: 'crash', server: leader }, atUs);
    crashes++;
    crashedUs = atUs;
    const backUs = atUs + 10 * SECOND_US;
    advanceTo(backUs);
    runActionStep(run, { do: 'restart', server: leader }, backUs);
    advanceTo(Math.min(seconds, from + crashEvery) * SECOND_US);
  }
  return { crashes, needless, outages };
}
