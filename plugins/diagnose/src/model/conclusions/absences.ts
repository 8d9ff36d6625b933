import { US_PER_SECOND } from '#base/time.ts';
import {
  findSilenceOnset,
  getMaxFollowerWaitUs,
  getMaxTimeoutUs,
  isConnectionRefused,
  isDelayedLossReport,
  isReopened,
  type SilenceOnset,
  showsLossOrTimeout,
  showsPeerContact,
  showsPeerExit,
} from '../evidence/contact-signals.ts';
import {
  type ClusterLogEvent,
  CONNECTION_TIMEOUT_US,
  ETCD_PROBE_DELAY_US,
  findItemsAroundTime,
  hasItemInTimeRange,
  isEventType,
  type LogEventList,
  sliceByTime,
} from '../evidence/events.ts';
import type { LogEvidence } from '../evidence/evidence.ts';
import { type ServerKey, toUniqueLineLocations } from '../recording.ts';
import type { LoggedLeaderPeriod } from './leader-periods.ts';
import { IntervalIndex, type ServerFault } from './server-faults.ts';

/** The time within which a process exits after a stop request, or fails if it cannot start. */
export const SHUTDOWN_GRACE_US = 6_000_000;
/** A server that is unreachable for longer than this would have logged something, unless its process was frozen. */
const MIN_FREEZE_US = 1_500_000;

/** The evidence about one server: its own log lines, and the lines in which other servers mention it. */
export interface ServerEvidence extends LogEvidence {
  readonly server: ServerKey;
  readonly log: LogEventList;
  readonly mentions: LogEventList;
  readonly voters: (us: number) => readonly ServerKey[];
}

/**
 * Returns the intervals in which a server's process was not running. A start that fails immediately extends the
 * preceding interval.
 */
export function findProcessDowntimes(serverEvidence: ServerEvidence): ServerFault[] {
  const stops: ServerFault[] = findExitBeforeLog(serverEvidence);
  const ends = splitByProcess(serverEvidence.log).flatMap((processLines, index, lives) => {
    const next = lives[index + 1]?.[0];
    return (
      findLoggedExit(processLines, next, serverEvidence) ??
      (next ? inferSilentExit(processLines, next, serverEvidence) : [])
    );
  });

  for (const end of ends) {
    const before = stops.at(-1);
    const { kind, why = null, fromUs, toUs, missedUs, lastSignUs } = end;
    if (before?.toUs && kind === 'failed' && why !== 'killed' && fromUs - before.toUs < SHUTDOWN_GRACE_US) {
      const failedStarts = { count: (before.failedStarts?.count ?? 0) + 1, why };
      stops.splice(-1, 1, {
        ...before,
        toUs,
        failedStarts,
        ...(missedUs !== undefined && { missedUs }),
        ...(lastSignUs !== undefined && { lastSignUs }),
        evidence: before.evidence.slice(0, 2).concat(end.evidence),
      });
    } else stops.push(end);
  }

  const lastUs = Math.max(serverEvidence.log.at(-1)?.us ?? 0, ...stops.slice(-1).map(({ toUs }) => toUs ?? Infinity));
  return [...stops, ...inferExitsAfterLog(lastUs, serverEvidence)];
}

/**
 * Handles logs that begin with a process start, as container logs do. Other servers' logs show when the previous
 * process exited.
 */
function findExitBeforeLog(serverEvidence: ServerEvidence): ServerFault[] {
  const { server, log, mentions, doClocksDiffer } = serverEvidence;
  const [start] = log;
  if (!isEventType(start, 'started') || doClocksDiffer) return [];

  const before = sliceByTime(mentions, 0, start.us);
  const stateRead = log.find((event) => isEventType(event, 'stateRead') && event.us - start.us < SHUTDOWN_GRACE_US);
  const hasTerm = (stateRead?.own?.term ?? 0) > 1;
  const aliveUs = before.findLast(showsPeerContact)?.us ?? -Infinity;
  const exit = inferExitFromPeers(sliceByTime(before, aliveUs + 1, start.us), aliveUs, serverEvidence);
  if (exit !== null && (hasTerm || before.some(showsLife)))
    return [{ ...exit, kind: 'ended', toUs: start.us, evidence: toUniqueLineLocations(...exit.evidence, start) }];

  const evidence = toUniqueLineLocations(start);
  return hasTerm ? [{ kind: 'ended', server, fromUs: start.us, toUs: start.us, peers: [], evidence }] : [];
}

/**
 * Splits a log into the lines of each process run. A start line may be preceded by a few out-of-order lines of its own
 * process.
 */
function splitByProcess(log: LogEventList): LogEventList[] {
  // etcd logs its timeout while it starts, which can take some seconds.
  const startupUs = isEventType(log[0], 'timeoutSet') ? SHUTDOWN_GRACE_US : US_PER_SECOND;
  const isEarly = ({ us }: ClusterLogEvent) =>
    !isEventType(log[0], 'started', 'stopped') && us - (log[0]?.us ?? 0) < startupUs;
  const starts = log.flatMap((event, index) =>
    index === 0 || (isEventType(event, 'started') && !isEarly(event)) ? index : [],
  );
  return starts.map((start, index) => log.slice(start, starts[index + 1]));
}

/** Returns the exit that the process or its service manager logged, or null if there is none. */
function findLoggedExit(
  processLines: LogEventList,
  next: ClusterLogEvent | undefined,
  serverEvidence: ServerEvidence,
): ServerFault | null {
  const { server, mentions, logs } = serverEvidence;
  const lines = processLines.filter((event) => isEventType(event, 'stopped'));
  const [stop] = lines;
  if (stop === undefined) return null;

  // Prefer the first line with a specific reason: a service manager only sees that the process is gone.
  const reasonLine = lines.find(({ fact }) => fact.why !== undefined && fact.why !== 'killed') ?? stop;
  const { type: _, ordered, ...how } = stop.fact.ordered ? stop.fact : { ...lines.at(-1)?.fact, ...reasonLine.fact };

  // The restart's own log line may be missing. A server logs its configuration at startup, so such a line after the
  // stop also marks the restart.
  const start =
    processLines.find((event) => event.us > stop.us && isEventType(event, 'configuration') && how.why !== 'removed') ??
    next;
  const back =
    start ??
    sliceByTime(mentions, stop.us + 1, Infinity).find(
      (event) =>
        isEventType(event, 'contactRestored') || (showsPeerContact(event) && event.us > stop.us + SHUTDOWN_GRACE_US),
    );
  const hasRun = processLines.some(
    (event) =>
      event.us > stop.us + SHUTDOWN_GRACE_US &&
      event.us < (start?.us ?? Infinity) &&
      !isEventType(event, 'stopped', 'ran'),
  );

  const closed = sliceByTime(mentions, stop.us, stop.us + SHUTDOWN_GRACE_US).find(showsPeerExit);
  // A peer whose log begins later may have missed a restart.
  const isSign = (line: ClusterLogEvent): boolean =>
    showsPeerExit(line) && hasItemInTimeRange(logs.get(line.server) ?? [], 0, stop.us);

  const mayBeBack = hasRun || back !== start || (!start && !serverEvidence.missing.noGapsNear(stop.us, stop.us));
  const kind = ordered ? 'stopped' : how.why === 'diskFull' ? how.why : 'failed';
  const times = {
    ...(boundUndatedExit(stop, lines, next, serverEvidence) ?? { fromUs: refineStopUs(stop, closed) }),
    ...(ordered && { exitedUs: closed?.us ?? stop.us + SHUTDOWN_GRACE_US }),
    toUs: back?.us ?? null,
    ...(back === undefined && { lastSignUs: Math.max(stop.us, mentions.findLast(isSign)?.us ?? 0) }),
    ...(mayBeBack && { missedUs: stop.us }),
  };
  const fault = {
    kind,
    server,
    ...times,
    ...how,
    peers: [],
    evidence: toUniqueLineLocations(stop, reasonLine, back),
  } as const;
  return hasRun || back !== start ? { ...fault, isEndUnknown: true } : fault;
}

/** A stop on a whole second probably has a journald timestamp. A connection that closed in that second is more precise. */
function refineStopUs({ us }: ClusterLogEvent, closed: ClusterLogEvent | undefined): number {
  return closed !== undefined && us % US_PER_SECOND === 0 && closed.us <= us + US_PER_SECOND ? closed.us : us;
}

/** A starting process logs the start of its Raft within this time of its first line. */
const STARTUP_US = 30_000_000;

function isDatedByOwnProcess(stop: ClusterLogEvent, stops: LogEventList, next: ClusterLogEvent | undefined): boolean {
  const hasDatedStop = stops.some(
    (candidate) => !candidate.slackUs && !candidate.isAfterLog && candidate.us - stop.us < SHUTDOWN_GRACE_US,
  );
  return hasDatedStop || (!stop.isAfterLog && (next?.us ?? Infinity) - stop.us > STARTUP_US);
}

/**
 * Bounds an exit whose line has no timestamp. Null if the same process wrote the next line, which dates the exit. If
 * not, it lies anywhere between the neighbouring lines, and only the peers' logs can narrow that down.
 */
function boundUndatedExit(
  stop: ClusterLogEvent,
  stops: LogEventList,
  next: ClusterLogEvent | undefined,
  serverEvidence: ServerEvidence,
): { readonly fromUs: number; readonly earliestUs: number } | null {
  const { mentions, events } = serverEvidence;
  if (isDatedByOwnProcess(stop, stops, next)) return null;
  const afterUs = stop.us - (stop.slackUs ?? 0);
  const latestUs = stop.isAfterLog ? (events.at(-1)?.us ?? stop.us) : stop.us;
  // After the end of a log, a contact may be one with the next process.
  const heard = stop.isAfterLog
    ? undefined
    : sliceByTime(mentions, afterUs, latestUs - US_PER_SECOND).findLast(showsPeerContact);
  const aliveUs = heard?.us ?? afterUs;
  const silence = findSilenceOnset(mentions, aliveUs, latestUs, serverEvidence);
  return { fromUs: silence?.sinceUs ?? latestUs, earliestUs: silence?.earliestUs ?? aliveUs };
}

/** Whether the lines end with a sealed Vault. It refuses connections, which then says nothing about its process. */
function endsSealed(lines: LogEventList): boolean {
  return isEventType(
    lines.findLast((event) => isEventType(event, 'sealed', 'unsealed', 'started')),
    'sealed',
  );
}

/** Returns the intervals in which a Vault server ran, but was sealed. */
export function findSealedIntervals({ server, log }: ServerEvidence): ServerFault[] {
  const steps = log.filter((event) => isEventType(event, 'sealed', 'unsealed', 'started', 'stopped'));
  return steps.flatMap((event, index): ServerFault[] => {
    const end = steps[index + 1];
    if (!isEventType(event, 'sealed')) return [];
    const evidence = toUniqueLineLocations(event, end);
    return [{ kind: 'sealed', server, fromUs: event.us, toUs: end?.us ?? null, peers: [], evidence }];
  });
}

/**
 * Describes an exit with no logged reason. Its kind is `vanished` if the logs pin down the time and have no gaps there,
 * otherwise `ended`.
 */
function createUnexplainedExit(
  fromUs: number,
  earliestUs: number,
  { server, timeoutUs, missing, doClocksDiffer }: ServerEvidence,
) {
  const isKnown = !doClocksDiffer && missing.noGapsNear(fromUs, fromUs) && fromUs - earliestUs <= 3 * timeoutUs;
  return { kind: isKnown ? 'vanished' : 'ended', server, fromUs, earliestUs, peers: [] } as const;
}

/** Returns the peers' lines that can reveal when this process exited. */
function listMentionsOfProcess(
  processLines: LogEventList,
  next: ClusterLogEvent,
  serverEvidence: ServerEvidence,
): LogEventList {
  return sliceByTime(
    endsSealed(processLines) ? [] : serverEvidence.mentions,
    processLines[0]?.us ?? 0,
    next.us + CONNECTION_TIMEOUT_US,
  ).filter((event) => !isReopened(event, serverEvidence.mentions));
}

/** Infers an exit that was not logged. It lies between the last sign of life and the time when peers lost contact. */
function inferSilentExit(
  processLines: LogEventList,
  next: ClusterLogEvent,
  serverEvidence: ServerEvidence,
): ServerFault {
  const mentions = listMentionsOfProcess(processLines, next, serverEvidence);
  const last = processLines.findLast((event) => !isEventType(event, 'ran')) ?? next;
  // Whether a peer's line proves that this server was still alive. A plain "connection restored" does not: etcd would
  // have logged the new connection on this side too, and a peer that was frozen mistakes old connections for new ones.
  const isHeard = (event: ClusterLogEvent): boolean =>
    isEventType(event, 'contactRestored') ? event.fact.isLate === true : showsPeerContact(event);
  const lastUs = (sliceByTime(mentions, last.us, next.us - US_PER_SECOND).findLast(isHeard) ?? last).us;

  // The process was running until its connections closed, even if a peer lost contact earlier.
  const closed = sliceByTime(mentions, lastUs, next.us - US_PER_SECOND).find(
    (event) => showsPeerExit(event) && !isDelayedLossReport(event),
  );
  const aliveUs = closed && !isConnectionRefused(closed) ? Math.max(lastUs, closed.us - US_PER_SECOND) : lastUs;
  const silence = findSilenceOnset(mentions, aliveUs, next.us, serverEvidence);
  const { sinceUs, earliestUs } = silence ?? { sinceUs: next.us, earliestUs: lastUs };

  // A last line unrelated to Raft (`ran`) proves that the process was alive, but only if it precedes the time when
  // peers lost contact. A later one may be an early line of the next process.
  const ranUs = processLines.find((event) => isEventType(event, 'ran') && event.us < sinceUs)?.us ?? earliestUs;
  const fault = createUnexplainedExit(sinceUs, Math.max(earliestUs, ranUs), serverEvidence);
  const isClosed = sliceByTime(mentions, lastUs, next.us - US_PER_SECOND / 10).some(showsPeerExit);
  const exit = { ...fault, toUs: next.us, evidence: toUniqueLineLocations(last, silence?.event, next) };

  if (processLines.some((event) => isEventType(event, 'booted'))) return { ...exit, why: 'booted' };
  return isClosed ? { ...exit, why: 'closed' } : exit;
}

/**
 * Refines the times of unlogged exits that no peer noticed. A running server would have noticed another one restarting,
 * so all of them had exited by the first restart. A hashicorp/raft follower only notices its leader.
 */
export function correlateSimultaneousExits(
  faults: readonly ServerFault[],
  leaderPeriods: readonly LoggedLeaderPeriod[],
  evidence: LogEvidence,
): ServerFault[] {
  const { followersLogLeader, missing, doClocksDiffer } = evidence;
  const isUnnoticed = ({ kind, why, fromUs, toUs }: ServerFault): boolean =>
    (kind === 'ended' || fromUs === toUs) && why !== 'closed' && toUs !== null;
  const ends = new IntervalIndex(
    faults.filter(isUnnoticed).map((fault) => ({ ...fault, fromUs: fault.earliestUs ?? fault.fromUs })),
  );

  return faults.map((fault) => {
    const { server, fromUs, earliestUs = fromUs, toUs } = fault;
    if (!isUnnoticed(fault) || doClocksDiffer || !missing.noGapsNear(earliestUs, fromUs)) return fault;

    const all = ends.during(earliestUs + US_PER_SECOND, toUs ?? fromUs);
    const startUs = Math.min(...all.map((other) => other.toUs ?? Infinity));
    const together = all.filter((other) => other.fromUs < startUs).map((other) => other.server);
    const leader = findItemsAroundTime(leaderPeriods, earliestUs)[0]?.leader ?? '';
    const peers = together.filter((other) => other !== server);
    return (followersLogLeader || together.includes(leader)) && peers.length > 0
      ? { ...fault, kind: 'ended', fromUs: Math.min(fromUs, startUs - 1), peers }
      : fault;
  });
}

/** Infers exits and restarts from peers' logs, for the time after the server's own log ends or if it has no log. */
function inferExitsAfterLog(lastUs: number, serverEvidence: ServerEvidence): ServerFault[] {
  const { log, mentions } = serverEvidence;
  if ((log.length === 0 && !mentions.some(showsLife)) || endsSealed(log)) return [];

  const absences: { readonly aliveUs: number; readonly lines: ClusterLogEvent[] }[] = [{ aliveUs: lastUs, lines: [] }];
  for (const event of sliceByTime(mentions, lastUs, Infinity)) {
    if (showsPeerContact(event)) absences.push({ aliveUs: event.us, lines: [] });
    else absences.at(-1)?.lines.push(event);
  }

  return absences.flatMap(({ aliveUs, lines }, index): ServerFault[] => {
    const toUs = absences[index + 1]?.aliveUs ?? null;
    const exit = inferExitFromPeers(lines, aliveUs, serverEvidence);
    if (exit === null) return [];

    const evidence = toUniqueLineLocations(log.at(-1), ...exit.evidence);
    if (toUs !== null) return [{ ...exit, kind: 'ended', toUs, evidence, isEndUnknown: true }];
    return [{ ...exit, evidence, ...(log.length === 0 && { kind: 'ended' }) }];
  });
}

/**
 * Infers an exit from the peers' lines since they last heard from the server, at `aliveUs`. Only a closed or refused
 * connection shows one: a server that is merely silent may be paused or cut off.
 */
function inferExitFromPeers(lines: LogEventList, aliveUs: number, serverEvidence: ServerEvidence): ServerFault | null {
  const { missing, events, timeoutUs } = serverEvidence;
  const end = lines.find(
    (event) =>
      showsPeerExit(event) &&
      !isDelayedLossReport(event) &&
      (isConnectionRefused(event) || isPermanentClose(event, serverEvidence)),
  );
  if (end === undefined) return null;

  const sinceUs = Math.max(aliveUs, (events[0]?.us ?? 0) - getMaxFollowerWaitUs(serverEvidence));
  const silence = findSilenceOnset(lines, sinceUs, end.us + 1, serverEvidence);
  const isSameFault = silence?.event.server === end.server && end.us - silence.event.us < US_PER_SECOND;
  const exit = createUnexplainedExit(
    isSameFault ? silence.sinceUs : end.us,
    silence?.earliestUs ?? sinceUs,
    serverEvidence,
  );

  let missedUs = end.us;
  for (const line of missing.noGapsNear(end.us, end.us) ? lines.filter(isConnectionRefused) : [])
    if (line.us - missedUs < ETCD_PROBE_DELAY_US + timeoutUs) missedUs = Math.max(missedUs, line.us);

  const kind = isConnectionRefused(silence?.event ?? end) ? 'ended' : exit.kind;
  return { ...exit, kind, toUs: null, missedUs, why: 'closed', evidence: toUniqueLineLocations(silence?.event, end) };
}

/**
 * Whether a closed connection indicates that the peer exited. Connections also close on reconnects, and when the
 * logging server itself stops, is removed or is frozen.
 */
function isPermanentClose(event: ClusterLogEvent, serverEvidence: ServerEvidence): boolean {
  const { us } = event;
  const { server, logs } = serverEvidence;
  const log = logs.get(event.server) ?? [];
  if (!serverEvidence.missing.noGapsNear(us, us)) return false;

  const isAtEdge = !hasItemInTimeRange(log, 0, us - US_PER_SECOND)
    ? !sliceByTime(log, us, us + SHUTDOWN_GRACE_US).some(showsLossOrTimeout)
    : !hasItemInTimeRange(log, us + US_PER_SECOND / 4, Infinity) && !logs.has(server);
  const isStopping = sliceByTime(log, us - US_PER_SECOND, us + US_PER_SECOND / 4).some(
    ({ fact }) =>
      fact.type === 'stopped' ||
      (fact.type === 'memberChanged' && fact.change === 'removed' && fact.peer === event.server),
  );
  return !isAtEdge && !isStopping && !isReopened(event, serverEvidence.mentions, US_PER_SECOND);
}

/**
 * Returns the intervals in which a server's process was frozen: it logged nothing, did not answer its peers, and then
 * continued without a restart. A running server that had only lost its network would have logged losing its leader or
 * followers.
 */
export function findProcessFreezes(
  serverEvidence: ServerEvidence,
  stops: IntervalIndex<ServerFault>,
  leaderPeriods: readonly LoggedLeaderPeriod[],
): ServerFault[] {
  const { server, log, mentions, doClocksDiffer } = serverEvidence;
  if (doClocksDiffer) return [];

  return log.flatMap((after, index): ServerFault[] => {
    const beforeUs = log[index - 1]?.us ?? 0;
    const toUs = after.us;
    if (toUs - beforeUs < MIN_FREEZE_US || isEventType(after, 'started', 'stopped', 'ran', 'sealed')) return [];

    const woken = sliceByTime(log, toUs, toUs + US_PER_SECOND);
    const own = findSelfReportedSilence(woken, beforeUs, serverEvidence);
    const heard = sliceByTime(mentions, beforeUs, toUs - US_PER_SECOND).findLast(showsPeerContact);
    const silence = own ?? findSilenceOnset(mentions, heard ? heard.us : beforeUs, toUs, serverEvidence);
    if (silence === null || stops.at(silence.sinceUs).length > 0 || woken.some(showsStart)) return [];

    const { sinceUs: fromUs, earliestUs, event } = silence;
    // A closed or refused connection means that the process exited. Connections to a frozen process just hang.
    if (sliceByTime(mentions, fromUs, toUs - US_PER_SECOND / 10).some(showsPeerExit)) return [];

    const isShown =
      own ??
      (index > 0 &&
        (isAbruptStepDown(sliceByTime(log, toUs, toUs + 50_000), fromUs, serverEvidence) ||
          wouldHaveLogged(fromUs, toUs, leaderPeriods, serverEvidence)));
    if (woken.some(isSlowDisk) || !isShown) return [];
    const evidence = toUniqueLineLocations(log[index - 1], event, after);
    return [{ kind: 'frozen', server, fromUs, earliestUs, toUs, peers: [], evidence }];
  });
}

/**
 * Whether a hashicorp/raft leader stepped down without first logging the unreachable peers, which a running leader
 * does.
 */
export function isAbruptStepDown(
  woken: LogEventList,
  fromUs: number,
  { followersLogLeader, missing }: LogEvidence,
): boolean {
  const [first, ...next] = woken.filter((event) => isEventType(event, 'quorumLost', 'newerTerm', 'contactLost'));
  const isDown =
    isEventType(first, 'quorumLost') ||
    (isEventType(first, 'newerTerm') && next.some((event) => isEventType(event, 'quorumLost')));
  return !followersLogLeader && isDown && missing.noGapsNear(fromUs, fromUs);
}

/** A write is long if it takes this many election timeouts. A server that still runs has something to log by then. */
const LONG_WRITE_TIMEOUTS = 3;

/**
 * Whether the line reports a long write during which its server logged nothing. A process that is paused in the middle
 * of a write reports the same, so the log cannot tell a pause from a disk that hung.
 */
export function isSilentWrite({ fact, server, us }: ClusterLogEvent, { logs, timeoutUs }: LogEvidence): boolean {
  const tookUs = fact.type === 'slow' && fact.what === 'disk' ? (fact.worstUs ?? 0) : 0;
  // Lines that were written on resuming can be dated up to a second earlier, because etcd 3.4 truncates some times.
  const during = sliceByTime(logs.get(server) ?? [], us - tookUs + 1, us - US_PER_SECOND);
  return tookUs >= LONG_WRITE_TIMEOUTS * timeoutUs && during.length === 0;
}

const isSlowDisk = (event: ClusterLogEvent): boolean => isEventType(event, 'slow') && event.fact.what === 'disk';
const showsStart = (event: ClusterLogEvent): boolean =>
  isEventType(event, 'timeoutSet', 'stateRead') ||
  (isEventType(event, 'configuration') && event.fact.voters.length < 2);

/** Finds the pause that a resumed leader reports itself, as a late heartbeat or as its reason for stepping down. */
function findSelfReportedSilence(woken: LogEventList, fromUs: number, evidence: ServerEvidence) {
  const silences = woken.map((event) => {
    const late = isEventType(event, 'slow') && event.fact.what === 'heartbeat' ? event.fact : null;
    const isReason = isEventType(event, 'contactLost') && woken.some((other) => isEventType(other, 'quorumLost'));
    const earliestUs = event.us - ((isReason ? event.fact.silentUs : late?.worstUs) ?? 0);
    // The pause began within one interval after the last heartbeat. By default that is a tenth of the timeout.
    const everyUs = late?.worstUs ? (late.everyUs ?? getMaxTimeoutUs(event.server, evidence) / 10) : 0;
    return { sinceUs: earliestUs + everyUs, earliestUs, event };
  });
  // A running leader, too, reports a silence as long as its lease, which is at most one election timeout.
  const isTooLong = ({ sinceUs, event }: SilenceOnset): boolean =>
    event.us - sinceUs >
    2 * (isEventType(event, 'slow') ? evidence.timeoutUs : getMaxTimeoutUs(event.server, evidence));
  return silences.find((silence) => silence.sinceUs > fromUs - US_PER_SECOND / 2 && isTooLong(silence));
}

/**
 * Whether a running server would have logged something in this interval. It would have noticed losing a majority, being
 * replaced as leader, or having no leader.
 */
function wouldHaveLogged(
  fromUs: number,
  toUs: number,
  leaderPeriods: readonly LoggedLeaderPeriod[],
  serverEvidence: ServerEvidence,
): boolean {
  const { server, log, mentions, missing, voters } = serverEvidence;
  const woken = sliceByTime(log, toUs, toUs + US_PER_SECOND);
  const timeoutUs = getMaxTimeoutUs(server, serverEvidence);
  if (!missing.noGapsNear(fromUs, toUs) || toUs - fromUs <= Math.max(MIN_FREEZE_US, 2.5 * timeoutUs)) return false;

  const misses = sliceByTime(mentions, fromUs, toUs - US_PER_SECOND / 10).filter(showsLossOrTimeout);
  const missedBy = new Set(misses.map((event) => event.server)).size;
  const [leaderPeriod, next] = findItemsAroundTime(leaderPeriods, fromUs);
  if (2 * missedBy >= voters(fromUs).length) return true;

  const nextUs = next ? next.fromUs : Infinity;
  if (leaderPeriod?.leader !== server || (leaderPeriod.toUs ?? Infinity) < fromUs)
    return Math.max(leaderPeriod?.toUs ?? Infinity, fromUs) + 3 * timeoutUs < Math.min(toUs, nextUs);
  const isOverdue = nextUs < toUs - timeoutUs / 2 || (missedBy > 1 && toUs - fromUs > SHUTDOWN_GRACE_US);
  return isOverdue && woken.some((event) => isEventType(event, 'role'));
}

/** Reports a voter that has no log, that peers fail to reach, and that no peer ever heard from. */
export function findNeverSeenFaults(serverEvidence: ServerEvidence): ServerFault[] {
  const { server, log, logs, mentions, spans, missing, voters } = serverEvidence;
  // etcd reports a failed probe some seconds late. Near the start of the reporting server's log, such a report may be
  // older than a successful contact that the log does not cover, so it is ignored.
  const isEarly = ({ server: writer, us }: ClusterLogEvent): boolean =>
    spans.some((span) => span.server === writer && us - span.fromUs < ETCD_PROBE_DELAY_US);
  const losses = mentions.filter(
    (event) => isEventType(event, 'contactLost') && !(isDelayedLossReport(event) && isEarly(event)),
  );

  const first = losses[0];
  const last = losses.at(-1);
  if (log.length > 0 || first === undefined || last === undefined || mentions.some(showsLife)) return [];
  if (!voters(last.us).includes(server) || !missing.noGapsNear(first.us, last.us)) return [];

  // If only one peer cannot reach the server, that peer may have lost its own network.
  const missedBy = new Set(losses.map((loss) => loss.server));
  const peers = missedBy.size === 1 ? [...missedBy] : [];
  // etcd takes ten seconds to log an unreachable peer, so a server that has just started has never reached it.
  const [start] = logs.get(first.server) ?? [];
  const fromUs = isEventType(start, 'started') ? start.us : first.us;
  const evidence = toUniqueLineLocations(...losses.slice(0, 3));
  return [
    {
      kind: 'neverSeen',
      server,
      fromUs,
      toUs: null,
      peers,
      evidence,
      ...(isConnectionRefused(last) && { why: 'closed' }),
    },
  ];
}

/** Whether the line shows that the peer ran: it answered, led, was connected, or sent or rejected a certificate. */
function showsLife(event: ClusterLogEvent): boolean {
  const { fact } = event;
  if (fact.type === 'contactLost') return fact.isRead ?? (fact.why === 'certificate' || fact.why === 'closed');
  return showsPeerContact(event) || isEventType(event, 'leaderKnown', 'leaderLost', 'electionTimeout', 'hasLed');
}
