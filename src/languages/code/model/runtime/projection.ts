import { replacedAt } from '#base/arrays.ts';
import { isDeepEqual } from '#base/deep-equal.ts';
import { formatAddress } from '#engine/cluster/names.ts';
import type { TrackedRequest } from '#engine/cluster/types.ts';
import { asLeader } from '#raft/basic/leader.ts';
import type { ServerId } from '#raft/configuration.ts';
import { supersededFrom } from '#raft/extensions/disk.ts';
import {
  cloneServer,
  type Follower,
  MutableCandidate,
  MutableFollower,
  MutableLeader,
  MutablePreCandidate,
  peersOf,
  type Server,
} from '#raft/server.ts';
import { asInteger, asOptionalServer } from '../language/conversions.ts';
import { LIMITS } from '../language/limits.ts';
import { CodeError } from '../language/problems.ts';
import { hasType, quoteValue, readTable, toHost, type Value } from '../language/values.ts';
import { isIndex, readServers } from './bookkeeping.ts';
import { asIndex, asTerm } from './messages.ts';
import type { ServerTurn } from './server-turn.ts';
import { asOptionalSnapshot, EMPTY_SNAPSHOT } from './snapshots.ts';
import { getEngineVariables, PEER_TABLES } from './variables.ts';

/**
 * Derives the engine's server, which views and invariants read, from a program's variables. It throws for a value that
 * a server cannot have. That is checked only here, after the handler, so a program may overshoot and correct itself.
 */
export function projectServer(turn: ServerTurn): Server {
  const hasChanged = [...turn.changedAt.keys()].some((name) => getEngineVariables(turn.listing).has(name));
  return withContact(turn, hasChanged ? withRole(turn, projectCommonState(turn)) : turn.raft);
}

/** Reads a variable, and attributes any error that follows to the line that changed it. */
function inspect(turn: ServerTurn, name: string): Value {
  turn.line = turn.changedAt.get(name) ?? turn.changedAt.get('role') ?? turn.line;
  return turn.get(name);
}

function projectCommonState(turn: ServerTurn): Follower {
  const { raft, log } = turn;
  const next = new MutableFollower(raft);

  next.currentTerm = asTerm(inspect(turn, 'currentTerm'), 'currentTerm');
  next.votedFor = asOptionalServer(inspect(turn, 'votedFor'), 'votedFor');
  const currentLeader = turn.get('currentLeader');
  next.leaderId = hasType(currentLeader, 'host') ? currentLeader.address : null;
  if (turn.listing.hasSnapshots) next.snapshot = asOptionalSnapshot(inspect(turn, 'snapshot'));

  // An index that the log has shrunk away from may stay. The invariants report that.
  const maxCommitIndex = Math.max(raft.commitIndex, log.lastIndex + LIMITS.indexBeyondLog);
  next.commitIndex = asInteger(inspect(turn, 'commitIndex'), 'commitIndex', 0, maxCommitIndex);
  next.lastApplied = asInteger(inspect(turn, 'lastApplied'), 'lastApplied', 0);
  if (next.lastApplied > Math.max(raft.lastApplied, log.lastIndex))
    throw new CodeError('beyondLog', { name: 'lastApplied', value: next.lastApplied, limit: log.lastIndex });

  next.log = log.lastIndex + raft.log.lastIndex === 0 ? raft.log : log;
  next.durableIndex = turn.durableIndex;
  if (turn.hasReplacedLog) next.superseded = supersededFrom(next, raft.log.baseIndex + 1);
  if (turn.replacedFrom < Infinity) next.superseded = supersededFrom(next, turn.replacedFrom);

  const hasForgottenLeader = next.leaderId === null && raft.leaderId !== null;
  if (hasForgottenLeader || next.currentTerm !== raft.currentTerm) next.heardLeaderUs = null;
  return next;
}

function withRole(turn: ServerTurn, common: Follower): Server {
  const role = inspect(turn, 'role');
  if (role === 'follower') return common;
  if (role === 'leader') return projectLeader(turn, common);
  if (role !== 'candidate' && role !== 'preCandidate')
    throw new CodeError('notLike', { name: 'role', example: 'follower', value: quoteValue(role) });

  const granted = projectVotes(turn);
  const refused = (readServers(turn.get('answered')) ?? []).filter((id) => !granted.includes(id));
  if (role === 'candidate')
    return new MutableCandidate(common, {
      votesGranted: granted,
      votesRefused: refused,
      byTransfer: false,
    });

  const asker = new MutablePreCandidate(common, { preVotesGranted: granted, preVotesRefused: refused });
  if (turn.task.input.type === 'TimerFired' && turn.changedAt.has('votes')) asker.heardLeaderUs = null;
  return asker;
}

function projectVotes(turn: ServerTurn): readonly ServerId[] {
  const votes = readServers(turn.get('votes')) ?? [];
  return turn.raft.role === 'candidate' ? reuseIfEqual(turn.raft.votesGranted, votes) : votes;
}

/** An unchanged value must keep its identity, because checks and views compare references. */
function reuseIfEqual<T>(before: T, after: T): T {
  return isDeepEqual(before, after) ? before : after;
}

function projectLeader(turn: ServerTurn, common: Follower): Server {
  const { raft } = turn;
  const wasLeader = raft.role === 'leader';
  const heardUs = tracksAnswers(turn) ? turn.task.input.localUs : 0;
  const leader = wasLeader ? new MutableLeader(common, raft) : asLeader(common, projectVotes(turn), heardUs);
  leader.leaderId = common.leaderId;

  for (const { name, field, min } of PEER_TABLES) {
    if (wasLeader && !turn.changedAt.has(name)) continue;

    const table = inspect(turn, name);
    if (!hasType(table, 'table')) continue;

    for (const peer of peersOf(raft)) {
      const value = readTable(table, toHost(peer));
      if (typeof value !== 'number' || value === leader[field][peer]) continue;

      const index = asInteger(
        value,
        `${name}[${formatAddress(peer)}]`,
        min,
        common.log.lastIndex + LIMITS.indexBeyondLog,
      );
      leader[field] = replacedAt(leader[field], peer, index);
    }
  }

  if (turn.listing.hasSnapshots && (!wasLeader || turn.changedAt.has('installing'))) projectInstalling(turn, leader);
  return leader;
}

function projectInstalling(turn: ServerTurn, leader: MutableLeader): void {
  const table = inspect(turn, 'installing');
  if (!hasType(table, 'table')) return;

  const latest = leader.snapshot ?? EMPTY_SNAPSHOT;

  for (const peer of peersOf(leader)) {
    const value = readTable(table, toHost(peer));
    const lastIndex = typeof value === 'number' ? asIndex(value, `installing[${formatAddress(peer)}]`) : 0;
    if (lastIndex === (leader.installing[peer]?.snapshot.lastIndex ?? 0)) continue;

    const snapshot = lastIndex === latest.lastIndex ? latest : { ...latest, lastIndex };
    leader.installing = replacedAt(leader.installing, peer, lastIndex === 0 ? null : { snapshot, offset: 0 });
  }
}

function tracksAnswers({ listing, task }: ServerTurn): boolean {
  return listing.readsContact || task.context.config.checkQuorum || task.context.config.preVote;
}

/** Records the times that `hasRecentContact()` reads. As in the engine, `checkQuorum` alone records only the leader's. */
function withContact(turn: ServerTurn, server: Server): Server {
  const { input, context } = turn.task;
  if (input.type !== 'Received' || !tracksAnswers(turn)) return server;

  const { message, from, localUs } = input;
  const isAnswer = message.type === 'AppendEntriesResponse' || message.type === 'InstallSnapshotResponse';
  if (isAnswer && message.term === server.currentTerm && server.role === 'leader') {
    const leader = cloneServer(server);
    leader.heardUs = replacedAt(server.heardUs, from, localUs);
    return leader;
  }

  const tracksLeader = context.config.preVote || !context.config.checkQuorum || turn.listing.handlers.has('PreVote');
  const isRequest = message.type === 'AppendEntriesRequest' || message.type === 'InstallSnapshotRequest';
  const isFromLeader = isRequest && message.term === server.currentTerm;
  if (!tracksLeader || !isFromLeader || server.role === 'leader') return server;

  const follower = cloneServer(server);
  follower.heardLeaderUs = localUs;
  return follower;
}

/** Derives the engine's list of waiting requests from `clients`. */
export function projectRequests(turn: ServerTurn): readonly TrackedRequest[] {
  if (!turn.changedAt.has('clients')) return turn.task.before.requests;

  const clients = turn.get('clients');
  if (!hasType(clients, 'table')) return [];

  const { log } = turn;
  const requests: TrackedRequest[] = [];
  for (const { key: index, value } of clients.items.elements()) {
    if (isIndex(index) && hasType(value, 'client'))
      requests.push({ index, term: log.termAt(index) ?? 0, tag: value.tag });
  }
  return requests.sort((a, b) => a.index - b.index);
}
