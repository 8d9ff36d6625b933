import { weakMemoize } from '#base/memoize.ts';
import { US_PER_SECOND } from '#base/time.ts';
import type { ServerLogTimeSpan } from '../evidence/evidence.ts';
import type {
  ElectionLineCounts,
  LogFileInfo,
  LoggedErrorKind,
  LoggedServerIdentity,
  LogLineLocation,
  MembershipChangeKind,
  ServerKey,
  SlownessFact,
  VoteRefusalReason,
} from '../recording.ts';
import type { LogSafetyReport } from '../safety/violations.ts';
import type { LoggedLeaderPeriod } from './leader-periods.ts';
import type { TimeIntervalUs } from './leaderless.ts';
import type { LostElectionStreak } from './lost-elections.ts';
import type { FAULT_FLAGS, ServerFault, ServerFaultKind } from './server-faults.ts';

/** The diagnosis of a cluster's logs. Every finding references the log lines that support it. */
export interface ClusterLogReport {
  readonly files: readonly LogFileInfo[];
  readonly servers: readonly LoggedServerIdentity[];
  /** The servers of other clusters, whose logs are only checked for violations. */
  readonly otherClusters: readonly (readonly LoggedServerIdentity[])[];
  /**
   * The time that the report covers, corrected for clock skew. It ends with the last line about Raft, and may begin before
   * the first, at `firstLineUs`, with a leader that this line implies. Null if no line has a timestamp.
   */
  readonly fromUs: number | null;
  readonly toUs: number | null;
  readonly firstLineUs: number | null;
  /** The time that each server's log covers. */
  readonly spans: readonly ServerLogTimeSpan[];
  /** The logs that end before an election which they would show, although their server is not known to be down. */
  readonly shortLogs: readonly ServerLogTimeSpan[];
  /** The leader when the logs end, or null if they do not show it. */
  readonly lastLeader: { readonly leader: ServerKey; readonly term: number | null } | 'nobody' | null;
  /** A server that, at the end of the logs, refuses a vote because it still follows a leader, which may just have failed. */
  readonly lastFollowed: { readonly server: ServerKey; readonly leader: ServerKey } | null;
  /** When the final shutdown of the cluster began, or null if the logs do not end with one. */
  readonly shutdownFromUs: number | null;
  /** Whether the logs would reveal every leaderless period. If false, there may be more than the findings list. */
  readonly showsEveryGap: boolean;
  /** The leader periods and, in `serverFaults`, the intervals in which servers were unavailable. */
  readonly leaderPeriods: readonly LoggedLeaderPeriod[];
  readonly serverFaults: readonly ServerFault[];
  readonly configurations: readonly { readonly us: number; readonly now: LoggedMembership }[];
  /** The election timeout, which is an estimate unless a line states it. */
  readonly timeoutUs: number;
  /** How far each server's clock is ahead of the others. All times in the report are corrected for this. */
  readonly clocksAheadUs: ReadonlyMap<ServerKey, number>;
  /** Whether the logs reveal the clock skew. If false, times from different servers may be inconsistent. */
  readonly areClocksKnown: boolean;
  /** The findings, sorted by time. */
  readonly findings: readonly LogFinding[];
  /** The result of checking the logs against Raft's invariants. */
  readonly safety: LogSafetyReport;
}

export type LoggedMembership = Readonly<Record<'voters' | 'learners', readonly ServerKey[]>>;
export type LeaderChangeFinding = Extract<LogFinding, { readonly type: 'leaderChange' }>;

export type LogFinding = LogFindingDetail & {
  readonly fromUs: number;
  /** Null if the finding lasts until the end of the logs. Equal to `fromUs` for an instant. */
  readonly toUs: number | null;
  readonly evidence: readonly LogLineLocation[];
};

type TermRange = readonly [first: number, last: number];

export type LogFindingDetail =
  | { readonly type: 'started'; readonly servers: readonly ServerKey[] }
  /** A leader that appears without a known preceding outage, such as the first one in the logs. */
  | { readonly type: 'firstLeader'; readonly after: ElectionWinner }
  /** Servers started elections or rejected clients, and no leader was ever elected. */
  | { readonly type: 'neverLed'; readonly hasElections: boolean; readonly terms: TermRange | null }
  /** In logs that show no election's winner: a server asked for votes at least `count` times, and what it got. */
  | {
      readonly type: 'candidacy';
      readonly server: ServerKey;
      readonly count: number;
      readonly terms: TermRange | null;
      readonly isPre: boolean;
      /** The candidate's own last tally, if it logged one. */
      readonly votes: number | null;
      readonly grantedBy: readonly ServerKey[];
      readonly refusedBy: readonly ServerKey[];
      readonly why: VoteRefusalReason | null;
    }
  /** In logs that name no leader: the server failed to reach the peer. */
  | { readonly type: 'silentPeer'; readonly server: ServerKey; readonly peer: ServerKey; readonly isRefused: boolean }
  /** The last known leader says that it has lost leadership, and the logs do not show what followed. */
  | { readonly type: 'leadershipLost'; readonly server: ServerKey }
  /** The Vault server created a new cluster. */
  | { readonly type: 'initialized'; readonly server: ServerKey }
  /**
   * There was certainly no leader from `fromUs` to `toUs`, and possibly none from `earliestUs` to `latestUs` (null if
   * unknown).
   */
  | {
      readonly type: 'leaderChange';
      readonly earliestUs: number;
      readonly latestUs: number | null;
      /** How much later than `latestUs` the outage may have ended because timestamps are truncated to seconds. */
      readonly truncationUs: number;
      /** Set if the outage may have begun before the logs do. */
      readonly isStartUnknown?: true;
      /** The range of the election timeout on which the bounds rest, if no line states that timeout. */
      readonly assumedTimeoutUs?: readonly [minUs: number, maxUs: number];
      /** The servers that were unavailable, whether too few were left to elect a leader, and the failed elections. */
      readonly absent: readonly ServerFault[];
      readonly lacksMajority: boolean;
      readonly elections: LostElectionStreak | null;
      readonly before: ServerKey | null;
      readonly cause: LeadershipEndCause;
      readonly after: ElectionWinner | null;
    }
  | { readonly type: 'electionsLost'; readonly lost: LostElectionStreak }
  /**
   * Servers with the same fault at the same time. For a partition, `peers` lists the servers they lost, apart from each
   * other.
   */
  | ({
      readonly type: ServerFaultKind;
      readonly servers: readonly ServerKey[];
      readonly peers: readonly ServerKey[];
    } & Pick<ServerFault, (typeof FAULT_FLAGS)[number] | 'why' | 'exitCode' | 'failedStarts'>)
  | { readonly type: 'complaint'; readonly what: LoggedErrorKind; readonly servers: readonly ServerKey[] }
  /**
   * A restart whose preceding exit is not reported with it, for example because a leader change already explains it.
   */
  | { readonly type: 'startedAgain'; readonly server: ServerKey }
  /** The server's term went back, and the logs do not prove that this is a violation. */
  | { readonly type: 'termWentBack'; readonly server: ServerKey; readonly term: number; readonly lower: number }
  | { readonly type: 'memberChanged'; readonly change: MembershipChangeKind; readonly peer: ServerKey }
  | { readonly type: 'snapshotSent'; readonly server: ServerKey; readonly peer: ServerKey }
  | {
      readonly type: 'slow';
      readonly what: SlownessFact['what'];
      readonly server: ServerKey;
      /** The number of reported occurrences, and the duration of the worst one. */
      readonly count: number;
      readonly worstUs: number | null;
      /** Set if it is one long write during which the server logged nothing, so that it may have been paused. */
      readonly isSilent?: true;
      /** Set if lines are missing, so there may have been more or worse occurrences. */
      readonly isAtLeast?: true;
    }
  /** The server's clock is ahead by `byUs`, or behind if that is negative. */
  | { readonly type: 'clockAhead'; readonly server: ServerKey; readonly byUs: number }
  /** Two clocks differ, and the logs do not show which one is right. */
  | { readonly type: 'clocksDiffer'; readonly server: ServerKey; readonly peer: ServerKey; readonly byUs: number }
  /** A clock difference that the server measured and logged itself. */
  | { readonly type: 'clockMeasured'; readonly server: ServerKey; readonly peer: ServerKey; readonly byUs: number }
  /** The intervals of a very long log whose repetitive lines were reduced to counts instead of being analysed. */
  | ({ readonly type: 'counted'; readonly times: readonly TimeIntervalUs[] } & ElectionLineCounts)
  /** The server is running but is not, or not yet, a member of the cluster. */
  | { readonly type: 'outsider'; readonly server: ServerKey };

export interface ElectionWinner {
  readonly leader: ServerKey;
  /** True if the logs show the election itself, not just that other servers followed this leader. */
  readonly isElected: boolean;
  readonly term: number | null;
  /** The number of votes received and of voters. Each is null if the logs do not show it. */
  readonly votes: number | null;
  readonly voters: number | null;
}

/** Why a leader lost its leadership. */
export type LeadershipEndCause =
  /** The leader itself had a fault. `hasSteppedDown` is set if its own log says so. */
  | {
      readonly kind: Exclude<ServerFaultKind, 'neverSeen'>;
      readonly peers: readonly ServerKey[];
      readonly hasSteppedDown?: true;
    }
  | { readonly kind: 'removed'; readonly hasSteppedDown?: true }
  /** The leader was so slow that its heartbeats arrived too late. With `isSilent`, it may have been paused. */
  | { readonly kind: 'slow'; readonly what: Exclude<SlownessFact['what'], 'apply'>; readonly isSilent?: true }
  /** Too many other servers were unavailable. `ended` lists those whose processes had exited. */
  | { readonly kind: 'majorityGone'; readonly peers: readonly ServerKey[]; readonly ended: readonly ServerKey[] }
  /** So many servers were stopped deliberately that no majority was left. */
  | { readonly kind: 'shutdown'; readonly peers: readonly ServerKey[] }
  /**
   * A leadership transfer. `isOrdered` is true if an operator requested it, false if the leader was shutting down, and
   * null if unknown.
   */
  | { readonly kind: 'handOver'; readonly isOrdered: boolean | null }
  /** An isolated server rejoined with a higher term, which it had reached through failed elections. */
  | { readonly kind: 'returned'; readonly peer: ServerKey }
  /** Another server started an election while the leader was running. */
  | { readonly kind: 'challenged'; readonly peer: ServerKey }
  /** The peer's election timeout is much shorter than the leader's. */
  | { readonly kind: 'timeouts'; readonly peer: ServerKey }
  /** The peer stopped hearing from the leader, and the leader's log does not show why. */
  | { readonly kind: 'unheard'; readonly peer: ServerKey }
  /** `replaced`: the leader stepped down for a later term, and the logs do not show why that began. */
  | { readonly kind: 'replaced' | 'unknown' };

/** Shorter leaderless periods are part of any election and do not count as outages. */
export const MIN_OUTAGE_US = 100_000;

/** An interval in which the cluster had no leader. */
export interface LeaderlessPeriod {
  readonly finding: LeaderChangeFinding;
  readonly fromUs: number;
  readonly toUs: number;
}

/** Returns the report's leaderless periods, sorted by time. */
export const listLeaderlessPeriods = weakMemoize(
  ({ findings, toUs: endUs }: ClusterLogReport): readonly LeaderlessPeriod[] =>
    findings
      .filter((finding) => finding.type === 'leaderChange')
      .map((finding) => ({ finding, fromUs: finding.fromUs, toUs: finding.toUs ?? endUs ?? finding.fromUs }))
      .filter(({ finding, toUs }) => isReportableOutage(finding, toUs)),
);

/** Sorts by severity: an ongoing outage first, then the longest. */
export function sortOutagesBySeverity(times: readonly LeaderlessPeriod[]): LeaderlessPeriod[] {
  const getRank = (time: LeaderlessPeriod): number => (time.finding.toUs === null ? 0 : 1);
  // If several servers exited together, nobody was left to log the outage and only a small part of it is proven. Count
  // it from halfway between its earliest possible and its proven start.
  const lengthOf = ({ finding: { cause, earliestUs }, fromUs, toUs }: LeaderlessPeriod): number =>
    toUs - (cause.kind === 'ended' && cause.peers.length > 0 ? (earliestUs + fromUs) / 2 : fromUs);
  return [...times].sort((a, b) => getRank(a) - getRank(b) || lengthOf(b) - lengthOf(a));
}

/** Returns the leaderless periods, except those of a planned shutdown at the end of the logs. */
export function listOutages(report: ClusterLogReport): readonly LeaderlessPeriod[] {
  const shutdownFromUs = report.shutdownFromUs ?? Infinity;
  return listLeaderlessPeriods(report).filter((time) => time.fromUs < shutdownFromUs || !isPlannedOutage(time));
}

/** Returns the outages, the most severe first. */
export const listOutagesBySeverity = weakMemoize((report: ClusterLogReport): readonly LeaderlessPeriod[] =>
  sortOutagesBySeverity(listOutages(report)),
);

/** The faults and causes that no line states. They are concluded from silence, or from the logs of other servers. */
const INFERRED_KINDS: readonly string[] = ['vanished', 'ended', 'frozen', 'neverSeen', 'unheard', 'unknown'];

/** Whether the finding is concluded from indirect evidence, rather than stated by the server that it is about. */
export function isInferredFinding(finding: LogFinding): boolean {
  if (finding.type === 'firstLeader') return !finding.after.isElected;
  if (finding.type !== 'leaderChange') return INFERRED_KINDS.includes(finding.type);
  return INFERRED_KINDS.includes(finding.cause.kind);
}

export function isPlannedOutage({ finding }: Pick<LeaderlessPeriod, 'finding'>): boolean {
  const { cause } = finding;
  return (
    cause.kind === 'stopped' || cause.kind === 'shutdown' || (cause.kind === 'handOver' && cause.isOrdered === false)
  );
}

/** Returns the lower bound of an outage's length. A start in whole seconds may have been up to a second later. */
export function getMinOutageUs({ fromUs, truncationUs }: LeaderChangeFinding, toUs: number): number {
  const isTruncated = truncationUs > 0 && fromUs % US_PER_SECOND === 0;
  return Math.max(0, toUs - fromUs - (isTruncated ? US_PER_SECOND : 0));
}

/** Returns the upper bound of an outage's length, or Infinity if the logs do not show its start or its end. */
export function getMaxOutageUs({ earliestUs, latestUs, truncationUs, isStartUnknown }: LeaderChangeFinding): number {
  return latestUs === null || isStartUnknown ? Infinity : latestUs + truncationUs - earliestUs;
}

/**
 * Whether a leader change lasted long enough to report. For a failed leader, the longest possible duration counts,
 * however little of it the logs prove.
 */
export function isReportableOutage(change: LeaderChangeFinding, toUs: number): boolean {
  const { fromUs, earliestUs, latestUs, cause } = change;
  // Its followers had to wait for their election timeout, even if a truncated time puts the election right after it.
  if ('isSilent' in cause) return getMaxOutageUs(change) >= MIN_OUTAGE_US;
  const isReplaced = cause.kind === 'replaced' || (cause.kind === 'unheard' && change.after !== null);
  const hasFailed = isReplaced || ('peers' in cause && cause.kind !== 'stopped');
  return (
    (hasFailed ? (latestUs ?? toUs) - earliestUs : toUs - fromUs) >=
    (['handOver', 'stopped', 'replaced', 'unknown'].includes(cause.kind) ? 3 : 1) * MIN_OUTAGE_US
  );
}
