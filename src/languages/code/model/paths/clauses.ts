import type { RuleName } from '#raft/rules/catalog.ts';

/** Raft's rules in words, for the course's recap and for what the listing leaves out. Their wording is in src/texts. */

export const EXTENSION_BOXES = [
  'disruption',
  'snapshots',
  'membership',
  'clients',
  'reads',
  'transfer',
  'pipeline',
] as const;

type Figure2BoxId = 'state' | 'vote' | 'append' | 'all' | 'followers' | 'candidates' | 'leaders';
export type ClauseBoxId = Figure2BoxId | (typeof EXTENSION_BOXES)[number];

interface Clause {
  readonly box: ClauseBoxId;
  /** The rules that the clause states. The first is its main subject. */
  readonly rules: readonly [RuleName, ...RuleName[]];
}

export const CLAUSES = {
  currentTerm: { box: 'state', rules: ['persistentState', 'termInEveryMessage'] },
  votedFor: { box: 'state', rules: ['persistentState', 'oneVotePerTerm'] },
  log: { box: 'state', rules: ['persistentState', 'initialState'] },
  commitIndex: { box: 'state', rules: ['volatileState'] },
  lastApplied: { box: 'state', rules: ['volatileState'] },
  nextIndex: { box: 'state', rules: ['newLeaderState', 'entriesPerRequest'] },
  matchIndex: { box: 'state', rules: ['newLeaderState', 'matchIndexRule'] },

  voteAsk: { box: 'vote', rules: ['startElection', 'lastEntryInVoteRequest'] },
  voteOld: { box: 'vote', rules: ['staleRequestRule'] },
  voteGrant: { box: 'vote', rules: ['voteRule', 'oneVotePerTerm'] },
  voteAnswer: { box: 'vote', rules: ['writeBeforeReply', 'termInEveryMessage'] },

  appendSend: { box: 'append', rules: ['heartbeat', 'entriesPerRequest'] },
  appendOld: { box: 'append', rules: ['staleAppendRequest'] },
  appendCheck: { box: 'append', rules: ['logMatchingCheck', 'snapshotMatchesLog'] },
  appendConflict: { box: 'append', rules: ['conflictRule', 'committedEntriesStay'] },
  appendNew: { box: 'append', rules: ['unreliableNetwork'] },
  appendCommit: { box: 'append', rules: ['followerCommitRule', 'commitReachesFollowers'] },
  appendAnswer: { box: 'append', rules: ['appendResponse', 'conflictHint'] },

  allApply: { box: 'all', rules: ['applyInOrder'] },
  allTerm: { box: 'all', rules: ['termInEveryMessage', 'newerTermRule'] },
  allStale: { box: 'all', rules: ['staleResponseRule'] },
  allDisk: { box: 'all', rules: ['writeBeforeReply', 'completedWriteRule'] },

  followLeader: { box: 'followers', rules: ['knownLeader'] },
  followTimeout: { box: 'followers', rules: ['electionTimeoutRule', 'randomTimeouts'] },

  candidateStand: { box: 'candidates', rules: ['startElection'] },
  candidateWin: { box: 'candidates', rules: ['durableOwnVote', 'electionRule'] },
  candidateLeader: { box: 'candidates', rules: ['currentLeaderRule'] },
  candidateAgain: { box: 'candidates', rules: ['repeatVoteRequests', 'splitVote'] },

  leaderStart: { box: 'leaders', rules: ['newLeaderState', 'newLeaderHeartbeat'] },
  leaderIdle: { box: 'leaders', rules: ['heartbeatInterval'] },
  leaderCommand: { box: 'leaders', rules: ['newCommand', 'leaderAppendOnly'] },
  leaderElse: { box: 'leaders', rules: ['leaderOnlyRule', 'noFalseFailure'] },
  leaderSend: { box: 'leaders', rules: ['entriesPerRequest', 'repeatAppendRequests'] },
  leaderSuccess: { box: 'leaders', rules: ['matchIndexRule'] },
  leaderBack: { box: 'leaders', rules: ['rejectionRule', 'conflictHint'] },
  leaderCommit: { box: 'leaders', rules: ['commitRule', 'olderTermEntries', 'leaderCountsAsVoter'] },

  preVoteAsk: { box: 'disruption', rules: ['preVoteMajorityRule', 'repeatPreVoteRequests'] },
  preVoteGrant: { box: 'disruption', rules: ['preVoteRule', 'preVoteLogCheck', 'preVoteChangesNothing'] },
  preVoteWin: { box: 'disruption', rules: ['preVoteMajorityRule', 'preVoteIsNoVote'] },
  quorumLost: { box: 'disruption', rules: ['checkQuorumRule', 'deposedLeaderForgets'] },
  emptied: { box: 'disruption', rules: ['emptiedServerRule'] },
  sticky: { box: 'disruption', rules: ['stickinessRule', 'voteWithoutLeader'] },

  snapshotTake: { box: 'snapshots', rules: ['snapshotRule', 'snapshotSizeRule'] },
  snapshotSave: { box: 'snapshots', rules: ['snapshotBeforeDiscard', 'snapshotAsPreviousEntry'] },
  snapshotSend: { box: 'snapshots', rules: ['snapshotNeededRule'] },
  snapshotOld: { box: 'snapshots', rules: ['oldSnapshotRule'] },
  snapshotChunk: { box: 'snapshots', rules: ['installSnapshot', 'snapshotChunkRule'] },
  snapshotInstall: { box: 'snapshots', rules: ['retainedEntriesRule'] },

  memberOrder: {
    box: 'membership',
    rules: ['configurationChangeRule', 'oneChangeAtATimeRule', 'commitBeforeChangeRule', 'configurationChangeResponse'],
  },
  memberCatchUp: { box: 'membership', rules: ['catchUpRule'] },
  memberUse: { box: 'membership', rules: ['latestConfiguration', 'previousConfiguration'] },
  memberJoint: { box: 'membership', rules: ['jointConsensus'] },
  memberLeave: { box: 'membership', rules: ['removedLeaderRule'] },

  sessionOpen: { box: 'clients', rules: ['sessionRule'] },
  sessionOnce: { box: 'clients', rules: ['duplicateCommandRule', 'keptResponses'] },
  sessionExpire: { box: 'clients', rules: ['sessionExpiryRule'] },
  clientRetry: { box: 'clients', rules: ['clientRetry'] },

  readRound: { box: 'reads', rules: ['readIndexRule'] },
  readIndex: { box: 'reads', rules: ['followerReadRule'] },
  readLease: { box: 'reads', rules: ['leaseRule'] },
  readServe: { box: 'reads', rules: ['monotonicReadRule', 'localRead'] },

  transferOrder: { box: 'transfer', rules: ['transferReadyRule', 'transferTargetRule'] },
  transferStand: { box: 'transfer', rules: ['timeoutNowRule', 'staleTimeoutNowRule'] },
  transferWait: { box: 'transfer', rules: ['transferTimeoutRule', 'transferPauseRule'] },

  pipelineWindow: { box: 'pipeline', rules: ['pipelineWindowRule'] },
  pipelineBack: { box: 'pipeline', rules: ['pipelineRollbackRule'] },
} as const satisfies { readonly [id: string]: Clause };

export type ClauseId = keyof typeof CLAUSES;
export const CLAUSE_IDS = Object.keys(CLAUSES) as readonly ClauseId[];

/** Returns the last clause that states a rule, since the first ones only name variables. */
export function findClauseForRule(rule: RuleName): ClauseId | undefined {
  return CLAUSE_IDS.findLast((id) => CLAUSES[id].rules.some((stated) => stated === rule));
}
