import { at } from '#base/assert.ts';
import { type ClusterRun, ELECTION_TIMER, HEARTBEAT_TIMER } from '#engine/cluster/types.ts';
import type { ServerId } from '#raft/configuration.ts';
import { peersOf } from '#raft/server.ts';
import type { Check, Report } from '../check.ts';
import type { RunHistory } from '../history.ts';
import {
  createsMessage,
  hearsLeader,
  isAccepted,
  isLeaderRequest,
  type ServerStep,
  startsElection,
  startsElectionTimer,
} from '../server-step.ts';

/** Figure 2: election timeouts and heartbeats (§5.2). A program may use either timer for either, or count ticks. */
export const TIMER_CHECKS: readonly Check[] = [
  { reads: ['currentTerm', 'role'], run: checkElectionTimeout },
  { reads: ['currentTerm', 'role'], run: checkTimerOnRefusal },
  { reads: ['role'], run: checkTimerRuns },
  { reads: ['role'], run: checkHeartbeats },
];

/** Returns the time until a timer fires: infinite if it is stopped, and 0 if it is frozen. */
function getTimeLeftUs(run: ClusterRun, id: ServerId, timer: number): number {
  const index = run.timerIndex(id, timer);
  return at(run.timers.parkedUs, index) >= 0 ? 0 : at(run.timers.dueUs, index) - run.nowUs;
}

function getTimeToNextTimerUs(run: ClusterRun, id: ServerId): number {
  return Math.min(getTimeLeftUs(run, id, ELECTION_TIMER), getTimeLeftUs(run, id, HEARTBEAT_TIMER));
}

export function hasNoTimer(run: ClusterRun, id: ServerId): boolean {
  return getTimeToNextTimerUs(run, id) === Infinity;
}

/** Every server but the leader can time out. */
function checkTimerRuns({ run, id, is }: ServerStep, _: RunHistory, report: Report): void {
  const usesElectionTimer = run.timers.armedBy(run.timerIndex(id, ELECTION_TIMER)).step > 0;
  const isStopped = usesElectionTimer ? getTimeLeftUs(run, id, ELECTION_TIMER) === Infinity : hasNoTimer(run, id);

  if (isStopped && is.role !== 'leader') report.owe('noTimer');
  else report.settle('noTimer');
}

/** A server starts an election when it has heard from no leader and granted no vote for an election timeout, and not before. */
function checkElectionTimeout(step: ServerStep, history: RunHistory, report: Report): void {
  const { spec, run, is, isTimeout } = step;
  const { leaderContact, grantedVote, waitingSinceUs } = history.of(is);
  const { lowUs } = spec.electionTimeout;
  const campaigns = startsElection(step) || createsMessage(step, 'PreVoteRequest');

  if (campaigns || hearsLeader(step) || isAccepted(step)) report.settle('ignoresTimeout');
  else if (isTimeout && is.role !== 'leader' && run.nowUs - waitingSinceUs >= lowUs) report.owe('ignoresTimeout');

  const timesOutByItself = campaigns && isTimeout && run.record.action === null;
  const reset = (grantedVote?.step ?? 0) > (leaderContact?.step ?? 0) ? grantedVote : leaderContact;
  if (!timesOutByItself || reset === null || reset.hasStartedTimer) return;

  // A program that counts ticks starts no timer, so only a timeout that is far too early shows a missing reset.
  if (run.nowUs - reset.atUs >= lowUs / 2) return;
  if (reset === grantedVote) report.note('keepsTimerOnVote', { peer: reset.peer }, reset.step);
  else report.note('keepsTimer', {}, reset.step);
}

/** A follower that could still vote keeps its timer when it refuses, or a candidate that cannot win holds it back. */
function checkTimerOnRefusal(step: ServerStep, history: RunHistory, report: Report): void {
  const { was, is, received, peer } = step;
  if (received?.type !== 'RequestVoteRequest' || was.role !== 'follower' || isAccepted(step)) return;

  const { vote, hasLeader } = history.of(is).term;
  if (vote === null && !hasLeader && startsElectionTimer(step)) report.note('resetsTimerOnRefusal', { peer });
}

/** A leader sends heartbeats when it is elected, and repeats them. */
function checkHeartbeats(
  { spec, run, id, was, is, isTimeout, created }: ServerStep,
  _: RunHistory,
  report: Report,
): void {
  if (is.role !== 'leader') return;

  const sleepsTooLong = getTimeToNextTimerUs(run, id) >= spec.electionTimeout.lowUs - spec.heartbeatUs;
  for (const peer of peersOf(is)) {
    const sends = created.some(({ to, message }) => to === peer && isLeaderRequest(message));
    if (sends) report.settle('noHeartbeats', peer);

    const missesChance = !sends && (isTimeout || was.role !== 'leader');
    if (missesChance || sleepsTooLong) report.owe('noHeartbeats', { peer });
  }
}
