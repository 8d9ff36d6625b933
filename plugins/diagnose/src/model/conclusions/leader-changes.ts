import { US_PER_SECOND } from '#base/time.ts';
import {
  findSilenceOnset,
  getMaxFollowerWaitUs,
  getMaxTimeoutUs,
  isReopened,
  showsLeaderOrQuorumTimeout,
  showsLossOrTimeout,
  showsPeerExit,
  showsPeerUnreachable,
} from '../evidence/contact-signals.ts';
import {
  type ClusterLogEvent,
  ETCD_PROBE_DELAY_US,
  entersRole,
  isEventType,
  type LogEventList,
  sliceByTime,
} from '../evidence/events.ts';
import type { ServerLogTimeSpan } from '../evidence/evidence.ts';
import { toUniqueLineLocations } from '../recording.ts';
import { SHUTDOWN_GRACE_US } from './absences.ts';
import { type DiagnosisContext, findLeadershipEnd, type LeadershipEnd } from './causes.ts';
import { getImpliedLeader, type LoggedLeaderPeriod } from './leader-periods.ts';
import {
  type LeaderSearchInterval,
  mayHaveFoundLeader,
  mergeTimeIntervals,
  type TimeIntervalUs,
} from './leaderless.ts';
import { checkAgainstLeadership } from './outage-check.ts';
import {
  type ClusterLogReport,
  type ElectionWinner,
  type LeaderChangeFinding,
  type LeadershipEndCause,
  type LogFinding,
  MIN_OUTAGE_US,
} from './report.ts';
import { isFaultActiveAt, isProcessExit, type ServerFault } from './server-faults.ts';

/** Servers that can reach each other elect a leader within this many election timeouts. */
const MAX_TIMEOUTS_TO_ELECT = 4;

/**
 * The interval from the start of one leader period to the start of the next. `leaderPeriod` is undefined for the first
 * interval, and `next` for the last.
 */
interface Succession extends TimeIntervalUs {
  readonly leaderPeriod: LoggedLeaderPeriod | undefined;
  readonly next: LoggedLeaderPeriod | undefined;
  readonly end: LeadershipEnd | null;
  /** False for the rest of the interval after its first outage. */
  readonly isFirst: boolean;
}

/**
 * Returns a finding for each leaderless interval, with its cause and the next leader, and one for each leader that
 * appears without such an interval.
 */
export function findLeaderChanges(
  leaderPeriods: readonly LoggedLeaderPeriod[],
  context: DiagnosisContext,
): LogFinding[] {
  const { events } = context;
  return [undefined, ...leaderPeriods].flatMap((leaderPeriod, position): LogFinding[] => {
    const next = leaderPeriods[position];
    const fromUs = leaderPeriod?.fromUs ?? events[0]?.us ?? 0;
    const toUs = next?.fromUs ?? context.endUs;
    const end = leaderPeriod === undefined ? null : findLeadershipEnd(leaderPeriod, next, context);
    const isOwnEnd = end !== null && isStillLeader({ leaderPeriod, next }, end.us, context);
    const succession = { leaderPeriod, next, fromUs, toUs, isFirst: true, end: isOwnEnd ? end : null };

    const changes = findLeaderlessIntervals(succession, context)
      .map((interval, index, all) =>
        buildLeaderChange(
          interval,
          { ...succession, fromUs: all[index - 1]?.toUs ?? fromUs, isFirst: index === 0 },
          index === all.length - 1,
          context,
        ),
      )
      .filter((change, index, all) => isWorthReporting(change, all[index - 1], context));

    if (next === undefined || changes.at(-1)?.after) return changes;
    return [...changes, { type: 'firstLeader', ...summarizeElection(next, context), fromUs: toUs, toUs }];
  });
}

/** Whether no other server can have led between the start of the period and a failure at this time. */
function isStillLeader(
  { leaderPeriod, next }: Pick<Succession, 'leaderPeriod' | 'next'>,
  us: number,
  context: DiagnosisContext,
): boolean {
  if (leaderPeriod === undefined) return false;
  const { leader, term, watchedUntilUs } = leaderPeriod;
  const waitUs = getMaxFollowerWaitUs(context);
  // A later line that names another leader outranks the earlier ones.
  const sinceUs = sliceByTime(context.events, us - waitUs, us).findLast(getImpliedLeader)?.us ?? us;
  const untilUs = Math.min(us + waitUs, next?.leader === leader && !next.isHearsay ? next.fromUs - 1 : Infinity);
  const isNamed = sliceByTime(context.events, sinceUs, untilUs).some((event) => getImpliedLeader(event) === leader);
  const isNextTerm = next?.term === (term ?? Number.NaN) + 1 && isElectionSeen(next, context);
  return isNamed || us <= watchedUntilUs + context.timeoutUs || isNextTerm;
}

/**
 * Whether a leaderless interval gets its own finding. A short one with no clear cause does not if it may be part of the
 * previous interval, whose `latestUs` then covers it.
 */
function isWorthReporting(
  { cause, fromUs, toUs, after }: LeaderChangeFinding,
  before: LeaderChangeFinding | undefined,
  { missing, areClocksKnown, endUs }: DiagnosisContext,
): boolean {
  const lengthUs = (toUs ?? Infinity) - fromUs;
  const isVague = ['unknown', 'unheard', before && 'ended'].includes(cause.kind);
  const isShaky = !missing.noGapsNear(fromUs, fromUs) && (before === undefined ? after === null : !areClocksKnown);
  if (isShaky || (before !== undefined && (before.latestUs ?? Infinity) >= fromUs))
    return !isVague || Math.min(lengthUs, endUs - fromUs) > SHUTDOWN_GRACE_US;
  return (cause.kind !== 'unknown' && before === undefined) || lengthUs > 0;
}

/** Returns the intervals in which there was certainly no leader. Missing lines may hide a leader between them. */
function findLeaderlessIntervals(succession: Succession, context: DiagnosisContext): TimeIntervalUs[] {
  const { leaderPeriod, next, end, fromUs, toUs } = succession;
  const { timeoutUs, events, searches, proven, doClocksDiffer } = context;
  const clipped = (interval: TimeIntervalUs): TimeIntervalUs => ({
    fromUs: Math.min(toUs, Math.max(fromUs, interval.fromUs)),
    toUs: Math.min(toUs, interval.toUs),
  });

  // Whether some server timed out during this interval. If none did, the leader survived the short loss of its
  // majority.
  const isNoticed = (interval: TimeIntervalUs): boolean =>
    sliceByTime(events, Math.max(interval.fromUs, fromUs + timeoutUs / 2), interval.toUs).some(
      showsLeaderOrQuorumTimeout,
    );
  const counted = doClocksDiffer ? [] : proven.during(fromUs + timeoutUs / 2, toUs).map(clipped);
  const isSeen = next !== undefined && isElectionSeen(next, context);

  if (leaderPeriod === undefined) {
    // Before the first known leader: a new cluster's first election is no outage, unless it takes unusually long. But
    // servers that restart and hold an election had lost an earlier leader.
    const usualUs = MAX_TIMEOUTS_TO_ELECT * timeoutUs + SHUTDOWN_GRACE_US;
    const long = counted.filter((interval) => next && interval.toUs - interval.fromUs > usualUs);
    const back = context.serverFaults
      .during(toUs - usualUs, toUs)
      .filter((fault) => isProcessExit(fault) && !fault.failedStarts);
    const startUs = Math.min(...back.map((fault) => fault.toUs ?? Infinity));
    const search = searches
      .during(toUs, toUs)
      .find((candidate) => isEventType(candidate.first, 'started') && candidate.fromUs === startUs);
    return long.length === 0 && isSeen && search ? [{ fromUs: startUs, toUs }] : long;
  }

  const found = counted.filter(
    (interval) => isNoticed(interval) || interval.toUs >= (end?.us ?? (isSeen ? toUs - 2 * timeoutUs : Infinity)),
  );
  if (isSeen) found.push({ fromUs: toUs, toUs });
  if (end !== null) {
    const coversWholeGap = (isSeen || next === undefined) && rulesOutHiddenLeader(succession, end, context);
    found.push({ fromUs: end.us, toUs: coversWholeGap ? toUs : end.us });
  }
  for (const search of searches.during(fromUs + timeoutUs / 2, toUs))
    found.push(...findClusterWidePart(search, succession, isSeen, context));

  // Merge intervals that are up to this many election timeouts apart. Do not merge across a leadership transfer,
  // because the old leader was in office until then.
  let timeouts = 0;
  if (end?.cause.kind !== 'handOver') timeouts = context.missing.noGapsNear(fromUs, toUs) ? 2 : 1.5;
  const endUs = end && Math.max(fromUs, end.us);
  const all = mergeTimeIntervals(found.map(clipped), timeouts * timeoutUs);
  return all
    .flatMap((interval) => checkAgainstLeadership(interval, leaderPeriod, end, context))
    .filter((interval) => interval.toUs > interval.fromUs || interval.toUs === toUs || interval.fromUs === endUs);
}

/**
 * Whether the time of the election is known. Other servers may notice a leader long after its election, unless one has
 * just voted and its log goes on. After a freeze a server answers old vote requests, so its votes date nothing.
 */
function isElectionSeen(
  { isHearsay, fromUs, term }: LoggedLeaderPeriod,
  { events, serverFaults, spans }: DiagnosisContext,
): boolean {
  const hasResumed = ({ server, us }: ClusterLogEvent): boolean =>
    serverFaults.during(us - US_PER_SECOND, us).some((fault) => fault.server === server && fault.kind === 'frozen');
  const isVote = (event: ClusterLogEvent): boolean =>
    (isEventType(event, 'voteGranted', 'voteRefused') || entersRole(event, 'candidate')) &&
    spans.some((span) => span.server === event.server && span.toUs >= fromUs);
  return (
    !isHearsay ||
    sliceByTime(events, fromUs - US_PER_SECOND, fromUs).some(
      (event) =>
        isVote(event) && !hasResumed(event) && 'term' in event.fact && term !== null && event.fact.term === term,
    )
  );
}

/**
 * Whether the logs prove that no unlogged leader was elected between this leader's end and the next known leader:
 * either no term lies between the two, or every majority includes a server whose log would show it.
 */
function rulesOutHiddenLeader(
  { leaderPeriod, next, toUs }: Succession,
  { us, earliestUs }: LeadershipEnd,
  context: DiagnosisContext,
): boolean {
  const { voters, spans, missing, serverFaults, doClocksDiffer, followersLogLeader } = context;
  // If no successor is known and other servers still name the old leader later, nobody replaced it and it stayed in
  // office.
  const later = sliceByTime(
    context.allMentions.get(leaderPeriod?.leader ?? '') ?? [],
    us + 2 * context.timeoutUs,
    toUs,
  );
  if (!next && later.some((event) => isEventType(event, 'leaderKnown'))) return false;
  if (next?.term === (leaderPeriod?.term ?? Number.NaN) + 1) return true;

  const endsWithExit = (span: ServerLogTimeSpan): boolean => {
    const exits = serverFaults.at(toUs).filter((fault) => fault.server === span.server && isProcessExit(fault));
    return exits.some(
      (exit) => (exit.missedUs ?? toUs) >= toUs - SHUTDOWN_GRACE_US && exit.fromUs <= Math.max(us, span.toUs),
    );
  };
  const coversGap = (span: ServerLogTimeSpan): boolean => {
    if (!voters(us).includes(span.server) || span.fromUs > earliestUs) return false;
    const toleranceUs = followersLogLeader || next === undefined ? 0 : 3 * context.timeoutUs;
    return span.toUs >= Math.max(us, toUs - toleranceUs) || endsWithExit(span);
  };

  if (doClocksDiffer || !missing.noGapsNear(us, toUs)) return false;
  const neededLogs = followersLogLeader ? voters(us).length / 2 : voters(us).length;
  return spans.filter(coversGap).length >= neededLogs;
}

/**
 * Given an interval in which one server was looking for a leader, returns the part in which the other servers had no
 * leader either. The server may merely have lost its own network.
 */
function findClusterWidePart(
  search: LeaderSearchInterval,
  { leaderPeriod, end, toUs }: Succession,
  isSeen: boolean,
  context: DiagnosisContext,
): TimeIntervalUs[] {
  const { timeoutUs, logs, spans } = context;
  const isLed =
    end === null
      ? spans.some(
          (span) =>
            span.server === leaderPeriod?.leader &&
            span.toUs > search.toUs &&
            span.fromUs < search.fromUs &&
            leaderPeriod.toUs === null,
        )
      : search.fromUs < end.earliestUs;

  const isElected = isSeen && Math.abs(search.toUs - toUs) <= US_PER_SECOND;
  const lines = sliceByTime(logs.get(search.server) ?? [], search.fromUs, search.toUs);
  const isOver = (): boolean =>
    getImpliedLeader(search.first) === leaderPeriod?.leader &&
    search.server !== leaderPeriod.leader &&
    entersRole(search.last, 'follower') &&
    search.last.fact.term === null;
  if (isElected ? isLed && end !== null : isLed || !isOver()) return [];

  const isNamed = lines.some((event) => end ?? getImpliedLeader(event));
  const isFresh =
    isNamed &&
    !isEventType(search.first, 'started') &&
    !context.serverFaults
      .at(search.fromUs - 2 * timeoutUs)
      .some((fault) => fault.server === search.server && fault.kind === 'cutOff');
  if (search.toUs - search.fromUs <= MAX_TIMEOUTS_TO_ELECT * timeoutUs && isFresh) return [search];

  // A connection alone shows nothing about the others, but a server that hears from a leader takes no part in a vote.
  const heard = lines.filter(
    (event) => isEventType(event, 'voteCounted', 'voteGranted') && event.fact.peer !== event.server,
  );
  // If the election was not logged, a rival candidate shows that other servers had no leader either.
  const rival = lines.find((event) => isEventType(event, 'voteRefused', 'voteGranted'));
  if (!isElected) return rival ? [{ fromUs: rival.us, toUs: search.toUs }] : [];
  const moments = heard.map(({ us }) => ({ fromUs: us, toUs: us }));
  return mergeTimeIntervals(moments, 2 * timeoutUs + US_PER_SECOND).slice(-1);
}

function buildLeaderChange(
  interval: TimeIntervalUs,
  succession: Succession,
  isLast: boolean,
  context: DiagnosisContext,
): LeaderChangeFinding {
  const { next } = succession;
  const { before, ...end } = attributeEnd(interval, succession, context);
  const beginUs = end.cause.kind === 'handOver' ? interval.toUs : interval.fromUs;
  const [checked] = succession.leaderPeriod
    ? checkAgainstLeadership({ fromUs: end.us, toUs: beginUs + US_PER_SECOND }, succession.leaderPeriod, end, context)
    : [];
  const fromUs = end.isLone ? interval.toUs : Math.max(succession.fromUs, Math.min(beginUs, checked?.fromUs ?? end.us));

  const isOpen = isLast && next === undefined && isLeaderlessAtEnd(fromUs, succession, context);
  const { after, evidence } = isLast && next ? summarizeElection(next, context) : { after: null, evidence: [] };
  const found = context.searches
    .during(interval.toUs, interval.toUs)
    .filter((search) => isEventType(search.last, 'leaderKnown') && search.fromUs < search.toUs);
  const latestUs = Math.min(next ? next.fromUs : Infinity, ...found.map(({ toUs }) => toUs));

  // If the cause is unknown, consider all servers that were down since the last sign of the leader.
  const sinceUs = end.cause.kind === 'unknown' ? end.earliestUs : fromUs;
  const obstacles = findElectionObstacles(
    { ...interval, fromUs: Math.min(fromUs, sinceUs) },
    latestUs,
    before,
    context,
  );
  const ledUs = getLastLedUs(succession);
  const earliestUs = Math.min(
    fromUs,
    beginsLate(succession, fromUs, context) ? ledUs : Math.max(end.earliestUs, ledUs),
  );
  const isExact = earliestUs === fromUs && (isOpen || latestUs === interval.toUs);
  const assumedTimeoutUs = isExact ? null : context.timeoutRangeUs;

  return {
    type: 'leaderChange',
    before,
    cause: detectShutdown(obstacles.absent, end, context.voters(fromUs).length) ?? end.cause,
    after: latestUs === succession.toUs ? after : null,
    fromUs,
    toUs: isOpen ? null : interval.toUs,
    earliestUs,
    latestUs: isOpen || latestUs === Infinity ? null : latestUs,
    truncationUs: getEndTruncationUs(Math.min(latestUs, succession.toUs), context),
    ...(succession.leaderPeriod === undefined && { isStartUnknown: true }),
    ...(assumedTimeoutUs !== null && { assumedTimeoutUs }),
    ...obstacles,
    evidence: toUniqueLineLocations(...end.evidence, ...evidence),
  };
}

/** Returns the fraction of a second that the timestamp of an outage's end may lack, as in etcd 3.4. */
function getEndTruncationUs(latestUs: number, { recording }: DiagnosisContext): number {
  return recording.files.some(({ isCoarse }) => isCoarse) ? US_PER_SECOND - (latestUs % US_PER_SECOND) : 0;
}

/** Whether the leader's log may lack an earlier failure: it begins just before this time, or after a step-down. */
function beginsLate({ leaderPeriod }: Succession, us: number, context: DiagnosisContext): boolean {
  const span = context.spans.find(({ server }) => server === leaderPeriod?.leader);
  if (span === undefined || span.fromUs <= (leaderPeriod?.fromUs ?? 0)) return false;
  const hasLeft = sliceByTime(context.logs.get(span.server) ?? [], 0, us - 1).some(({ fact }) => fact.type === 'role');
  return span.fromUs <= us && (us - span.fromUs < context.timeoutUs || hasLeft);
}

/** Returns the time before which the outage cannot have begun, because the last leader was in office. */
function getLastLedUs({ leaderPeriod, fromUs }: Succession): number {
  return leaderPeriod?.ledUs ?? fromUs;
}

/**
 * Returns the last leader, or null if it is not known for sure. A hashicorp/raft follower does not log who hands over
 * to it, and its leader may have changed without a line.
 */
function nameLastLeader(
  { leaderPeriod, end }: Succession,
  { followersLogLeader, logs }: DiagnosisContext,
): string | null {
  if (leaderPeriod === undefined) return null;
  return end?.cause.kind === 'handOver' && !followersLogLeader && !logs.has(leaderPeriod.leader)
    ? null
    : leaderPeriod.leader;
}

/** Determines which leader's loss began this leaderless interval, and its cause. */
function attributeEnd(interval: TimeIntervalUs, succession: Succession, context: DiagnosisContext) {
  const { end, isFirst, fromUs, toUs } = succession;
  const heard = inferEndFromFollowers(interval, succession, context);
  const before = isStillLeader(succession, interval.fromUs, context) ? nameLastLeader(succession, context) : null;
  const isUnheard = ['unheard', 'ended', 'cutOff'].includes(heard.cause.kind);
  if (end === null || Math.min(end.us, toUs) > interval.toUs || (end.us <= fromUs && !isFirst))
    return { ...heard, before: isUnheard || isFirst ? before : null };
  // If the leader sees a higher term long after its followers lost contact, that term was not the cause.
  const isStopping = end.cause.kind === 'handOver' && end.cause.isOrdered === false;
  const isLate = !isStopping && !('peers' in end.cause) && end.us > interval.fromUs + 3 * MIN_OUTAGE_US;
  const isVague = end.cause.kind === 'replaced' || end.cause.kind === 'unknown';
  return { ...(isUnheard && (isLate || isVague) ? heard : end), before };
}

function findElectionObstacles(
  { fromUs, toUs }: TimeIntervalUs,
  latestUs: number,
  before: string | null,
  context: DiagnosisContext,
) {
  const voters = context.voters(fromUs);
  const near = context.serverFaults.during(fromUs, toUs + SHUTDOWN_GRACE_US);

  // A fault that only failed connections reveal may have ended without a line, so require a recent failure.
  const recent = (events: LogEventList = []): LogEventList =>
    sliceByTime(events, fromUs - ETCD_PROBE_DELAY_US, toUs + SHUTDOWN_GRACE_US);
  const isCurrent = ({ server, kind, missedUs }: ServerFault): boolean =>
    (missedUs === undefined && kind !== 'cutOff') ||
    server === before ||
    recent(context.allMentions.get(server)).some((event) => isEventType(event, 'contactLost')) ||
    recent(context.logs.get(server)).some(showsPeerUnreachable);
  const absent = near.filter(
    (fault) =>
      [before, ...voters].includes(fault.server) && (fault.earliestUs ?? fault.fromUs) <= toUs && isCurrent(fault),
  );

  // Counts the servers that were unavailable at a time. If only a server's restart is known (its fault has zero
  // length), it counts as down until then.
  const countAt = (us: number) =>
    new Set(
      absent
        .filter((fault) => isFaultActiveAt(fault, us) || (fault.fromUs === fault.toUs && us < fault.toUs))
        .map(({ server }) => server),
    ).size;
  const lacksMajority = absent.some((fault) => 2 * countAt(Math.max(fromUs, fault.fromUs)) >= voters.length);
  const tries = context.lost.during(fromUs, latestUs - 1).filter((election) => election.fromUs >= fromUs);
  return { absent, lacksMajority, elections: tries.find(({ why }) => why !== 'otherWon') ?? null };
}

/**
 * Whether the cluster has no leader when the logs end. The last proven interval may instead end because a server found
 * a leader, or because its log ends before the others.
 */
function isLeaderlessAtEnd(fromUs: number, succession: Succession, context: DiagnosisContext): boolean {
  const { proven, searches, spans, timeoutUs, doClocksDiffer } = context;
  const { end, toUs } = succession;
  // A leader that lacked a majority only right after its election carries on without logging anything, so assume that
  // it is still in office.
  if (end === null && fromUs - (succession.leaderPeriod?.fromUs ?? 0) < 3 * MIN_OUTAGE_US) return false;
  if (end !== null && toUs - end.us > timeoutUs && rulesOutHiddenLeader(succession, end, context)) return true;
  // The interval proven leaderless at the end of the logs. Ignore it if an election has only just begun, because that
  // may have been won after the last line.
  const last =
    doClocksDiffer || (toUs - fromUs < timeoutUs && searches.during(toUs, toUs).length > 0)
      ? undefined
      : proven.during(Math.max(fromUs, toUs - 2 * timeoutUs), toUs).at(-1);
  const mayHaveEnded = (search: LeaderSearchInterval): boolean =>
    mayHaveFoundLeader(search.last) ||
    (search.toUs === last?.toUs && spans.some((span) => span.server === search.server && span.toUs < toUs));
  return last !== undefined && !searches.during(last.toUs, last.toUs).some(mayHaveEnded);
}

/** Whether the server followed a leader until its search. A search may also begin with a start, or with its log. */
function followedUntil({ server, first, fromUs }: LeaderSearchInterval, { logs }: DiagnosisContext): boolean {
  const lines = sliceByTime(logs.get(server) ?? [], fromUs, fromUs + MIN_OUTAGE_US);
  return getImpliedLeader(first) !== null || lines.some((event) => isEventType(event, 'leaderLost'));
}

/** Infers the end of a leadership from the followers' logs, when the leader's own log does not show it. */
function inferEndFromFollowers(
  { fromUs, toUs }: TimeIntervalUs,
  succession: Succession,
  context: DiagnosisContext,
): LeadershipEnd {
  const { leaderPeriod } = succession;
  const afterUs = getLastLedUs(succession);
  const { allMentions, timeoutUs, searches, events, serverFaults } = context;
  const mentions = allMentions.get(leaderPeriod?.leader ?? '') ?? [];
  const [search] = searches.during(fromUs, toUs);

  const unnoticed = serverFaults
    .during(Math.max(afterUs, fromUs - SHUTDOWN_GRACE_US), toUs)
    .flatMap(
      (fault) =>
        ((fault.kind === 'ended' || fault.fromUs === fault.toUs) && fault.why !== 'closed' && fault.earliestUs) || [],
    );
  // A leader that has lost its majority sends heartbeats until it notices.
  const quorumWaitUs = 2 * getMaxTimeoutUs(leaderPeriod?.leader ?? '', context);
  const waitUs = getMaxFollowerWaitUs(context) + quorumWaitUs;
  const heardUs = search && followedUntil(search, context) ? search.fromUs - waitUs : afterUs;
  const earliestUs = Math.max(afterUs, Math.min(heardUs, fromUs, ...unnoticed));
  const plain = {
    us: fromUs,
    earliestUs,
    evidence: toUniqueLineLocations(search?.first, sliceByTime(events, fromUs, toUs)[0]),
  };

  const missed = sliceByTime(mentions, fromUs - 2 * timeoutUs, toUs + SHUTDOWN_GRACE_US).find(
    (event) => getImpliedLeader(event) === leaderPeriod?.leader,
  );
  const silence =
    missed && findSilenceOnset(mentions, Math.max(afterUs, fromUs - 3 * timeoutUs), toUs + 1, context, afterUs);

  const hadSteppedDown = (leaderPeriod?.toUs ?? Infinity) <= fromUs;
  if (!silence || hadSteppedDown) return { ...plain, cause: { kind: 'unknown' } };

  const { sinceUs: us, event } = silence;
  const isClosed =
    sliceByTime(mentions, us, toUs).some((line) => showsPeerExit(line) && !isReopened(line, mentions, US_PER_SECOND)) &&
    !sliceByTime(mentions, us - SHUTDOWN_GRACE_US, toUs + 2 * SHUTDOWN_GRACE_US).some(
      (nearby) => isEventType(nearby, 'contactLost') && nearby.fact.why === 'unreachable',
    );
  const cut = serverFaults
    .during(us, toUs)
    .filter(({ kind, server, isOneSided }) => kind === 'cutOff' && server === leaderPeriod?.leader && !isOneSided)
    .find((fault) => fault.fromUs >= silence.earliestUs - timeoutUs);

  let cause: LeadershipEndCause = { kind: 'unheard', peer: event.server };
  if (isClosed) cause = { kind: 'ended', peers: [] };
  else if (cut !== undefined) cause = { kind: 'cutOff', peers: cut.peers };

  // One follower's silence may be its own fault, so the outage is proven from when a second one misses the leader.
  const others = sliceByTime(mentions, silence.earliestUs, toUs + SHUTDOWN_GRACE_US).filter(
    (line) => showsLossOrTimeout(line) && line.server !== event.server,
  );
  const second = isClosed ? silence : findSilenceOnset(others, us, toUs + 1, context);
  return {
    us: second?.sinceUs ?? us,
    earliestUs: silence.earliestUs - (cause.kind === 'unheard' ? quorumWaitUs : 0),
    isLone: second === null,
    cause,
    evidence: toUniqueLineLocations(event),
  };
}

/**
 * Detects a cluster shutdown: so many servers were stopped that no majority was left. The others may stop shortly after
 * the leader, before they elect a new one.
 */
function detectShutdown(
  absent: readonly ServerFault[],
  { cause, us }: LeadershipEnd,
  voters: number,
): LeadershipEndCause | null {
  if (cause.kind !== 'stopped' && cause.kind !== 'majorityGone') return null;
  const stops = absent.filter(
    ({ kind, fromUs }) => kind === 'stopped' && fromUs <= us + (cause.kind === 'stopped' ? SHUTDOWN_GRACE_US : 0),
  );
  const isShutdown = stops.some(
    ({ fromUs }) => 2 * stops.filter((stop) => isFaultActiveAt(stop, fromUs)).length >= voters,
  );
  return isShutdown ? { kind: 'shutdown', peers: [...new Set(stops.map(({ server }) => server))] } : null;
}

/** Summarises the leader's election. The vote count is null if the log lacks lines, and so shows no majority. */
function summarizeElection(
  { leader, isHearsay, term, fromUs, evidence }: LoggedLeaderPeriod,
  context: DiagnosisContext,
) {
  const lines = sliceByTime(context.logs.get(leader) ?? [], fromUs - SHUTDOWN_GRACE_US, fromUs)
    .filter((event) => isEventType(event, 'voteCounted'))
    .filter(({ fact }) => fact.isGranted && !fact.isPre && fact.term === term);
  const votes = new Set(lines.map(({ fact }) => fact.peer)).size;
  const voters = context.areVotersKnown(fromUs) ? context.voters(fromUs).length : null;
  const isMajority = voters !== null && 2 * votes > voters && votes <= voters;
  const after: ElectionWinner = { leader, isElected: !isHearsay, term, votes: isMajority ? votes : null, voters };
  return { after, evidence: toUniqueLineLocations(...evidence, ...lines) };
}

/** In a manual cluster shutdown, the next server is stopped within this time. */
const MAX_SHUTDOWN_GAP_US = 60_000_000;

/** Returns when the final shutdown of the cluster began, or null if the cluster kept running or tried to. */
export function findClusterShutdownStart(
  last: LogFinding | undefined,
  { endUs, serverFaults, voters }: DiagnosisContext,
): number | null {
  if (last?.type !== 'leaderChange' || last.toUs !== null || last.cause.kind !== 'shutdown') return null;
  const stops = serverFaults
    .at(endUs)
    .flatMap((fault) => (fault.kind === 'stopped' && fault.toUs === null ? fault.fromUs : []));
  if (2 * stops.length < voters(endUs).length || endUs - Math.max(...stops) > 2 * SHUTDOWN_GRACE_US) return null;
  return stops.reduceRight((us, stop) => (us - stop < MAX_SHUTDOWN_GAP_US ? Math.min(us, stop) : us), last.fromUs);
}

/**
 * Returns the leader at the end of the logs, or 'nobody'. Null unless the last lines show that leader in office, or
 * some log would have shown it losing office.
 */
export function findLeaderAtEndOfLogs(
  last: LogFinding | undefined,
  context: DiagnosisContext,
): ClusterLogReport['lastLeader'] {
  const { endUs, events, logs, spans, missing, followersLogLeader, timeoutUs } = context;
  if (last?.toUs === null) return 'nobody';
  if (last === undefined || !('after' in last) || last.after === null) return null;
  const { leader, term } = last.after;
  const us = ('latestUs' in last && last.latestUs) || last.toUs;

  const showsInOffice = ({ server, fact }: ClusterLogEvent): boolean =>
    (fact.type === 'hasLed' && fact.isStillLeader === true && server === leader) ||
    (fact.type === 'newerTerm' && fact.isFromLeader === true && fact.peer === leader);
  // A later term ends the leadership, unless the leader's own lines go on as if it had not heard of that term.
  const laterTerm = sliceByTime(events, us, endUs).find((event) => (event.own?.term ?? 0) > (term ?? Infinity));
  if (laterTerm !== undefined && (logs.get(leader)?.at(-1)?.us ?? 0) <= laterTerm.us) return null;

  const lastLines = sliceByTime(events, Math.max(us, endUs - timeoutUs), endUs);
  // A server that has just resumed from a pause reports lost connections before it learns who leads.
  if (lastLines.some(({ fact }) => 'isOnResume' in fact || 'isRead' in fact)) return null;

  const isChallenged = lastLines.some((event) => showsLeaderOrQuorumTimeout(event) || isEventType(event, 'stopped'));
  if (lastLines.some(showsInOffice) && !isChallenged) return { leader, term };

  const isCalm = ({ server }: ServerLogTimeSpan): boolean =>
    (server === leader || followersLogLeader) &&
    !sliceByTime(logs.get(server) ?? [], us + 1, endUs).some(
      (event) => showsLeaderOrQuorumTimeout(event) || isEventType(event, 'newerTerm'),
    );
  // A server that has restarted knows nothing of the time between, until it finds the leader again.
  // A follower's last burst of lines may be the beginning of a restart, unless it tells of Raft.
  const isInTouch = ({ server, steadyUs }: ServerLogTimeSpan): boolean => {
    const lines = sliceByTime(logs.get(server) ?? [], us + 1, endUs);
    const latest = lines.findLast((event) => isEventType(event, 'started', 'leaderKnown'));
    const seenUs = Math.max(steadyUs, logs.get(server)?.at(-1)?.us ?? 0);
    return !isEventType(latest, 'started') && (server === leader || seenUs >= endUs - 2 * US_PER_SECOND);
  };
  const isWatched = spans.some(
    (span) => span.fromUs <= us && span.toUs >= endUs - 2 * US_PER_SECOND && isCalm(span) && isInTouch(span),
  );
  return isWatched && missing.noGapsNear(us, endUs) ? { leader, term } : null;
}

/**
 * Whether enough gap-free logs cover the time from the cluster's start to its last leader, and every leader change is
 * explained.
 */
export function logsCoverAllOutages(
  leaderPeriods: readonly LoggedLeaderPeriod[],
  changes: readonly LogFinding[],
  context: DiagnosisContext,
): boolean {
  const { events, endUs, spans, missing, voters, serverFaults, followersLogLeader, lost } = context;
  const isNext = ({ isHearsay, term, fromUs }: LoggedLeaderPeriod, periodIndex: number): boolean => {
    const before = leaderPeriods[periodIndex - 1];
    const last = (term ?? 0) - 1;
    if (isHearsay || before === undefined) return !isHearsay && (isEventType(events[0], 'started') || last < 2);
    return before.term === last || lost.during(before.fromUs, fromUs).some(({ terms }) => terms.includes(last));
  };

  const isExplained = (finding: LogFinding): boolean =>
    'cause' in finding &&
    finding.toUs === finding.latestUs &&
    !['unknown', 'unheard', 'challenged', 'replaced'].includes(finding.cause.kind);

  const gone = serverFaults.at(endUs).map(({ server }) => server);
  const completeSpans = spans.filter(
    ({ server, toUs }) =>
      toUs + (followersLogLeader ? 0 : 1.5 * US_PER_SECOND) >= (leaderPeriods.at(-1)?.fromUs ?? 0) ||
      gone.includes(server),
  );
  const isWatched =
    (followersLogLeader ? 2 : 1) * completeSpans.length >= voters(endUs).length && missing.noGapsNear(0, endUs);
  return isWatched && leaderPeriods.every(isNext) && changes.slice(1).every(isExplained);
}
