import { replacedAt } from '#base/arrays.ts';
import { adoptNewerTerm, isStaleRequest, isStaleResponse } from '../basic/all-servers.ts';
import { followLeader } from '../basic/append-entries.ts';
import { continueAfterAppendSuccess } from '../basic/leader.ts';
import type { ServerId } from '../configuration.ts';
import { Log, latestConfiguration } from '../log.ts';
import type { InstallSnapshotRequest, InstallSnapshotResponse } from '../messages.ts';
import { rules } from '../rules.ts';
import { isReplicationTarget, type Leader } from '../server.ts';
import type { LeaderTurn } from '../turn.ts';
import { decideBy, isLeaderTurn, note, replaceByCopy, send, type Turn } from '../turn.ts';
import { rememberAnswer, remembersAnswers } from './contact.ts';
import { supersededFrom } from './disk.ts';
import { inFlightAfter } from './pipelining.ts';
import { dropPartial, sendChunk } from './snapshots.ts';
import type { PartialSnapshot, Snapshot } from './state.ts';

/** The InstallSnapshot RPC (figure 5.3), with which a leader sends its snapshot in chunks. */

/** A follower receives a chunk. */
export function installSnapshotReceived(turn: Turn, from: ServerId, request: InstallSnapshotRequest): void {
  adoptNewerTerm(turn, request);
  if (isStaleRequest(turn, from, request.term)) {
    answer(turn, from, request, 0, 0);
    return;
  }

  followLeader(turn, request);
  // Two leaders in one term: Election Safety is violated already.
  if (turn.server.role === 'leader') return;
  if (isOld(turn, request)) {
    answer(turn, from, request, 0, request.lastIndex);
    return;
  }

  const partial = writeChunk(turn, request);
  // The snapshot is complete when it ends where its last chunk does. Otherwise an earlier chunk is missing.
  const isWhole = request.done && partial?.received === request.offset + request.data.count;
  if (partial === null || !isWhole) {
    answer(turn, from, request, partial?.received ?? 0, 0);
    return;
  }

  install(turn, partial.snapshot);
  answer(turn, from, request, partial.received, request.lastIndex);
}

/**
 * Whether everything in the snapshot is already committed on this server. If so, the leader is told and nothing
 * changes.
 */
function isOld(turn: Turn, { lastIndex, leaderId }: InstallSnapshotRequest): boolean {
  const decision = decideBy(turn, 'oldSnapshotRule', { lastIndex, commitIndex: turn.server.commitIndex });
  if (decision.outcome) return false;
  dropPartial(turn);
  note(turn, () => ({ type: 'SnapshotIgnored', leader: leaderId, lastIndex, decision }));
  return true;
}

/**
 * Chunks are written in order. A chunk that comes again changes nothing. Null if nothing of the snapshot is there yet and
 * this is not its first chunk.
 */
function writeChunk(turn: Turn, request: InstallSnapshotRequest): PartialSnapshot | null {
  const partial = partialFor(turn, request);
  if (partial === null) return null;
  const { offset, data, leaderId, lastIndex } = request;
  const decision = decideBy(turn, 'snapshotChunkRule', { offset, received: partial.received });
  const grown = decision.outcome ? { ...partial, received: offset + data.count } : partial;
  if (turn.server.partial !== grown) replaceByCopy(turn, turn.server).partial = grown;
  const { received } = grown;
  const { size } = data.data;
  note(turn, () => ({ type: 'SnapshotChunkReceived', leader: leaderId, lastIndex, received, size, decision }));
  return grown;
}

/** What has arrived of this snapshot from this leader. Chunks of any other snapshot are dropped. */
function partialFor(turn: Turn, request: InstallSnapshotRequest): PartialSnapshot | null {
  const { partial } = turn.server;
  const { leaderId, lastIndex, lastTerm, lastConfig, data } = request;
  if (partial !== null) {
    const { snapshot } = partial;
    const isSame = snapshot.lastIndex === lastIndex && snapshot.lastTerm === lastTerm;
    if (isSame && partial.leaderId === leaderId) return partial;
    dropPartial(turn);
  }
  if (lastConfig === null) return null;

  // The initial configuration is not in the log, so a server that was added later may have taken a snapshot without one.
  const configuration = lastConfig.voters.length > 0 ? lastConfig : turn.server.baseConfiguration;
  return { leaderId, snapshot: { lastIndex, lastTerm, configuration, data: data.data }, received: 0 };
}

/** The whole snapshot is here. It replaces the state machine and the part of the log that it covers. */
function install(turn: Turn, snapshot: Snapshot): void {
  const { server } = turn;
  const { lastIndex, lastTerm, configuration, data } = snapshot;
  const termAtLastIndex = server.log.termAt(lastIndex) ?? null;
  const decision = decideBy(turn, 'retainedEntriesRule', { lastTerm, termAtLastIndex });
  const log = turn.protocol.logBehindSnapshot(server.log, lastIndex, lastTerm);
  const standing = latestConfiguration(log, log.lastIndex, configuration);

  const next = replaceByCopy(turn, server);
  next.snapshot = snapshot;
  next.log = log;
  next.configuration = standing.configuration;
  next.configurationIndex = standing.index;
  next.baseConfiguration = configuration;
  next.commitIndex = lastIndex;
  next.lastApplied = lastIndex;
  next.durableIndex = Math.min(server.durableIndex, log.lastIndex);
  if (termAtLastIndex !== lastTerm) next.superseded = supersededFrom(server, server.log.baseIndex + 1);
  next.partial = null;

  turn.effects.push({ type: 'RestoreMachine', data });
  note(turn, () => ({ type: 'SnapshotInstalled', lastIndex, lastTerm, retained: log.lastIndex - lastIndex, decision }));
}

/** If the log has the last entry of the snapshot, the entries that follow it stay. Otherwise nothing stays. */
export function logBehindSnapshot(log: Log, lastIndex: number, lastTerm: number): Log {
  return log.termAt(lastIndex) === lastTerm ? log.discardTo(lastIndex) : Log.after(lastIndex, lastTerm, []);
}

function answer(
  turn: Turn,
  to: ServerId,
  { lastIndex, offset }: InstallSnapshotRequest,
  received: number,
  matchIndex: number,
): void {
  const { currentTerm: term } = turn.server;
  send(turn, to, { type: 'InstallSnapshotResponse', term, lastIndex, offset, received, matchIndex });
}

/** A follower has answered a chunk of a snapshot. */
export function installSnapshotResponseReceived(turn: Turn, from: ServerId, response: InstallSnapshotResponse): void {
  adoptNewerTerm(turn, response);
  if (isStaleResponse(turn, from, response.term, 'leader')) return;
  if (!isLeaderTurn(turn) || !isReplicationTarget(turn.server, from)) return;
  if (remembersAnswers(turn)) rememberAnswer(turn, turn.server, from);
  if (response.matchIndex > 0) snapshotInstalled(turn, turn.server, from, response.matchIndex);
  else chunkReceived(turn, turn.server, from, response);
}

/** The follower has everything that the snapshot covers. The entries after it follow at once. */
function snapshotInstalled(turn: LeaderTurn, leader: Leader, from: ServerId, acknowledgedIndex: number): void {
  const matchIndex = leader.matchIndex[from] ?? 0;
  const installing = leader.installing[from] ?? null;
  const finished = installing !== null && installing.snapshot.lastIndex <= acknowledgedIndex;
  const values = { acknowledgedIndex, matchIndex };
  const advances = rules.matchIndexRule(values);
  if (!advances && !finished) return;
  const next = replaceByCopy(turn, leader);
  next.nextIndex = replacedAt(leader.nextIndex, from, Math.max(leader.nextIndex[from] ?? 1, acknowledgedIndex + 1));
  next.matchIndex = advances ? replacedAt(leader.matchIndex, from, acknowledgedIndex) : leader.matchIndex;
  next.awaiting = replacedAt(leader.awaiting, from, 0);
  next.installing = finished ? replacedAt(leader.installing, from, null) : leader.installing;
  // The snapshot also acknowledges the requests that were in flight before it. Otherwise they would fill the window
  // forever.
  next.inFlight = inFlightAfter(turn, leader, from, acknowledgedIndex);
  continueAfterAppendSuccess(turn, leader, from, values);
}

/** Only the answer to the chunk that is on the way counts. The follower says which offset it needs next. */
function chunkReceived(
  turn: Turn,
  leader: Leader,
  from: ServerId,
  { lastIndex, offset, received }: InstallSnapshotResponse,
): void {
  const installing = leader.installing[from] ?? null;
  if (installing === null || installing.snapshot.lastIndex !== lastIndex || installing.offset !== offset) return;
  if (received === offset) return;
  const { size } = installing.snapshot.data;
  note(turn, () => ({ type: 'SnapshotChunkAnswered', follower: from, received, size }));
  const next = { ...installing, offset: received };
  replaceByCopy(turn, leader).installing = replacedAt(leader.installing, from, next);
  sendChunk(turn, leader, from, next);
}
