import type { Recording, ServerKey, ServerNames } from '../recording.ts';
import { areClocksKnown, type Bounds, boundsOf, clocksAhead } from './clocks.ts';
import { inTime, is, type Lines, logsOf, type ServerLogs, takes } from './events.ts';
import { MissingLines } from './missing-lines.ts';
import { mentionsByServer, type Timeouts } from './signs.ts';

/** From when to when the log of a server goes. */
export interface LogSpan {
  readonly server: ServerKey;
  readonly fromUs: number;
  readonly toUs: number;
}

/** The voters of the cluster at a time; null if no line tells who they are. */
export type KnownVotersAt = (us: number) => readonly ServerKey[] | null;

/** What the logs show, on one clock, and how far it can be trusted. Everything else is concluded from this. */
export interface Evidence extends Timeouts {
  readonly missing: MissingLines;
  readonly spans: readonly LogSpan[];
  readonly areClocksKnown: boolean;
  /** Some clocks differ, and the logs do not show how much. */
  readonly doClocksDiffer: boolean;
  /** Whether two names surely mean two servers. */
  readonly areDistinct: (one: ServerKey, other: ServerKey) => boolean;
  /** etcd writes whom it follows. With hashicorp/raft only the leader itself writes that it leads. */
  readonly tellsLeaders: boolean;
  readonly recording: Recording;
  readonly logs: ServerLogs;
  /** The same lines, by time. */
  readonly events: Lines;
  /** For each server, what others say about it. */
  readonly allMentions: ReadonlyMap<ServerKey, Lines>;
  readonly clockBounds: Bounds;
  readonly clocksAheadUs: ReadonlyMap<ServerKey, number>;
}

export function evidenceIn(recording: Recording): Evidence {
  const clockBounds = boundsOf(recording);
  const clocksAheadUs = clocksAhead(recording, clockBounds);
  const logs = logsOf(recording, clocksAheadUs);
  const events = inTime(logs);
  const missing = new MissingLines(recording, logs);
  const isKnown = areClocksKnown(clockBounds, logs);
  const isDifferent = clocksAheadUs.size > 0 || events.some(({ fact }) => fact.type === 'clockDiffers');
  // Of two clocks either may be wrong, and the others may agree with either.
  const isMeasured = [...clocksAheadUs.keys()].some(
    (one) => (clockBounds.get(one)?.size ?? 0) >= Math.min(2, logs.size - 1),
  );
  return {
    recording,
    logs,
    events,
    allMentions: mentionsByServer(events),
    clockBounds,
    clocksAheadUs,
    missing,
    spans: spansOf(recording, clocksAheadUs),
    areClocksKnown: isKnown,
    doClocksDiffer: isDifferent && !isKnown && !(isMeasured && missing.noneNear(0, Infinity)),
    tellsLeaders: events.some(({ fact }) => fact.type === 'leaderKnown' && fact.term !== null),
    areDistinct: distinctIn(recording.servers),
    ...timeoutsIn(
      logs,
      missing,
      recording.files.some(({ isCoarse }) => isCoarse),
    ),
  };
}

/** From when to when the logs go, by the common clock. */
function spansOf({ servers }: Recording, clocks: ReadonlyMap<ServerKey, number>): LogSpan[] {
  return servers.flatMap(({ key: server, logSpanUs }) => {
    if (logSpanUs === null) return [];
    const aheadUs = clocks.get(server) ?? 0;
    return [{ server, fromUs: logSpanUs[0] - aheadUs, toUs: logSpanUs[1] - aheadUs }];
  });
}

/** What etcd and hashicorp/raft wait for a leader if nobody has set it. */
export const DEFAULT_TIMEOUT_US = 1_000_000;
const LONGEST_TIMEOUT_US = 50_000_000;

/**
 * How long servers wait for a leader at least. etcd tells it when it starts, and a leader of hashicorp/raft misses a follower
 * after half of it. Otherwise the waits before elections show it, which are drawn between it and its double.
 */
function timeoutsIn(logs: ServerLogs, missing: MissingLines, isCoarse: boolean): Timeouts {
  const timeoutsUs = new Map<ServerKey, number>();
  for (const [server, log] of logs) {
    const steps = log.filter((event) => is(event, 'role', 'leaderKnown', 'started', 'electionTimeout', 'newerTerm'));
    const waits = steps.flatMap((event, nth) => {
      const [before, next] = [steps[nth - 1], steps[nth + 1]];
      if (!is(event, 'electionTimeout') || event.fact.lastLeader !== null || !is(before, 'role')) return [];
      // etcd shortens its first wait as a follower.
      const isWait =
        (before.fact.term === null || takes(before, 'pre-candidate')) && missing.noneNear(before.us, event.us);
      const isNextTerm =
        takes(before, 'candidate') && takes(next, 'candidate') && next.fact.term === (before.fact.term ?? 0) + 1;
      return (isWait || isNextTerm) && event.us > before.us ? [event.us - before.us] : [];
    });
    const leases = log.flatMap(({ fact, us }) =>
      fact.type === 'contactLost' &&
      fact.silentUs &&
      us - fact.silentUs > (steps[0]?.us ?? us) &&
      missing.noneNear(us, us)
        ? [2 * fact.silentUs]
        : [],
    );
    const leastUs = leases.reduce((a, b) => Math.min(a, b), shortestOf(waits) ?? Infinity);
    // People set whole seconds.
    const roundUs = Math.floor(leastUs / DEFAULT_TIMEOUT_US + (isCoarse ? 0.5 : 0.01)) * DEFAULT_TIMEOUT_US || leastUs;
    const us = log.findLast((event) => is(event, 'timeoutSet'))?.fact.timeoutUs ?? roundUs;
    if (us < LONGEST_TIMEOUT_US) timeoutsUs.set(server, us);
  }
  return { timeoutsUs, timeoutUs: shortestOf([...timeoutsUs.values()]) ?? DEFAULT_TIMEOUT_US };
}

/** The shortest time that is like most of the others. */
function shortestOf(times: readonly number[]): number | undefined {
  return times.toSorted((a, b) => a - b).find((us, _, all) => 2 * us >= (all[all.length >> 1] ?? 0));
}

/**
 * Tells whether two names surely mean two servers. If no line links the address of a server with its id, a report has both,
 * and the log of a server that no line names has the name of its file.
 */
function distinctIn(servers: readonly ServerNames[]): (one: ServerKey, other: ServerKey) => boolean {
  const places = new Map(servers.map(({ key, addresses }) => [key, isAddress(key) || addresses.length > 0]));
  return (one, other) =>
    one !== other && (formOf(one) === formOf(other) || (places.get(one) === true && places.get(other) === true));
}

/** How many servers these names surely mean. */
export function countOf(names: Iterable<ServerKey>, areDistinct: Evidence['areDistinct']): number {
  const found: ServerKey[] = [];
  for (const name of names) if (found.every((other) => areDistinct(name, other))) found.push(name);
  return found.length;
}

function formOf(key: ServerKey): 'address' | 'id' | 'name' {
  if (isAddress(key)) return 'address';
  return /^[0-9a-f]{12,16}$/.test(key) ? 'id' : 'name';
}

function isAddress(key: ServerKey): boolean {
  return /:\d+$/.test(key);
}
