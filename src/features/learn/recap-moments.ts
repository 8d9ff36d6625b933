import type { ClauseId } from '#languages/code/model/paths/clauses.ts';
import type { CoursePart } from '#scenario/library/course.ts';

/** A stop of a scene, counted from 0. */
export type RecapMoment = readonly [scene: string, stop: number, variant?: string];

/** For each rule, the stop that shows why it is needed. Most are in the course. */
export type RecapMoments = { readonly [C in ClauseId]?: RecapMoment };

const FIGURE_2: RecapMoments = {
  currentTerm: ['first-election', 4],
  votedFor: ['shared-voter', 1],
  log: ['when-it-is-done', 1],
  commitIndex: ['when-it-is-done', 2],
  lastApplied: ['when-it-is-done', 4],
  nextIndex: ['leftover-entry', 2],
  matchIndex: ['when-it-is-done', 2],

  voteAsk: ['up-to-date-log', 1],
  // No scene stops at an outdated RequestVote. The same check refuses this AppendEntries.
  voteOld: ['refused-by-term', 1],
  voteGrant: ['up-to-date-log', 1],
  voteAnswer: ['shared-voter', 2],

  appendSend: ['when-it-is-done', 0],
  appendOld: ['term-is-a-clock', 1],
  appendCheck: ['leftover-entry', 1],
  appendConflict: ['leftover-entry', 3],
  appendNew: ['when-it-is-done', 1],
  appendCommit: ['when-it-is-done', 4],
  appendAnswer: ['leftover-entry', 1],

  allApply: ['same-log', 3],
  allTerm: ['two-leaders', 7],
  allStale: ['old-acknowledgement', 1],
  allDisk: ['disk-and-network', 1],

  followLeader: ['shared-voter', 3],
  followTimeout: ['first-election', 0],

  candidateStand: ['split-vote', 1],
  candidateWin: ['first-election', 2],
  candidateLeader: ['shared-voter', 3],
  candidateAgain: ['split-vote', 4],

  leaderStart: ['first-election', 2],
  leaderIdle: ['when-it-is-done', 4],
  leaderCommand: ['when-it-is-done', 0],
  leaderElse: ['run-once', 1],
  leaderSend: ['leftover-entry', 2],
  leaderSuccess: ['when-it-is-done', 2],
  leaderBack: ['leftover-entry', 2],
  leaderCommit: ['last-trap', 5],
};

const SECTIONS_6_TO_8: RecapMoments = {
  snapshotSave: ['too-far-behind', 0],
  snapshotSend: ['too-far-behind', 1],
  snapshotInstall: ['too-far-behind', 1],
  snapshotOld: ['too-far-behind', 2],

  memberUse: ['old-and-new', 1],
  memberJoint: ['old-and-new', 4],
  memberOrder: ['removed-but-running', 0],
  memberCatchUp: ['figure-4-4', 1, 'catch-up'],
  memberLeave: ['leader-leaves', 4],
  sticky: ['removed-but-running', 2],

  clientRetry: ['asked-twice', 1],
  sessionOpen: ['asked-twice', 0],
  sessionOnce: ['asked-twice', 2],
  sessionExpire: ['forgotten-session', 2],

  readRound: ['ask-before-reading', 2],
  readServe: ['ask-before-reading', 1],
  readLease: ['lease', 1],
};

export const RECAP_MOMENTS: Readonly<Record<CoursePart['playlist'], RecapMoments>> = {
  course: FIGURE_2,
  'course-2': SECTIONS_6_TO_8,
};
