import { replacedAt } from '#base/arrays.ts';
import type { Order } from '../command.ts';
import type { ServerId } from '../configuration.ts';
import { latestConfiguration } from '../log.ts';
import type { InstallSnapshotRequest } from '../messages.ts';
import type { Decision } from '../rules.ts';
import type { Leader } from '../server.ts';
import { decideBy, note, replaceByCopy, send, type Turn } from '../turn.ts';
import { sendWithoutDiskWait } from './disk.ts';
import { flowOf, type SnapshotData, type SnapshotTransfer } from './state.ts';

/** Snapshots (chapter 5): a server takes one, discards what it covers, and as a leader sends it to followers. */

/** After entries were applied: takes a snapshot if the log has grown enough and the last snapshot is on disk. */
export function considerSnapshot(turn: Turn): void {
  const { log, snapshot, lastApplied } = turn.server;
  if (snapshot !== null && snapshot.lastIndex > log.baseIndex) return;
  const { snapshotEntries, snapshotFactor } = turn.config;
  const applied = lastApplied - log.baseIndex;
  const values = { applied, snapshotEntries, snapshotFactor, previousSize: snapshot?.data.size ?? 0 };
  const decision = decideBy(turn, 'snapshotSizeRule', values);
  if (decision.outcome) beginSnapshot(turn, decision);
}

/** An administrator orders a snapshot. The server refuses if it has applied nothing since the last one. */
export function snapshotOrdered(turn: Turn, order: Extract<Order, { readonly type: 'TakeSnapshot' }>): void {
  const { lastApplied, snapshot } = turn.server;
  const decision = decideBy(turn, 'snapshotRule', { lastApplied, snapshotIndex: snapshot?.lastIndex ?? 0 });
  if (decision.outcome) beginSnapshot(turn, decision);
  else note(turn, () => ({ type: 'OrderRefused', order, decision }));
}

function beginSnapshot(turn: Turn, decision: Decision): void {
  const { lastApplied: index } = turn.server;
  note(turn, () => ({ type: 'SnapshotDecided', index, decision }));
  turn.effects.push({ type: 'TakeSnapshot', index });
}

/** The server saves the snapshot. The entries that it covers stay in the log until the snapshot is on disk. */
export function snapshotTaken(turn: Turn, lastIndex: number, data: SnapshotData): void {
  const { server } = turn;
  const lastTerm = server.log.termAt(lastIndex);
  if (lastTerm === undefined || lastIndex > server.lastApplied) return;
  const { configuration } = latestConfiguration(server.log, lastIndex, server.baseConfiguration);
  replaceByCopy(turn, server).snapshot = { lastIndex, lastTerm, configuration, data };
  note(turn, () => ({ type: 'SnapshotTaken', lastIndex, lastTerm, size: data.size }));
}

/** A snapshot is on disk. The server discards the entries that it covers. */
export function discardCovered(turn: Turn, snapshotIndex: number): void {
  const { server } = turn;
  const { log } = server;
  // Only discard entries that are applied. Unapplied ones are still needed.
  if (log.termAt(snapshotIndex) === undefined || snapshotIndex > server.lastApplied) return;
  const { configuration: baseConfiguration } = latestConfiguration(log, snapshotIndex, server.baseConfiguration);
  const next = replaceByCopy(turn, server);
  next.log = log.discardTo(snapshotIndex);
  next.baseConfiguration = baseConfiguration;
  note(turn, () => ({ type: 'LogDiscarded', toIndex: snapshotIndex, count: snapshotIndex - log.baseIndex }));
}

/**
 * The log no longer has the next entry that the follower needs: it gets a snapshot, one chunk at a time. A chunk that got
 * no answer is sent again with the heartbeat (`always`).
 */
export function sendSnapshot(turn: Turn, leader: Leader, follower: ServerId, always: boolean): void {
  const current = leader.installing[follower] ?? null;
  if (current !== null && !always) return;
  const chosen = chooseSnapshot(leader, current);
  if (chosen === null) return;
  if (chosen !== current) {
    replaceByCopy(turn, leader).installing = replacedAt(leader.installing, follower, chosen);
    const values = { nextIndex: leader.nextIndex[follower] ?? 1, discardedTo: leader.log.baseIndex };
    const decision = decideBy(turn, 'snapshotNeededRule', values);
    note(turn, () => ({ type: 'SnapshotSendingStarted', follower, lastIndex: chosen.snapshot.lastIndex, decision }));
  }
  sendChunk(turn, leader, follower, chosen, always);
}

/**
 * A snapshot that has arrived in part is finished, even if there is a newer one. Otherwise a slow follower might never get a
 * complete one.
 */
function chooseSnapshot({ snapshot }: Leader, current: SnapshotTransfer | null): SnapshotTransfer | null {
  if (current !== null && (current.offset > 0 || current.snapshot === snapshot)) return current;
  return snapshot === null ? null : { snapshot, offset: 0 };
}

/** The follower already has what the snapshot covers. It gets entries instead. */
export function endSnapshot(turn: Turn, leader: Leader, follower: ServerId): void {
  if ((leader.installing[follower] ?? null) === null) return;
  const ended = replaceByCopy(turn, leader);
  ended.installing = replacedAt(leader.installing, follower, null);
  note(turn, () => ({ type: 'FlowChanged', follower, to: flowOf(ended, follower) }));
}

/**
 * Sends as much of the snapshot as one message may carry, from `offset` on. A snapshot holds committed state only, so a
 * chunk that serves as a heartbeat may pass the leader's disk.
 */
export function sendChunk(
  turn: Turn,
  leader: Leader,
  follower: ServerId,
  { snapshot, offset }: SnapshotTransfer,
  isHeartbeat = false,
): void {
  const { snapshotChunk, heartbeatsPassDisk } = turn.config;
  const { data, lastIndex, lastTerm, configuration } = snapshot;
  const left = data.size - offset;
  const count = snapshotChunk === 0 ? left : Math.min(snapshotChunk, left);

  const request: InstallSnapshotRequest = {
    type: 'InstallSnapshotRequest',
    term: leader.currentTerm,
    leaderId: leader.id,
    lastIndex,
    lastTerm,
    lastConfig: offset === 0 ? configuration : null,
    offset,
    data: { data, offset, count },
    done: count === left,
  };
  if (isHeartbeat && heartbeatsPassDisk) sendWithoutDiskWait(turn, leader, follower, request);
  else send(turn, follower, request);
}

/** Drops the chunks of an unfinished snapshot: there is another leader, another term or another snapshot now. */
export function dropPartial(turn: Turn): void {
  const { partial } = turn.server;
  if (partial === null) return;
  replaceByCopy(turn, turn.server).partial = null;
  const { snapshot, received } = partial;
  note(turn, () => ({ type: 'PartialSnapshotDropped', lastIndex: snapshot.lastIndex, received }));
}
