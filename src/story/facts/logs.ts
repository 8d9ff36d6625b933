import { hasRaftCommitRule } from '#analysis/broken-rules/commit-rule.ts';
import { hasEntry } from '#analysis/logs/entry-copies.ts';
import { getRaftState, listRaftStates } from '#engine/cluster/hosts.ts';
import { hasKnownHandlers } from '#engine/cluster/run-traits.ts';
import { storedBy } from '#raft/basic/leader.ts';
import type { Operation } from '#raft/command.ts';
import { majority, votersOf } from '#raft/configuration.ts';
import { entriesOf } from '#raft/log.ts';
import type { CommitValues } from '#raft/rules/basic.ts';
import type { Server } from '#raft/server.ts';
import { isCoveredByCommitPoint } from '#timeline/commitments.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { findErasedEntries, findInstalledSnapshot } from '../erasures.ts';
import { getRequestOutcome } from '../exchanges.ts';
import { canExchange } from '../network.ts';
import { findCommittedPart, findObjection } from '../reasons.ts';
import { beginsSnapshotTransfer, isCommitRefused } from '../significance.ts';
import {
  type EntrySpan,
  findFact,
  getCarriedEntries,
  getLeaderCommit,
  getLogChange,
  getReceived,
  getSenderChange,
  getServerStates,
  runsEditedCode,
  type StoryStep,
  winsElection,
} from '../story-step.ts';
import { readDetails } from './details.ts';
import type { CopyCount, Statement } from './types.ts';

/** Reads what a step does to its server's log: entries that are rejected, erased, stored and committed. */
export function readReplication(step: StoryStep, timeline: Timeline): Statement[] {
  const change = readLogChange(step, timeline);
  const committed = getLeaderCommit(step);
  if (committed === null) {
    const missingCommit = [...readWithheldCommit(step, timeline), ...readTooFewCopies(step, timeline)];
    return [...readRejection(step), ...change, ...readDetails(step), ...missingCommit];
  }

  const commit = [...readDetails(step), readCommit(step, committed, timeline)];
  // Committing a joint configuration appends the next one.
  const appendsAfterwards = (getLogChange(step).added?.first ?? 0) > committed.last;
  return appendsAfterwards ? [...commit, ...change] : [...change, ...commit];
}

function readRejection(step: StoryStep): Statement[] {
  const envelope = getReceived(step);
  if (envelope === null || getRequestOutcome(step) !== 'refused') return [];
  const { from: leader, message } = envelope;
  if (!['AppendEntriesRequest', 'InstallSnapshotRequest', 'ReadIndexRequest'].includes(message.type)) return [];

  // A server that already has the entries rejects only the request, and keeps them.
  const carried = getCarriedEntries(message);
  const log = getServerStates(step)?.was.log;
  const isStored = carried !== null && log?.termAt(carried.last) === carried.log.termAt(carried.last);
  return [{ kind: 'rejects', leader, message, entries: isStored ? null : carried, objection: findObjection(step) }];
}

function readLogChange(step: StoryStep, timeline: Timeline): Statement[] {
  const { added } = getLogChange(step);
  const removed = findErasedEntries(step, timeline);
  const envelope = getReceived(step);
  const senderChange = getSenderChange(step);
  const isCopy = added !== null && envelope?.message.type === 'AppendEntriesRequest';
  const copy = isCopy ? { leader: envelope.from, entries: added } : null;

  const statements: Statement[] = [];
  if (removed !== null) {
    const wasUncommitted = isKnownUncommitted(removed, step, timeline);
    const snapshot = findInstalledSnapshot(step);
    statements.push({ kind: 'erases', entries: removed, replacement: copy, snapshot, senderChange, wasUncommitted });
    if (wasUncommitted) statements.push(...readWaitingClients(step, removed));
  } else if (copy !== null) statements.push({ kind: 'stores', ...copy, senderChange });

  if (added !== null && !isCopy && envelope?.message.type !== 'InstallSnapshotRequest') {
    // The entries of a recorded trace are no-ops too, where it does not give their commands.
    const isNoOp = added.first === added.last && added.log.entryAt(added.first)?.command.kind === 'noop';
    const isRepeat = timeline.reappendedRequests.some((appended) => appended.step === step.step);
    statements.push({ kind: 'appends', entries: added, isElectionNoOp: isNoOp && winsElection(step), isRepeat });
  }
  return statements;
}

/** Reads which clients still wait for the answer to a command that no log has after this erasure. */
function readWaitingClients({ hosts }: StoryStep, { log, first, last }: EntrySpan): Statement[] {
  const logs = listRaftStates({ hosts }).map((server) => server.log);
  const erased = entriesOf(log.range(first, last)).filter(({ term }, offset) =>
    logs.every((other) => other.termAt(first + offset) !== term),
  );
  const isErased = (operation: Operation): boolean =>
    erased.some(({ command }) => command.kind === 'client' && command.operation === operation);

  const statements: Statement[] = [];
  for (const { address, state } of hosts) {
    if (state.kind !== 'client') continue;
    const operations = [...state.pending].map(({ operation }) => operation).filter(isErased);
    if (operations.length > 0) statements.push({ kind: 'leavesClientWaiting', client: address, operations });
  }
  return statements;
}

/**
 * Whether it is certain that none of the entries is committed. After a violation, servers may have committed different
 * entries, of which only one is recorded.
 */
function isKnownUncommitted(entries: EntrySpan, { step }: StoryStep, timeline: Timeline): boolean {
  const { recorded, code } = timeline.spec;
  const isCertain = recorded === undefined && code === undefined && (timeline.violations[0]?.step ?? Infinity) > step;
  return isCertain && findCommittedPart(timeline, step, entries) === null;
}

export function readCommit(step: StoryStep, span: EntrySpan, timeline: Timeline): Statement {
  const count = readCopyCount(step, span.last);
  const term = getRaftState(step.after)?.currentTerm;
  let firstOwn = span.last + 1;
  while (firstOwn > span.first && span.log.termAt(firstOwn - 1) === term) firstOwn--;

  // Under a wrong rule, none of the entries need be the leader's own.
  const lastKnown = findCommittedPart(timeline, step.step, span)?.last ?? span.first - 1;
  const firstNew = lastKnown < span.last ? lastKnown + 1 : span.first;
  if (firstOwn === span.first || firstOwn > span.last) {
    const entries = { ...span, first: firstNew };
    return { kind: 'commits', entries, inherited: null, wasInheritedCommitted: false, count };
  }

  const wasInheritedCommitted = Math.max(lastKnown, getIndexCommittedAtElection(step, timeline)) >= firstOwn - 1;
  const inherited = { log: span.log, first: wasInheritedCommitted ? span.first : firstNew, last: firstOwn - 1 };
  return { kind: 'commits', entries: { ...span, first: firstOwn }, inherited, wasInheritedCommitted, count };
}

/** Returns how far the log was committed, known or not, when the step's leader was elected. */
function getIndexCommittedAtElection({ step, after }: StoryStep, timeline: Timeline): number {
  const term = getRaftState(after)?.currentTerm;
  const win = timeline.laneChanges.find(
    (change) => change.step < step && change.role === 'leader' && change.term === term,
  );
  if (win === undefined) return 0;
  return timeline.commitments.getActualCommitPoint(timeline.spec, timeline.worldAt(win.step))?.index ?? 0;
}

/** Returns what a leader compared when it decided about a commit in this step. */
function findCommitValues(step: StoryStep): CommitValues | null {
  const decision = findFact(step, 'CommitDecided')?.decision;
  return decision?.rule === 'commitRule' ? decision.values : null;
}

function readCopyCount(step: StoryStep, committedIndex: number): CopyCount | null {
  const values = findCommitValues(step);
  if (values === null) return null;

  const { stored, voters, oldVoters, index } = values;
  return oldVoters === undefined && index === committedIndex && voters > 1 ? { stored, voters } : null;
}

function readWithheldCommit(step: StoryStep, { commitments, spec }: Timeline): Statement[] {
  const leader = getRaftState(step.after);
  const values = findCommitValues(step);
  if (leader === null || values === null || !isCommitRefused(step)) return [];

  const { index, entryTerm: term } = values;
  const stored = values.oldVoters === undefined ? values.stored : countJointCopies(leader, index);
  const entries = { log: leader.log, first: index, last: index };
  const common = { kind: 'withholdsCommit', entries, stored, term } as const;
  if (term >= leader.currentTerm || !hasKnownHandlers(spec)) return [{ ...common, cause: 'rule' }];

  const isCommitted = isCoveredByCommitPoint(commitments.getActualCommitPoint(spec, step), index, term);
  return [{ ...common, cause: isCommitted ? 'cannotKnow' : 'oldTerm' }];
}

/**
 * Counts the voters that have an entry, each once. The commit rule counts each half of a joint configuration by itself,
 * and the halves overlap.
 */
function countJointCopies(leader: Server, index: number): number {
  if (leader.role !== 'leader') return 0;
  return votersOf(leader.configuration).filter((id) => storedBy(leader, id) >= index).length;
}

function readTooFewCopies(step: StoryStep, { spec }: Timeline): Statement[] {
  if (runsEditedCode(step)) return [];

  const { was, is: leader } = getServerStates(step) ?? {};
  const follower = getReceived(step)?.from;
  if (was?.role !== 'leader' || leader?.role !== 'leader' || follower === undefined) return [];
  const { id, log, configuration, matchIndex, commitIndex } = leader;
  const index = matchIndex[follower] ?? 0;
  const isProgress = index > Math.max(commitIndex, was.matchIndex[follower] ?? 0);
  if (!isProgress || configuration.old !== null) return [];

  const missing = configuration.voters.filter((voter) => voter !== id && (matchIndex[voter] ?? 0) < index);
  const voters = configuration.voters.length;
  const stored = voters - missing.length;
  if (stored >= majority(configuration) || missing.some((voter) => canExchange(step, id, voter))) return [];

  const term = log.termAt(index) ?? leader.currentTerm;
  const holders = listRaftStates(step).filter(
    (server) => configuration.voters.includes(server.id) && hasEntry(server.log, { index, term }),
  ).length;
  const olderTerm = term < leader.currentTerm && hasRaftCommitRule(spec, step, leader) ? term : null;
  const entries = { log, first: index, last: index };
  return [{ kind: 'tooFewCopies', entries, count: { stored, voters }, holders, olderTerm }];
}

/** Reads the snapshots that are taken, received and installed, and the configurations that an erasure brings back. */
export function readSnapshots(step: StoryStep, timeline: Timeline): Statement[] {
  const states = getServerStates(step);
  if (states === null) return [];
  const envelope = getReceived(step);
  const leader = envelope?.message.type === 'InstallSnapshotRequest' ? envelope.from : null;
  const index = states.is.log.baseIndex;
  const hasNewBase = index > states.was.log.baseIndex;
  const installed = findInstalledSnapshot(step);
  const taken = findFact(step, 'SnapshotTaken');

  const statements: Statement[] = [];
  if (installed !== null) {
    if (findErasedEntries(step, timeline) === null) statements.push({ kind: 'installs', ...installed });
  } else if (leader !== null && beginsSnapshotTransfer(step)) statements.push({ kind: 'receivesSnapshot', leader });
  else if (taken !== undefined) statements.push({ kind: 'takesSnapshot', index: taken.lastIndex });
  else if (hasNewBase) statements.push({ kind: 'discards', index });

  const configuration = findFact(step, 'ConfigurationRestored')?.configuration;
  if (configuration !== undefined && configuration.voters.length > 0)
    statements.push({ kind: 'restoresConfiguration', configuration });
  return statements;
}
