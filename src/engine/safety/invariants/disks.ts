import { type Configuration, isQuorum, type ServerId, votersOf } from '#raft/configuration.ts';
import type { AppendEntriesResponse } from '#raft/messages.ts';
import type { Durable } from '#raft/server.ts';
import type { ClusterHost } from '../../cluster/types.ts';
import { firstChangedLogIndex, hasCommittedAsLeader, type ServerChange } from '../change.ts';
import type { CommittedEntry, MonitorFacts } from '../facts/facts.ts';
import type { InvariantTable, ViolationReporter } from '../invariant.ts';

/** Invariants about what must be on disk, and when. */
export const DISK_INVARIANTS = {
  committedIsDurable: {
    title: 'Committed means durable',
    statement: 'A committed entry is on the disks of a majority.',
    /**
     * On a commit, checks the voters' disks. When a disk loses entries, checks that enough disks still have the
     * committed ones. Raft does not tolerate losing a disk, so after a wipe earlier entries are not checked.
     */
    check(change, facts, report) {
      checkDisk(change, facts, report);
      checkCommit(change, facts, report);
    },
  },

  durableBeforeReply: {
    title: 'Persist before replying',
    statement: 'A server replies only after the state it reports is on disk.',
    checkSent({ from, to, message }, sender, _, report) {
      if (
        message.type !== 'AppendEntriesResponse' &&
        message.type !== 'InstallSnapshotResponse' &&
        message.type !== 'RequestVoteResponse'
      )
        return;
      const { disk } = sender;
      if (disk === null) return;

      const { term } = message;
      const isDurable =
        disk.currentTerm >= term &&
        (message.type === 'RequestVoteResponse'
          ? !message.voteGranted || disk.currentTerm > term || disk.votedFor === to
          : message.matchIndex === 0 || entriesDurable(message, disk, sender));
      if (isDurable) return;

      const values = {
        reply: message.type,
        currentTermOnDisk: disk.currentTerm,
        votedForOnDisk: disk.votedFor,
        lastLogIndexOnDisk: disk.log.lastIndex,
      };
      const index = message.type === 'RequestVoteResponse' ? 0 : message.matchIndex;
      report({ servers: [from, to], values, index, term }, `${from}:${to}:${message.type}:${term}:${index}`);
    },
  },
} as const satisfies InvariantTable;

function checkDisk(
  { before, after, is, hosts }: ServerChange,
  { durable }: MonitorFacts,
  report: ViolationReporter,
): void {
  if (before.disk === after.disk || before.disk === null || after.disk === null) return;
  const lost = firstChangedLogIndex(before.disk.log, after.disk.log);
  if (lost > before.disk.log.lastIndex) return;
  if (!before.up || !after.up) durable.add(null);
  else for (const entry of committedFrom(lost, durable)) checkDisks(entry, is.id, hosts, report);
}

/**
 * Returns the entries from `index` on that were committed since the last disk wipe, latest first. Usually there are few
 * or none.
 */
function committedFrom(index: number, durables: MonitorFacts['durable']): readonly CommittedEntry[] {
  const found: CommittedEntry[] = [];
  for (let position = durables.count - 1; position >= 0; position--) {
    const durable = durables.at(position) ?? null;
    if (durable === null || durable.highestIndex < index) break;
    if (durable.index >= index) found.push(durable);
  }
  return found;
}

function checkCommit(change: ServerChange, facts: MonitorFacts, report: ViolationReporter): void {
  if (!hasCommittedAsLeader(change)) return;
  const { was, is, hosts } = change;
  const index = is.commitIndex;
  const term = is.log.termAt(index) ?? 0;
  // If a step commits and then changes the configuration, the one before the change decided.
  const changed = was.role === 'leader' && was.configuration !== is.configuration;
  const decided = changed && isQuorum(was.configuration, listDurableHolders(was.configuration, hosts, index, term));
  const configuration = decided ? was.configuration : is.configuration;
  const highestIndex = Math.max(index, facts.durable.last?.highestIndex ?? 0);
  const durable: CommittedEntry = { index, term, configuration, highestIndex };
  facts.durable.add(durable);
  checkDisks(durable, is.id, hosts, report);
}

function checkDisks(
  { index, term, configuration }: CommittedEntry,
  id: number,
  hosts: ServerChange['hosts'],
  report: ViolationReporter,
): void {
  const holders = listDurableHolders(configuration, hosts, index, term);
  if (isQuorum(configuration, holders)) return;
  const values = { disks: holders.length, voters: configuration.voters.length, entryTerm: term };
  report({ servers: [id], values, index, term }, `${index}:${term}`);
}

function listDurableHolders(
  configuration: Configuration,
  hosts: ServerChange['hosts'],
  index: number,
  term: number,
): ServerId[] {
  return votersOf(configuration).filter((voter) => isEntryOnDisk(hosts[voter - 1], index, term));
}

type Stored = Pick<AppendEntriesResponse, 'matchIndex' | 'term'>;

/**
 * Returns whether the disk holds the log up to matchIndex. While the sender is still in the reply's term, its memory
 * holds what it acknowledged, so an older log of the same length on disk is detected too.
 */
function entriesDurable({ matchIndex, term }: Stored, disk: Durable, sender: ClusterHost): boolean {
  if (disk.log.lastIndex < matchIndex) return false;
  if (sender.state.kind !== 'server') return true;
  const { raft } = sender.state;
  if (raft.log === disk.log || raft.currentTerm !== term || matchIndex <= disk.log.baseIndex) return true;
  const termInMemory = raft.log.termAt(matchIndex);
  return termInMemory === undefined || termInMemory === disk.log.termAt(matchIndex);
}

/**
 * Whether a server's disk has the entry of `term` at `index`. A snapshot keeps only the term of its last entry, so the
 * entries before that one count as present.
 */
export function isEntryOnDisk(host: ClusterHost | undefined, index: number, term: number): boolean {
  const log = host?.disk?.log;
  return log !== undefined && (index < log.baseIndex || log.termAt(index) === term);
}
