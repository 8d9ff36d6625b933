import { machineFromSnapshotData } from '#engine/cluster/machine.ts';
import type { Check, Report } from '../check.ts';
import type { RunHistory } from '../history.ts';
import { findFirstRemoved } from '../logs.ts';
import type { ServerStep } from '../server-step.ts';
import { haveSameContents, haveSameSnapshotData } from './state-machine.ts';

/** Figure 13 and §7: taking, sending and installing snapshots. */
export const SNAPSHOT_CHECKS: readonly Check[] = [
  { reads: ['log', 'commitIndex', 'lastApplied'], run: checkOwnSnapshot },
  { reads: ['log'], run: checkSentSnapshot },
  { reads: ['currentTerm', 'log'], run: checkInstallSnapshot },
];

/** A snapshot holds the state after a committed entry, with that entry's index and term. */
function checkOwnSnapshot(
  { was, is, after, received, isRestart }: ServerStep,
  history: RunHistory,
  report: Report,
): void {
  const { snapshot } = is;
  if (snapshot === null || snapshot === was.snapshot || isRestart || received?.type === 'InstallSnapshotRequest')
    return;

  const { lastIndex: newSnapshotIndex, lastTerm: snapshotTerm, data } = snapshot;
  if (newSnapshotIndex > history.of(is).committed) return report.forbid('snapshotsUncommitted', { newSnapshotIndex });

  // If the step has also replaced entries, only the new log has the right one.
  const log = received?.type === 'AppendEntriesRequest' ? is.log : was.log;
  const entryTerm = log.termAt(newSnapshotIndex) ?? snapshotTerm;
  if (entryTerm !== snapshotTerm) report.forbid('snapshotsOtherTerm', { newSnapshotIndex, snapshotTerm });

  const hasCurrentState = haveSameContents(machineFromSnapshotData(data), after.state.machine);
  if (newSnapshotIndex > is.lastApplied || (newSnapshotIndex === is.lastApplied && !hasCurrentState))
    report.forbid('snapshotsOtherState', { newSnapshotIndex });
}

function checkSentSnapshot({ is: { log, snapshot }, created }: ServerStep, _: RunHistory, report: Report): void {
  for (const { to: peer, message } of created) {
    if (message.type !== 'InstallSnapshotRequest') continue;

    const { lastIndex: index, lastTerm, data } = message;
    const hasOtherTerm = (log.termAt(index) ?? lastTerm) !== lastTerm;
    const hasOtherData = snapshot?.lastIndex === index && !haveSameSnapshotData(snapshot, data);
    if (hasOtherTerm || hasOtherData) report.forbid('sendsOtherLog', { peer, index });
  }
}

/** The receiver's rules 5 to 7. Rule 8, loading the state machine, is checked with `lastApplied`. */
function checkInstallSnapshot({ was, is, received, reply, peer }: ServerStep, _: RunHistory, report: Report): void {
  if (received?.type !== 'InstallSnapshotRequest' || received.term < was.currentTerm || !received.done) return;

  const { lastIndex: newSnapshotIndex, lastTerm } = received;
  const values = { peer, newSnapshotIndex };
  const snapshotIndex = is.snapshot?.lastIndex ?? 0;

  // Rule 5: a snapshot replaces only older ones.
  if (snapshotIndex < (was.snapshot?.lastIndex ?? 0) || is.lastApplied < was.lastApplied)
    return report.forbid('installsOldSnapshot', values);

  // Rule 6: if the log has the snapshot's last entry, keep the entries that follow it.
  if (newSnapshotIndex < was.log.baseIndex || was.log.termAt(newSnapshotIndex) === lastTerm) {
    const index = findFirstRemoved(was.log, is.log);
    if (index !== null) report.forbid('retainsOther', { peer, index });
    return;
  }

  // Rule 7: otherwise, discard the whole log.
  const isAcknowledged = reply?.type === 'InstallSnapshotResponse' && reply.matchIndex > 0;
  const isInstalled = is.log.termAt(newSnapshotIndex) === lastTerm;
  if (isInstalled && is.log.lastIndex > newSnapshotIndex)
    report.forbid('retainsOther', { peer, index: newSnapshotIndex + 1 });
  else if (!isInstalled && isAcknowledged && snapshotIndex < newSnapshotIndex) report.forbid('ignoresSnapshot', values);
  else if (!isInstalled) report.note('ignoresSnapshot', values);
}
