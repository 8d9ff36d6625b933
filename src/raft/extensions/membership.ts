import { replacedAt } from '#base/arrays.ts';
import { becomeFollower } from '../basic/all-servers.ts';
import { replicateToAll, sendHeartbeats } from '../basic/leader.ts';
import {
  type ChangeStatus,
  type Configuration,
  type ConfigurationChange,
  differingVoters,
  getTargetConfiguration,
  isVoter,
  newVoters,
  type ServerId,
} from '../configuration.ts';
import type { AppendEntriesResponse } from '../messages.ts';
import type { Decision } from '../rules.ts';
import { cloneServer, followersOf, isReplicationTarget, type Leader, type Server } from '../server.ts';
import type { LeaderTurn } from '../turn.ts';
import { decideBy, isLeaderTurn, note, replaceByCopy, type Turn } from '../turn.ts';
import { remembersAnswers } from './contact.ts';
import { replaceLog } from './latest-configuration.ts';
import type { CatchUp, PendingChange } from './state.ts';
import { mayObeyTimeoutNow } from './transfer.ts';

/** Changes of the configuration (chapter 4): one voter at a time, or any through a joint configuration. */

/** An administrator orders a change of the configuration. The server begins it, or says why it does not. */
export function changeOrdered(turn: Turn, change: ConfigurationChange): void {
  if (!isLeaderTurn(turn)) {
    answer(turn, 'NOT_LEADER', turn.server.leaderId, decideBy(turn, 'leaderOnlyRule', { isLeader: false }));
    return;
  }

  const { server } = turn;
  const pause = server.transfer && decideBy(turn, 'transferPauseRule', { transferTo: server.transfer.to });
  if (pause?.outcome === true) {
    answer(turn, 'RETRY', null, pause);
    return;
  }
  const target = getTargetConfiguration(server.configuration, change);
  const refusal = refusalOf(turn, server, target ?? server.configuration);
  if (refusal !== null) answer(turn, refusal.rule === 'configurationChangeRule' ? 'REFUSED' : 'RETRY', null, refusal);
  else if (target !== null) acceptChange(turn, server, target);
}

/** New voters catch up first, if `catchUpRounds` says so. */
function acceptChange(turn: LeaderTurn, leader: Leader, target: Configuration): void {
  const newcomers = newVoters(leader.configuration, target);
  const catchesUp = newcomers.length > 0 && turn.config.catchUpRounds > 0;
  if (catchesUp) beginCatchUp(turn, leader, target, newcomers);
  else beginChange(turn, leader, target);
}

/** The decision that forbids the change. Null if none does. */
function refusalOf(turn: Turn, leader: Leader, target: Configuration): Decision | null {
  const { config } = turn;
  const kind = decideBy(turn, 'configurationChangeRule', {
    changes: target !== leader.configuration,
    joint: config.membership === 'joint',
    single: config.membership === 'single',
    differing: differingVoters(leader.configuration, target),
  });
  if (!kind.outcome) return kind;

  const pending = decideBy(turn, 'oneChangeAtATimeRule', {
    configurationIndex: leader.configurationIndex,
    commitIndex: leader.commitIndex,
    isJoint: leader.configuration.old !== null,
    catchingUp: leader.change !== null && leader.change.catchUp !== null,
  });
  if (pending.outcome) return pending;

  if (!config.commitBeforeChange) return null;
  const early = decideBy(turn, 'commitBeforeChangeRule', {
    committedTerm: leader.log.termAt(leader.commitIndex) ?? 0,
    currentTerm: leader.currentTerm,
  });
  return early.outcome ? early : null;
}

/** With `membership: joint` a change of voters first appends the joint configuration C_old,new. Otherwise C_new follows. */
function beginChange(turn: LeaderTurn, leader: Leader, target: Configuration): void {
  const { configuration } = leader;
  const isJoint = turn.config.membership === 'joint' && differingVoters(configuration, target) > 0;
  replaceByCopy(turn, leader).change = { target, catchUp: null };
  turn.protocol.appendConfiguration(turn, isJoint ? { ...target, old: configuration.voters } : target);
}

/** The leader uses the configuration from the moment when it appends it, and sends it to all members. */
export function appendConfiguration(turn: LeaderTurn, configuration: Configuration): void {
  const before = turn.server;
  // New voters that finished catching up in this step were followers when it began, and keep their progress.
  const known = followersOf(turn.before.role === 'leader' ? turn.before : before);
  const index = before.log.lastIndex + 1;
  note(turn, () => ({ type: 'EntriesAppended', firstIndex: index, count: 1 }));
  const entry = { term: before.currentTerm, command: { kind: 'configuration', configuration } } as const;
  replaceLog(turn, before.log.append(entry), index);
  const leader = turn.server;
  const newcomers = followersOf(leader).filter((id) => !known.includes(id));
  turn.server = withNewFollowers(turn, leader, newcomers, index);
  replicateToAll(turn);
}

/**
 * The leader's commitIndex has moved. After C_old,new comes C_new, whichever leader appended the first. When C_new is
 * committed, the change is complete, and a leader that is not in it steps down.
 */
export function configurationCommitted(turn: LeaderTurn): void {
  const leader = turn.server;
  if (leader.configurationIndex > leader.commitIndex) return;
  if (leader.configuration.old !== null) {
    turn.protocol.appendConfiguration(turn, { ...leader.configuration, old: null });
    return;
  }
  if (leader.change !== null && leader.change.catchUp === null) {
    replaceByCopy(turn, leader).change = null;
    answer(turn, 'OK', null, null);
  }
  stepDownIfRemoved(turn);
}

/** A leader that its configuration leaves out steps down when that is committed. */
export function stepDownIfRemoved(turn: LeaderTurn): void {
  const leader = turn.server;
  if (isVoter(leader.configuration, leader.id)) return;
  const { configurationIndex, commitIndex } = leader;
  const decision = decideBy(turn, 'removedLeaderRule', { isVoter: false, configurationIndex, commitIndex });
  if (!decision.outcome) return;
  turn.protocol.sendLastHeartbeat(turn);
  replaceByCopy(turn, turn.server).leaderId = null;
  becomeFollower(turn, 'stepsDown', decision);
}

/** Before it steps down, the leader tells the others that C_new is committed. */
export function sendLastHeartbeat(turn: LeaderTurn): void {
  sendHeartbeats(turn);
}

/** Reports the result of a configuration change to the administrator. */
function answer(turn: Turn, status: ChangeStatus, leaderHint: ServerId | null, decision: Decision | null): void {
  note(turn, () => ({ type: 'ChangeAnswered', status, leaderHint, ...(decision !== null && { decision }) }));
}

// Catching up (§4.2.1)

/** New voters first get the log without counting for a majority. The configuration does not change yet. */
function beginCatchUp(turn: LeaderTurn, leader: Leader, target: Configuration, servers: readonly ServerId[]): void {
  const { lastIndex: endIndex } = leader.log;
  const progressUs = servers.map(() => turn.localUs);
  const catchUp: CatchUp = { servers, round: 1, endIndex, startedUs: turn.localUs, progressUs };
  const strangers = servers.filter((id) => !leader.configuration.learners.includes(id));
  replaceByCopy(turn, withNewFollowers(turn, leader, strangers, endIndex + 1)).change = { target, catchUp };
  note(turn, () => ({ type: 'CatchUpStarted', servers, endIndex }));
  sendHeartbeats(turn);
}

/**
 * A server has answered. If that ends the last round of the catch-up, and the round was shorter than an election timeout,
 * the configuration changes now. `before` is the leader before the answer.
 */
export function newcomerAnswered(turn: Turn, before: Server, from: ServerId): void {
  if (!isLeaderTurn(turn) || before.role !== 'leader') return;
  const leader = turn.server;
  const { change } = leader;
  const catchUp = change?.catchUp ?? null;
  if (change === null || catchUp === null) return;
  const position = catchUp.servers.indexOf(from);
  if (position < 0) return;
  const moved = hasProgressed(before, leader, from);
  const progressUs = moved ? replacedAt(catchUp.progressUs, position, turn.localUs) : catchUp.progressUs;
  endRounds(turn, leader, change, { ...catchUp, progressUs });
}

/** Progress is a step towards the point where the logs match, acknowledged entries, or an acknowledged chunk. */
function hasProgressed(before: Leader, after: Leader, id: ServerId): boolean {
  const hasNewChunk = (after.installing[id]?.offset ?? 0) > (before.installing[id]?.offset ?? 0);
  return hasNewChunk || after.matchIndex[id] !== before.matchIndex[id] || after.nextIndex[id] !== before.nextIndex[id];
}

/** A round in which nothing was left to send ends at once. */
function endRounds(turn: LeaderTurn, leader: Leader, change: PendingChange, catchUp: CatchUp): void {
  let current = catchUp;
  while (current.servers.every((_, position) => hasCaughtUp(leader, current, position))) {
    const decision = decideSlowness(turn, current, turn.localUs);
    const { round, startedUs } = current;
    note(turn, () => ({ type: 'CatchUpRoundEnded', round, tookUs: turn.localUs - startedUs, decision }));
    if (decision.outcome) {
      giveUp(turn, leader, decision);
      return;
    }
    if (round >= turn.config.catchUpRounds) {
      beginChange(turn, leader, change.target);
      return;
    }
    current = { ...current, round: round + 1, endIndex: leader.log.lastIndex, startedUs: turn.localUs };
  }
  replaceByCopy(turn, leader).change = { ...change, catchUp: current };
}

/** With every heartbeat the leader gives up new servers that have made no progress for an election timeout. */
export function giveUpSlowNewcomers(turn: LeaderTurn): void {
  const leader = turn.server;
  const catchUp = leader.change?.catchUp ?? null;
  if (catchUp === null) return;

  // A learner can be up to date from the start. Its first round still ends only with an answer, which may never come.
  const behind = catchUp.progressUs.filter((_, position) => !hasCaughtUp(leader, catchUp, position));
  // Before this round began, a server may have had nothing to do but wait for the others.
  const lastProgressUs = behind.length === 0 ? catchUp.startedUs : Math.max(catchUp.startedUs, Math.min(...behind));

  const decision = decideSlowness(turn, catchUp, lastProgressUs);
  const { values, brokenBy, outcome } = decision;
  // A round that takes too long is judged only when it ends.
  const isStalled = values.sinceProgressUs >= values.electionTimeoutUs;
  if (outcome && (isStalled || brokenBy !== undefined)) giveUp(turn, leader, decision);
}

function hasCaughtUp(leader: Leader, { servers, endIndex }: CatchUp, position: number): boolean {
  return (leader.matchIndex[servers[position] ?? 0] ?? 0) >= endIndex;
}

function decideSlowness(turn: Turn, catchUp: CatchUp, lastProgressUs: number): Decision<'catchUpRule'> {
  return decideBy(turn, 'catchUpRule', {
    round: catchUp.round,
    rounds: turn.config.catchUpRounds,
    tookUs: turn.localUs - catchUp.startedUs,
    sinceProgressUs: Math.max(0, turn.localUs - lastProgressUs),
    electionTimeoutUs: turn.config.electionTimeoutUs,
  });
}

/** The new servers are too slow. No configuration was appended, so nothing has to be undone. */
function giveUp(turn: Turn, leader: Leader, decision: Decision): void {
  replaceByCopy(turn, leader).change = null;
  note(turn, () => ({ type: 'ChangeAnswered', status: 'TIMEOUT', leaderHint: null, decision }));
}

/** The leader begins to replicate to these servers. It knows nothing about their logs, whatever it knew before. */
function withNewFollowers(turn: Turn, leader: Leader, newcomers: readonly ServerId[], nextIndex: number): Leader {
  if (newcomers.length === 0) return leader;
  const heardUs = remembersAnswers(turn) ? turn.localUs : 0;
  const next = cloneServer(leader);
  next.nextIndex = withAll(leader.nextIndex, newcomers, nextIndex);
  next.matchIndex = withAll(leader.matchIndex, newcomers, 0);
  next.awaiting = withAll(leader.awaiting, newcomers, 0);
  next.heardUs = withAll(leader.heardUs, newcomers, heardUs);
  next.inFlight = leader.inFlight.map((underWay, id) => (newcomers.includes(id) ? null : underWay));
  next.installing = leader.installing.map((position, id) => (newcomers.includes(id) ? null : (position ?? null)));

  // A TimeoutNow may still be on its way, and must go on suspending the lease.
  const withoutOrder = newcomers.filter((id) => !mayObeyTimeoutNow(leader, id));
  next.obeysBelow = withAll(leader.obeysBelow, withoutOrder, 0);
  return next;
}

/**
 * Returns a copy of the array with `value` at each of these server ids. Gaps beyond the old length are filled with 0.
 */
function withAll(array: readonly number[], ids: readonly ServerId[], value: number): number[] {
  const copy = array.slice();
  for (const id of ids) {
    while (copy.length <= id) copy.push(0);
    copy[id] = value;
  }
  return copy;
}

/** The leader hears that a follower has lost its log. What the follower had acknowledged does not count any more. */
export function logLost(turn: Turn, from: ServerId, { term, prevLogIndex }: AppendEntriesResponse): void {
  const { server } = turn;
  if (server.role !== 'leader' || term !== server.currentTerm || !isReplicationTarget(server, from)) return;
  const matchIndex = server.matchIndex[from] ?? 0;
  if (matchIndex === 0) return;
  // The reply may answer a request from an earlier term, when this server's log was longer.
  const nextIndex = Math.min(prevLogIndex, server.log.lastIndex) + 1;
  turn.server = withNewFollowers(turn, server, [from], nextIndex);
  note(turn, () => ({ type: 'FollowerLostLog', follower: from, matchIndex }));
}
