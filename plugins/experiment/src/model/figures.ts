import type { Scenario } from '#scenario/types.ts';
import type { Experiment } from './experiment.ts';
import {
  expectedTimeToNewLeader,
  firstTimeoutProbability,
  PUBLISHED_ELECTION_TIMES_MS,
  PUBLISHED_QUANTILES,
  PUBLISHED_SPLIT_VOTE_RATES,
  PUBLISHED_THROUGHPUT_AND_LATENCY,
  splitVoteProbability,
} from './published.ts';

export interface PublishedDataPoint {
  /** A time or a setting's value. For a non-numeric value, its index in the list. */
  readonly x: number;
  /** A fraction of the runs, or the measured value. */
  readonly y: number;
}

/** A figure of Ongaro's dissertation as an experiment, with the published data for each curve. */
export interface DissertationFigure {
  readonly experiment: Experiment;
  readonly published: readonly (readonly PublishedDataPoint[])[];
}

const RUNS = 10_000;
const SERVERS = 5;
const RANGE_FRACTIONS = Array.from({ length: 21 }, (_, index) => index / 20);

/** Section 9.4: a cross-continent network. All servers start with fresh timers, and disk writes take no time. */
const WAN: Scenario = {
  raftlight: 1,
  servers: SERVERS,
  raft: { electionTimeoutMs: [300, 600], heartbeatMs: 150 },
  network: { latencyMs: [30, 40] },
};

/**
 * Section 9.4: a local network. Two of the four followers have logs too short to win. The leader does not truncate the
 * longer logs, as it sends no entries. LogCabin, which was measured, chose timeouts in whole milliseconds and requested
 * votes only after persisting its own. Latency and disk times are fitted to all curves.
 */
const LAN: Scenario = {
  raftlight: 1,
  servers: [
    { id: 'S1', state: { currentTerm: 2, log: [1], role: 'leader', votes: ['S1', 'S2', 'S3'] } },
    ...[1, 2, 3, 4].map((length) => ({
      id: `S${length + 1}`,
      state: { currentTerm: 1, log: new Array<number>(length).fill(1) },
    })),
  ],
  raft: { electionTimeoutMs: [150, 300], timeoutStepMs: 1, heartbeatMs: 75 },
  network: { latencyMs: [0.5, 2] },
  disks: { writeMs: [0.4, 4.8] },
};

/** Timeouts with a range of one second, long enough that each election is decided before the next begins. */
const ONE_SECOND_RANGE: Scenario = {
  raftlight: 1,
  servers: SERVERS,
  raft: { electionTimeoutMs: [5000, 6000], heartbeatMs: 2500 },
};

const LATENCIES = [0, 20, 50, 100, 150, 200, 300, 400, 500, 700, 1000];
const TIMEOUTS = [20, 30, 40, 50, 70, 100, 150, 200];
/**
 * Section 10.4: S1 is leader, with up to four requests in flight to each follower. It batches all pending entries into
 * one disk write; followers write each request separately. That is how the measured program worked (logcabin/logcabin,
 * tag nasty-thesis-wip). Latency, disk and processing times are fitted to all curves.
 */
const BENCHMARK_CLUSTER: Scenario = {
  raftlight: 1,
  servers: [1, 2, 3, 4, 5].map((id) => ({
    id: `S${id}`,
    ...(id === 1 && { raft: { groupCommit: true } }),
    state: { currentTerm: 1, ...(id === 1 && { role: 'leader', votes: ['S1', 'S2', 'S3'] }) },
  })),
  raft: { commandWorkMs: 0.034, entryWorkMs: 0.008, parallelLeaderWrite: true, pipelining: true, maxInFlight: 4 },
  // The narrow latency range means that messages on one link are rarely reordered.
  network: { latencyMs: [0.145, 0.155] },
  disks: { writeMs: 0.33 },
};
const SIZES = [1, 2, 3, 4, 5];

const varyCrashed = (...values: readonly number[]) => ({ setting: 'crashed', values });

export const DISSERTATION_FIGURES = {
  '9.3': {
    experiment: {
      scenario: { ...ONE_SECOND_RANGE, network: { latencyMs: 0 } },
      measure: 'firstLeader',
      vary: [varyCrashed(0, 1, 2)],
      runs: RUNS,
    },
    published: [5, 4, 3].map((running) =>
      RANGE_FRACTIONS.map((fraction) => ({ x: 5000 + 1000 * fraction, y: firstTimeoutProbability(fraction, running) })),
    ),
  },
  '9.5': {
    experiment: {
      scenario: ONE_SECOND_RANGE,
      measure: 'firstSplitVotes',
      vary: [varyCrashed(0, 1, 2), { setting: 'latencyMs', values: LATENCIES }],
      runs: RUNS,
    },
    published: [5, 4, 3].map((running) =>
      LATENCIES.map((x) => ({ x, y: splitVoteProbability(x / 1000, SERVERS, running) })),
    ),
  },
  '9.6': createVariableLatencyFigure(1),
  '9.6b': createVariableLatencyFigure(2),
  '9.7': {
    experiment: {
      scenario: {
        ...ONE_SECOND_RANGE,
        raft: { electionTimeoutMs: [100, 200], heartbeatMs: 50 },
        network: { latencyMs: 10 },
      },
      measure: 'newLeader',
      vary: [varyCrashed(0, 1), { setting: 'timeoutMs', values: TIMEOUTS }],
      runs: RUNS,
    },
    published: [4, 3].map((running) =>
      TIMEOUTS.map((x) => ({ x, y: expectedTimeToNewLeader(10 / x, SERVERS, running) * x })),
    ),
  },
  '9.8a': createElectionTimeFigure('9.8a', LAN, 'newLeaderHeard', {
    setting: 'electionTimeoutMs',
    values: [150, [150, 151], [150, 155], [150, 175], [150, 200], [150, 300]],
  }),
  '9.8b': createElectionTimeFigure('9.8b', LAN, 'newLeaderHeard', {
    setting: 'timeoutMs',
    values: [12, 25, 50, 100, 150],
  }),
  '9.9': createElectionTimeFigure('9.9', WAN, 'firstLeader', varyCrashed(0, 1, 2)),
  '9.10': createElectionTimeFigure(
    '9.10',
    { ...WAN, servers: createServersWithLogs(5, 4, 3, 2, 1) },
    'firstLeader',
    varyCrashed(0, 1, 2),
  ),
  '10.3a': {
    experiment: {
      scenario: BENCHMARK_CLUSTER,
      measure: 'throughput',
      vary: [
        { setting: 'commandsAtOnce', values: [1, 10, 100] },
        { setting: 'voters', values: SIZES },
      ],
      runs: 100,
    },
    published: PUBLISHED_THROUGHPUT_AND_LATENCY.throughput.map((thousands) =>
      thousands.map((y, index) => ({ x: index + 1, y: 1000 * y })),
    ),
  },
  '10.3b': {
    experiment: {
      scenario: BENCHMARK_CLUSTER,
      measure: 'latency',
      vary: [varyCrashed(0), { setting: 'voters', values: SIZES }],
      runs: 100,
    },
    published: PUBLISHED_THROUGHPUT_AND_LATENCY.latency.map((latencies) =>
      latencies.map((y, index) => ({ x: index + 1, y })),
    ),
  },
} as const satisfies { readonly [name: string]: DissertationFigure };

export type DissertationFigureName = keyof typeof DISSERTATION_FIGURES;
export const DISSERTATION_FIGURE_NAMES = Object.keys(DISSERTATION_FIGURES) as DissertationFigureName[];

/** Creates figure 9.6 for five servers, of which `count` have crashed. */
function createVariableLatencyFigure(count: 1 | 2): DissertationFigure {
  const { spreads, latencies } = PUBLISHED_SPLIT_VOTE_RATES;
  const shares = PUBLISHED_SPLIT_VOTE_RATES.shares[count === 1 ? 0 : 1];
  const inMs = (fraction: number): number => 1000 * fraction;
  const vary = [
    { setting: 'jitterMs', values: spreads.map(inMs) },
    { setting: 'latencyMs', values: latencies.map(inMs) },
  ];
  const servers = createServersWithRunning(SERVERS - count);
  return {
    experiment: { scenario: { ...ONE_SECOND_RANGE, servers }, measure: 'firstSplitVotes', vary, runs: RUNS },
    published: shares.map((row) => row.map((y, index) => ({ x: inMs(latencies[index] ?? 0), y }))),
  };
}

function createElectionTimeFigure(
  name: keyof typeof PUBLISHED_ELECTION_TIMES_MS,
  scenario: Scenario,
  measure: 'newLeaderHeard' | 'firstLeader',
  varied: Experiment['vary'][number],
): DissertationFigure {
  const published = PUBLISHED_ELECTION_TIMES_MS[name].map((row) =>
    row.map((x, index) => ({ x, y: PUBLISHED_QUANTILES[index] ?? 0 })),
  );
  // Figures 9.8a and 9.8b were measured with 1000 runs per curve; the others were simulated.
  const runs = measure === 'newLeaderHeard' ? 1000 : RUNS;
  return { experiment: { scenario, measure, vary: [varied], runs }, published };
}

/** Returns five servers, of which only the first `running` are up. */
function createServersWithRunning(running: number): Scenario['servers'] {
  return SIZES.map((id) => ({ id: `S${id}`, ...(id > running && { state: { down: true } }) }));
}

function createServersWithLogs(...lengths: readonly number[]): Scenario['servers'] {
  return lengths.map((length, index) => ({
    id: `S${index + 1}`,
    state: { currentTerm: 1, log: new Array<number>(length).fill(1) },
  }));
}
