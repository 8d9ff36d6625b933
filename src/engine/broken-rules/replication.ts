import { commitAsFollower } from '#raft/basic/append-entries.ts';
import { replaceLog } from '#raft/extensions/latest-configuration.ts';
import { flowOf } from '#raft/extensions/state.ts';
import type { Log } from '#raft/log.ts';
import type { AppendEntriesRequest } from '#raft/messages.ts';
import type { Conflict } from '#raft/turn.ts';
import { type BrokenRule, beforeEachStep, receivedMessage, rewriteOutgoing } from './broken-rule.ts';

function beginsInSnapshot({ prevLogIndex, entries }: AppendEntriesRequest, log: Log): boolean {
  return entries.count > 0 && prevLogIndex < log.baseIndex;
}

/** Returns a conflict that truncates the log from `index` on, regardless of what the request has at that index. */
function forcedConflictAt(index: number, { entries, prevLogIndex }: AppendEntriesRequest): Conflict {
  const offset = index - prevLogIndex - 1;
  return { index, newTerm: offset < entries.count ? (entries.log.termAt(entries.first + offset) ?? null) : null };
}

/** Log replication. */
export const BROKEN_REPLICATION_RULES = {
  /** A follower rejects a request whose prevLogIndex falls inside its snapshot, so it never gets the new entries. */
  refuseCoveredPrefix: {
    breaks: 'snapshotMatchesLog',
    decides: {
      logMatchingCheck: (v, { server }, matches) =>
        matches && !(v.prevLogIndex > 0 && v.prevLogIndex < server.log.baseIndex),
    },
  },

  /** A follower empties its log when it gets entries whose prevLogIndex falls inside its snapshot. */
  emptyLogOnCoveredPrefix: {
    breaks: 'snapshotMatchesLog',
    falls: ['matchIndexIsTrue', 'committedStays'],
    decides: { conflictRule: () => true },
    replaces: (raft) => ({
      firstConflict: (log, request) =>
        beginsInSnapshot(request, log) && log.lastIndex > log.baseIndex
          ? forcedConflictAt(log.baseIndex + 1, request)
          : raft.firstConflict(log, request, null),
    }),
  },

  /** A follower removes everything after prevLogIndex. A late request can then erase acknowledged entries. */
  alwaysTruncate: {
    breaks: 'conflictRule',
    falls: ['matchIndexIsTrue', 'committedIsDurable', 'committedStays', 'leaderCompleteness'],
    decides: { conflictRule: () => true },
    replaces: (raft) => ({
      firstConflict: (log, request) => {
        const index = request.prevLogIndex + 1;
        return index > log.baseIndex && index <= log.lastIndex
          ? forcedConflictAt(index, request)
          : raft.firstConflict(log, request, null);
      },
    }),
  },

  /** A follower accepts every heartbeat without checking its log. */
  trustHeartbeats: {
    breaks: 'heartbeat',
    falls: ['durableBeforeReply', 'matchIndexIsTrue', 'committedIsDurable'],
    decides: {
      logMatchingCheck: (_, { input }, matches) =>
        matches || receivedMessage(input, 'AppendEntriesRequest')?.entries.count === 0,
    },
    // Only the response is wrong: the follower does not commit entries that it does not have.
    replaces: (raft) => ({
      followLeaderCommit: (turn, request, accepted) => {
        const { prevLogIndex, prevLogTerm, entries } = request;
        const { log } = turn.server;
        const passesRealCheck =
          entries.count > 0 || prevLogIndex < log.baseIndex || log.termAt(prevLogIndex) === prevLogTerm;
        raft.followLeaderCommit(turn, request, accepted && passesRealCheck);
      },
    }),
  },

  /** A follower accepts entries without comparing the entry before them. It refuses them only if its log is too short. */
  skipConsistencyCheck: {
    breaks: 'logMatchingCheck',
    falls: ['logMatching', 'stateMachineSafety'],
    decides: { logMatchingCheck: (v, { server }, matches) => matches || v.prevLogIndex <= server.log.lastIndex },
  },

  /** A follower acknowledges its whole log, rather than just the part that the request covers. */
  answerOwnLength: {
    breaks: 'appendResponse',
    falls: ['matchIndexIsTrue'],
    around: rewriteOutgoing('AppendEntriesResponse', (response, { log }) =>
      response.success ? { ...response, matchIndex: log.lastIndex } : response,
    ),
  },

  /**
   * A server does not reply to a leader from an older term. With stickiness, the server may never rejoin the cluster.
   */
  dropStaleAppends: {
    breaks: 'serverInHigherTerm',
    around: (step) => (before, input, config) => {
      const request =
        receivedMessage(input, 'AppendEntriesRequest') ?? receivedMessage(input, 'InstallSnapshotRequest');
      const { server, effects } = step(before, input, config);
      const isOld = request !== null && request.term < before.currentTerm;
      return { server, effects: isOld ? effects.filter(({ type }) => type !== 'Send') : effects };
    },
  },

  /**
   * A leader ignores the newer term in a response. With stickiness, the server that sent it may never rejoin the
   * cluster (TemporalStore 116).
   */
  ignoreTermInAnswers: {
    breaks: 'newerTermRule',
    decides: {
      newerTermRule: (_, { input, server }, isNewer) => {
        const answer =
          receivedMessage(input, 'AppendEntriesResponse') ?? receivedMessage(input, 'InstallSnapshotResponse');
        return isNewer && !(answer !== null && server.role === 'leader');
      },
    },
  },

  /** A leader counts acknowledgements from an older term. */
  countStaleAcks: {
    breaks: 'staleResponseRule',
    falls: ['matchIndexIsTrue', 'stateMachineSafety'],
    decides: {
      staleResponseRule: (_, { input }, isStale) =>
        isStale && !receivedMessage(input, 'AppendEntriesResponse')?.success,
    },
  },

  /**
   * A leader replaces its last entry with a new command instead of appending it, unless that entry is committed or a
   * configuration.
   */
  leaderOverwrites: {
    breaks: 'leaderAppendOnly',
    falls: ['leaderAppendOnly', 'logMatching', 'stateMachineSafety'],
    around: (step, protocol) => (before, input, config) => {
      const outcome = step(before, input, config);
      const { log, commitIndex, configurationIndex } = before;
      const appends = input.type === 'CommandReceived' && outcome.server.log !== log;
      // Never overwrite a configuration entry: this broken rule should damage the log, but leave the membership intact.
      if (!appends || log.lastIndex <= Math.max(commitIndex, configurationIndex)) return outcome;
      const shorten = beforeEachStep((turn) => replaceLog(turn, log.truncateFrom(log.lastIndex), log.lastIndex));
      const stepWithShorterLog = shorten(step, protocol);
      return stepWithShorterLog(before, input, config);
    },
  },

  /** A leader writes new entries with an older term than its own. */
  entryOfOldTerm: {
    breaks: 'newCommand',
    falls: ['logTermsOrder', 'commitOwnTerm'],
    replaces: () => ({
      newEntry: ({ currentTerm }, command) => ({ term: Math.max(1, currentTerm - 1), command }),
    }),
  },

  /** With pipelining, a leader treats one successful reply as acknowledging everything that it has sent. */
  matchFromNextIndex: {
    breaks: 'matchIndexRule',
    falls: ['matchIndexIsTrue', 'committedIsDurable'],
    replaces: (raft) => ({
      acknowledgedIndex: (response, leader, from) =>
        flowOf(leader, from) === 'replicate'
          ? (leader.nextIndex[from] ?? 1) - 1
          : raft.acknowledgedIndex(response, leader, from),
    }),
  },

  /** A leader takes any successful reply to mean that the follower holds its whole log. */
  matchWholeLog: {
    breaks: 'matchIndexRule',
    falls: ['matchIndexIsTrue', 'committedIsDurable'],
    replaces: () => ({ acknowledgedIndex: (_, { log }) => log.lastIndex }),
  },

  /** A delayed acknowledgement moves nextIndex backwards. The leader sends the same entries again and again. */
  rewindOnSuccess: {
    breaks: 'matchIndexRule',
    falls: ['matchIndexIsTrue'],
    replaces: () => ({ nextIndexAfter: (_, acknowledgedIndex) => acknowledgedIndex + 1 }),
  },

  /** With pipelining, a leader does not lower nextIndex after a rejection. The follower never gets what was lost. */
  neverRollBack: { breaks: 'pipelineRollbackRule', decides: { pipelineRollbackRule: () => false } },

  /** With pipelining, a leader ignores the limit on requests in flight. This wastes network capacity. */
  ignoreWindow: { breaks: 'pipelineWindowRule', decides: { pipelineWindowRule: () => true } },
} as const satisfies { readonly [name: string]: BrokenRule };

/** When entries are committed. */
export const BROKEN_COMMIT_RULES = {
  /** A leader commits an entry from an older term by counting its copies (figure 3.7). */
  commitOldTerm: {
    breaks: 'commitRule',
    falls: ['commitOwnTerm', 'leaderCompleteness', 'stateMachineSafety'],
    decides: { commitRule: (v, _, commits) => commits || v.entryTerm !== v.currentTerm },
  },

  /** A leader counts its own entries before they are on its disk. */
  countUnwritten: {
    breaks: 'parallelLeaderWrite',
    falls: ['committedIsDurable'],
    replaces: (raft) => ({
      storedBy: (leader, id) => (id === leader.id ? leader.log.lastIndex : raft.storedBy(leader, id)),
    }),
  },

  /** A follower lowers its commitIndex when the leader's is lower than its own, or the request ends before it. */
  commitGoesBack: {
    breaks: 'followerCommitRule',
    falls: ['commitIndexOrder'],
    replaces: (raft) => ({
      followLeaderCommit: (turn, request, accepted) => {
        const { commitIndex } = turn.server;
        const { leaderCommit } = request;
        const lastNewIndex = request.prevLogIndex + request.entries.count;
        const index = Math.min(leaderCommit, lastNewIndex);
        if (!accepted || index >= commitIndex) return raft.followLeaderCommit(turn, request, accepted);
        const values = { leaderCommit, lastNewIndex, commitIndex };
        const decision = { rule: 'followerCommitRule', values, outcome: true, brokenBy: 'commitGoesBack' } as const;
        commitAsFollower(turn, index, () => decision);
      },
    }),
  },

  /**
   * A follower commits up to leaderCommit or its own last entry, whichever is lower, even if it has just refused the
   * request.
   */
  commitToLastLogIndex: {
    breaks: 'followerCommitRule',
    falls: ['stateMachineSafety', 'committedStays'],
    replaces: (raft) => ({
      followLeaderCommit: (turn, request, accepted) => {
        const { commitIndex, log } = turn.server;
        const { leaderCommit } = request;
        const lastNewIndex = accepted ? request.prevLogIndex + request.entries.count : 0;
        const index = Math.min(leaderCommit, log.lastIndex);

        if (index <= Math.max(commitIndex, lastNewIndex)) {
          const ofWholeLog = { ...request, prevLogIndex: log.lastIndex, entries: { ...request.entries, count: 0 } };
          raft.followLeaderCommit(turn, ofWholeLog, true);
          return;
        }

        const values = { leaderCommit, lastNewIndex, commitIndex };
        const decision = {
          rule: 'followerCommitRule',
          values,
          outcome: true,
          brokenBy: 'commitToLastLogIndex',
        } as const;
        commitAsFollower(turn, index, () => decision);
      },
    }),
  },
} as const satisfies { readonly [name: string]: BrokenRule };
