import type { ClauseId } from '../../engine/cluster/clauses.ts';

/** A stop of a scene, counted from 0. */
export type RecapMoment = readonly [scene: string, stop: number];

/** For each rule of Figure 2, the stop that shows why it is needed. Most are on the learning path. */
export const RECAP_MOMENTS = {
  currentTerm: ['first-election', 4],
  votedFor: ['one-vote-per-term', 3],
  log: ['lagging-commit', 1],
  commitIndex: ['lagging-commit', 2],
  lastApplied: ['lagging-commit', 5],
  nextIndex: ['repairing-logs', 3],
  matchIndex: ['repairing-logs', 7],

  voteAsk: ['who-could-win', 1],
  // No scene stops at an outdated RequestVote. The same check refuses this AppendEntries.
  voteOld: ['refused-by-term', 1],
  voteGrant: ['who-could-win', 2],
  voteAnswer: ['one-vote-per-term', 7],

  appendSend: ['lagging-commit', 0],
  appendOld: ['term-is-a-clock', 1],
  appendCheck: ['repairing-logs', 2],
  appendConflict: ['repairing-logs', 6],
  appendNew: ['lagging-commit', 1],
  appendCommit: ['lagging-commit', 5],
  appendAnswer: ['repairing-logs', 2],

  allApply: ['same-log', 3],
  allTerm: ['two-leaders', 7],
  allStale: ['old-acknowledgement', 1],
  allDisk: ['disk-and-network', 1],

  followLeader: ['one-vote-per-term', 8],
  followTimeout: ['first-election', 0],

  candidateStand: ['split-vote', 1],
  candidateWin: ['first-election', 2],
  candidateLeader: ['one-vote-per-term', 8],
  candidateAgain: ['split-vote', 4],

  leaderStart: ['first-election', 2],
  leaderIdle: ['lagging-commit', 5],
  leaderCommand: ['lagging-commit', 0],
  leaderElse: ['run-once', 1],
  leaderSend: ['old-term-trap', 5],
  leaderSuccess: ['lagging-commit', 2],
  leaderBack: ['repairing-logs', 3],
  leaderCommit: ['old-term-trap', 6],
} as const satisfies { readonly [C in ClauseId]?: RecapMoment };
