import { isQuorum } from '#raft/configuration.ts';
import type { Check, Report } from '../check.ts';
import type { RunHistory } from '../history.ts';
import {
  hearsLeader,
  isAccepted,
  isLeaderRequest,
  isRequest,
  leadsBriefly,
  type ServerStep,
  startsElectionTimer,
} from '../server-step.ts';

/** Figure 2: the rules for all servers, and the first rule of each RPC (§5.1). */
export const TERM_CHECKS: readonly Check[] = [
  { reads: ['currentTerm'], run: checkTermNeverFalls },
  { reads: ['currentTerm', 'role'], run: checkNewerTerm },
  { reads: ['currentTerm'], run: checkOlderTerm },
  { reads: ['currentTerm'], run: checkReply },
  { reads: ['currentTerm', 'role'], run: checkRoleInSameTerm },
];

function checkTermNeverFalls({ was, is, isRestart }: ServerStep, _: RunHistory, report: Report): void {
  if (is.currentTerm < was.currentTerm && !isRestart)
    report.forbid('termFalls', { currentTerm: was.currentTerm, newTerm: is.currentTerm });
}

/** A server that sees a newer term adopts it, and becomes a follower that has not voted. */
function checkNewerTerm(step: ServerStep, history: RunHistory, report: Report): void {
  const { was, is, received, peer } = step;
  if (received === null || !('term' in received) || received.term <= was.currentTerm) return;

  // A pre-vote names a term that has not begun.
  if (received.type === 'PreVoteRequest' || (received.type === 'PreVoteResponse' && received.voteGranted)) return;

  const values = { peer, messageTerm: received.term, newTerm: is.currentTerm };
  if (is.currentTerm < received.term) {
    // Ignoring a reply is the same as losing it.
    if (!isRequest(received) || mayIgnoreCandidate(step, history)) report.note('ignoresTerm', values);
    else report.forbid('ignoresTerm', values);

    if (received.type === 'AppendEntriesResponse') report.note('ignoresReplyTerm', values);
    if (isLeaderRefusal(step, history)) report.forbid('leaderIgnoresTerm', values);
  } else if (is.currentTerm === received.term) {
    if (is.role !== 'follower') report.forbid('keepsRole', values);
    if (is.votedFor !== null && is.votedFor === was.votedFor && is.votedFor !== peer)
      report.note('keepsVote', { ...values, votedFor: is.votedFor });
  }
}

/**
 * A server may disregard a vote request while it believes that there is a leader (§6). One that has just started may
 * assume so, since it cannot know what it heard before its crash. Silence is always the same as losing the request.
 */
function mayIgnoreCandidate(step: ServerStep, history: RunHistory): boolean {
  const { spec, run, is, received, reply } = step;
  if (received?.type !== 'RequestVoteRequest' || isAccepted(step)) return false;
  if (reply === null) return true;

  const { term, startedAtUs } = history.of(is);
  const hasJustStarted = run.nowUs - startedAtUs <= spec.electionTimeout.lowUs;
  return is.role === 'leader' || term.hasLeader || hasJustStarted;
}

/** §6 lets a leader disregard a candidate. Without `stickiness`, one that replies has not, and must adopt its term. */
function isLeaderRefusal(step: ServerStep, history: RunHistory): boolean {
  return (
    step.is.role === 'leader' && step.reply !== null && !step.spec.raft.stickiness && mayIgnoreCandidate(step, history)
  );
}

/** A message from an older term has no effect. */
function checkOlderTerm(step: ServerStep, _: RunHistory, report: Report): void {
  const { was, is, received, peer } = step;
  if (received === null || !('term' in received) || received.term >= was.currentTerm) return;
  if (received.type === 'PreVoteRequest') return;

  const values = { peer, messageTerm: received.term, currentTerm: was.currentTerm };
  if (isRequest(received)) {
    const hasOtherLog = is.log.lastIndex !== was.log.lastIndex || is.log.lastTerm !== was.log.lastTerm;
    if (isAccepted(step) || followsAfterRejecting(step) || hasOtherLog) report.forbid('obeysOldTerm', values);
    else if (isLeaderRequest(received) && is.role !== 'leader' && startsElectionTimer(step))
      report.forbid('resetsTimerOnOldTerm', values);
  } else if (countsReply(step)) {
    report.note('countsOldAnswer', values);
  }
}

/** A handler that does not return after its rejection goes on to follow the sender, and replies again. */
function followsAfterRejecting(step: ServerStep): boolean {
  const accepts = step.created.some(({ message }) => message.type === 'AppendEntriesResponse' && message.success);
  return accepts && startsElectionTimer(step);
}

function countsReply({ was, is, peer }: ServerStep): boolean {
  if (was.role === 'leader' && is.role === 'leader') return (is.matchIndex[peer] ?? 0) > (was.matchIndex[peer] ?? 0);
  if (was.role === 'candidate' && is.role === 'candidate') return is.votesGranted.length > was.votesGranted.length;
  return is.role === 'leader';
}

/** A server replies to each request, with its own term. */
function checkReply({ was, is, received, reply, peer }: ServerStep, _: RunHistory, report: Report): void {
  if (received === null || !isRequest(received) || !('term' in received)) return;

  if (reply === null) {
    // Silence is as good as a refused vote. `refusesVote` reports one that should have been granted.
    const isNeeded = received.term >= was.currentTerm && !('candidateId' in received);
    // A pre-candidate does not raise its term, so only a refusal can tell it that the term it asks about has begun.
    const hidesTerm = received.type === 'PreVoteRequest' && received.term <= was.currentTerm;
    if (isNeeded || hidesTerm) report.note('neverReplies', { peer });
  } else if (reply.term < is.currentTerm && reply.type !== 'PreVoteResponse') {
    report.note('answersOldTerm', { peer, messageTerm: reply.term, newTerm: is.currentTerm });
  }
}

/** Within a term, a candidate gives way only to the leader, and a leader steps down only if it has lost its majority. */
function checkRoleInSameTerm(step: ServerStep, history: RunHistory, report: Report): void {
  const { spec, run, was, is, peer } = step;
  if (is.currentTerm !== was.currentTerm) return;

  const values = { currentTerm: is.currentTerm };
  if (hearsLeader(step)) {
    // Ignoring the request is the same as losing it.
    if (is.role === 'candidate') report[step.reply === null ? 'note' : 'forbid']('staysCandidate', { ...values, peer });
  } else if (is.role === 'follower' && (was.role === 'leader' || was.role === 'candidate')) {
    // Giving up a leadership that was never won is no mistake. `leadsUnelected` reports taking it.
    const wasUnelected = leadsBriefly(step) && !isQuorum(is.configuration, history.listSupporters(is));
    const hasLostMajority =
      was.role === 'leader' && run.nowUs - history.findMajorityContactUs(was) >= spec.electionTimeout.lowUs;
    if (!wasUnelected && !hasLostMajority) report.note('stepsDown', values);
  }
}
