import { isQuorum } from '#raft/configuration.ts';
import { isAtLeastAsUpToDate } from '#raft/rules/votes.ts';
import type { Check, Report } from '../check.ts';
import type { RunHistory } from '../history.ts';
import {
  createsMessage,
  hearsLeader,
  isAccepted,
  isLeaderRequest,
  leadsBriefly,
  type ServerStep,
  startsElection,
} from '../server-step.ts';

/** Figure 2: the RequestVote RPC, and the rules for candidates (§5.2, §5.4.1). */
export const ELECTION_CHECKS: readonly Check[] = [
  { reads: ['currentTerm', 'votedFor', 'role'], run: checkElectionStart },
  { reads: ['log'], run: checkVoteRequests },
  { reads: ['currentTerm', 'log'], run: checkVote },
  { reads: ['currentTerm', 'log', 'role'], run: checkPreVote },
  { reads: ['currentTerm', 'votedFor'], run: checkVoteIsKept },
  { reads: ['currentTerm', 'role'], run: checkMajority },
  { reads: ['currentTerm', 'role'], run: checkOnlyLeadersSend },
];

/** To start an election, a server increments its term, votes for itself and asks the others. */
function checkElectionStart(step: ServerStep, _: RunHistory, report: Report): void {
  const { id, was, is } = step;

  if (startsElection(step)) {
    const values = { newTerm: is.currentTerm };
    if (is.currentTerm <= was.currentTerm) report.forbid('startsBadly');
    else if (is.votedFor !== id) report.forbid('startsBadly', values);
    if (was.role === 'leader') report.note('leaderTimesOut');
    if (is.role === 'follower' || is.role === 'pre-candidate') report.note('staysFollower', values);
    if (is.role === 'candidate' && is.configuration.voters.length > 1) report.owe('neverAsks', values);

    for (const { to: peer, message } of step.created) {
      if (message.type !== 'RequestVoteRequest' || message.term === is.currentTerm) continue;
      report.forbid('asksInOtherTerm', { ...values, peer, messageTerm: message.term });
      break;
    }
  }
  if (createsMessage(step, 'RequestVoteRequest')) report.settle('neverAsks');
}

/** A vote request names the candidate's last entry. */
function checkVoteRequests({ is, created }: ServerStep, _: RunHistory, report: Report): void {
  for (const { to: peer, message } of created) {
    if (message.type !== 'RequestVoteRequest') continue;

    const { lastLogIndex, lastLogTerm } = message;
    const claimed = { lastIndex: lastLogIndex, lastTerm: lastLogTerm };
    const values = { peer, lastLogIndex, lastLogTerm, index: is.log.lastIndex, entryTerm: is.log.lastTerm };
    if (!isAtLeastAsUpToDate(is.log, claimed)) return report.forbid('claimsNewerLog', values);
    if (!isAtLeastAsUpToDate(claimed, is.log)) return report.note('claimsOlderLog', values);
  }
}

/** A server grants its vote if it has voted for nobody else, and the candidate's log is at least as up to date. */
function checkVote(step: ServerStep, history: RunHistory, report: Report): void {
  const { run, was, is, received, peer } = step;
  if (received?.type !== 'RequestVoteRequest' || received.term !== is.currentTerm) return;

  const { vote, hasLeader } = history.of(is).term;
  const votedFor = vote?.candidate ?? peer;
  const isUpToDate = isAtLeastAsUpToDate({ lastIndex: received.lastLogIndex, lastTerm: received.lastLogTerm }, was.log);

  if (isAccepted(step)) {
    if (votedFor !== peer) report.forbid('votesTwice', { peer, votedFor });

    // A vote may be repeated, even if the log has grown since.
    const isRepeated = vote?.candidate === peer && vote.step < run.step;
    if (!isUpToDate && !isRepeated) report.forbid('votesForOlderLog', { peer });
  } else if (vote === null && isUpToDate && !hasLeader) {
    report.note('refusesVote', { peer });
  }
}

/** A pre-vote promises nothing, so no answer to it is forbidden. A needless refusal can prevent all elections. */
function checkPreVote(step: ServerStep, history: RunHistory, report: Report): void {
  const { spec, run, is, received, peer } = step;
  if (received?.type !== 'PreVoteRequest' || received.term <= is.currentTerm || isAccepted(step)) return;

  const heardUs = history.of(is).leaderContact?.atUs ?? -Infinity;
  const hasLeader = is.role === 'leader' || run.nowUs - heardUs < spec.electionTimeout.highUs;
  const isUpToDate = isAtLeastAsUpToDate({ lastIndex: received.lastLogIndex, lastTerm: received.lastLogTerm }, is.log);
  if (isUpToDate && !hasLeader) report.note('refusesPreVote', { peer });
}

/** `votedFor` holds the vote until the term ends. */
function checkVoteIsKept(step: ServerStep, history: RunHistory, report: Report): void {
  const { run, was, is, peer } = step;
  const { vote } = history.of(is).term;
  if (vote === null || is.votedFor === vote.candidate || startsElection(step)) return;

  // A second vote has its own kind, and noting the term's leader as the vote lets nobody else win.
  if (is.votedFor === peer && (isAccepted(step) || hearsLeader(step))) return;

  // With `peer`, the line to blame can be the reply that grants the vote.
  if (vote.step === run.step) report.forbid('forgetsVote', { peer, newTerm: is.currentTerm });
  else if (was.votedFor === vote.candidate) report.forbid('forgetsVote', { newTerm: is.currentTerm });
}

/** A candidate becomes leader when a majority has voted for it, and not before. */
function checkMajority(step: ServerStep, history: RunHistory, report: Report): void {
  const { was, is, isRestart } = step;
  const wins = is.role === 'leader' && was.role !== 'leader' && !isRestart;
  if (!wins && is.role !== 'candidate' && !leadsBriefly(step)) return;

  const supporters = history.listSupporters(is);
  const hasMajority = isQuorum(is.configuration, supporters);
  const values = { votes: supporters.length, voters: is.configuration.voters.length };

  if (wins && !hasMajority) report.forbid('leadsUnelected', values);
  // No other server need notice a role that does not outlast the step, so that is not forbidden.
  if (leadsBriefly(step) && !hasMajority) report.note('leadsUnelected', values);
  if (is.role === 'candidate' && hasMajority) report.owe('neverLeads', values);
}

/** Only the leader of a term sends AppendEntries and InstallSnapshot in it. */
function checkOnlyLeadersSend({ was, is, created }: ServerStep, history: RunHistory, report: Report): void {
  for (const { to: peer, message } of created) {
    if (!isLeaderRequest(message)) continue;
    if ([was, is].some(({ role, currentTerm }) => role === 'leader' && currentTerm === message.term)) continue;

    const { number, voters } = history.of(is).term;
    const hasWon = message.term === number && isQuorum(is.configuration, [is.id, ...voters]);
    if (!hasWon) return report.forbid('sendsUnelected', { peer, messageTerm: message.term });
  }
}
