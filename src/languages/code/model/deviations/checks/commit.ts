import { peersOf } from '#raft/server.ts';
import type { Check, Report } from '../check.ts';
import type { RunHistory } from '../history.ts';
import { countSavedEntries } from '../logs.ts';
import { getLastCoveredIndex, hearsLeader, isAccepted, type ServerStep } from '../server-step.ts';

/** Figure 2: how leaders and followers advance `commitIndex` (§5.3, §5.4.2). */
export const COMMIT_CHECKS: readonly Check[] = [
  { reads: ['currentTerm', 'role'], run: checkMatchIndex },
  { reads: ['currentTerm', 'role', 'log', 'commitIndex'], run: checkCommit },
  { reads: ['currentTerm', 'role', 'log', 'commitIndex'], run: checkCommitsInTime },
  { reads: ['currentTerm', 'role', 'log', 'commitIndex'], run: checkSentCommit },
  { reads: ['commitIndex'], run: checkCommitIndexRises },
];

/** `matchIndex` is bookkeeping, so a value that is too high only explains a later commit. */
function checkMatchIndex({ was, is }: ServerStep, history: RunHistory, report: Report): void {
  const earlier = was.role === 'leader' ? was.matchIndex : null;
  if (is.role !== 'leader' || is.matchIndex === earlier) return;

  const { acknowledged } = history.of(is).term;
  for (const peer of peersOf(is)) {
    const index = is.matchIndex[peer] ?? 0;
    if (index !== earlier?.[peer] && index > (acknowledged[peer] ?? 0)) report.note('matchesTooMuch', { peer, index });
  }
}

/**
 * A leader commits an entry of its own term that a majority stores. A follower commits what the leader has committed,
 * as far as their logs are known to match.
 */
function checkCommit(step: ServerStep, history: RunHistory, report: Report): void {
  const { was, is, after, isRestart, peer } = step;
  const newCommitIndex = is.commitIndex;
  if (newCommitIndex <= Math.max(was.commitIndex, history.of(is).committable)) return;

  if (isRestart) return report.forbid('startsAhead', { newCommitIndex });
  if (hearsLeader(step)) return report.forbid('commitsUnchecked', { peer, newCommitIndex });

  if (is.role !== 'leader' || history.findMajorityIndex(is, is.log.lastIndex) < newCommitIndex)
    return report.forbid('commitsMinority', { newCommitIndex });
  if (history.findMajorityIndex(is, countSavedEntries(after.disk, is.log)) < newCommitIndex)
    return report.forbid('commitsUnsaved', { newCommitIndex });

  const entryTerm = is.log.termAt(newCommitIndex) ?? 0;
  report.forbid('commitsOlderTerm', { newCommitIndex, entryTerm, currentTerm: is.currentTerm });
}

/** Figure 2 calls `commitIndex` monotonic, but its own formula can lower it, so that is not forbidden. */
function checkCommitIndexRises({ was, is, isRestart }: ServerStep, _: RunHistory, report: Report): void {
  if (is.commitIndex < was.commitIndex && !isRestart)
    report.note('commitIndexFalls', { index: was.commitIndex, newCommitIndex: is.commitIndex });
}

/** A server commits what Figure 2 tells it to. */
function checkCommitsInTime(step: ServerStep, history: RunHistory, report: Report): void {
  const { is, received } = step;

  let dueIndex = 0;
  if (is.role === 'leader') dueIndex = history.findCommittableIndex(step);
  else if (received?.type === 'AppendEntriesRequest' && isAccepted(step))
    dueIndex = Math.min(received.leaderCommit, getLastCoveredIndex(received));

  report.settle('neverCommits', undefined, ({ index = 0 }) => is.commitIndex >= index);
  if (is.commitIndex < dueIndex) report.owe('neverCommits', { index: dueIndex });
}

/** A request carries the leader's `commitIndex`. It may carry less, up to what the request covers. */
function checkSentCommit({ was, is, created }: ServerStep, history: RunHistory, report: Report): void {
  const { committed, committable } = history.of(is);

  for (const { to: peer, message } of created) {
    if (message.type !== 'AppendEntriesRequest') continue;

    const { leaderCommit, prevLogIndex, entries } = message;
    if (leaderCommit > Math.max(committed, committable)) report.forbid('sendsOtherCommit', { peer, leaderCommit });

    const index = Math.min(was.commitIndex, prevLogIndex + entries.count);
    const isAcknowledged = (history.of(is).term.acknowledged[peer] ?? 0) >= index;
    if (leaderCommit < index && isAcknowledged) report.owe('hidesCommit', { peer, leaderCommit, index });
    else report.settle('hidesCommit', peer);
  }
}
