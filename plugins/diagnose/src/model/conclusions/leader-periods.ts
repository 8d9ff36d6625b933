import { US_PER_SECOND } from '#base/time.ts';
import {
  getMaxFollowerWaitUs,
  getMinTimeoutUs,
  isLeaderOnlyFact,
  showsLeaderOrQuorumTimeout,
} from '../evidence/contact-signals.ts';
import {
  type ClusterLogEvent,
  entersRole,
  findItemsAroundTime,
  isEventType,
  type LogEventList,
  type LogEventsByServer,
  sliceByTime,
} from '../evidence/events.ts';
import type { LogEvidence } from '../evidence/evidence.ts';
import { hasOnlyWarnings } from '../evidence/log-gaps.ts';
import { type LogLineLocation, type ServerKey, toLineLocation, toUniqueLineLocations } from '../recording.ts';

/** No server starts a new election within this time of the previous one. */
const MIN_ELECTION_GAP_US = 500_000;

/** The interval in which one server was leader, as reconstructed from log files. */
export interface LoggedLeaderPeriod {
  readonly leader: ServerKey;
  /** The leader's term, or null if no line reports it. */
  readonly term: number | null;
  /** The leader was elected by this time. */
  readonly fromUs: number;
  /** It did not fail before this time, which is earlier than `fromUs` if a line may name it after its failure. */
  readonly ledUs: number;
  /** Until this time some log would show a change of leader. Afterwards, another may lead without a line. */
  readonly watchedUntilUs: number;
  /** When the leader learned that it had lost leadership. Null if its log does not show that. */
  readonly toUs: number | null;
  readonly evidence: readonly LogLineLocation[];
  readonly end: LogLineLocation | null;
  /** True if the leader's own log does not show its election, which may therefore have been earlier. */
  readonly isHearsay: boolean;
}

/**
 * Reconstructs the leader periods from election lines or, where those are missing, from any line that names a leader.
 */
export function findLoggedLeaderPeriods(evidence: LogEvidence): LoggedLeaderPeriod[] {
  const { logs, events, spans, missing } = evidence;
  const roles = new Map(
    [...logs].map(([server, log]) => [
      server,
      log.filter((event) => isEventType(event, 'role', 'started', 'sealed', 'quorumLost')),
    ]),
  );

  const timeouts = Map.groupBy(events.filter(showsLeaderOrQuorumTimeout), ({ server }) => server);

  const createPeriod = (
    event: ClusterLogEvent,
    leader: ServerKey,
    term: number | null,
    fromUs = event.us,
  ): LoggedLeaderPeriod => {
    const hasLostItself =
      event.server === leader && evidence.followersLogLeader && isEventType(event, 'leaderLost', 'hasLed');
    const stepDown = hasLostItself
      ? event
      : (findStepDownLine(roles.get(leader) ?? [], { ...event, us: fromUs }, term) ??
        logs
          .get(leader)
          ?.slice(-1)
          .find((line) => line.us > event.us && isEventType(line, 'newerTerm')));
    // The server may have stepped down before its log begins, or before a follower names it.
    const [role] = event.server === leader ? [] : findItemsAroundTime(roles.get(leader) ?? [], fromUs);
    const isLogged = spans.some((span) => span.server === leader && span.fromUs <= event.us);
    const end = (isLogged && !entersRole(role, 'follower')) || isEventType(stepDown, 'quorumLost') ? stepDown : null;
    const isHearsay = event.server !== leader || !isEventType(event, 'role', 'leaderKnown');
    return {
      leader,
      term,
      fromUs,
      ledUs: fromUs,
      watchedUntilUs: findWatchEndUs(leader, event.us, timeouts, evidence),
      toUs: end?.us ?? null,
      evidence: toUniqueLineLocations(event),
      end: end ? toLineLocation(end) : null,
      isHearsay,
    };
  };

  const found = [...roles].flatMap(([server, log]) =>
    log.flatMap((event, index) => {
      const before = log[index - 1];
      if (!entersRole(event, 'leader') || (entersRole(before, 'leader') && event.us - before.us <= US_PER_SECOND))
        return [];
      // hashicorp/raft does not log the term in which it becomes leader, so take the term from the preceding candidate
      // line if that belongs to the same election.
      const isOwn =
        entersRole(before, 'candidate') &&
        (event.us - before.us < MIN_ELECTION_GAP_US || missing.noGapsNear(before.us, event.us));
      return [createPeriod(event, server, event.fact.term ?? (isOwn ? before.fact.term : null))];
    }),
  );

  const terms = new Set<number | null>([null]);
  const periods = found.filter(({ term }) => term === null || (!terms.has(term) && terms.add(term)));
  for (const event of events) {
    if (!isEventType(event, 'leaderKnown') || terms.has(event.fact.term)) continue;
    // Old etcd versions sometimes log a leader that never was one, so check the claim against that server's own role
    // lines.
    const [before, after] = findItemsAroundTime(roles.get(event.fact.peer) ?? [], event.us);
    if (
      entersRole(before, 'follower') &&
      before.fact.term === event.fact.term &&
      after !== undefined &&
      missing.noGapsNear(event.us, event.us)
    )
      continue;
    terms.add(event.fact.term);
    periods.push(createPeriod(event, event.fact.peer, event.fact.term));
  }

  for (const event of events) {
    if (!isEventType(event, 'newerTerm')) continue;
    const { isFromLeader, peer, term } = event.fact;
    if (isFromLeader !== true || peer === null || terms.has(term)) continue;
    terms.add(term);
    periods.push(createPeriod(event, peer, term));
  }

  const sorted = alignStartsByTerm(periods).sort(
    (a, b) => a.fromUs - b.fromUs || (a.term ?? 0) - (b.term ?? a.term ?? 0),
  );
  for (const line of events) {
    const event = backdateBeforeFirstLeader(line, sorted[0]);
    const leader = getImpliedLeader(line);
    const own = roles.get(line.server) ?? [];
    if (
      leader === null ||
      isSoonTimedOut(line, evidence) ||
      !revealsUnknownLeader(event, findItemsAroundTime(own, event.us - MIN_ELECTION_GAP_US)[0], sorted, evidence)
    )
      continue;
    const [last] = findItemsAroundTime(sorted, event.us - 1);
    const fromUs = Math.max((last?.fromUs ?? -Infinity) + 1, findLatestElectionUs(event, leader, evidence));
    const ledUs = isEventType(event, 'leaderKnown') ? fromUs : fromUs - getMaxFollowerWaitUs(evidence);
    sorted.splice(sorted.findLastIndex((period) => period.fromUs < fromUs) + 1, 0, {
      ...createPeriod(event, leader, null, fromUs),
      ledUs: Math.max(ledUs, last?.ledUs ?? ledUs),
    });
  }
  return sorted;
}

/** Returns when the last log ends that shows this leader: its own or, in etcd, that of a follower, until it loses it. */
function findWatchEndUs(leader: ServerKey, us: number, timeouts: LogEventsByServer, evidence: LogEvidence): number {
  const { spans, logs, followersLogLeader, lastResumeUs } = evidence;
  const endsUs = spans.flatMap(({ server, fromUs, toUs }) => {
    const log = logs.get(server) ?? [];
    if (server === leader) return fromUs <= us && !hasOnlyWarnings(log) ? toUs : [];

    const lines = followersLogLeader ? sliceByTime(log, us - US_PER_SECOND, us + US_PER_SECOND) : [];
    if (!lines.some((event) => isEventType(event, 'leaderKnown') && event.fact.peer === leader)) return [];
    // A paused follower notices nothing, and its log does not show when the pause began.
    if ((lastResumeUs.get(server) ?? -Infinity) > us) return [];
    const [, timeout] = findItemsAroundTime(timeouts.get(server) ?? [], us);
    return timeout?.us ?? toUs;
  });
  return Math.max(us, ...endsUs);
}

/**
 * Finds the first line after the election in which the server is no longer leader. Lines with the same timestamp may be
 * out of order.
 */
function findStepDownLine(roles: LogEventList, { us, line }: ClusterLogEvent, term: number | null) {
  const [, later] = findItemsAroundTime(roles, us + US_PER_SECOND);
  return sliceByTime(roles, us, later?.us ?? Infinity).find((event) => {
    if (entersRole(event, 'leader')) return false;
    if (!isEventType(event, 'role') || event.fact.term === null || term === null)
      return event.us > us || (event.line > line && !entersRole(event, 'candidate'));
    return event.fact.term > term || (event.fact.role !== 'candidate' && event.us - us > MIN_ELECTION_GAP_US);
  });
}

/**
 * Adjusts start times to follow term order, for logs with one-second timestamps or servers that learn of a leader late.
 */
function alignStartsByTerm(periods: readonly LoggedLeaderPeriod[]): LoggedLeaderPeriod[] {
  let nextUs = Infinity;
  return periods
    .toSorted((a, b) => (b.term ?? 0) - (a.term ?? 0))
    .map((period) => {
      if (period.term === null || period.fromUs - nextUs > US_PER_SECOND) return period;
      nextUs = Math.min(period.fromUs, nextUs);
      return { ...period, fromUs: nextUs, ledUs: nextUs };
    });
}

/** Returns the current or previous leader that a line implies without reporting an election, or null. */
export function getImpliedLeader({ fact, server }: ClusterLogEvent): ServerKey | null {
  if (fact.type === 'electionTimeout') return fact.lastLeader;
  if (fact.type === 'leaderLost' || (fact.type === 'leaderKnown' && fact.term === null)) return fact.peer;
  if (fact.type === 'hasLed') return fact.peer ?? server;
  return isLeaderOnlyFact(fact) ? server : null;
}

/**
 * Whether a follower names its leader shortly before timing out on it. That leader may have failed already, so only the
 * timeout tells when it was in office.
 */
function isSoonTimedOut(event: ClusterLogEvent, evidence: LogEvidence): boolean {
  if (!isEventType(event, 'hasLed') || event.fact.peer === null) return false;
  return sliceByTime(evidence.logs.get(event.server) ?? [], event.us, event.us + getMaxFollowerWaitUs(evidence)).some(
    (later) => isEventType(later, 'electionTimeout') && later.fact.lastLeader === event.fact.peer,
  );
}

/**
 * Whether the line names a leader that none of the known periods accounts for. `since` is the logging server's last
 * role change.
 */
function revealsUnknownLeader(
  event: ClusterLogEvent,
  since: ClusterLogEvent | undefined,
  periods: readonly LoggedLeaderPeriod[],
  evidence: LogEvidence,
) {
  const { us, server } = event;
  const leader = getImpliedLeader(event) ?? '';
  const [last, next] = findItemsAroundTime(periods, showsLeaderOrQuorumTimeout(event) ? us - 1 : us);
  const isNews = isEventType(event, 'leaderKnown');

  // A server's own leader-only line is no sign of another period as leader: such lines may trail the one in which it
  // steps down. If the log has no role line, that holds only shortly after another leader was seen.
  const hasRunSince = (fromUs: number): boolean =>
    sliceByTime(evidence.logs.get(server) ?? [], fromUs, us).some((line) => isEventType(line, 'electionTimeout'));
  const mayTrail =
    last &&
    (!evidence.areDistinct(last.leader, leader) ||
      (us - last.fromUs < getMaxFollowerWaitUs(evidence) && !hasRunSince(last.fromUs)));
  if (server === leader && (since ? !entersRole(since, 'candidate') : mayTrail)) return false;
  // Just after a leader change, lines still name the previous leader, both on servers that know the new one and on
  // those that do not.
  if (
    last &&
    !isNews &&
    us - last.fromUs < (isEventType(event, 'electionTimeout') ? evidence.timeoutUs : MIN_ELECTION_GAP_US)
  )
    return false;

  // What a server says last outranks what it said before.
  const soon = isNews ? sliceByTime(periods, us, us + US_PER_SECOND) : [];
  const [named] = last?.evidence ?? [];
  if (last?.isHearsay && named?.file === event.file && !evidence.followersLogLeader)
    return [last, ...soon].every((period) => evidence.areDistinct(period.leader, leader));

  const sinceUs = since ? since.us - US_PER_SECOND : -Infinity;
  const possible = [findItemsAroundTime(periods, sinceUs)[0], ...sliceByTime(periods, sinceUs, us), ...soon];
  if (last && !evidence.areClocksKnown) possible.push(next);
  return possible.every((period) => period === undefined || evidence.areDistinct(period.leader, leader));
}

/** Moves a line that names the predecessor of the first known leader to just before that leader's period. */
function backdateBeforeFirstLeader(line: ClusterLogEvent, first: LoggedLeaderPeriod | undefined): ClusterLogEvent {
  const isEarlier =
    first &&
    isEventType(line, 'hasLed') &&
    first.leader !== getImpliedLeader(line) &&
    line.us - first.fromUs < MIN_ELECTION_GAP_US;
  return isEarlier ? { ...line, us: Math.min(line.us, first.fromUs - 1) } : line;
}

/** Returns by when the leader that a line implies had been elected: before its stop, if that was just now. */
function findLatestElectionUs(event: ClusterLogEvent, leader: ServerKey, evidence: LogEvidence): number {
  const lately = sliceByTime(evidence.logs.get(leader) ?? [], event.us - getMaxFollowerWaitUs(evidence), event.us);
  const stop = lately.findLast((own) => isEventType(own, 'stopped', 'started'));
  return Math.min(
    isEventType(stop, 'stopped') ? stop.us - 1 : Infinity,
    event.us - getMinTimeInOfficeUs(event, evidence),
  );
}

/** Returns for how long the leader that a line implies had at least been elected when the line was written. */
function getMinTimeInOfficeUs(event: ClusterLogEvent, evidence: LogEvidence): number {
  // A hashicorp/raft leader steps down when its lease ends, which may be much shorter than the election timeout.
  if (isEventType(event, 'quorumLost') && !evidence.followersLogLeader) return 1;
  if (showsLeaderOrQuorumTimeout(event)) return getMinTimeoutUs(event.server, evidence);
  if (isEventType(event, 'slow')) return event.fact.worstUs ?? 0;
  return isEventType(event, 'contactLost') ? (event.fact.silentUs ?? 0) : 0;
}
