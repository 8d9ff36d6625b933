import { sendAppendEntries } from '#raft/basic/append-entries.ts';
import { latestConfiguration } from '#raft/log.ts';
import { cloneServer } from '#raft/server.ts';
import type { BrokenRule } from './broken-rule.ts';

/** Persistence. */
export const BROKEN_DISK_RULES = {
  /** A server forgets its vote when it restarts. */
  forgetVoteOnRestart: {
    breaks: 'persistentState',
    falls: ['termsAndVotes', 'electionSafety'],
    restarts: (restart) => (id, disk) => restart(id, { ...disk, votedFor: null }),
  },

  /**
   * A server loses its last log entry when it restarts, even though it has acknowledged that entry. It never loses a
   * configuration.
   */
  forgetTailOnRestart: {
    breaks: 'persistentState',
    falls: ['matchIndexIsTrue', 'committedIsDurable', 'leaderCompleteness', 'stateMachineSafety'],
    restarts: (restart) => (id, disk) => {
      const { log, configurationIndex } = disk;
      // Never drop a configuration entry: this broken rule should damage the log, but leave the membership intact.
      const isLost = log.lastIndex > Math.max(log.baseIndex, configurationIndex);
      return restart(id, isLost ? { ...disk, log: log.truncateFrom(log.lastIndex) } : disk);
    },
  },

  /** Responses and other messages are sent before the state they depend on is on disk. */
  replyBeforeDurable: {
    breaks: 'writeBeforeReply',
    falls: ['durableBeforeReply', 'committedIsDurable', 'majorityElects'],
    serves: { sendsWaitForDisk: false },
    // Such a server does not expect early votes, unless it has asked early on purpose.
    replaces: (raft) => ({
      mayLead: (candidate, config) => !config.overlapVoteWrite || raft.mayLead(candidate, config),
    }),
  },

  /** When a write completes, the server treats its entries as durable even if they were replaced during the write. */
  trustSupersededWrite: {
    breaks: 'completedWriteRule',
    falls: ['committedIsDurable'],
    decides: { completedWriteRule: (v, { server }, counts) => counts || v.lastIndex > server.durableIndex },
  },
} as const satisfies { readonly [name: string]: BrokenRule };

/** Taking and installing snapshots. */
export const BROKEN_SNAPSHOT_RULES = {
  /** A server that restarts applies its whole log again, on top of its snapshot. */
  replayCoveredEntries: {
    breaks: 'restartFromSnapshot',
    falls: ['commitIndexOrder', 'stateMachineSafety'],
    restarts: (restart) => (id, disk) => {
      const server = cloneServer(restart(id, { ...disk, snapshot: null }));
      server.snapshot = disk.snapshot;
      return server;
    },
  },

  /** A leader sends only heartbeats to a follower that needs a snapshot. The follower never catches up. */
  sendNoSnapshots: {
    breaks: 'snapshotNeededRule',
    replaces: () => ({
      sendSnapshot: (turn, { log }, follower, always) => {
        if (always) sendAppendEntries(turn, follower, log.range(log.baseIndex + 1, 0));
      },
    }),
  },

  /** A follower installs every snapshot that arrives, even if it covers less than what is committed. */
  installOldSnapshot: {
    breaks: 'oldSnapshotRule',
    falls: ['commitIndexOrder'],
    decides: { oldSnapshotRule: () => true },
  },

  /** A snapshot holds the latest configuration, even if that is not committed (canonical/raft 250). */
  snapshotOpenConfiguration: {
    breaks: 'snapshotConfiguration',
    falls: ['onlyVotersCount'],
    around: (step) => (before, input, config) => {
      const outcome = step(before, input, config);
      const { snapshot } = outcome.server;
      if (input.type !== 'SnapshotTaken' || snapshot === null || snapshot === before.snapshot) return outcome;
      const server = cloneServer(outcome.server);
      const { configuration } = latestConfiguration(before.log, before.log.lastIndex, before.baseConfiguration);
      server.snapshot = { ...snapshot, configuration };
      return { server, effects: outcome.effects };
    },
  },

  /** A log that conflicts with an installed snapshot stays as it is. The follower may never catch up. */
  keepConflictingLog: {
    breaks: 'retainedEntriesRule',
    falls: ['matchIndexIsTrue'],
    decides: { retainedEntriesRule: (v) => v.termAtLastIndex !== null },
    replaces: (raft) => ({
      logBehindSnapshot: (log, lastIndex, lastTerm) => {
        const term = log.termAt(lastIndex);
        return term === undefined || term === lastTerm ? raft.logBehindSnapshot(log, lastIndex, lastTerm) : log;
      },
    }),
  },
} as const satisfies { readonly [name: string]: BrokenRule };
