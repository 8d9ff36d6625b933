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

/** From when to when the log of a server goes. */
export interface ServerLogTimeSpan {
  readonly server: ServerKey;
  readonly fromUs: number;
  readonly toUs: number;
}

/** The voters of the cluster at a time; null if no line tells who they are. */
export type VotersAtTimeLookup = (us: number) => readonly ServerKey[] | null;

/** What the logs show, on one clock, and how far it can be trusted. Everything else is concluded from this. */
export interface LogEvidence extends ElectionTimeoutEstimates {
  readonly missing: LogGapDetector;
  readonly spans: readonly ServerLogTimeSpan[];
  readonly areClocksKnown: boolean;
  /** Some clocks differ, and the logs do not show how much. */
  readonly doClocksDiffer: boolean;
  /** Whether two names surely mean two servers. */
  readonly areDistinct: (one: ServerKey, other: ServerKey) => boolean;
  /** etcd writes whom it follows. With hashicorp/raft only the leader itself writes that it leads. */
  readonly followersLogLeader: boolean;
  readonly recording: ParsedClusterLogs;
  readonly logs: LogEventsByServer;
  /** The same lines, by time. */
  readonly events: LogEventList;
  /** For each server, what others say about it. */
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
  // Of two clocks either may be wrong, and the others may agree with either.
  const isMeasured = [...clocksAheadUs.keys()].some(
    (one) => (clockBounds.get(one)?.size ?? 0) >= Math.min(2, logs.size - 1),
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
    areDistinct: createDistinctnessCheck(recording.servers),
    ...estimateElectionTimeouts(
      logs,
      missing,
      recording.files.some(({ isCoarse }) => isCoarse),
    ),
  };
}

/** From when to when the logs go, by the common clock. */
function computeLogSpans({ servers }: ParsedClusterLogs, clocks: ReadonlyMap<ServerKey, number>): ServerLogTimeSpan[] {
  return servers.flatMap(({ key: server, logSpanUs }) => {
    if (logSpanUs === null) return [];
    const aheadUs = clocks.get(server) ?? 0;
    return [{ server, fromUs: logSpanUs[0] - aheadUs, toUs: logSpanUs[1] - aheadUs }];
  });
}

/** What etcd and hashicorp/raft wait for a leader if nobody has set it. */
export const DEFAULT_ELECTION_TIMEOUT_US = 1_000_000;
const MAX_ELECTION_TIMEOUT_US = 50_000_000;

/**
 * How long servers wait for a leader at least. etcd tells it when it starts, and a leader of hashicorp/raft misses a follower
 * after half of it. Otherwise the waits before elections show it, which are drawn between it and its double.
 */
function estimateElectionTimeouts(
  logs: LogEventsByServer,
  missing: LogGapDetector,
  isCoarse: boolean,
): ElectionTimeoutEstimates {
  const timeoutsUs = new Map<ServerKey, number>();
  for (const [server, log] of logs) {
    const steps = log.filter((event) =>
      isEventType(event, 'role', 'leaderKnown', 'started', 'electionTimeout', 'newerTerm'),
    );
    const waits = steps.flatMap((event, nth) => {
      const [before, next] = [steps[nth - 1], steps[nth + 1]];
      if (!isEventType(event, 'electionTimeout') || event.fact.lastLeader !== null || !isEventType(before, 'role'))
        return [];
      // etcd shortens its first wait as a follower.
      const isWait =
        (before.fact.term === null || entersRole(before, 'pre-candidate')) && missing.noGapsNear(before.us, event.us);
      const isNextTerm =
        entersRole(before, 'candidate') &&
        entersRole(next, 'candidate') &&
        next.fact.term === (before.fact.term ?? 0) + 1;
      return (isWait || isNextTerm) && event.us > before.us ? [event.us - before.us] : [];
    });
    const leases = log.flatMap(({ fact, us }) =>
      fact.type === 'contactLost' &&
      fact.silentUs &&
      us - fact.silentUs > (steps[0]?.us ?? us) &&
      missing.noGapsNear(us, us)
        ? [2 * fact.silentUs]
        : [],
    );
    const minUs = leases.reduce((a, b) => Math.min(a, b), findRobustMinimum(waits) ?? Infinity);
    // People set whole seconds.
    const roundUs =
      Math.floor(minUs / DEFAULT_ELECTION_TIMEOUT_US + (isCoarse ? 0.5 : 0.01)) * DEFAULT_ELECTION_TIMEOUT_US || minUs;
    const us = log.findLast((event) => isEventType(event, 'timeoutSet'))?.fact.timeoutUs ?? roundUs;
    if (us < MAX_ELECTION_TIMEOUT_US) timeoutsUs.set(server, us);
  }
  return { timeoutsUs, timeoutUs: findRobustMinimum([...timeoutsUs.values()]) ?? DEFAULT_ELECTION_TIMEOUT_US };
}

/** The shortest time that is like most of the others. */
function findRobustMinimum(times: readonly number[]): number | undefined {
  return times.toSorted((a, b) => a - b).find((us, _, all) => 2 * us >= (all[all.length >> 1] ?? 0));
}

/**
 * Tells whether two names surely mean two servers. If no line links the address of a server with its id, a report has both,
 * and the log of a server that no line names has the name of its file.
 */
function createDistinctnessCheck(
  servers: readonly LoggedServerIdentity[],
): (one: ServerKey, other: ServerKey) => boolean {
  const hasAddress = new Map(servers.map(({ key, addresses }) => [key, isAddress(key) || addresses.length > 0]));
  return (one, other) =>
    one !== other &&
    (getKeyForm(one) === getKeyForm(other) || (hasAddress.get(one) === true && hasAddress.get(other) === true));
}

/** How many servers these names surely mean. */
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
