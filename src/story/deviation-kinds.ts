import type { ServerId } from '#raft/configuration.ts';

/** The stages of Raft's work, in order. A mistake in one stage can harm the later ones, but not the earlier ones. */
export const STAGES = ['election', 'replication', 'commit', 'apply', 'answer'] as const;
export type Stage = (typeof STAGES)[number];

/** Each kind of deviation, with its stage and the section of the Raft paper that states the rule. */
export const DEVIATION_KINDS = {
  termFalls: ['election', '5.1'],
  ignoresTerm: ['election', '5.1'],
  leaderIgnoresTerm: ['election', '5.1'],
  ignoresReplyTerm: ['election', '5.1'],
  keepsRole: ['election', '5.1'],
  keepsVote: ['election', '5.2'],
  obeysOldTerm: ['election', '5.1'],
  countsOldAnswer: ['election', '5.1'],
  answersOldTerm: ['election', '5.1'],
  neverReplies: ['election', '5.1'],
  noTimer: ['election', '5.2'],
  ignoresTimeout: ['election', '5.2'],
  keepsTimer: ['election', '5.2'],
  keepsTimerOnVote: ['election', '5.2'],
  resetsTimerOnRefusal: ['election', '5.2'],
  resetsTimerOnOldTerm: ['election', '5.2'],
  startsBadly: ['election', '5.2'],
  staysFollower: ['election', '5.2'],
  neverAsks: ['election', '5.2'],
  asksInOtherTerm: ['election', '5.2'],
  claimsNewerLog: ['election', '5.4.1'],
  claimsOlderLog: ['election', '5.4.1'],
  votesTwice: ['election', '5.2'],
  forgetsVote: ['election', '5.2'],
  votesForOlderLog: ['election', '5.4.1'],
  refusesVote: ['election', '5.2'],
  refusesPreVote: ['election', '5.2'],
  leadsUnelected: ['election', '5.2'],
  neverLeads: ['election', '5.2'],
  staysCandidate: ['election', '5.2'],
  sendsUnelected: ['election', '5.2'],
  noHeartbeats: ['election', '5.2'],
  leaderTimesOut: ['election', '5.2'],
  stepsDown: ['election', '5.2'],
  voteUnsaved: ['election', '5.2'],
  ownVoteUnsaved: ['election', '5.2'],
  leadsUnsaved: ['election', '5.2'],
  erasesDisk: ['election', '5.2'],
  losesState: ['election', '5.2'],
  startsAhead: ['election', '5.2'],

  neverAppends: ['replication', '5.3'],
  appendsUnelected: ['replication', '5.3'],
  appendsOtherTerm: ['replication', '5.3'],
  overwrites: ['replication', '5.3'],
  dropsEntries: ['replication', '5.3'],
  sendsNoEntries: ['replication', '5.3'],
  sendsOtherLog: ['replication', '5.3'],
  acceptsMismatch: ['replication', '5.3'],
  refusesEntries: ['replication', '5.3'],
  cutsLog: ['replication', '5.3'],
  keepsConflict: ['replication', '5.3'],
  appendsAgain: ['replication', '5.3'],
  storesOther: ['replication', '5.3'],
  confirmsTooMuch: ['replication', '5.3'],
  confirmsTooLittle: ['replication', '5.3'],
  neverGoesBack: ['replication', '5.3'],
  termUnsaved: ['replication', '5.1'],
  entriesUnsaved: ['replication', '5.3'],
  neverSaves: ['replication', '5.3'],
  snapshotsUncommitted: ['replication', '7'],
  snapshotsOtherTerm: ['replication', '7'],
  discardsUnsaved: ['replication', '7'],
  losesSnapshot: ['replication', '7'],
  installsOldSnapshot: ['replication', '7'],
  ignoresSnapshot: ['replication', '7'],
  retainsOther: ['replication', '7'],

  matchesTooMuch: ['commit', '5.3'],
  commitsMinority: ['commit', '5.3'],
  commitsOlderTerm: ['commit', '5.4.2'],
  commitsUnsaved: ['commit', '5.3'],
  commitsUnchecked: ['commit', '5.3'],
  neverCommits: ['commit', '5.3'],
  commitIndexFalls: ['commit', '5.3'],
  sendsOtherCommit: ['commit', '5.3'],
  hidesCommit: ['commit', '5.3'],

  appliesUncommitted: ['apply', '5.3'],
  lastAppliedFalls: ['apply', '5.3'],
  appliesAgain: ['apply', '5.3'],
  stateDiffers: ['apply', '5.3'],
  startsEmpty: ['apply', '5.3'],
  neverApplies: ['apply', '5.3'],
  snapshotsOtherState: ['apply', '7'],
  savesOtherState: ['apply', '7'],

  answersEarly: ['answer', '5.3'],
  answersOther: ['answer', '5.3'],
  refusesAppended: ['answer', '8'],
  neverAnswers: ['answer', '5.3'],
  neverRedirects: ['answer', '8'],
} as const satisfies Record<string, readonly [stage: Stage, section: string]>;

export type DeviationKind = keyof typeof DEVIATION_KINDS;

/** Allowed, and harmless in itself: never the cause of a finding, but worth a warning to a student. */
export const WARNING_KINDS: readonly DeviationKind[] = ['ignoresReplyTerm', 'commitIndexFalls', 'neverRedirects'];

/** Forbidden, but they only delay elections. They explain a stall only if they recur, and fail no exercise. */
export const DELAYING_KINDS: readonly DeviationKind[] = ['leaderIgnoresTerm', 'resetsTimerOnOldTerm', 'staysCandidate'];

type ValueName =
  | 'peer'
  | 'votedFor'
  | 'currentTerm'
  | 'newTerm'
  | 'messageTerm'
  | 'entryTerm'
  | 'snapshotTerm'
  | 'votes'
  | 'voters'
  | 'index'
  | 'lastLogIndex'
  | 'lastLogTerm'
  | 'prevLogIndex'
  | 'prevLogTerm'
  | 'leaderCommit'
  | 'newCommitIndex'
  | 'newSnapshotIndex';

/** The values that a deviation's sentence names. `peer` and `votedFor` are addresses, and `peer` may be a client's. */
export type DeviationValues = { readonly [Name in ValueName]?: number };

/** A step that the paper forbids, or something that a server leaves undone. Plain data, so that a worker can send it. */
export interface Deviation {
  readonly kind: DeviationKind;
  /** False for what a correct program may do at times, such as refusing a vote. That can only explain harm. */
  readonly isForbidden: boolean;
  /** For a duty, the step in which it arose. */
  readonly step: number;
  readonly server: ServerId;
  /** The server's term at that step. */
  readonly term: number;
  readonly values: DeviationValues;
}
