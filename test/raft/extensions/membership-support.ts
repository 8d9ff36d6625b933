import { type ChangeStatus, type Configuration, configurationOfVoters } from '#raft/configuration.ts';
import { type ClusterOptions, manualCluster, TestCluster } from '../test-cluster.ts';

/** Helpers for the membership tests. */

export const singleChanges = { membership: 'single', commitBeforeChange: true } as const;
export const jointChanges = { membership: 'joint', commitBeforeChange: true } as const;

export function withVoters(...voters: number[]): Configuration {
  return configurationOfVoters(voters);
}

/**
 * Creates a cluster that S1 leads from 120 ms on. The first `voters` servers are voters, and the others wait to be
 * added.
 */
export function ledByS1WithVoters(voters: number, servers: number, options: ClusterOptions = {}): TestCluster {
  const timeouts = Array.from({ length: servers }, (_, index) => [index === 0 ? 100 : 900]);
  const configuration = Array.from({ length: voters }, (_, index) => index + 1);
  return new TestCluster({ servers, configuration, timeouts, raft: singleChanges, ...options }).until(400);
}

export function changeStatuses(stage: TestCluster): ChangeStatus[] {
  return stage.of('ChangeAnswered').map(({ fact }) => fact.status);
}

export function votersSeenBy(stage: TestCluster, server: number): readonly number[] {
  return stage.raft(server).configuration.voters;
}

/**
 * Creates a manually stepped cluster of `servers` servers. S1 leads the first `voters` in term 1, and its no-op is
 * committed on all of them.
 */
export function manualWithVoters(voters: number, servers: number, options: ClusterOptions = {}): TestCluster {
  const ids = Array.from({ length: voters }, (_, index) => index + 1);
  return manualCluster({ servers, configuration: ids, raft: singleChanges, ...options })
    .elect(1, ...ids.slice(1, Math.floor(voters / 2) + 1))
    .settle(...ids)
    .heartbeat(1)
    .settle(...ids);
}
