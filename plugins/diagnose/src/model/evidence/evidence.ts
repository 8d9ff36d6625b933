import { clamp } from '#base/clamp.ts';
import type { LoggedServerIdentity, ParsedClusterLogs, ServerKey } from '../recording.ts';
import { type ClockSkewBounds, computeClockSkewBounds, estimateClockOffsets, isClockSkewKnown } from './clocks.ts';
import { type ElectionTimeoutEstimates, groupEventsByMentionedServer } from './contact-signals.ts';
import {
  entersRole,
  groupEventsByServer,
  isEventType,
  type LogEventList,
  type LogEventsByServer,
  mergeLogsByTime,
} from './events.ts';
import { LogGapDetector } from './log-gaps.ts';

/** The time range that one server's log covers. */
export interface ServerLogTimeSpan {
  readonly server: ServerKey;
  readonly fromUs: number;
  readonly toUs: number;
  /** Until this time the log would show a pause or restart of its server. */
  readonly steadyUs: number;
}

/** Returns the cluster's voters at a time, or null if the logs do not show them. */
export type VotersAtTimeLookup = (us: number) => readonly ServerKey[] | null;

/**
 * The log events on a common clock, with information on how reliable they are. All conclusions are derived from this.
 */
export interface LogEvidence extends ElectionTimeoutEstimates {
  readonly missing: LogGapDetector;
  readonly spans: readonly ServerLogTimeSpan[];
  readonly areClocksKnown: boolean;
  /** True if some clocks differ by an amount that the logs do not reveal. */
  readonly doClocksDiffer: boolean;
  /** Whether two names certainly refer to different servers. */
  readonly areDistinct: (a: ServerKey, b: ServerKey) => boolean;
  /** Whether followers log who their leader is. They do in etcd; in hashicorp/raft only the leader itself logs it. */
  readonly followersLogLeader: boolean;
  /** When each server last logged that it had lost its connections during a pause of its own. */
  readonly lastResumeUs: ReadonlyMap<ServerKey, number>;
  readonly recording: ParsedClusterLogs;
  readonly logs: LogEventsByServer;
  /** The events of all servers, sorted by time. */
  readonly events: LogEventList;
  /** For each server, the events in which other servers mention it. */
  readonly allMentions: ReadonlyMap<ServerKey, LogEventList>;
  readonly clockBounds: ClockSkewBounds;
  readonly clocksAheadUs: ReadonlyMap<ServerKey, number>;
}

export function collectLogEvidence(recording: ParsedClusterLogs): LogEvidence {
  const clockBounds = computeClockSkewBounds(recording);
  const clocksAheadUs = estimateClockOffsets(recording, clockBounds);
  const logs = groupEventsByServer(recording, clocksAheadUs);
  const events = mergeLogsByTime(logs);
  const missing = new LogGapDetector(recording, logs);

  const isKnown = isClockSkewKnown(clockBounds, logs);
  const isDifferent = clocksAheadUs.size > 0 || events.some(({ fact }) => fact.type === 'clockDiffers');
  // Whether some skewed clock was compared with at least two others (or the only other one). If only two of several
  // clocks were compared, either may be the wrong one.
  const isMeasured = [...clocksAheadUs.keys()].some(
    (server) => (clockBounds.get(server)?.size ?? 0) >= Math.min(2, logs.size - 1),
  );

  return {
    recording,
    logs,
    events,
    allMentions: groupEventsByMentionedServer(events),
    clockBounds,
    clocksAheadUs,
    missing,
    spans: computeLogSpans(recording, clocksAheadUs),
    areClocksKnown: isKnown,
    doClocksDiffer: isDifferent && !isKnown && !(isMeasured && missing.noGapsNear(0, Infinity)),
    followersLogLeader: events.some(({ fact }) => fact.type === 'leaderKnown' && fact.term !== null),
    lastResumeUs: new Map(events.filter(({ fact }) => 'isOnResume' in fact).map(({ server, us }) => [server, us])),
    areDistinct: createDistinctnessCheck(recording.servers),
    ...estimateElectionTimeouts(logs, missing, recording.files),
  };
}

/** Returns the time range of each server's log, corrected for clock skew. */
function computeLogSpans({ servers }: ParsedClusterLogs, clocks: ReadonlyMap<ServerKey, number>): ServerLogTimeSpan[] {
  return servers.flatMap(({ key: server, logSpanUs, steadyUs = 0 }) => {
    if (logSpanUs === null) return [];
    const aheadUs = clocks.get(server) ?? 0;
    return [{ server, fromUs: logSpanUs[0] - aheadUs, toUs: logSpanUs[1] - aheadUs, steadyUs: steadyUs - aheadUs }];
  });
}

/** The default election timeout of etcd and hashicorp/raft. */
export const DEFAULT_ELECTION_TIMEOUT_US = 1_000_000;
/** The longest default among the programs that embed them, such as Consul, Vault and k3s. */
const LONGEST_DEFAULT_TIMEOUT_US = 5_000_000;
const MAX_ELECTION_TIMEOUT_US = 50_000_000;

/**
 * Estimates each server's minimum election timeout. etcd and Vault log it at startup. Otherwise it is
 * inferred from the waits before elections, which are random between one and two timeouts.
 */
function estimateElectionTimeouts(
  logs: LogEventsByServer,
  missing: LogGapDetector,
  files: ParsedClusterLogs['files'],
): ElectionTimeoutEstimates {
  const isCoarse = files.some((file) => file.isCoarse);
  const timeoutsUs = new Map<ServerKey, number>();
  for (const [server, log] of logs) {
    const steps = log.filter((event) =>
      isEventType(event, 'role', 'leaderKnown', 'started', 'electionTimeout', 'newerTerm'),
    );
    const minUs = findRobustMinimum(listFullWaitsUs(steps, missing)) ?? Infinity;
    // Configured timeouts are usually whole seconds.
    const roundUs =
      Math.floor(minUs / DEFAULT_ELECTION_TIMEOUT_US + (isCoarse ? 0.5 : 0.01)) * DEFAULT_ELECTION_TIMEOUT_US || minUs;
    const us = log.findLast((event) => isEventType(event, 'timeoutSet'))?.fact.timeoutUs ?? roundUs;
    if (us < MAX_ELECTION_TIMEOUT_US) timeoutsUs.set(server, us);
  }

  const measuredUs = findRobustMinimum([...timeoutsUs.values()]);
  const timeoutUs = measuredUs ?? DEFAULT_ELECTION_TIMEOUT_US;
  const isStated = [...logs.values()].some((log) => log.some((event) => isEventType(event, 'timeoutSet')));
  // A measured wait is between one and two timeouts long.
  const minUs = clamp(DEFAULT_ELECTION_TIMEOUT_US, timeoutUs / 2, timeoutUs);
  const timeoutRangeUs = isStated ? null : ([minUs, measuredUs ?? LONGEST_DEFAULT_TIMEOUT_US] as const);
  return { timeoutsUs, timeoutUs, timeoutRangeUs };
}

/** Returns the shortest time, ignoring outliers below half the median. */
function findRobustMinimum(times: readonly number[]): number | undefined {
  return times.toSorted((a, b) => a - b).find((us, _, all) => 2 * us >= (all[all.length >> 1] ?? 0));
}

/**
 * Returns a check for whether two names certainly refer to different servers. One server can appear under several
 * names: its address and its ID if no line links them, or its log's file name if no line names it.
 */
export function createDistinctnessCheck(
  servers: readonly LoggedServerIdentity[],
): (a: ServerKey, b: ServerKey) => boolean {
  const hasAddress = new Map(servers.map(({ key, addresses }) => [key, isAddress(key) || addresses.length > 0]));
  return (a, b) =>
    a !== b && (getKeyForm(a) === getKeyForm(b) || (hasAddress.get(a) === true && hasAddress.get(b) === true));
}

/** Returns how many servers these names refer to at least. */
export function countDistinctServers(names: Iterable<ServerKey>, areDistinct: LogEvidence['areDistinct']): number {
  const found: ServerKey[] = [];
  for (const name of names) if (found.every((other) => areDistinct(name, other))) found.push(name);
  return found.length;
}

function getKeyForm(key: ServerKey): 'address' | 'id' | 'name' {
  if (isAddress(key)) return 'address';
  return /^[0-9a-f]{12,16}$/.test(key) ? 'id' : 'name';
}

function isAddress(key: ServerKey): boolean {
  return /:\d+$/.test(key);
}

/** Returns how long a server waited before each of its election timeouts. */
function listFullWaitsUs(steps: LogEventList, missing: LogGapDetector): number[] {
  const waitsUs: number[] = [];
  for (const [index, event] of steps.entries()) {
    const before = steps[index - 1];
    const next = steps[index + 1];
    if (!isEventType(event, 'electionTimeout') || event.fact.lastLeader !== null || !isEventType(before, 'role'))
      continue;

    // Only a full wait reveals the election timeout. etcd shortens its first wait as a follower, so that one is not
    // used.
    const isWait =
      (before.fact.term === null || entersRole(before, 'pre-candidate')) && missing.noGapsNear(before.us, event.us);
    const isNextTerm =
      entersRole(before, 'candidate') &&
      entersRole(next, 'candidate') &&
      next.fact.term === (before.fact.term ?? 0) + 1;
    if ((isWait || isNextTerm) && event.us > before.us) waitsUs.push(event.us - before.us);
  }
  return waitsUs;
}
