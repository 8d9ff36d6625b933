import type { ClusterSpec } from '../../../engine/cluster/types.ts';
import type { Scenario } from '../../../run/scenario/types.ts';
import { countCommandsLostInFailover, measureLatencyAndThroughput } from './commands.ts';
import {
  endsInSplitVote,
  estimateLeaderlessSecondsPerYear,
  measureTimeToLeader,
  measureTimeUntilAllFollow,
  openRunAfterLeaderCrash,
  openRunAtClusterStart,
} from './elections.ts';
import { measureLeaderDisruption } from './follower-partition.ts';
import type { ExperimentWorkload, VariedSetting } from './settings.ts';

/** A cluster that is ready to run, and what is asked of it. */
export interface PreparedExperimentCluster {
  readonly scenario: Scenario;
  readonly spec: ClusterSpec;
  readonly load: ExperimentWorkload;
}

interface Measure {
  /** What the numbers are: a `share` and `leaderLost` are 0 or 1 for each run. */
  readonly unit: 'ms' | 'share' | 'leaderLost' | 'perSecond' | 'secondsPerYear' | 'commands';
  /** Whether the leader crashes in each run. */
  readonly crashes: boolean;
  /** The number that this run gives. Infinity if what is measured did not happen for very long. */
  simulate(cluster: PreparedExperimentCluster, nth: number): number;
}

/** What an experiment can measure. */
export const EXPERIMENT_MEASURES = {
  /** From the crash of the leader until another server leads. */
  newLeader: {
    unit: 'ms',
    crashes: true,
    simulate: ({ spec }, nth) => measureTimeToLeader(openRunAfterLeaderCrash(spec, nth), spec) / 1000,
  },
  /** From the crash of the leader until a message of the new leader has reached every other running server. */
  newLeaderHeard: {
    unit: 'ms',
    crashes: true,
    simulate: ({ spec }, nth) => measureTimeUntilAllFollow(openRunAfterLeaderCrash(spec, nth), spec) / 1000,
  },
  /** Whether the first term after the crash ended without a leader. */
  splitVotes: {
    unit: 'share',
    crashes: true,
    simulate: ({ spec }, nth) => Number(endsInSplitVote(openRunAfterLeaderCrash(spec, nth))),
  },
  /** From the start of all servers until one leads. */
  firstLeader: {
    unit: 'ms',
    crashes: false,
    simulate: ({ spec }, nth) => measureTimeToLeader(openRunAtClusterStart(spec, nth), spec) / 1000,
  },
  /** Whether the first term after the start ended without a leader. */
  firstSplitVotes: {
    unit: 'share',
    crashes: false,
    simulate: ({ spec }, nth) => Number(endsInSplitVote(openRunAtClusterStart(spec, nth))),
  },
  /** In a year in which the leader crashes once a month. */
  withoutLeader: {
    unit: 'secondsPerYear',
    crashes: true,
    simulate: ({ spec }, nth) => estimateLeaderlessSecondsPerYear(spec, nth),
  },
  /** From the moment a client sends a command until it gets the answer. */
  latency: {
    unit: 'ms',
    crashes: false,
    simulate: ({ spec, load }, nth) => measureLatencyAndThroughput(spec, load, nth).latencyUs / 1000,
  },
  throughput: {
    unit: 'perSecond',
    crashes: false,
    simulate: ({ spec, load }, nth) => measureLatencyAndThroughput(spec, load, nth).perSecond,
  },
  /** Commands of which clients never heard that they were carried out, for each crash of the leader. */
  lostCommands: {
    unit: 'commands',
    crashes: true,
    simulate: ({ spec, load }, nth) => countCommandsLostInFailover(spec, load, nth),
  },
  /** Whether the leader loses its leadership to a follower that returns after it was cut off from all. */
  returningServer: {
    unit: 'leaderLost',
    crashes: false,
    simulate: ({ spec, load }, nth) => measureLeaderDisruption(spec, 'all', load, nth),
  },
  /** The same if the follower was cut off only from the leader. */
  cutConnection: {
    unit: 'leaderLost',
    crashes: false,
    simulate: ({ spec, load }, nth) => measureLeaderDisruption(spec, 'leader', load, nth),
  },
} as const satisfies { readonly [name: string]: Measure };

export type ExperimentMeasureName = keyof typeof EXPERIMENT_MEASURES;

/** What is varied for this measure unless somebody says otherwise. */
export function getDefaultVariedSettings(measure: ExperimentMeasureName): readonly VariedSetting[] {
  if (EXPERIMENT_MEASURES[measure].unit !== 'leaderLost') return [];
  return [
    { setting: 'preVote', values: [false, true] },
    { setting: 'cutTimeouts', values: [0.5, 1, 1.5, 2, 3, 5] },
  ];
}

/** Whether it matters how the numbers of the runs are spread, and not only their mean. */
export function isDistributionMeasure(measure: ExperimentMeasureName): boolean {
  const { unit } = EXPERIMENT_MEASURES[measure];
  return unit === 'ms' || unit === 'commands';
}

export const EXPERIMENT_MEASURE_NAMES = Object.keys(EXPERIMENT_MEASURES) as ExperimentMeasureName[];
