import type { ClusterHost, Disk } from '#engine/cluster/types.ts';
import { isQuorum, type ServerId } from '#raft/configuration.ts';
import type { Check, Report } from '../check.ts';
import type { RunHistory } from '../history.ts';
import { countSavedEntries } from '../logs.ts';
import { getLastCoveredIndex, isLeaderRequest, type ServerStep } from '../server-step.ts';
import { haveSameSnapshotData } from './state-machine.ts';

/** Figure 2: the persistent state, which is on stable storage before a server responds. */
export const DISK_CHECKS: readonly Check[] = [
  { reads: ['currentTerm', 'votedFor'], run: checkVoteIsSaved },
  { reads: ['currentTerm', 'votedFor', 'role'], run: checkOwnVoteIsSaved },
  { reads: ['currentTerm', 'log'], run: checkEntriesAreSaved },
  { reads: ['log', 'role'], run: checkLeaderSaves },
  { reads: [], run: checkRestart },
  { reads: [], run: checkWrite },
];

/** A later term on the disk also rules out a second vote. */
function holdsVote(disk: Disk, term: number, candidate: ServerId): boolean {
  return disk !== null && (disk.currentTerm > term || (disk.currentTerm === term && disk.votedFor === candidate));
}

/** Returns what the disk holds once its pending writes have completed. */
function getLatestDisk({ writes, disk }: ClusterHost): Disk {
  return writes.at(-1)?.disk ?? disk;
}

function checkVoteIsSaved({ after, released }: ServerStep, history: RunHistory, report: Report): void {
  for (const { to: peer, message } of released) {
    if (message.type === 'RequestVoteResponse' && message.voteGranted && !holdsVote(after.disk, message.term, peer))
      report.forbid('voteUnsaved', { peer }, history.exchanges.get(message)?.step);
  }
}

/** A candidate may ask for votes while it writes its own, but must not act as leader before that is done. */
function checkOwnVoteIsSaved({ id, was, is, after, released }: ServerStep, history: RunHistory, report: Report): void {
  if (is.role !== 'leader' || was.role === 'leader' || holdsVote(after.disk, is.currentTerm, id)) return;

  const { vote } = history.of(is).term;
  if (vote?.candidate !== id || is.votedFor !== id) return;

  const values = { newTerm: is.currentTerm };
  const isBeingWritten = holdsVote(getLatestDisk(after), is.currentTerm, id);
  if (!isBeingWritten) report.forbid('ownVoteUnsaved', values, vote.step);
  else if (released.some(({ message }) => isLeaderRequest(message))) report.forbid('leadsUnsaved', values);
  else report.note('leadsUnsaved', values);
}

/** An acknowledgement promises the entries, and that the server will reject older leaders. */
function checkEntriesAreSaved({ after: { disk }, released }: ServerStep, history: RunHistory, report: Report): void {
  for (const { to: peer, message } of released) {
    if (message.type !== 'AppendEntriesResponse' && message.type !== 'InstallSnapshotResponse') continue;

    const exchange = history.exchanges.get(message);
    const isAcknowledgement = 'success' in message ? message.success : message.matchIndex > 0;
    if (disk === null || exchange === undefined || !isAcknowledgement) continue;

    const { request, log, step } = exchange;
    if (!isLeaderRequest(request) || request.term !== message.term) continue;

    const index = Math.min(message.matchIndex, getLastCoveredIndex(request), log.lastIndex);
    if (countSavedEntries(disk, log) < index) report.forbid('entriesUnsaved', { peer, index }, step);
    else if (disk.currentTerm < message.term) report.forbid('termUnsaved', { peer, newTerm: message.term }, step);
  }
}

/** A leader saves its new entries, since a bare majority needs its copy. */
function checkLeaderSaves({ is, after }: ServerStep, _: RunHistory, report: Report): void {
  if (is.role !== 'leader') return;

  const savedIndex = countSavedEntries(getLatestDisk(after), is.log);
  report.settle('neverSaves', undefined, ({ index = 0 }) => savedIndex >= index);
  if (savedIndex < is.log.lastIndex) report.owe('neverSaves', { index: savedIndex + 1 });
}

/** A server restarts as a follower, with what its disk holds. */
function checkRestart({ was: saved, is, isRestart }: ServerStep, _: RunHistory, report: Report): void {
  if (!isRestart) return;

  const losesVote = saved.votedFor !== null && !holdsVote(is, saved.currentTerm, saved.votedFor);
  const losesEntries = is.log.lastIndex < saved.log.lastIndex;
  const losesSnapshot = (is.snapshot?.lastIndex ?? 0) < Math.min(is.log.baseIndex, saved.snapshot?.lastIndex ?? 0);
  if (is.currentTerm < saved.currentTerm || losesVote || losesEntries) report.forbid('losesState');
  else if (losesSnapshot) report.note('losesSnapshot');

  const isAlone = isQuorum(is.configuration, [is.id]);
  if (is.role === 'leader' && !isAlone) report.forbid('startsAhead');
}

/** A write keeps everything on the disk that the server still has in memory. */
function checkWrite({ is, before, after }: ServerStep, _: RunHistory, report: Report): void {
  const old = getLatestDisk(before);
  const written = getLatestDisk(after);
  if (old === null || written === null || written === old) return;

  const { currentTerm, votedFor, log, snapshot } = is;
  const erasesTerm = written.currentTerm < Math.min(old.currentTerm, currentTerm);
  const erasesVote =
    votedFor !== null && holdsVote(old, currentTerm, votedFor) && !holdsVote(written, currentTerm, votedFor);
  const erasesEntries = countSavedEntries(written, log) < countSavedEntries(old, log);
  if (erasesTerm || erasesVote || erasesEntries) return report.forbid('erasesDisk');

  const newSnapshotIndex = written.snapshot?.lastIndex ?? 0;
  if (written.log.baseIndex > newSnapshotIndex) report.forbid('discardsUnsaved', { index: written.log.baseIndex });
  else if (
    written.snapshot &&
    snapshot?.lastIndex === newSnapshotIndex &&
    !haveSameSnapshotData(written.snapshot, snapshot)
  )
    report.forbid('savesOtherState', { newSnapshotIndex });
}
