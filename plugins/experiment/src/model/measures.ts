import type { ClusterSpec } from '#engine/cluster/types.ts';
import type { Scenario } from '#scenario/types.ts';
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

/** A cluster that is ready to simulate, with its workload. */
export interface PreparedExperimentCluster {
  readonly scenario: Scenario;
  readonly spec: ClusterSpec;
  readonly load: ExperimentWorkload;
}

interface Measure {
  /** The unit of the results. For `share` and `leaderLost`, each run yields 0 or 1. */
  readonly unit: 'ms' | 'share' | 'leaderLost' | 'perSecond' | 'secondsPerYear' | 'commands';
  /** Whether the leader crashes in each run. */
  readonly crashes: boolean;
  /** Simulates the runIndex run and returns its measurement. Infinity if the measured event did not happen in time. */
  simulate(cluster: PreparedExperimentCluster, runIndex: number): number;
}

/** The quantities that an experiment can measure. */
export const EXPERIMENT_MEASURES = {
  /** The time from the leader's crash until another server is leader. */
  newLeader: {
    unit: 'ms',
    crashes: true,
    simulate: ({ spec }, runIndex) => measureTimeToLeader(openRunAfterLeaderCrash(spec, runIndex), spec) / 1000,
  },
  /** The time from the leader's crash until every running server has heard from the new leader. */
  newLeaderHeard: {
    unit: 'ms',
    crashes: true,
    simulate: ({ spec }, runIndex) => measureTimeUntilAllFollow(openRunAfterLeaderCrash(spec, runIndex), spec) / 1000,
  },
  /** Whether the first term after the crash ended without a leader. */
  splitVotes: {
    unit: 'share',
    crashes: true,
    simulate: ({ spec }, runIndex) => Number(endsInSplitVote(openRunAfterLeaderCrash(spec, runIndex))),
  },
  /** The time from the cluster's start until the first leader is elected. */
  firstLeader: {
    unit: 'ms',
    crashes: false,
    simulate: ({ spec }, runIndex) => measureTimeToLeader(openRunAtClusterStart(spec, runIndex), spec) / 1000,
  },
  /** Whether the first term after the start ended without a leader. */
  firstSplitVotes: {
    unit: 'share',
    crashes: false,
    simulate: ({ spec }, runIndex) => Number(endsInSplitVote(openRunAtClusterStart(spec, runIndex))),
  },
  /** The seconds per year without a leader, if the leader crashes once a month. */
  withoutLeader: {
    unit: 'secondsPerYear',
    crashes: true,
    simulate: ({ spec }, runIndex) => estimateLeaderlessSecondsPerYear(spec, runIndex),
  },
  /** The time from a client sending a command until it receives the response. */
  latency: {
    unit: 'ms',
    crashes: false,
    simulate: ({ spec, load }, runIndex) => measureLatencyAndThroughput(spec, load, runIndex).latencyUs / 1000,
  },
  throughput: {
    unit: 'perSecond',
    crashes: false,
    simulate: ({ spec, load }, runIndex) => measureLatencyAndThroughput(spec, load, runIndex).perSecond,
  },
  /** The number of commands per leader crash that are never acknowledged to their client. */
  lostCommands: {
    unit: 'commands',
    crashes: true,
    simulate: ({ spec, load }, runIndex) => countCommandsLostInFailover(spec, load, runIndex),
  },
  /** Whether the leader is deposed when a fully isolated follower reconnects. */
  returningServer: {
    unit: 'leaderLost',
    crashes: false,
    simulate: ({ spec, load }, runIndex) => measureLeaderDisruption(spec, 'all', load, runIndex),
  },
  /** Whether the leader is deposed when a follower is partitioned from the leader only. */
  cutConnection: {
    unit: 'leaderLost',
    crashes: false,
    simulate: ({ spec, load }, runIndex) => measureLeaderDisruption(spec, 'leader', load, runIndex),
  },
} as const satisfies { readonly [name: string]: Measure };

export type ExperimentMeasureName = keyof typeof EXPERIMENT_MEASURES;

/** Returns the settings that are varied by default for this measure. */
export function getDefaultVariedSettings(measure: ExperimentMeasureName): readonly VariedSetting[] {
  if (EXPERIMENT_MEASURES[measure].unit !== 'leaderLost') return [];
  return [
    { setting: 'preVote', values: [false, true] },
    { setting: 'cutTimeouts', values: [0.5, 1, 1.5, 2, 3, 5] },
  ];
}

/** Whether the distribution of the results matters, and not just their mean. */
export function isDistributionMeasure(measure: ExperimentMeasureName): boolean {
  const { unit } = EXPERIMENT_MEASURES[measure];
  return unit === 'ms' || unit === 'commands';
}

export const EXPERIMENT_MEASURE_NAMES = Object.keys(EXPERIMENT_MEASURES) as ExperimentMeasureName[];
