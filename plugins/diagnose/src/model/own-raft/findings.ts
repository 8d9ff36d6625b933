import type { RuleName } from '#raft/rules/catalog.ts';
import type { Server } from '#raft/server.ts';

const TERMS = ['messageTerm', 'currentTerm', 'newTerm'] as const;
const VOTE = ['messageTerm', 'currentTerm', 'votedFor', 'newVote'] as const;
const LAST_ENTRIES = ['lastLogTerm', 'lastLogIndex', 'lastTerm', 'lastIndex'] as const;
const APPEND = ['prevLogIndex', 'entries', 'lastIndex', 'newLastIndex'] as const;
const COMMIT = ['commitIndex', 'majorityHas', 'newCommitIndex'] as const;
const SNAPSHOT = ['commitIndex', 'snapshotIndex', 'newSnapshotIndex'] as const;

type DeviationTable = { readonly [kind: string]: readonly [RuleName, ...string[]] };

/** Deviations that can lose data or stall a cluster, each with the rule it breaks and the values that show it. */
const FIGURE_2_DEVIATIONS = {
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
} as const satisfies DeviationTable;

/** Dangerous deviations in PreVote, snapshots and configuration changes, which figure 2 does not cover. */
const EXTENSION_DEVIATIONS = {
  preVoteChanges: ['preVoteChangesNothing', ...TERMS, 'newVote'],
  preVotesForOlderLog: ['preVoteLogCheck', ...LAST_ENTRIES],
  skipsPreVotes: ['preVoteMajorityRule', 'voters', 'votes'],
  snapshotsUncommitted: ['snapshotRule', ...SNAPSHOT],
  snapshotsOtherTerm: ['snapshotAsPreviousEntry', 'newSnapshotIndex', 'entryTerm', 'snapshotTerm'],
  installsOldSnapshot: ['oldSnapshotRule', ...SNAPSHOT, 'newCommitIndex'],
  retainsOther: ['retainedEntriesRule', 'newSnapshotIndex', 'lastIndex', 'newLastIndex'],
  stacksChanges: ['oneChangeAtATimeRule', 'configurationIndex', 'commitIndex', 'index'],
  changesTooMany: ['configurationChangeRule', 'voters', 'index'],
  changesTooEarly: ['commitBeforeChangeRule', 'commitIndex', 'currentTerm', 'index'],
} as const satisfies DeviationTable;

const DANGEROUS_DEVIATIONS = { ...FIGURE_2_DEVIATIONS, ...EXTENSION_DEVIATIONS };

/** Deviations from Raft that at worst cost time. */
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
  stepsDownUnseen: ['checkQuorumRule', 'currentTerm'],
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
} as const satisfies DeviationTable;

export const RAFT_DEVIATION_KINDS = { ...DANGEROUS_DEVIATIONS, ...HARMLESS_DEVIATIONS };
export type DangerousDeviationKind = keyof typeof DANGEROUS_DEVIATIONS;
type HarmlessDeviationKind = keyof typeof HARMLESS_DEVIATIONS;
export type RaftDeviationKind = DangerousDeviationKind | HarmlessDeviationKind;
type ValueName = Exclude<(typeof RAFT_DEVIATION_KINDS)[RaftDeviationKind][number], RuleName>;
export type DeviationValues = { readonly [N in ValueName | 'peer']?: number | null | undefined };

export function isDangerousDeviation(kind: RaftDeviationKind): kind is DangerousDeviationKind {
  return kind in DANGEROUS_DEVIATIONS;
}

export function breaksFigure2(kind: RaftDeviationKind): boolean {
  return kind in FIGURE_2_DEVIATIONS;
}

export interface TraceLineLocation {
  readonly file: string;
  readonly line: number;
  /** The line's position among the lines of all files, in checking order. */
  readonly nth: number;
  /** The line's text. Long lines are shortened in the middle. */
  readonly text: string;
}

/** A traced step that Raft would not take. Log indexes are 1-based, and servers are 1-based positions in `names`. */
export interface RaftDeviation {
  readonly kind: RaftDeviationKind;
  readonly place: TraceLineLocation;
  readonly server: number;
  readonly values: DeviationValues;
  readonly own: Server;
  readonly raft: Server;
}

/** A point in the user's Raft code at which the trace logger must be called. */
export type TraceLoggerCall =
  | `${'RequestVote' | 'PreVote' | 'AppendEntries' | 'InstallSnapshot'}${'Request' | 'Response'}`
  | 'Cluster'
  | 'Started'
  | 'TimerFired'
  | 'CommandReceived'
  | 'WriteCompleted';

/** A defect in the trace itself, which says nothing about the correctness of the traced Raft implementation. */
export type TraceDefect =
  | { readonly kind: 'missing' | 'unheard' | 'early' | 'otherAnswer' | 'noRequest'; readonly call: TraceLoggerCall }
  | { readonly kind: 'badMember' | 'unexplained' | 'silentServer' | 'stranger' | 'noFields'; readonly name: string }
  | { readonly kind: 'overtaken'; readonly laterLine: number }
  | { readonly kind: 'notJson' | 'noSnapshot' | 'noSteps' | 'overwritten' };

export type LocatedTraceDefect = TraceDefect & { readonly place: TraceLineLocation };
export type DeviationWithCount = RaftDeviation & { readonly count: number };

export type StallKind =
  | 'silent'
  | 'silentLeader'
  | 'blocks'
  | 'noWinner'
  | 'neverLeads'
  | 'refusesVotes'
  | 'noHeartbeats'
  | 'ignoresHeartbeats'
  | 'leaderTimesOut'
  | 'slowRepair'
  | 'stuckRepair'
  | 'refusesFitting'
  | 'sendsNoEntries'
  | 'neverCommits'
  | 'hidesCommit'
  | 'neverApplies';

/** A symptom that keeps a cluster from working and lasts until the end of its trace. Times count from its start. */
export interface Stall {
  readonly kind: StallKind;
  readonly place: TraceLineLocation;
  readonly server: number;
  readonly peer: number;
  readonly atUs: number;
  readonly forUs: number;
  readonly count: number;
  /** The index or duration that shows the symptom, at its first and at its last sighting. */
  readonly value: number;
  readonly lastValue: number;
}

/** The facts about how a run ended. They blame nobody: a test may have cut the connections. */
export interface RunEnding {
  readonly atUs: number;
  /** The last leader that a majority followed, and when. */
  readonly led: { readonly server: Server; readonly atUs: number } | null;
  /** The server that has started the most elections since then, and their number. */
  readonly candidate: number;
  readonly elections: number;
  /** Servers that have long been silent, but may just be cut off or killed. */
  readonly quiet: readonly Stall[];
  /** The last lines of servers that neither lead nor were stopped. If the test outlasted the trace, these hang. */
  readonly waiting: readonly Pick<Stall, 'server' | 'place'>[];
}

/** The line at which `server` leads without a committed entry, or commits another one in its place. */
export interface DataLoss {
  readonly place: TraceLineLocation;
  readonly server: number;
  readonly index: number;
}

export interface ClusterTraceResult {
  readonly name: string;
  readonly names: readonly string[];
  readonly place: TraceLineLocation;
  readonly lines: number;
  /** The number of lines written by servers after they were stopped. */
  readonly outlived: number;
  /** The offset added to the trace's log indexes to make them 1-based. */
  readonly shift: number;
  /** One deviation per kind, located at its first occurrence. */
  readonly dangers: readonly DeviationWithCount[];
  readonly harmless: readonly DeviationWithCount[];
  readonly mistakes: readonly LocatedTraceDefect[];
  /** Empty if there is a dangerous deviation or a trace defect, either of which may be the cause. */
  readonly stalls: readonly Stall[];
  readonly ending: RunEnding | null;
  readonly loss: DataLoss | null;
  /** False if a trace defect comes before any dangerous deviation. */
  readonly isJudged: boolean;
}

export function compareByTraceLocation(
  a: { readonly place: TraceLineLocation },
  b: { readonly place: TraceLineLocation },
): number {
  return a.place.nth - b.place.nth;
}

/** Adds a deviation to the counts by kind, keeping the earliest occurrence as the example. */
export function countDeviation(
  counted: Map<RaftDeviationKind, DeviationWithCount>,
  difference: RaftDeviation,
  count = 1,
): void {
  const known = counted.get(difference.kind);
  const first = known !== undefined && compareByTraceLocation(known, difference) <= 0 ? known : difference;
  counted.set(difference.kind, { ...first, count: count + (known?.count ?? 0) });
}

/** Orders clusters with a dangerous deviation first, then those with trace defects, then those that stall. */
export function compareResultsBySeverity(a: ClusterTraceResult, b: ClusterTraceResult): number {
  const rank = ({ dangers, mistakes, stalls }: ClusterTraceResult): number =>
    [dangers, mistakes, stalls, [null]].findIndex(({ length }) => length > 0);
  return rank(a) - rank(b);
}
