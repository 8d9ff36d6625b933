import { US_PER_SECOND } from '#base/time.ts';
import { type ClusterLogEvent, entersRole, isEventType, sliceByTime } from '../evidence/events.ts';
import type { LogEvidence } from '../evidence/evidence.ts';
import type { ServerKey } from '../recording.ts';
import { getImpliedLeader, type LoggedLeaderPeriod } from './leader-periods.ts';
import type { ServerFault } from './server-faults.ts';

export interface TimeIntervalUs {
  fromUs: number;
  toUs: number;
}

/** A "leader search": an interval in which a running server knew no leader, with its first and last log line. */
export interface LeaderSearchInterval extends TimeIntervalUs {
  readonly server: ServerKey;
  readonly first: ClusterLogEvent;
  last: ClusterLogEvent;
}

/**
 * Returns the intervals in which each server was looking for a leader. Such a server logs a line every few election
 * timeouts, so each line only proves the time until the next one is due. Missing lines therefore shorten the intervals
 * but never make them wrong.
 */
export function findLeaderSearches(
  { logs, events, timeoutUs, missing }: LogEvidence,
  leaderPeriods: readonly LoggedLeaderPeriod[],
): LeaderSearchInterval[] {
  const countedWithoutLeader = events
    .filter((event) => isEventType(event, 'counted'))
    .filter(({ fact }) => fact.leadersFound === 0);
  /**
   * Whether the server was still looking for a leader at this event. Parts of a very long log are reduced to counts
   * (see long-log-sampler.ts); if nobody found a leader in such a part, its duration does not count as a gap between
   * lines.
   */
  const continues = ({ last }: LeaderSearchInterval, event: ClusterLogEvent): boolean => {
    const countedUs = countedWithoutLeader.reduce(
      (sum, { us, fact }) => sum + Math.max(0, Math.min(event.us, us + fact.lengthUs) - Math.max(last.us, us)),
      0,
    );
    // Allow the longer wait if the gap spans a part reduced to counts: the server may wait for a timeout both before
    // and after it.
    const isComplete = countedUs > 0 || missing.noGapsNear(event.us, event.us);
    return staysLeaderless(last, event, event.us - last.us - countedUs, timeoutUs, isComplete);
  };

  const searches: LeaderSearchInterval[] = [];
  for (const [server, log] of logs) {
    let open: LeaderSearchInterval | null = null;
    for (const event of log) {
      const isFound = isEventType(event, 'leaderKnown') || entersRole(event, 'leader');
      if (
        !isFound &&
        !isEventType(event, 'role', 'electionTimeout', 'started', 'quorumLost', 'voteAsked', 'voteGranted')
      )
        continue;

      if (open !== null && !continues(open, event)) open = null;
      // A server that granted a vote may not log that its candidate won, so end its search if a leader was elected
      // meanwhile.
      if (
        open !== null &&
        !isFound &&
        (isEventType(open.last, 'voteGranted') || entersRole(open.last, 'follower')) &&
        sliceByTime(leaderPeriods, open.toUs - timeoutUs / 10, event.us - timeoutUs / 2).length > 0
      )
        open = null;

      if (open !== null) Object.assign(open, { toUs: event.us, last: event });
      else if (!isFound) {
        open = { server, fromUs: event.us, toUs: event.us, first: event, last: event };
        searches.push(open);
      }
      if (isFound) open = null;
    }
  }

  return searches.sort((a, b) => a.fromUs - b.fromUs);
}

/** Whether a search may end with a leader. A hashicorp/raft follower does not log that; it just stops searching. */
export function mayHaveFoundLeader(last: ClusterLogEvent): boolean {
  return isEventType(last, 'leaderKnown') || (entersRole(last, 'follower') && last.fact.term === null);
}

/** Whether the server had no leader between two of its log lines. */
function staysLeaderless(
  last: ClusterLogEvent,
  event: ClusterLogEvent,
  waitUs: number,
  timeoutUs: number,
  isComplete: boolean,
): boolean {
  if (isEventType(event, 'started') || (getImpliedLeader(event) !== null && !isEventType(event, 'leaderKnown')))
    return false;
  // A follower that becomes a candidate without a timeout is the target of a leadership transfer, so it had a leader.
  if (entersRole(event, 'candidate') && entersRole(last, 'follower')) return false;
  return waitUs <= (isComplete ? 3 * timeoutUs + US_PER_SECOND : 2.1 * timeoutUs);
}

/** Returns the intervals in which so many voters were down or knew no leader that no server can have had a majority. */
export function findProvenLeaderlessIntervals(
  searches: readonly LeaderSearchInterval[],
  faults: readonly ServerFault[],
  voters: (us: number) => readonly ServerKey[],
): TimeIntervalUs[] {
  const down = faults
    .filter(({ kind, why }) => kind !== 'cutOff' && (kind !== 'neverSeen' || why === 'closed'))
    .map((fault) => ({ ...fault, toUs: fault.missedUs ?? fault.toUs ?? Infinity }));

  const edges: { server: ServerKey; us: number; by: number }[] = [];
  for (const { server, fromUs, toUs } of [...searches, ...down]) {
    if (toUs > fromUs) edges.push({ server, us: fromUs, by: 1 }, { server, us: toUs, by: -1 });
  }
  edges.sort((a, b) => a.us - b.us);

  const counts = new Map<ServerKey, number>();
  const proven: TimeIntervalUs[] = [];
  for (const [index, { server, us, by }] of edges.entries()) {
    counts.set(server, (counts.get(server) ?? 0) + by);
    const all = voters(us);
    const withoutLeader = all.filter((voter) => counts.get(voter));
    if (2 * withoutLeader.length >= all.length && us < Infinity)
      proven.push({ fromUs: us, toUs: edges[index + 1]?.us ?? us });
  }
  return mergeTimeIntervals(proven, 0);
}

/** Merges intervals that overlap or are at most `maxGapUs` apart. */
export function mergeTimeIntervals(intervals: readonly TimeIntervalUs[], maxGapUs: number): TimeIntervalUs[] {
  const all: TimeIntervalUs[] = [];
  for (const { fromUs, toUs } of intervals.toSorted((a, b) => a.fromUs - b.fromUs)) {
    const last = all.at(-1);
    if (last !== undefined && fromUs - last.toUs <= maxGapUs) last.toUs = Math.max(last.toUs, toUs);
    else all.push({ fromUs, toUs });
  }
  return all;
}
