import { findRaftState } from '#engine/cluster/hosts.ts';
import { entriesEqual } from '#engine/safety/facts/entries.ts';
import { entriesOf, type Log } from '#raft/log.ts';
import type { AppendEntriesRequest } from '#raft/messages.ts';
import type { Check, Report } from '../check.ts';
import type { RunHistory } from '../history.ts';
import { findFirstRemoved, logsAgreeAt, matchesPrevious } from '../logs.ts';
import { getLastCoveredIndex, isAccepted, isLeaderRequest, type ServerStep } from '../server-step.ts';

/** Figure 2: the AppendEntries RPC, and how leaders replicate (§5.3). */
export const REPLICATION_CHECKS: readonly Check[] = [
  { reads: ['currentTerm', 'log'], run: checkAppendEntries },
  { reads: ['currentTerm', 'log', 'role'], run: checkOwnLogChanges },
  { reads: ['log'], run: checkSentEntries },
  { reads: ['currentTerm', 'log', 'role'], run: checkLeaderSendsEntries },
  { reads: ['currentTerm', 'role'], run: checkLeaderBacksUp },
];

/** The receiver's rules 2 to 4. */
function checkAppendEntries(step: ServerStep, _: RunHistory, report: Report): void {
  const { was, is, received: request, reply, peer } = step;
  if (request?.type !== 'AppendEntriesRequest' || request.term < was.currentTerm) return;

  const { prevLogIndex, prevLogTerm } = request;
  const removed = findFirstRemoved(was.log, is.log);

  // Rule 2: reject the request unless the log has the previous entry. An entry that conflicts with that may be removed.
  if (!matchesPrevious(was.log, request)) {
    if (isAccepted(step) || is.log.lastIndex > was.log.lastIndex)
      report.forbid('acceptsMismatch', { peer, prevLogIndex, prevLogTerm });
    else if (removed !== null && removed < prevLogIndex) report.forbid('cutsLog', { peer, index: removed });
    return;
  }

  // Rule 3: remove a conflicting entry and all that follow it, but no others.
  const firstDifferent = findFirstDifferent(was.log, request) ?? Infinity;
  if (removed !== null && removed < firstDifferent) return report.forbid('cutsLog', { peer, index: removed });

  if (reply?.type !== 'AppendEntriesResponse') return;
  if (!reply.success) return report.note('refusesEntries', { peer, prevLogIndex });

  checkStoredEntries(step, request, reply.matchIndex, report);
  checkAcknowledgedIndex(step, request, reply.matchIndex, report);
}

/** Rule 4: append the entries that are not in the log yet. A follower may store and acknowledge only the first ones. */
function checkStoredEntries(
  step: ServerStep,
  request: AppendEntriesRequest,
  acknowledged: number,
  report: Report,
): void {
  const { was, is, peer } = step;
  const lastNew = getLastCoveredIndex(request);
  const index = findFirstDifferent(is.log, request);

  const repeated = findRepeatedEntry(step, request);
  const reportWrongEntry = (wrongIndex: number): void => {
    if (repeated === null) report.forbid('storesOther', { peer, index: wrongIndex });
    else report.forbid('appendsAgain', { peer, index: repeated });
  };

  if (index !== null && index <= acknowledged) {
    const isOldEntry = index <= is.log.lastIndex && is.log.entryAt(index) === was.log.entryAt(index);
    if (isOldEntry) report.forbid('keepsConflict', { peer, index });
    else reportWrongEntry(index);
    return;
  }

  const lastAllowed = findFirstRemoved(was.log, is.log) === null ? Math.max(lastNew, was.log.lastIndex) : lastNew;
  if (is.log.lastIndex > lastAllowed) reportWrongEntry(lastAllowed + 1);
}

/** Returns the index of the request's entry that the log had already, and that the step has appended first. Else null. */
function findRepeatedEntry({ was, is }: ServerStep, { prevLogIndex, entries }: AppendEntriesRequest): number | null {
  const appended = is.log.entryAt(was.log.lastIndex + 1);
  if (appended === undefined || findFirstRemoved(was.log, is.log) !== null) return null;

  const offset = entriesOf(entries).findIndex((entry, position) => {
    const stored = was.log.entryAt(prevLogIndex + 1 + position);
    return stored !== undefined && entriesEqual(stored, entry) && entriesEqual(appended, entry);
  });
  return offset < 0 ? null : prevLogIndex + 1 + offset;
}

/** The reply's index is not part of Figure 2, so a wrong one only explains what the leader does with it. */
function checkAcknowledgedIndex(step: ServerStep, request: AppendEntriesRequest, index: number, report: Report): void {
  const { run, is, peer } = step;
  const lastNew = getLastCoveredIndex(request);
  if (index < lastNew) report.note('confirmsTooLittle', { peer, index });
  if (index <= lastNew) return;

  const leader = findRaftState(run, peer);
  if (leader !== null && !logsAgreeAt(is.log, leader.log, index)) report.note('confirmsTooMuch', { peer, index });
}

/** Returns the index of the request's first entry that the log neither has nor has discarded, or null. */
function findFirstDifferent(log: Log, { prevLogIndex, entries }: AppendEntriesRequest): number | null {
  for (const [offset, entry] of entriesOf(entries).entries()) {
    const index = prevLogIndex + 1 + offset;
    const own = log.entryAt(index);
    if (index > log.baseIndex && (own === undefined || !entriesEqual(own, entry))) return index;
  }
  return null;
}

/** Without a leader's request, only a leader changes its log, by appending entries of its own term. */
function checkOwnLogChanges({ was, is, received, isRestart }: ServerStep, _: RunHistory, report: Report): void {
  if (is.log === was.log || isRestart || isLeaderRequest(received)) return;

  // A program may shorten its log only after the snapshot that replaces it is on disk.
  const old = is.snapshot === null ? was.log : was.log.coveredBy(is.snapshot.lastIndex, is.snapshot.lastTerm);
  const removed = findFirstRemoved(old, is.log);
  if (removed !== null) return report.forbid(is.role === 'leader' ? 'overwrites' : 'dropsEntries', { index: removed });
  if (is.log.lastIndex <= old.lastIndex) return;

  const { lastIndex: index, lastTerm: entryTerm } = is.log;
  if (is.role !== 'leader') report.forbid('appendsUnelected', { index });
  else if (entryTerm !== is.currentTerm)
    report.forbid('appendsOtherTerm', { index, entryTerm, newTerm: is.currentTerm });
}

/** A request is an excerpt of its sender's log. */
function checkSentEntries({ was, is, created }: ServerStep, _: RunHistory, report: Report): void {
  for (const { to: peer, message } of created) {
    if (message.type !== 'AppendEntriesRequest') continue;

    const { prevLogIndex, prevLogTerm, entries } = message;
    const values = { peer, prevLogIndex };
    const ownTerm = prevLogIndex === 0 ? 0 : (is.log.termAt(prevLogIndex) ?? was.log.termAt(prevLogIndex));
    const isExcerpt = entries.log === is.log || findFirstDifferent(is.log, message) === null;

    // The term of an entry that the leader lacks is sent as 0, which merely makes the follower reject the request.
    if (!isExcerpt || (ownTerm !== undefined && ownTerm !== prevLogTerm)) report.forbid('sendsOtherLog', values);
    else if (prevLogIndex > is.log.lastIndex || (ownTerm === undefined && prevLogTerm === 0))
      report.note('sendsOtherLog', values);
  }
}

/** When a reply shows that a follower lacks entries, the leader sends them. */
function checkLeaderSendsEntries(step: ServerStep, history: RunHistory, report: Report): void {
  const { is, received, peer, created } = step;
  if (is.role !== 'leader') return;

  if (received?.type === 'AppendEntriesResponse' || received?.type === 'InstallSnapshotResponse') {
    const acknowledged = history.of(is).term.acknowledged[peer] ?? 0;
    const isRejection = 'success' in received && !received.success;

    // After a rejection, the duty is to back up.
    report.settle('sendsNoEntries', peer, ({ index = 0 }) => isRejection || index !== acknowledged + 1);
    if (!isRejection && acknowledged < is.log.lastIndex)
      report.owe('sendsNoEntries', { peer, index: acknowledged + 1 });
  }

  for (const { to, message } of created) {
    if (!isLeaderRequest(message)) continue;

    const lastSent = getLastCoveredIndex(message);
    report.settle('sendsNoEntries', to, ({ index = 0 }) => lastSent >= index);
    report.miss('sendsNoEntries', to);
  }
}

/** After a rejection for a mismatch, a leader retries with earlier entries or its snapshot. */
function checkLeaderBacksUp({ is, received, peer, created }: ServerStep, history: RunHistory, report: Report): void {
  if (is.role !== 'leader') return;

  const exchange = received === null ? undefined : history.exchanges.get(received);
  if (received?.type === 'AppendEntriesResponse' && exchange?.request.type === 'AppendEntriesRequest') {
    const { request, log } = exchange;
    const { prevLogIndex } = request;
    const isNews = request.term === is.currentTerm && prevLogIndex > (history.of(is).term.acknowledged[peer] ?? 0);

    if (received.success) report.settle('neverGoesBack', peer);
    else if (isNews && !matchesPrevious(log, request)) report.owe('neverGoesBack', { peer, prevLogIndex });
  }

  for (const { to, message } of created) {
    if (message.type === 'InstallSnapshotRequest') report.settle('neverGoesBack', to);
    if (message.type === 'AppendEntriesRequest')
      report.settle('neverGoesBack', to, ({ prevLogIndex = 0 }) => message.prevLogIndex < prevLogIndex);
  }
}
