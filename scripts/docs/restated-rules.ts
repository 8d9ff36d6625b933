import type { RuleName } from '#raft/rules/catalog.ts';

/**
 * The rules that the manual only names, because it states their content elsewhere. A rule that decides an event, or
 * that alone records a choice or a limit, does not belong here.
 */
export const RESTATED_RULES: ReadonlySet<RuleName> = new Set<RuleName>([
  // The listing in docs/reference/code.md states these.
  'persistentState',
  'initialState',
  'newLeaderState',
  'termInEveryMessage',
  'randomTimeouts',
  'startElection',
  'lastEntryInVoteRequest',
  'oneVotePerTerm',
  'splitVote',
  'appendResponse',
  'heartbeat',
  'newCommand',
  'commitReachesFollowers',
  'applyInOrder',
  'snapshotAsPreviousEntry',
  'installSnapshot',
  'restartFromSnapshot',
  'volatileState',
  'knownLeader',
  'newLeaderHeartbeat',
  'conflictHint',
  'snapshotMatchesLog',
  'replicationAfterSnapshot',
  'preVoteLogCheck',
  'preVoteChangesNothing',
  'repeatPreVoteRequests',
  'preVoteIsNoVote',

  // src/raft/README.md states these, with their reasons.
  'mixedPreVote',
  'latestConfiguration',
  'serversOutsideConfiguration',
  'snapshotBeforeDiscard',
  'clientRetry',

  // These follow from other rules, switches or safety rules.
  'termWithoutLeader',
  'committedEntriesStay',
  'leaderAppendOnly',
  'olderTermEntries',
  'commitAfterRestart',
  'crashedFollower',
  'repeatedRequest',
  'noMajority',
  'unreliableNetwork',
  'isolatedServerTerms',
  'isolatedServerReturns',
  'preCandidateFollows',
  'stickinessIgnoresLog',
  'serverInHigherTerm',
  'deposedLeaderForgets',
  'configurationAfterTruncation',
  'noOpBeforeChange',
  'emptyNewServer',
  'overlappingMajorities',
  'disruptiveServers',
  'commandRunsTwice',
  'readByLog',
  'staleAppendRequest',
  'localRead',
]);
