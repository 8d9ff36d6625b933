import { weakMemoize } from '../../../../base/memoize.ts';
import type {
  ElectionLineCounts,
  LogFileInfo,
  LoggedErrorKind,
  LoggedServerIdentity,
  LogLineLocation,
  MembershipChangeKind,
  ServerKey,
  SlownessFact,
} from '../recording.ts';
import type { LogSafetyReport } from '../safety/violations.ts';
import type { LoggedLeaderPeriod } from './leader-periods.ts';
import type { TimeIntervalUs } from './leaderless.ts';
import type { LostElectionStreak } from './lost-elections.ts';
import type { ServerFault, ServerFaultKind } from './server-faults.ts';

/** What happened to a cluster, as its logs tell it. Every claim has the lines that it rests on. */
export interface ClusterLogReport {
  readonly files: readonly LogFileInfo[];
  readonly servers: readonly LoggedServerIdentity[];
  /** The first and the last time in the logs, by the common clock. Null if no line has a time. */
  readonly fromUs: number | null;
  readonly toUs: number | null;
  /** Who led when the logs end. Null: they do not show it. */
  readonly lastLeader: { readonly leader: ServerKey; readonly term: number | null } | 'nobody' | null;
  /** When somebody began to shut the cluster down for good; null if the logs show no such end. */
  readonly shutdownFromUs: number | null;
  /** Whether every time without a leader would show. Otherwise there may have been more than the findings tell. */
  readonly showsEveryGap: boolean;
  /** Who led when, and who could not take part when. */
  readonly reigns: readonly LoggedLeaderPeriod[];
  readonly troubles: readonly ServerFault[];
  readonly configurations: readonly { readonly us: number; readonly now: LoggedMembership }[];
  /** About how long a server waits for a leader. */
  readonly timeoutUs: number;
  /** By how much the clock of a server is ahead of the others. All times of the report are corrected by it. */
  readonly clocksAheadUs: ReadonlyMap<ServerKey, number>;
  /** Whether the logs show how much the clocks differ. Otherwise times of different servers may not fit together. */
  readonly areClocksKnown: boolean;
  /** By time. */
  readonly findings: readonly LogFinding[];
  /** Whether the cluster followed Raft. */
  readonly safety: LogSafetyReport;
}

export type LoggedMembership = Readonly<Record<'voters' | 'learners', readonly ServerKey[]>>;
export type LeaderChangeFinding = Extract<LogFinding, { readonly type: 'leaderChange' }>;

export type LogFinding = LogFindingDetail & {
  readonly fromUs: number;
  /** Null if it lasts until the end of the logs. Equal to `fromUs` if it has no length. */
  readonly toUs: number | null;
  readonly evidence: readonly LogLineLocation[];
};

export type LogFindingDetail =
  | { readonly type: 'started'; readonly servers: readonly ServerKey[] }
  /** The first leader that the logs show, at all or after some time. */
  | { readonly type: 'firstLeader'; readonly after: ElectionWinner }
  /** Servers started elections or refused clients, and nobody ever led. */
  | { readonly type: 'neverLed'; readonly hasElections: boolean }
  /** From `fromUs` to `toUs` surely nobody led, and perhaps from `earliestUs` to `latestUs`, which may be unknown. */
  | {
      readonly type: 'leaderChange';
      readonly earliestUs: number;
      readonly latestUs: number | null;
      /** Who could not take part meanwhile, whether too few were left to elect a leader, and who tried in vain. */
      readonly absent: readonly ServerFault[];
      readonly lacksMajority: boolean;
      readonly elections: LostElectionStreak | null;
      readonly before: ServerKey | null;
      readonly cause: LeadershipEndCause;
      readonly after: ElectionWinner | null;
    }
  | { readonly type: 'electionsLost'; readonly lost: LostElectionStreak }
  /** Servers with the same trouble at the same time. `peers`: whom those without contact have lost, besides each other. */
  | ({
      readonly type: ServerFaultKind;
      readonly servers: readonly ServerKey[];
      readonly peers: readonly ServerKey[];
    } & Pick<ServerFault, 'isOneWay' | 'isEndUnknown' | 'isForCertificate' | 'why' | 'exitCode' | 'failedStarts'>)
  | { readonly type: 'complaint'; readonly what: LoggedErrorKind; readonly servers: readonly ServerKey[] }
  /** Where the finding about the leader has told already why the process ended. */
  | { readonly type: 'startedAgain'; readonly server: ServerKey }
  | { readonly type: 'memberChanged'; readonly change: MembershipChangeKind; readonly peer: ServerKey }
  | { readonly type: 'snapshotSent'; readonly server: ServerKey; readonly peer: ServerKey }
  | {
      readonly type: 'slow';
      readonly what: SlownessFact['what'];
      readonly server: ServerKey;
      /** How many the log reports, and how long the worst took. */
      readonly count: number;
      readonly worstUs: number | null;
      /** There may have been more, and worse ones, whose lines are missing. */
      readonly isAtLeast?: true;
    }
  /** Negative: behind. */
  | { readonly type: 'clockAhead'; readonly server: ServerKey; readonly byUs: number }
  /** Nothing shows which of the two is right. */
  | { readonly type: 'clocksDiffer'; readonly server: ServerKey; readonly peer: ServerKey; readonly byUs: number }
  /** The server itself measured it. */
  | { readonly type: 'clockMeasured'; readonly server: ServerKey; readonly peer: ServerKey; readonly byUs: number }
  /** The times in which the logs repeat themselves, and were only counted. */
  | ({ readonly type: 'counted'; readonly times: readonly TimeIntervalUs[] } & ElectionLineCounts)
  /** The server runs, but is no member, or not yet. */
  | { readonly type: 'outsider'; readonly server: ServerKey };

export interface ElectionWinner {
  readonly leader: ServerKey;
  /** The logs show the election itself, and not only that others followed this leader. */
  readonly isElected: boolean;
  readonly term: number | null;
  /** Null if no line tells it. */
  readonly votes: number | null;
  readonly voters: number | null;
}

/** Why a leader led no longer. */
export type LeadershipEndCause =
  /** The leader itself was in trouble. `isHearsay`: only the lines of others tell it. */
  | {
      readonly kind: Exclude<ServerFaultKind, 'neverSeen'>;
      readonly peers: readonly ServerKey[];
      readonly isHearsay?: true;
    }
  /** The leader was so slow that its heartbeats came too late. */
  | { readonly kind: 'slow'; readonly what: Exclude<SlownessFact['what'], 'apply'> }
  /** Too many of the others were in trouble. `ended`: those among them whose processes had ended. */
  | { readonly kind: 'majorityGone'; readonly peers: readonly ServerKey[]; readonly ended: readonly ServerKey[] }
  /** So many servers were told to stop that no majority was left. */
  | { readonly kind: 'shutdown'; readonly peers: readonly ServerKey[] }
  /** `isOrdered`: somebody told it to. False: its process was to stop. Null if the line that says so may be missing. */
  | { readonly kind: 'handOver'; readonly isOrdered: boolean | null }
  /** A server that had been alone came back with a higher term, which it had reached by its lost elections. */
  | { readonly kind: 'returned'; readonly peer: ServerKey }
  /** Another server started an election while the leader ran. */
  | { readonly kind: 'challenged'; readonly peer: ServerKey | null }
  /** The election timeout of the peer is much shorter than that of the leader. */
  | { readonly kind: 'timeouts'; readonly peer: ServerKey }
  /** The peer heard the leader no longer, and no line of the leader tells why. */
  | { readonly kind: 'unheard'; readonly peer: ServerKey }
  | { readonly kind: 'removed' | 'unknown' };

/** Shorter times without a leader belong to every election, so they are not counted as missing. */
export const MIN_OUTAGE_US = 100_000;

/** A time in which no server led. */
export interface LeaderlessPeriod {
  readonly finding: LeaderChangeFinding;
  readonly fromUs: number;
  readonly toUs: number;
}

/** When there was no leader, by time. */
export const listLeaderlessPeriods = weakMemoize(
  ({ findings, toUs: endUs }: ClusterLogReport): readonly LeaderlessPeriod[] =>
    findings
      .filter((finding) => finding.type === 'leaderChange')
      .map((finding) => ({ finding, fromUs: finding.fromUs, toUs: finding.toUs ?? endUs ?? finding.fromUs }))
      .filter(({ finding, toUs }) => isReportableOutage(finding, toUs)),
);

/**
 * What people open logs for comes first: a time without a leader that has not ended, then the longest. Where a leader was told to
 * stop, somebody knows the reason, so such times come last.
 */
export function sortOutagesBySeverity(times: readonly LeaderlessPeriod[]): LeaderlessPeriod[] {
  const getRank = (time: LeaderlessPeriod): number => (time.finding.toUs === null ? 0 : isPlannedOutage(time) ? 2 : 1);
  // Where all servers ended together, the lines prove little of a long time.
  const lengthOf = ({ finding: { cause, earliestUs }, fromUs, toUs }: LeaderlessPeriod): number =>
    toUs - (cause.kind === 'ended' && cause.peers.length > 0 ? (earliestUs + fromUs) / 2 : fromUs);
  return [...times].sort((a, b) => getRank(a) - getRank(b) || lengthOf(b) - lengthOf(a));
}

/** The times without a leader that somebody has to explain: all but those of a shutdown at the end of the logs. */
export function listOutages(report: ClusterLogReport): readonly LeaderlessPeriod[] {
  const shutdownFromUs = report.shutdownFromUs ?? Infinity;
  return listLeaderlessPeriods(report).filter((time) => time.fromUs < shutdownFromUs || !isPlannedOutage(time));
}

/** The outages, the one that matters most first. */
export const listOutagesBySeverity = weakMemoize((report: ClusterLogReport): readonly LeaderlessPeriod[] =>
  sortOutagesBySeverity(listOutages(report)),
);

export function isPlannedOutage({ finding }: Pick<LeaderlessPeriod, 'finding'>): boolean {
  const { cause } = finding;
  return (
    cause.kind === 'stopped' || cause.kind === 'shutdown' || (cause.kind === 'handOver' && cause.isOrdered === false)
  );
}

/** Whether the time is worth telling. Where a leader failed, there was one, however little of it the logs prove. */
export function isReportableOutage(
  { fromUs, earliestUs, latestUs, cause }: LeaderChangeFinding,
  toUs: number,
): boolean {
  const hasFailed = ('peers' in cause || cause.kind === 'unknown') && cause.kind !== 'stopped';
  return (
    (hasFailed ? (latestUs ?? toUs) - earliestUs : toUs - fromUs) >=
    (['handOver', 'stopped', 'unknown'].includes(cause.kind) ? 3 : 1) * MIN_OUTAGE_US
  );
}
