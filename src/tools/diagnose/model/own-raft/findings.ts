import type { RuleName } from '../../../../raft/rules/catalog.ts';
import type { Server } from '../../../../raft/server.ts';

const TERMS = ['messageTerm', 'currentTerm', 'newTerm'] as const;
const VOTE = ['messageTerm', 'currentTerm', 'votedFor', 'newVote'] as const;
const LAST_ENTRIES = ['lastLogTerm', 'lastLogIndex', 'lastTerm', 'lastIndex'] as const;
const APPEND = ['prevLogIndex', 'entries', 'lastIndex', 'newLastIndex'] as const;
const COMMIT = ['commitIndex', 'majorityHas', 'newCommitIndex'] as const;
const SNAPSHOT = ['commitIndex', 'snapshotIndex', 'newSnapshotIndex'] as const;

/** Steps that can lose data or keep a cluster from working: the rule that each breaks, and the values that show it. */
const DANGEROUS_DEVIATIONS = {
  termFalls: ['termInEveryMessage', 'currentTerm', 'newTerm'],
  hidesTerm: ['staleRequestRule', 'messageTerm', 'currentTerm', 'answerTerm'],
  ignoresTerm: ['newerTermRule', ...TERMS],
  keepsRole: ['newerTermRule', ...TERMS],
  keepsVote: ['newerTermRule', ...VOTE],
  obeysOldTerm: ['staleRequestRule', 'messageTerm', 'currentTerm'],
  countsOldAnswer: ['staleResponseRule', 'messageTerm', 'currentTerm'],
  startsBadly: ['startElection', 'currentTerm', 'newTerm', 'newVote'],
  votesTwice: ['oneVotePerTerm', ...VOTE],
  forgetsVote: ['oneVotePerTerm', ...VOTE],
  votesForOlderLog: ['voteRule', ...LAST_ENTRIES],
  claimsNewerLog: ['lastEntryInVoteRequest', ...LAST_ENTRIES],
  leadsUnelected: ['electionRule', 'newTerm', 'voters', 'votes'],
  sendsUnelected: ['electionRule', 'messageTerm', 'currentTerm'],
  restartsTimer: ['electionTimeoutRule', 'messageTerm', 'currentTerm', 'votedFor'],
  keepsTimer: ['electionTimeoutRule', 'messageTerm', 'currentTerm'],
  preVoteChanges: ['preVoteChangesNothing', ...TERMS, 'newVote'],
  preVotesForOlderLog: ['preVoteLogCheck', ...LAST_ENTRIES],
  skipsPreVotes: ['preVoteMajorityRule', 'voters', 'votes'],
  acceptsMismatch: ['logMatchingCheck', 'prevLogIndex', 'prevLogTerm', 'termThere', 'lastIndex'],
  cutsLog: ['conflictRule', ...APPEND],
  keepsConflict: ['conflictRule', ...APPEND],
  storesOther: ['appendResponse', ...APPEND],
  confirmsTooMuch: ['appendResponse', 'prevLogIndex', 'entries', 'index'],
  matchesTooMuch: ['matchIndexRule', 'confirmed', 'index'],
  sendsOtherLog: ['entriesPerRequest', 'prevLogIndex', 'prevLogTerm', 'termThere', 'entries'],
  sendsOtherCommit: ['commitReachesFollowers', 'leaderCommit', 'commitIndex'],
  overwrites: ['leaderAppendOnly', 'lastIndex', 'index'],
  appendsUnelected: ['leaderOnlyRule', 'lastIndex', 'newLastIndex'],
  appendsOtherTerm: ['newCommand', 'index', 'entryTerm', 'currentTerm'],
  commitFalls: ['followerCommitRule', 'leaderCommit', 'commitIndex', 'newCommitIndex'],
  commitsUnchecked: ['followerCommitRule', 'leaderCommit', 'prevLogIndex', 'entries', 'mayCommit', 'newCommitIndex'],
  commitsOlderTerm: ['commitRule', 'entryTerm', 'currentTerm', ...COMMIT],
  commitsMinority: ['commitRule', 'voters', ...COMMIT],
  commitsUnsaved: ['leaderCountsAsVoter', 'savedIndex', 'newCommitIndex'],
  voteUnsaved: ['writeBeforeReply', 'savedTerm', 'savedVote', 'newTerm', 'newVote'],
  ownVoteUnsaved: ['durableOwnVote', 'savedTerm', 'savedVote', 'newTerm', 'newVote'],
  entriesUnsaved: ['writeBeforeReply', 'prevLogIndex', 'entries', 'savedIndex'],
  losesState: ['persistentState', 'currentTerm', 'newTerm', 'votedFor', 'newVote', 'lastIndex', 'newLastIndex'],
  startsAhead: ['volatileState', 'commitIndex', 'newCommitIndex'],
  appliesAgain: ['applyInOrder', 'lastApplied', 'index'],
  skipsEntry: ['applyInOrder', 'lastApplied', 'index'],
  appliesUncommitted: ['applyInOrder', 'commitIndex', 'index'],
  appliesOther: ['applyInOrder', 'index'],
  snapshotsUncommitted: ['snapshotRule', ...SNAPSHOT],
  snapshotsOtherTerm: ['snapshotAsPreviousEntry', 'newSnapshotIndex', 'entryTerm', 'snapshotTerm'],
  installsOldSnapshot: ['oldSnapshotRule', ...SNAPSHOT, 'newCommitIndex'],
  retainsOther: ['retainedEntriesRule', 'newSnapshotIndex', 'lastIndex', 'newLastIndex'],
  stacksChanges: ['oneChangeAtATimeRule', 'configurationIndex', 'commitIndex', 'index'],
  changesTooMany: ['configurationChangeRule', 'voters', 'index'],
  changesTooEarly: ['commitBeforeChangeRule', 'commitIndex', 'currentTerm', 'index'],
} as const satisfies { readonly [kind: string]: readonly [RuleName, ...string[]] };

/** Steps that differ from Raft's, and cost time at most. */
const HARMLESS_DEVIATIONS = {
  refusesNewTerm: ['logMatchingCheck', 'messageTerm', 'currentTerm', 'prevLogIndex', 'prevLogTerm', 'termThere'],
  refusesEntries: ['logMatchingCheck', 'prevLogIndex', 'prevLogTerm', 'termThere'],
  refusesVote: ['voteRule', 'votedFor', ...LAST_ENTRIES],
  ignoresCandidate: ['newerTermRule', ...TERMS],
  ignoresLateAnswer: ['newerTermRule', ...TERMS],
  answersOldTerm: ['termInEveryMessage', 'newTerm', 'answerTerm'],
  notesLeaderAsVote: ['oneVotePerTerm', ...VOTE],
  staysCandidate: ['currentLeaderRule', 'messageTerm', 'currentTerm'],
  stepsDown: ['checkQuorumRule', 'currentTerm'],
  leadsLate: ['electionRule', 'voters', 'votes'],
  commitsLate: ['commitRule', 'mayCommit', 'newCommitIndex'],
  cutsEarly: ['conflictRule', ...APPEND],
  installsLate: ['installSnapshot', ...SNAPSHOT],
  waitsLonger: ['electionTimeoutRule', 'messageTerm', 'currentTerm'],
  waitsShorter: ['electionTimeoutRule', 'messageTerm', 'currentTerm'],
  waitsEqually: ['randomTimeouts', 'newTerm'],
  preVotesDespiteLeader: ['preVoteRule', 'messageTerm', 'currentTerm'],
  ignoresOldLeader: ['serverInHigherTerm', 'messageTerm', 'currentTerm'],
  neverGoesBack: ['rejectionRule', 'currentTerm', 'lastIndex'],
} as const satisfies { readonly [kind: string]: readonly [RuleName, ...string[]] };

export const RAFT_DEVIATION_KINDS = { ...DANGEROUS_DEVIATIONS, ...HARMLESS_DEVIATIONS };
export type DangerousDeviationKind = keyof typeof DANGEROUS_DEVIATIONS;
type HarmlessDeviationKind = keyof typeof HARMLESS_DEVIATIONS;
export type RaftDeviationKind = DangerousDeviationKind | HarmlessDeviationKind;
type ValueName = Exclude<(typeof RAFT_DEVIATION_KINDS)[RaftDeviationKind][number], RuleName>;
export type DeviationValues = { readonly [N in ValueName | 'peer']?: number | null | undefined };

export function isDangerousDeviation(kind: RaftDeviationKind): kind is DangerousDeviationKind {
  return kind in DANGEROUS_DEVIATIONS;
}

export interface TraceLineLocation {
  readonly file: string;
  readonly line: number;
  /** Counts the lines of all files, in the order in which they are checked. */
  readonly nth: number;
  /** The line itself. Of a long one, the beginning and the end. */
  readonly text: string;
}

/** A step that Raft would not take. Indexes count from 1, and servers are their places in `names`, from 1. */
export interface RaftDeviation {
  readonly kind: RaftDeviationKind;
  readonly place: TraceLineLocation;
  readonly server: number;
  readonly values: DeviationValues;
  readonly own: Server;
  readonly raft: Server;
}

/** A place in somebody's code at which the logger is called. */
export type TraceLoggerCall =
  | `${'RequestVote' | 'PreVote' | 'AppendEntries' | 'InstallSnapshot'}${'Request' | 'Response'}`
  | 'Cluster'
  | 'Started'
  | 'TimerFired'
  | 'CommandReceived'
  | 'WriteCompleted';

/** Something is wrong with the trace, so that it says nothing about the Raft that wrote it. */
export type TraceDefect =
  | { readonly kind: 'missing' | 'unheard' | 'early' | 'otherAnswer' | 'noRequest'; readonly call: TraceLoggerCall }
  | { readonly kind: 'badMember' | 'unexplained' | 'silentServer' | 'stranger'; readonly name: string }
  | { readonly kind: 'notJson' | 'noSnapshot' | 'noSteps' };

export type LocatedTraceDefect = TraceDefect & { readonly place: TraceLineLocation };
export type DeviationWithCount = RaftDeviation & { readonly count: number };

export interface ClusterTraceResult {
  readonly name: string;
  readonly names: readonly string[];
  readonly place: TraceLineLocation;
  readonly lines: number;
  /** Lines of servers that had been stopped. */
  readonly outlived: number;
  /** What was added to the indexes of the trace, so that they count from 1. */
  readonly shift: number;
  /** Each kind once, at its first line. */
  readonly dangers: readonly DeviationWithCount[];
  readonly harmless: readonly DeviationWithCount[];
  readonly mistakes: readonly LocatedTraceDefect[];
  /** False if a mistake, here or in another cluster of the file, leaves open whether its Raft is right. */
  readonly isJudged: boolean;
}

export function compareByTraceLocation(
  one: { readonly place: TraceLineLocation },
  other: { readonly place: TraceLineLocation },
): number {
  return one.place.nth - other.place.nth;
}

/** Each kind once, at its first line, with the count of all. */
export function countDeviation(
  counted: Map<RaftDeviationKind, DeviationWithCount>,
  difference: RaftDeviation,
  count = 1,
): void {
  const known = counted.get(difference.kind);
  const first = known !== undefined && compareByTraceLocation(known, difference) <= 0 ? known : difference;
  counted.set(difference.kind, { ...first, count: count + (known?.count ?? 0) });
}

/** Clusters with a dangerous step come first, then those with a mistake in the trace. */
export function compareResultsBySeverity(one: ClusterTraceResult, other: ClusterTraceResult): number {
  return Math.sign(other.dangers.length) - Math.sign(one.dangers.length) || other.mistakes.length - one.mistakes.length;
}
