import type { Job } from '#base/job.ts';
import { openClusterRun } from '../cluster/cluster.ts';
import { advanceUntilLeader, highestTerm } from '../cluster/leader.ts';
import type { ClusterSpec } from '../cluster/types.ts';

/** The number of elections simulated for one chart. */
export const ELECTION_SAMPLE_COUNT = 200;
/** An election counts as failed after this many timeouts and round trips. */
const MAX_ROUNDS = 10;

/** The result of starting a leaderless cluster once. */
export interface ElectionTrialResult {
  readonly seed: number;
  /** The time until a leader was elected, or null if none was within the time limit. */
  readonly tookUs: number | null;
  /** The term of the elected leader, or else the highest term tried. Every earlier term was a failed election. */
  readonly term: number;
}

/** The timing of a simulated election: timeouts are sampled from `[T, 2T]`, and the latency is one-way. */
export interface ElectionTiming {
  readonly timeoutUs: number;
  readonly latencyUs: number;
}

/** Returns how long to wait for a leader. It scales with both times, so that all timings are judged alike. */
export function electionTimeLimitUs({ timeoutUs, latencyUs }: ElectionTiming): number {
  return MAX_ROUNDS * (timeoutUs + 2 * latencyUs);
}

/**
 * Returns a spec for a freshly started cluster with this timing on every link and server. It keeps the servers, rules,
 * switches, disks and clocks, but drops all initial state, actions and scripted values, which would be the same in
 * every run.
 */
function electionSpec(spec: ClusterSpec, { timeoutUs, latencyUs }: ElectionTiming, seed: number): ClusterSpec {
  const { servers } = spec;
  const link = {
    ...spec.newcomer.link,
    lowUs: latencyUs,
    highUs: latencyUs,
    lossPpm: 0,
    duplicatePpm: 0,
    cut: false,
    scriptedUs: [],
  };

  return {
    ...spec,
    seed,
    clients: 0,
    electionTimeout: { lowUs: timeoutUs, highUs: 2 * timeoutUs },
    heartbeatUs: Math.max(1, Math.floor(timeoutUs / 3)),
    links: new Array<typeof link>(servers * servers).fill(link),
    newcomer: { ...spec.newcomer, link },
    scriptedTimeouts: spec.scriptedTimeouts.map(() => []),
    holdMessages: false,
    freezeTimers: false,
    initial: spec.initial.map(() => null),
    messages: [],
    actions: [],
  };
}

/**
 * Simulates elections of one cluster incrementally, with seeds from 1 upwards. Deterministic: each seed determines its
 * run.
 */
export class ElectionSeries {
  readonly outcomes: ElectionTrialResult[] = [];
  private readonly spec: ClusterSpec;
  private readonly times: ElectionTiming;

  constructor(spec: ClusterSpec, times: ElectionTiming) {
    this.spec = spec;
    this.times = times;
  }

  get isComplete(): boolean {
    return this.outcomes.length >= ELECTION_SAMPLE_COUNT;
  }

  /** Simulates the remaining elections, yielding after each. */
  *simulate(): Job {
    while (!this.isComplete) {
      const seed = this.outcomes.length + 1;
      const run = openClusterRun(electionSpec(this.spec, this.times, seed));
      const leader = advanceUntilLeader(run, 0, electionTimeLimitUs(this.times));
      this.outcomes.push({ seed, tookUs: leader === null ? null : run.nowUs, term: highestTerm(run) });
      yield;
    }
  }
}

/** Summary statistics over many simulated elections. */
export interface ElectionStats {
  readonly runs: number;
  readonly found: number;
  /** The number of runs that elected no leader in time. */
  readonly none: number;
  /** The number of runs in which at least one term passed without a leader. */
  readonly split: number;
  /** The median time to elect a leader, or null if fewer than half of the runs elected one. */
  readonly medianUs: number | null;
  /** The number of runs that elected their leader in each term, in ascending order of term. */
  readonly byTerm: readonly (readonly [term: number, runs: number])[];
}

export function computeElectionStats(outcomes: readonly ElectionTrialResult[]): ElectionStats {
  const found = outcomes.filter(({ tookUs }) => tookUs !== null);
  const times = found.map(({ tookUs }) => tookUs ?? 0).sort((a, b) => a - b);
  const terms = new Map<number, number>();
  for (const { term } of found) terms.set(term, (terms.get(term) ?? 0) + 1);
  return {
    runs: outcomes.length,
    found: found.length,
    none: outcomes.length - found.length,
    split: outcomes.filter(({ tookUs, term }) => term > 1 || (tookUs === null && term > 0)).length,
    medianUs: times[Math.ceil(outcomes.length / 2) - 1] ?? null,
    byTerm: [...terms].sort(([a], [b]) => a - b),
  };
}
