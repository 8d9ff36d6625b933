import { voteValues } from '../../../../raft/basic/request-vote.ts';
import { differingVoters, isQuorum } from '../../../../raft/configuration.ts';
import { configurationAt } from '../../../../raft/log.ts';
import type { AppendEntriesRequest } from '../../../../raft/messages.ts';
import { logIsUpToDate } from '../../../../raft/rules/basic.ts';
import { type Flaw, isDanger, type Kind, type Values } from './findings.ts';
import { isYes, type Rpc } from './lines.ts';
import { differsAt, isSameEntry, type Step, withAnswer } from './steps.ts';

/** How a step differs from Raft's; or a change that the line cannot have caused, so that another line must be missing. */
export type Found = Kind | readonly [Kind, Values] | { readonly flaw: Flaw };

const unexplained = (name: string): Found => ({ flaw: { kind: 'unexplained', name } });
const NO_TIMER_LINE: Found = { flaw: { kind: 'missing', call: 'TimerFired' } };

export function isHarmless(found: Found): boolean {
  return typeof found === 'string' && !isDanger(found);
}

/**
 * The first dangerous difference of a step, or else the first harmless one: what comes later in a handler follows from it.
 * As a rule it is dangerous to do more than Raft, and harmless to do less.
 */
export function compare(step: Step, timerWasUs?: number): Found | null {
  let harmless: Found | null = null;
  for (const check of [term, request, role, vote, snapshot, log, matchIndex, commit, answer, timer]) {
    const found = check(step, timerWasUs);
    if (found !== null && !isHarmless(found)) return found;
    harmless ??= found;
  }
  return harmless;
}

function term(step: Step): Found | null {
  const { line, message, before, own, raft, had } = step;
  if (own.currentTerm < before.currentTerm) return 'termFalls';
  if (line.type === 'TimerFired') return election(step);
  // Such a line also stands for messages that a trace does not know, such as TimeoutNow.
  if (line.type === 'StateChanged') return null;
  const stands = own.currentTerm > before.currentTerm && own.votedFor === own.id && own.role !== 'follower';
  if (before.role === 'pre-candidate' && (stands || raft.role === 'candidate' || line.state?.role === 'candidate')) {
    const { preVotes } = withAnswer(had, line.peer, message);
    return isQuorum(before.configuration, preVotes) ? null : ['skipsPreVotes', { votes: preVotes.length }];
  }
  return own.currentTerm < raft.currentTerm ? olderTerm(step) : newerTerm(step, stands);
}

function election({ before, own }: Step): Found | null {
  const rises = own.currentTerm > before.currentTerm;
  if (own.role === 'candidate' && (!rises || own.votedFor !== own.id)) return 'startsBadly';
  if (own.role === 'pre-candidate' && rises) return 'preVoteChanges';
  return own.currentTerm > before.currentTerm + 1 ? unexplained('currentTerm') : null;
}

/** `stands`: it looks as if the server had started an election. */
function newerTerm({ line, message, before, own, raft }: Step, stands: boolean): Found | null {
  const isAhead = own.currentTerm > raft.currentTerm;
  if (stands && (isAhead || before.role === 'follower' || line.request?.term === own.currentTerm)) return NO_TIMER_LINE;
  if (isAhead) return message?.term === own.currentTerm ? 'preVoteChanges' : unexplained('currentTerm');
  return own.currentTerm > before.currentTerm && own.role !== 'follower' ? 'keepsRole' : null;
}

function olderTerm({ line, message, before, own }: Step): Found {
  if (message?.type === 'RequestVoteRequest')
    return isYes(line.answer) || before.role === 'candidate' ? 'ignoresTerm' : 'ignoresCandidate';
  if (message === null || 'leaderId' in message) return 'ignoresTerm';
  if (message.type === 'PreVoteResponse')
    return own.role === 'pre-candidate' && message.term > own.currentTerm + 1 ? 'ignoresTerm' : 'ignoresLateAnswer';
  const isAsker = own.role === (message.type === 'RequestVoteResponse' ? 'candidate' : 'leader');
  return isAsker && (line.request?.term ?? Infinity) >= before.currentTerm ? 'ignoresTerm' : 'ignoresLateAnswer';
}

/** Whether the server says yes to a request. Without an answer in the line, its state may show it. */
function agrees({ line, message, before, own, raft }: Step): boolean {
  if (message?.type === 'InstallSnapshotRequest')
    return own.log.baseIndex === message.lastIndex && message.lastIndex > before.commitIndex;
  if (line.answer !== null) return isYes(line.answer);
  if (message?.type === 'RequestVoteRequest')
    return (
      own.votedFor === line.peer &&
      (before.votedFor !== line.peer || raft.votedFor === line.peer) &&
      message.term === own.currentTerm
    );
  if (message?.type !== 'AppendEntriesRequest') return false;
  return own.log.lastIndex > before.log.lastIndex || own.log.lastTerm > before.log.lastTerm;
}

function request(step: Step): Found | null {
  const { line, message, before, raftAnswer } = step;
  if (message === null || raftAnswer === null) return null;
  if (agrees(step) && !isYes(raftAnswer)) return wrongYes(step, message);
  if (agrees(step) || !isYes(raftAnswer)) return null;
  if (message.type === 'RequestVoteRequest') return 'refusesVote';
  if (message.type !== 'AppendEntriesRequest' || line.answer === null) return null;
  return message.term > before.currentTerm ? 'refusesNewTerm' : 'refusesEntries';
}

function wrongYes({ line, before, had }: Step, message: Rpc): Found | null {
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

function isOldYes({ message, before }: Step): boolean {
  return message !== null && isYes(message) && message.term < before.currentTerm;
}

function role(step: Step): Found | null {
  const { line, before, own, raft, rights } = step;
  if (own.role === 'leader' && before.role !== 'leader' && !rights.mayLead)
    return isOldYes(step) ? 'countsOldAnswer' : 'leadsUnelected';
  if (line.type === 'TimerFired') return before.role === 'leader' && own.role !== 'leader' ? 'stepsDown' : null;
  if (own.role === raft.role || own.currentTerm !== raft.currentTerm || own.role === 'leader') return null;
  return otherRole(step);
}

function otherRole({ message, before, own, raft, had, rights }: Step): Found | null {
  if (own.role === 'follower')
    return message !== null && 'leaderId' in message && message.term < own.currentTerm ? 'obeysOldTerm' : 'stepsDown';
  if (before.role === 'follower') return NO_TIMER_LINE;
  if (raft.role === 'follower') return 'staysCandidate';
  return rights.mayLead && !had.mayLead ? 'leadsLate' : null;
}

function vote(step: Step): Found | null {
  const { line, message, before, own } = step;
  const isSameTerm = own.currentTerm === before.currentTerm;
  if (message?.type === 'RequestVoteRequest') {
    if (own.votedFor === line.peer && (!isSameTerm || before.votedFor === null)) return null;
    if (own.votedFor !== line.peer && isYes(line.answer)) return 'forgetsVote';
  }
  if (own.votedFor === (isSameTerm ? before.votedFor : null)) return null;
  return isSameTerm || own.role === 'follower' ? otherVote(step) : null;
}

function otherVote({ line, message, before, own }: Step): Found {
  if (own.votedFor === null) return 'forgetsVote';
  if (own.votedFor !== line.peer) return own.votedFor === before.votedFor ? 'keepsVote' : unexplained('votedFor');
  if (message?.type === 'PreVoteRequest') return 'preVoteChanges';
  return message?.type === 'RequestVoteRequest' ? 'votesTwice' : 'notesLeaderAsVote';
}

function snapshot({ message, before, own, raft, rights }: Step): Found | null {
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

const changedFrom = ({ line }: Step): number => line.state?.changedFrom ?? 1;

function log(step: Step): Found | null {
  const { line, message, before, own, had, rights } = step;
  const from = changedFrom(step);
  if (message?.type === 'AppendEntriesRequest') return followersLog(step, message, from);
  const kept = before.log.coveredBy(own.log.baseIndex, own.log.baseTerm);
  const index = differsAt(kept, own.log, from);
  if (index === Infinity) return null;
  const leads = had.mayLead || rights.mayLead || own.role === 'leader';
  if (leads && index > kept.lastIndex) return ownEntries(step, index);
  if (own.log.baseIndex === 0 && index === 1 && before.commitIndex > 0) return { flaw: { kind: 'noSnapshot' } };
  if (kept !== before.log || message?.type === 'InstallSnapshotRequest') return ['retainsOther', { index }];
  if (leads) return ['overwrites', { index }];
  return line.type === 'CommandReceived' ? 'appendsUnelected' : unexplained('log');
}

function followersLog(step: Step, { prevLogIndex, term }: AppendEntriesRequest, from: number): Found | null {
  const { line, before, own, raft, raftAnswer } = step;
  const index = differsAt(raft.log, own.log, raft.log === before.log ? from : Math.min(from, prevLogIndex + 1));
  if (index === Infinity) return null;
  if (!isYes(line.answer) && differsAt(before.log, own.log, from) === Infinity) return 'refusesEntries';
  if (own.log.baseIndex > before.log.baseIndex && index <= prevLogIndex) return ['retainsOther', { index }];
  if (term < before.currentTerm) return 'obeysOldTerm';
  const [old, has] = [before.log.entryAt(index), own.log.entryAt(index)];
  if (has === undefined && !isYes(raftAnswer) && index >= prevLogIndex) return 'cutsEarly';
  if (has === undefined && isSameEntry(old, raft.log.entryAt(index))) return ['cutsLog', { index }];
  return [old !== undefined && isSameEntry(old, has) ? 'keepsConflict' : 'storesOther', { index }];
}

function ownEntries({ before, own, had }: Step, from: number): Found | null {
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
    // The first entry of a log may found the cluster.
    if (differing > 1 && index > 1) return ['changesTooMany', { index }];
    if (differing === 1 && index > 1 && own.log.termAt(own.commitIndex) !== entryTerm)
      return ['changesTooEarly', { index }];
    [last, configurationIndex] = [next, index];
  }
  return null;
}

function matchIndex(step: Step): Found | null {
  const { line, own, rights } = step;
  const [, index = 0] = line.state?.matchIndex.find(([server]) => server === line.peer) ?? [];
  const confirmed = rights.confirmed[line.peer] ?? 0;
  const isAnswer = line.message !== null && 'matchIndex' in line.message;
  if (!isAnswer || own.role !== 'leader' || index <= Math.max(confirmed, step.before.commitIndex)) return null;
  return isOldYes(step) ? 'countsOldAnswer' : ['matchesTooMuch', { index, confirmed }];
}

function commit(step: Step): Found | null {
  const { message, before, own, had, rights } = step;
  if (own.commitIndex < before.commitIndex) return 'commitFalls';
  if (own.commitIndex <= Math.max(before.commitIndex, rights.mayCommit))
    return rights.mayCommit > Math.max(had.mayCommit, own.commitIndex) ? 'commitsLate' : null;
  if (before.role !== 'leader' && own.role !== 'leader')
    return message !== null && 'leaderId' in message ? 'commitsUnchecked' : unexplained('commitIndex');
  if (own.role !== 'leader' && message?.type === 'AppendEntriesRequest') return 'commitsUnchecked';
  const entryTerm = own.log.termAt(own.commitIndex) ?? Infinity;
  if (entryTerm < before.currentTerm) return ['commitsOlderTerm', { entryTerm }];
  return isOldYes(step) ? 'countsOldAnswer' : 'commitsMinority';
}

function answer({ line: { answer: given }, message, own }: Step): Found | null {
  if (given === null || message === null || given.type === 'PreVoteResponse') return null;
  if (message.type === 'AppendEntriesRequest' && 'matchIndex' in given) {
    const most = Math.max(message.prevLogIndex + message.entries.count, own.commitIndex);
    if (given.matchIndex > most) return ['confirmsTooMuch', { index: given.matchIndex }];
  }
  if (given.term >= own.currentTerm) return null;
  return 'leaderId' in message && message.term < own.currentTerm ? 'hidesTerm' : 'answersOldTerm';
}

/** A timer that was set longer ago was not set by this handler. Some clocks move only every 16 ms. */
const HANDLER_US = 20_000;

function timer(step: Step, wasUs?: number): Found | null {
  const { line, message, before } = step;
  const told = line.state?.timer;
  if (!told || wasUs === undefined || message === null || before.role === 'leader') return null;
  const isFromLeader = 'leaderId' in message && message.term >= before.currentTerm;
  if (isFromLeader || (message.type === 'RequestVoteRequest' && agrees(step))) {
    if (told.setUs !== wasUs || told.ageUs < HANDLER_US) return null;
    return message.type === 'AppendEntriesRequest' && message.term === before.currentTerm
      ? 'keepsTimer'
      : 'waitsShorter';
  }
  return told.setUs === wasUs || told.ageUs > HANDLER_US ? null : restartedTimer(step, message);
}

function restartedTimer({ before, own, raftAnswer }: Step, message: Rpc): Found | null {
  if (own.currentTerm > before.currentTerm) return own.role === 'follower' ? 'waitsLonger' : null;
  return raftAnswer === null ? null : message.type === 'PreVoteRequest' ? 'waitsLonger' : 'restartsTimer';
}

/** Compares a request with its sender, as the sender's next step shows it. `hasLed`: in the term of the request. */
export function compareSent(sent: Rpc, { before, own, rights }: Step, hasLed: boolean): Kind | null {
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
    const isOther = entries.count > 0 && !isSameEntry(held.entryAt(last), entries.log.entryAt(last));
    return (
      prevLogIndex < held.baseIndex || ((prevLogIndex === 0 || held.termAt(prevLogIndex) === prevLogTerm) && !isOther)
    );
  });
  return fits ? null : 'sendsOtherLog';
}
