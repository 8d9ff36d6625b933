import { voteValues } from '#raft/basic/request-vote.ts';
import { differingVoters, isQuorum } from '#raft/configuration.ts';
import { configurationAt } from '#raft/log.ts';
import type { AppendEntriesRequest } from '#raft/messages.ts';
import { logIsUpToDate } from '#raft/rules/basic.ts';
import { type DeviationValues, isDangerousDeviation, type RaftDeviationKind, type TraceDefect } from './findings.ts';
import { isPositiveResponse, type RaftRpcMessage, type TracedServerState } from './line-parser.ts';
import {
  addResponseToEntitlements,
  areLogEntriesEqual,
  findFirstLogDifference,
  type TraceStepComparison,
} from './steps.ts';

/**
 * How a traced step deviates from Raft, or a trace defect: a change that the line cannot have caused, so another line
 * must be missing.
 */
export type StepCheckFinding =
  RaftDeviationKind | readonly [RaftDeviationKind, DeviationValues] | { readonly flaw: TraceDefect };

const unexplained = (name: string): StepCheckFinding => ({ flaw: { kind: 'unexplained', name } });
const NO_TIMER_LINE: StepCheckFinding = { flaw: { kind: 'missing', call: 'TimerFired' } };

export function isHarmlessDeviation(found: StepCheckFinding): boolean {
  return typeof found === 'string' && !isDangerousDeviation(found);
}

/**
 * Returns a step's first dangerous deviation, or else its first harmless one; later ones in the same handler are
 * consequences. In general, doing more than Raft is dangerous and doing less is harmless. `last` is the state
 * in the server's previous line.
 */
export function compareStepWithRaft(
  step: TraceStepComparison,
  last?: TracedServerState | null,
): StepCheckFinding | null {
  let harmless: StepCheckFinding | null = null;
  for (const check of [
    checkTerm,
    checkRequest,
    checkRole,
    checkVote,
    checkSnapshot,
    checkLog,
    checkMatchIndex,
    checkCommit,
    checkResponse,
    checkTimer,
  ]) {
    const found = check(step, last);
    if (found !== null && !isHarmlessDeviation(found)) return found;
    harmless ??= found;
  }
  return harmless;
}

function checkTerm(step: TraceStepComparison): StepCheckFinding | null {
  const { line, message, before, own, raft, had } = step;
  if (own.currentTerm < before.currentTerm) return 'termFalls';
  if (line.type === 'TimerFired') return checkElectionStart(step);
  // `StateChanged` may raise the term for any reason: it also covers messages that the trace format lacks, such as
  // TimeoutNow.
  if (line.type === 'StateChanged') return null;
  const startsElection = own.currentTerm > before.currentTerm && own.votedFor === own.id && own.role !== 'follower';
  if (
    before.role === 'pre-candidate' &&
    (startsElection || raft.role === 'candidate' || line.state?.role === 'candidate')
  ) {
    const { preVotes } = addResponseToEntitlements(had, line.peer, message);
    return isQuorum(before.configuration, preVotes) ? null : ['skipsPreVotes', { votes: preVotes.length }];
  }
  return own.currentTerm < raft.currentTerm ? classifyIgnoredTerm(step) : checkTermIncrease(step, startsElection);
}

function checkElectionStart({ before, own }: TraceStepComparison): StepCheckFinding | null {
  const rises = own.currentTerm > before.currentTerm;
  if (own.role === 'candidate' && (!rises || own.votedFor !== own.id)) return 'startsBadly';
  if (own.role === 'pre-candidate' && rises) return 'preVoteChanges';
  return own.currentTerm > before.currentTerm + 1 ? unexplained('currentTerm') : null;
}

/** `startsElection` is true if the server appears to have started an election. */
function checkTermIncrease(
  { line, message, before, own, raft }: TraceStepComparison,
  startsElection: boolean,
): StepCheckFinding | null {
  const isAhead = own.currentTerm > raft.currentTerm;
  if (startsElection && (isAhead || before.role === 'follower' || line.request?.term === own.currentTerm))
    return NO_TIMER_LINE;
  if (isAhead) return message?.term === own.currentTerm ? 'preVoteChanges' : unexplained('currentTerm');
  return own.currentTerm > before.currentTerm && own.role !== 'follower' ? 'keepsRole' : null;
}

function classifyIgnoredTerm({ line, message, before, own }: TraceStepComparison): StepCheckFinding {
  if (message?.type === 'RequestVoteRequest')
    return isPositiveResponse(line.answer) || before.role === 'candidate' ? 'ignoresTerm' : 'ignoresCandidate';
  if (message === null || 'leaderId' in message) return 'ignoresTerm';
  if (message.type === 'PreVoteResponse')
    return own.role === 'pre-candidate' && message.term > own.currentTerm + 1 ? 'ignoresTerm' : 'ignoresLateAnswer';
  const isAsker = own.role === (message.type === 'RequestVoteResponse' ? 'candidate' : 'leader');
  return isAsker && (line.request?.term ?? Infinity) >= before.currentTerm ? 'ignoresTerm' : 'ignoresLateAnswer';
}

/** Whether the server accepts a request. If the line has no response, this is inferred from the server's state. */
function acceptsRequest({ line, message, before, own, raft }: TraceStepComparison): boolean {
  if (message?.type === 'InstallSnapshotRequest')
    return own.log.baseIndex === message.lastIndex && message.lastIndex > before.commitIndex;
  if (line.answer !== null) return isPositiveResponse(line.answer);
  if (message?.type === 'RequestVoteRequest')
    return (
      own.votedFor === line.peer &&
      (before.votedFor !== line.peer || raft.votedFor === line.peer) &&
      message.term === own.currentTerm
    );
  if (message?.type !== 'AppendEntriesRequest') return false;
  return own.log.lastIndex > before.log.lastIndex || own.log.lastTerm > before.log.lastTerm;
}

function checkRequest(step: TraceStepComparison): StepCheckFinding | null {
  const { line, message, before, raftAnswer } = step;
  if (message === null || raftAnswer === null) return null;
  if (acceptsRequest(step) && !isPositiveResponse(raftAnswer)) return classifyWrongAcceptance(step, message);
  if (acceptsRequest(step) || !isPositiveResponse(raftAnswer)) return null;
  if (message.type === 'RequestVoteRequest') return 'refusesVote';
  if (message.type !== 'AppendEntriesRequest' || line.answer === null) return null;
  return message.term > before.currentTerm ? 'refusesNewTerm' : 'refusesEntries';
}

function classifyWrongAcceptance(
  { line, before, had }: TraceStepComparison,
  message: RaftRpcMessage,
): StepCheckFinding | null {
  if ('lastTerm' in message && had.offered.some(({ lastIndex }) => lastIndex === message.lastIndex)) return null;
  if (message.term < before.currentTerm) return 'obeysOldTerm';
  if (message.type === 'AppendEntriesRequest') return 'acceptsMismatch';
  if (!('candidateId' in message)) return null;
  const isUpToDate = logIsUpToDate(voteValues(before, message));
  if (message.type === 'PreVoteRequest') return isUpToDate ? null : 'preVotesForOlderLog';
  if (!isUpToDate)
    return before.votedFor === line.peer && message.term === before.currentTerm ? null : 'votesForOlderLog';
  return 'votesTwice';
}

function isStalePositiveResponse({ message, before }: TraceStepComparison): boolean {
  return message !== null && isPositiveResponse(message) && message.term < before.currentTerm;
}

function checkRole(step: TraceStepComparison): StepCheckFinding | null {
  const { line, before, own, raft, rights } = step;
  if (own.role === 'leader' && before.role !== 'leader' && !rights.mayLead)
    return isStalePositiveResponse(step) ? 'countsOldAnswer' : 'leadsUnelected';
  if (line.type === 'TimerFired') return before.role === 'leader' ? classifyLeaderTimeout(step) : null;
  if (own.role === raft.role || own.currentTerm !== raft.currentTerm || own.role === 'leader') return null;
  return classifyRoleMismatch(step);
}

/** A leader that starts an election may have stepped down earlier, in code that writes no line. */
function classifyLeaderTimeout({ own }: TraceStepComparison): StepCheckFinding | null {
  if (own.role === 'leader') return null;
  return own.role === 'follower' ? 'stepsDown' : 'stepsDownUnseen';
}

function classifyRoleMismatch({
  message,
  before,
  own,
  raft,
  had,
  rights,
}: TraceStepComparison): StepCheckFinding | null {
  if (own.role === 'follower')
    return message !== null && 'leaderId' in message && message.term < own.currentTerm ? 'obeysOldTerm' : 'stepsDown';
  if (before.role === 'follower') return NO_TIMER_LINE;
  if (raft.role === 'follower') return 'staysCandidate';
  return rights.mayLead && !had.mayLead ? 'leadsLate' : null;
}

function checkVote(step: TraceStepComparison): StepCheckFinding | null {
  const { line, message, before, own } = step;
  const isSameTerm = own.currentTerm === before.currentTerm;
  if (message?.type === 'RequestVoteRequest') {
    if (own.votedFor === line.peer && (!isSameTerm || before.votedFor === null)) return null;
    if (own.votedFor !== line.peer && isPositiveResponse(line.answer)) return 'forgetsVote';
  }
  if (own.votedFor === (isSameTerm ? before.votedFor : null)) return null;
  return isSameTerm || own.role === 'follower' ? classifyVoteMismatch(step) : null;
}

function classifyVoteMismatch({ line, message, before, own }: TraceStepComparison): StepCheckFinding {
  if (own.votedFor === null) return 'forgetsVote';
  if (own.votedFor !== line.peer) return own.votedFor === before.votedFor ? 'keepsVote' : unexplained('votedFor');
  if (message?.type === 'PreVoteRequest') return 'preVoteChanges';
  return message?.type === 'RequestVoteRequest' ? 'votesTwice' : 'notesLeaderAsVote';
}

function checkSnapshot({ message, before, own, raft, rights }: TraceStepComparison): StepCheckFinding | null {
  const { baseIndex, baseTerm } = own.log;
  const isSent = message?.type === 'InstallSnapshotRequest';
  if (baseIndex < before.log.baseIndex || (isSent && own.commitIndex < before.commitIndex))
    return 'installsOldSnapshot';
  if (baseIndex === before.log.baseIndex) return raft.log.baseIndex > baseIndex ? 'installsLate' : null;
  const offer = rights.offered.find(({ lastIndex }) => lastIndex === baseIndex);
  if (offer === undefined && baseIndex > Math.max(before.commitIndex, rights.mayCommit))
    return message === null || isSent ? 'snapshotsUncommitted' : null;
  const entryTerm = offer?.lastTerm ?? raft.log.termAt(baseIndex) ?? baseTerm;
  return entryTerm === baseTerm ? null : ['snapshotsOtherTerm', { entryTerm }];
}

const changedFrom = ({ line }: TraceStepComparison): number => line.state?.changedFrom ?? 1;

function checkLog(step: TraceStepComparison): StepCheckFinding | null {
  const { line, message, before, own, had, rights } = step;
  const from = changedFrom(step);
  if (message?.type === 'AppendEntriesRequest') return checkFollowerLog(step, message, from);
  const retained = before.log.coveredBy(own.log.baseIndex, own.log.baseTerm);
  const index = findFirstLogDifference(retained, own.log, from);
  if (index === Infinity) return null;
  const leads = had.mayLead || rights.mayLead || own.role === 'leader';
  if (leads && index > retained.lastIndex) return checkLeaderAppends(step, index);
  if (own.log.baseIndex === 0 && index === 1 && before.commitIndex > 0) return { flaw: { kind: 'noSnapshot' } };
  if (retained !== before.log || message?.type === 'InstallSnapshotRequest') return ['retainsOther', { index }];
  if (leads) return ['overwrites', { index }];
  return line.type === 'CommandReceived' ? 'appendsUnelected' : unexplained('log');
}

function checkFollowerLog(
  step: TraceStepComparison,
  { prevLogIndex, term }: AppendEntriesRequest,
  from: number,
): StepCheckFinding | null {
  const { line, before, own, raft, raftAnswer } = step;
  const index = findFirstLogDifference(
    raft.log,
    own.log,
    raft.log === before.log ? from : Math.min(from, prevLogIndex + 1),
  );
  if (index === Infinity) return null;

  if (!isPositiveResponse(line.answer) && findFirstLogDifference(before.log, own.log, from) === Infinity)
    return 'refusesEntries';
  if (own.log.baseIndex > before.log.baseIndex && index <= prevLogIndex) return ['retainsOther', { index }];
  if (term < before.currentTerm) return 'obeysOldTerm';

  const old = before.log.entryAt(index);
  const has = own.log.entryAt(index);
  if (has === undefined && !isPositiveResponse(raftAnswer) && index >= prevLogIndex) return 'cutsEarly';
  if (has === undefined && areLogEntriesEqual(old, raft.log.entryAt(index))) return ['cutsLog', { index }];
  return [old !== undefined && areLogEntriesEqual(old, has) ? 'keepsConflict' : 'storesOther', { index }];
}

function checkLeaderAppends({ before, own, had }: TraceStepComparison, from: number): StepCheckFinding | null {
  let { configuration: last, configurationIndex } = before;
  for (let index = from; index <= own.log.lastIndex; index++) {
    const entryTerm = own.log.termAt(index);
    if (entryTerm !== own.currentTerm && !(had.mayLead && entryTerm === had.term))
      return ['appendsOtherTerm', { index, entryTerm }];

    const next = configurationAt(own.log, index);
    if (next === null) continue;
    const differing = differingVoters(last, { ...next, voters: next.old ?? next.voters });
    const changes = differing > 0 || (last.old === null) !== (next.old === null);
    if (changes && configurationIndex > own.commitIndex) return ['stacksChanges', { index }];
    // The first entry of a log may bootstrap the cluster with any number of voters.
    if (differing > 1 && index > 1) return ['changesTooMany', { index }];
    if (differing === 1 && index > 1 && own.log.termAt(own.commitIndex) !== entryTerm)
      return ['changesTooEarly', { index }];

    last = next;
    configurationIndex = index;
  }
  return null;
}

/** Checks the matchIndex of the follower that answered, and every other one that this step has changed. */
function checkMatchIndex(step: TraceStepComparison, last?: TracedServerState | null): StepCheckFinding | null {
  const { line, before, own, rights } = step;
  if (line.message === null || !('matchIndex' in line.message) || own.role !== 'leader') return null;
  for (const [peer, index] of line.state?.matchIndex ?? []) {
    const confirmed = rights.confirmed[peer] ?? 0;
    if (peer === 0 || peer === own.id || index <= Math.max(confirmed, before.commitIndex)) continue;
    if (peer === line.peer && isStalePositiveResponse(step)) return 'countsOldAnswer';
    if (peer === line.peer || last?.matchIndex.some(([other, was]) => other === peer && was < index))
      return ['matchesTooMuch', { peer, index, confirmed }];
  }
  return null;
}

function checkCommit(step: TraceStepComparison): StepCheckFinding | null {
  const { message, before, own, had, rights } = step;
  if (own.commitIndex < before.commitIndex) return 'commitFalls';
  if (own.commitIndex <= Math.max(before.commitIndex, rights.mayCommit))
    return rights.mayCommit > Math.max(had.mayCommit, own.commitIndex) ? 'commitsLate' : null;
  if (before.role !== 'leader' && own.role !== 'leader')
    return message !== null && 'leaderId' in message ? 'commitsUnchecked' : unexplained('commitIndex');
  if (own.role !== 'leader' && message?.type === 'AppendEntriesRequest') return 'commitsUnchecked';
  const entryTerm = own.log.termAt(own.commitIndex) ?? Infinity;
  if (entryTerm < before.currentTerm) return ['commitsOlderTerm', { entryTerm }];
  return isStalePositiveResponse(step) ? 'countsOldAnswer' : 'commitsMinority';
}

function checkResponse({ line: { answer: given }, message, own }: TraceStepComparison): StepCheckFinding | null {
  if (given === null || message === null || given.type === 'PreVoteResponse') return null;
  if (message.type === 'AppendEntriesRequest' && 'matchIndex' in given) {
    const max = Math.max(message.prevLogIndex + message.entries.count, own.commitIndex);
    if (given.matchIndex > max) return ['confirmsTooMuch', { index: given.matchIndex }];
  }
  if (given.term >= own.currentTerm) return null;
  return 'leaderId' in message && message.term < own.currentTerm ? 'hidesTerm' : 'answersOldTerm';
}

/** A timer set longer ago than this was not set by the current handler. Some clocks tick only every 16 ms. */
const HANDLER_US = 20_000;

function checkTimer(step: TraceStepComparison, last?: TracedServerState | null): StepCheckFinding | null {
  return last?.timer ? checkTimerRestart(step, last.timer.setUs) : null;
}

function checkTimerRestart(step: TraceStepComparison, wasUs: number): StepCheckFinding | null {
  const { line, message, before } = step;
  const tracedTimer = line.state?.timer;
  if (!tracedTimer || message === null || before.role === 'leader') return null;
  const isFromLeader = 'leaderId' in message && message.term >= before.currentTerm;
  if (isFromLeader || (message.type === 'RequestVoteRequest' && acceptsRequest(step))) {
    if (tracedTimer.setUs !== wasUs || tracedTimer.ageUs < HANDLER_US) return null;
    return message.type === 'AppendEntriesRequest' && message.term === before.currentTerm
      ? 'keepsTimer'
      : 'waitsShorter';
  }
  return tracedTimer.setUs === wasUs || tracedTimer.ageUs > HANDLER_US ? null : classifyTimerRestart(step, message);
}

function classifyTimerRestart(
  { before, own, raftAnswer }: TraceStepComparison,
  message: RaftRpcMessage,
): StepCheckFinding | null {
  if (own.currentTerm > before.currentTerm) return own.role === 'follower' ? 'waitsLonger' : null;
  return raftAnswer === null ? null : message.type === 'PreVoteRequest' ? 'waitsLonger' : 'restartsTimer';
}

/**
 * Checks a sent request against the sender's state in its next step. `hasLed` says whether it was leader in the
 * request's term.
 */
export function checkSentRequest(
  sent: RaftRpcMessage,
  { before, own, rights }: TraceStepComparison,
  hasLed: boolean,
): RaftDeviationKind | null {
  if ('leaderId' in sent && !hasLed) return 'sendsUnelected';
  if (sent.term !== own.currentTerm) return null;
  if (sent.type === 'RequestVoteRequest' && own.role !== 'follower' && own.log === before.log) {
    const ahead = sent.lastLogTerm - own.log.lastTerm || sent.lastLogIndex - own.log.lastIndex;
    return ahead > 0 && sent.lastLogTerm > 0 && (own.leaderId ?? own.id) === own.id ? 'claimsNewerLog' : null;
  }

  if (sent.type !== 'AppendEntriesRequest' || own.role !== 'leader') return null;
  if (sent.leaderCommit > Math.max(own.commitIndex, rights.mayCommit)) return 'sendsOtherCommit';
  const { prevLogIndex, prevLogTerm, entries } = sent;
  const last = prevLogIndex + entries.count;
  const fits = [before, own].some(({ log: held }) => {
    const isOther = entries.count > 0 && !areLogEntriesEqual(held.entryAt(last), entries.log.entryAt(last));
    return (
      prevLogIndex < held.baseIndex || ((prevLogIndex === 0 || held.termAt(prevLogIndex) === prevLogTerm) && !isOther)
    );
  });
  return fits ? null : 'sendsOtherLog';
}
