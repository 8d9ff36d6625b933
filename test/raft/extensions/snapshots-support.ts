import { listSortedKeyValues } from '#engine/cluster/machine.ts';
import type { ServerId } from '#raft/configuration.ts';
import type { Snapshot } from '#raft/extensions/state.ts';
import type { Effect } from '#raft/inputs-and-effects.ts';
import type { Server } from '#raft/server.ts';
import { baseSettings, type receive, set, stepWith } from '../support.ts';
import { type ClusterOptions, ledByS1, type TestCluster } from '../test-cluster.ts';

/** Helpers for the snapshot tests. */

export const snapshotEvery3 = { ...baseSettings, snapshotEntries: 3 };
export const chunksOfTwo = { ...baseSettings, snapshotChunk: 2 };

export function orderSnapshot(server: Server) {
  return stepWith(server, { type: 'OrderReceived', order: { type: 'TakeSnapshot' }, localUs: 0 });
}

/** Returns the indexes at which a step requests a snapshot. */
export function requestedSnapshots(effects: readonly Effect[]): number[] {
  return effects.flatMap((effect) => (effect.type === 'TakeSnapshot' ? [effect.index] : []));
}

export function snapshotWasTaken(server: Server, of: Snapshot) {
  return stepWith(server, { type: 'SnapshotTaken', index: of.lastIndex, data: of.data, localUs: 0 });
}

export function restoresMachine(effects: readonly Effect[]): boolean {
  return effects.some((effect) => effect.type === 'RestoreMachine');
}

/** Returns the InstallSnapshot request that a step sent to `to`. Throws if there is none. */
export function chunkTo(result: ReturnType<typeof receive>, to: ServerId) {
  const found = result.sent.find((sent) => sent.to === to && sent.message.type === 'InstallSnapshotRequest');
  if (found?.message.type !== 'InstallSnapshotRequest') throw new Error(`no snapshot was sent to S${to}`);
  return found.message;
}

export function submitCommands(stage: TestCluster, count: number, from = 1): TestCluster {
  for (let index = 0; index < count; index++) {
    stage.ask(1, set(`k${(index + from) % 4}`, index + from)).until(stage.run.nowUs / 1000 + 60);
  }
  return stage;
}

export function storeContents(stage: TestCluster, server: ServerId) {
  return listSortedKeyValues(stage.member(server).machine);
}

/**
 * Creates a cluster in which S3 has missed `missed` commands, which the others have compacted by the time that it
 * reconnects.
 */
export function withLaggingS3(options: ClusterOptions = {}, missed = 8): TestCluster {
  const stage = ledByS1({ raft: { snapshotEntries: 3, ...options.raft }, ...options }, 300).partition([1, 2], [3]);
  stage.act({ do: 'freezeTimer', server: 3, timer: 0 });
  return submitCommands(stage, missed).heal();
}
