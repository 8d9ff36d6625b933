import { US_PER_SECOND } from '#base/time.ts';
import {
  findSilenceOnset,
  getElectionTimeoutEstimate,
  getMaxTimeoutUs,
  getMinTimeoutUs,
  type SilenceOnset,
} from '../evidence/contact-signals.ts';
import {
  type ClusterLogEvent,
  entersRole,
  findItemsAroundTime,
  hasItemInTimeRange,
  isEventType,
  type LogEventList,
  sliceByTime,
} from '../evidence/events.ts';
import type { LogEvidence } from '../evidence/evidence.ts';
import { type LogLineLocation, type ServerKey, toUniqueLineLocations } from '../recording.ts';
import { isAbruptStepDown, isSilentWrite, SHUTDOWN_GRACE_US } from './absences.ts';
import type { LoggedLeaderPeriod } from './leader-periods.ts';
import type { LeaderSearchInterval, TimeIntervalUs } from './leaderless.ts';
import type { LostElectionStreak } from './lost-elections.ts';
import type { LeadershipEndCause } from './report.ts';
import { type IntervalIndex, isBriefSeal, isProcessExit, type ServerFault } from './server-faults.ts';

/** Delays shorter than this do not cause other servers to start an election. */
const SLOW_US = 500_000;
const MAX_SLOW_US = 60_000_000;

/** All intermediate results needed to determine when and why the cluster had no leader. */
export interface DiagnosisContext extends LogEvidence {
  readonly endUs: number;
  readonly serverFaults: IntervalIndex<ServerFault>;
  readonly searches: IntervalIndex<LeaderSearchInterval>;
  readonly proven: IntervalIndex<TimeIntervalUs>;
  readonly lost: IntervalIndex<LostElectionStreak>;
  readonly voters: (us: number) => readonly ServerKey[];
  readonly areVotersKnown: (us: number) => boolean;
}

/** When and why a leader lost its leadership: at `us` at the latest, and possibly as early as `earliestUs`. */
export interface LeadershipEnd {
  readonly us: number;
  readonly earliestUs: number;
  /** True if only one follower missed the leader. Its own network may have failed, so this proves no length. */
  readonly isLone?: boolean;
  readonly cause: LeadershipEndCause;
  readonly evidence: readonly LogLineLocation[];
}

/**
 * Returns when and why a leader period ended, which is the first fault the leader did not recover from. Null if no line
 * shows it.
 */
export function findLeadershipEnd(
  leaderPeriod: LoggedLeaderPeriod,
  next: LoggedLeaderPeriod | undefined,
  context: DiagnosisContext,
): LeadershipEnd | null {
  const untilUs = Math.min(leaderPeriod.toUs ?? Infinity, next?.fromUs ?? Infinity);
  // Two lines may name the same leader of one term, with and without that term.
  if (next?.leader === leaderPeriod.leader && next.isHearsay && untilUs !== leaderPeriod.toUs) return null;

  const explained =
    (untilUs === Infinity ? null : findEndByTransfer(leaderPeriod, next, untilUs, context)) ??
    findEndByDowntime(leaderPeriod, untilUs, context) ??
    findEndByRemoval(leaderPeriod, untilUs, context);
  if (explained !== null || untilUs === Infinity) return explained;
  return (
    findEndBySlowness(leaderPeriod, untilUs, context) ??
    findEndByUnnoticedFreeze(leaderPeriod, untilUs, context) ??
    findEndByPartition(leaderPeriod, untilUs, context) ??
    findEndByHigherTerm(leaderPeriod, untilUs, context)
  );
}

/** Detects that leadership ended because the leader, or too many other servers, were down or frozen. */
function findEndByDowntime(
  leaderPeriod: LoggedLeaderPeriod,
  untilUs: number,
  context: DiagnosisContext,
): LeadershipEnd | null {
  const own = context.serverFaults
    .during(leaderPeriod.fromUs + 1, untilUs)
    .filter(({ server }) => server === leaderPeriod.leader);
  // Also accept a stop request shortly before the election, because a server that is shutting down can still be
  // elected.
  const died = own.find(
    (fault) =>
      (isProcessExit(fault) || fault.kind === 'sealed') &&
      fault.fromUs >= leaderPeriod.fromUs - (fault.kind === 'stopped' ? US_PER_SECOND : 0),
  );

  const endUs = Math.min(died?.earliestUs ?? died?.fromUs ?? untilUs, context.endUs);
  const gone = findEndByMajorityDown(leaderPeriod, endUs, context);
  const leaderFault = findLeaderFault('frozen', leaderPeriod, endUs, context) ?? died;
  const end = leaderFault && endFromLeaderFault(leaderFault);
  return end && (gone === null || end.us < gone.us + SLOW_US) ? end : gone;
}

function findLeaderFault(
  kind: ServerFault['kind'],
  { leader, fromUs }: LoggedLeaderPeriod,
  us: number,
  { serverFaults, timeoutUs }: DiagnosisContext,
) {
  const all = serverFaults.during(us - 2 * timeoutUs, us);
  return all.find((fault) => fault.kind === kind && fault.server === leader && fault.fromUs >= fromUs);
}

function endFromLeaderFault({ kind, peers, fromUs: us, earliestUs = us, evidence }: ServerFault): LeadershipEnd {
  return { us, earliestUs, cause: { kind: kind === 'neverSeen' ? 'ended' : kind, peers }, evidence };
}

function findEndByRemoval(
  { leader, fromUs, toUs }: LoggedLeaderPeriod,
  untilUs: number,
  { events }: DiagnosisContext,
): LeadershipEnd | null {
  const line = sliceByTime(events, fromUs, untilUs).find(
    ({ fact }) => fact.type === 'memberChanged' && fact.change === 'removed' && fact.peer === leader,
  );
  if (line === undefined) return null;

  const hasSteppedDown = toUs !== null && toUs - line.us < SLOW_US;
  const cause = { kind: 'removed', ...(hasSteppedDown && { hasSteppedDown }) } as const;
  return { us: line.us, earliestUs: line.us, cause, evidence: toUniqueLineLocations(line) };
}

/**
 * Finds where the leader logged losing its quorum, and estimates when that began from its lines about individual
 * followers.
 */
function findQuorumLoss({ leader, fromUs, toUs }: LoggedLeaderPeriod, context: DiagnosisContext) {
  const { logs, voters } = context;
  const timeoutUs = getElectionTimeoutEstimate(leader, context);
  // A hashicorp/raft leader steps down when its lease ends, which may be much shorter than the election timeout.
  const minWaitUs = context.followersLogLeader ? getMinTimeoutUs(leader, context) : 0;
  const maxWaitUs = 2 * getMaxTimeoutUs(leader, context);
  const log =
    toUs === null
      ? []
      : sliceByTime(logs.get(leader) ?? [], Math.max(fromUs, toUs - 3 * timeoutUs), toUs + SHUTDOWN_GRACE_US);
  const line = log.find((event) => isEventType(event, 'quorumLost') && event.us === toUs);
  if (line === undefined) return null;

  const peers = new Set([...voters(line.us), ...log.flatMap(({ fact }) => ('silentUs' in fact ? fact.peer : []))]);
  const silences = [...peers].flatMap((peer) => {
    const about = log.filter((event) => isEventType(event, 'contactLost') && event.fact.peer === peer);
    return findSilenceOnset(about, line.us - 1.25 * maxWaitUs, line.us, context) ?? [];
  });

  // Identifies the follower whose loss ended the majority: a hashicorp/raft leader steps down right after logging it.
  const isLast = ({ sinceUs, earliestUs, event }: SilenceOnset) =>
    sinceUs === earliestUs && line.us - event.us < SLOW_US / 50;
  silences.sort((a, b) => a.sinceUs - b.sinceUs);
  const last = silences.findLast(isLast) ?? silences[Math.ceil(voters(line.us).length / 2) - 1];

  const isExact = last !== undefined && last.sinceUs === last.earliestUs;
  const us = isExact
    ? last.sinceUs
    : Math.min(line.us - minWaitUs, Math.max(line.us - maxWaitUs, last?.sinceUs ?? Infinity));
  const earliestUs = Math.min(us, Math.max(line.us - maxWaitUs, last?.earliestUs ?? 0));
  return { us, earliestUs, evidence: toUniqueLineLocations(isExact ? last.event : null, line) };
}

/** Detects that the leader was running, but too many other servers were down to form a majority. */
function findEndByMajorityDown(
  leaderPeriod: LoggedLeaderPeriod,
  endUs: number,
  context: DiagnosisContext,
): LeadershipEnd | null {
  const { serverFaults, timeoutUs } = context;
  const voters = context.voters(endUs);
  const loss = findQuorumLoss(leaderPeriod, context);

  // The other voters that were down when the leadership ended. If the leader logged losing its quorum, also include
  // those that only may have exited by then.
  const gone = serverFaults
    .during(loss === null ? endUs : endUs - timeoutUs, loss === null ? endUs : endUs + MAX_SLOW_US)
    .filter(
      ({ server, fromUs, earliestUs }) =>
        server !== leaderPeriod.leader && voters.includes(server) && (earliestUs ?? fromUs) <= endUs,
    )
    .filter(
      ({ kind, missedUs = Infinity }) =>
        kind !== 'cutOff' && (loss !== null || (kind !== 'neverSeen' && missedUs >= endUs)),
    )
    .filter(({ server }, index, all) => all.findIndex((other) => other.server === server) === index);
  const last = gone[Math.ceil(voters.length / 2) - 1];
  // A leader that committed its own removal had a majority until then.
  if (last === undefined || findEndByRemoval(leaderPeriod, endUs, context) !== null) return null;

  // A Vault server that came back sealed is missing for that reason, not for its brief restart.
  const isDown = (fault: ServerFault): boolean =>
    isProcessExit(fault) &&
    !serverFaults
      .at(fault.toUs ?? Infinity)
      .some((active) => active.server === fault.server && active.kind === 'sealed' && !isBriefSeal(active));
  const peers = gone.map(({ server }) => server);
  const ended = gone.filter(isDown).map(({ server }) => server);
  const evidence = [...gone.flatMap((fault) => fault.evidence.slice(0, 2)), ...(loss?.evidence ?? [])];

  const { fromUs: us, earliestUs = us } = last;
  const isExact = us === earliestUs && us <= endUs && last.kind !== 'neverSeen' && last.why !== undefined;
  const usesFaultTime = isExact || last.kind === 'stopped' || loss === null;
  const time = usesFaultTime ? { us, earliestUs } : loss;
  return { ...time, cause: { kind: 'majorityGone', peers, ended }, evidence };
}

/**
 * Detects a freeze that only the leader's own log shows. It began at some time after the leader's previous line, and
 * the others may have had a new leader long before this one resumed.
 */
function findEndByUnnoticedFreeze(
  { leader, toUs: us }: LoggedLeaderPeriod,
  untilUs: number,
  context: DiagnosisContext,
): LeadershipEnd | null {
  if (us !== untilUs) return null;
  const log = context.logs.get(leader) ?? [];
  const [before] = findItemsAroundTime(log, us - SLOW_US / 10);
  const woken = sliceByTime(log, us - SLOW_US / 10, us + SLOW_US / 10);
  if (!before || us - before.us < 3 * context.timeoutUs) return null;
  const end = { us, earliestUs: before.us, evidence: toUniqueLineLocations(before, woken[0]) };
  if (isAbruptStepDown(woken, us, context)) return { ...end, cause: { kind: 'frozen', peers: [] } };
  // A hashicorp/raft leader may also resume with a higher term from a peer that it never missed. Without that peer's
  // log, this looks the same as an unlogged leadership transfer.
  const peer = woken.find((event) => isEventType(event, 'newerTerm'))?.fact.peer;
  if (!peer || context.followersLogLeader || context.logs.has(peer)) return null;
  const last = sliceByTime(context.allMentions.get(peer) ?? [], 0, before.us).at(-1);
  return isEventType(last, 'contactRestored') ? { ...end, cause: { kind: 'replaced' } } : null;
}

function findEndByPartition(
  leaderPeriod: LoggedLeaderPeriod,
  untilUs: number,
  context: DiagnosisContext,
): LeadershipEnd | null {
  const cut = findLeaderFault('cutOff', leaderPeriod, untilUs, context);
  const loss = findQuorumLoss(leaderPeriod, context);
  if (loss === null || loss.us > untilUs) return null;
  return {
    ...loss,
    cause: { kind: 'cutOff', peers: cut?.peers ?? [], hasSteppedDown: true },
    evidence: [...(cut?.evidence ?? []), ...loss.evidence],
  };
}

/**
 * Detects that the leader was slow just before it was replaced. A slow operation is logged on completion, so the line
 * may come later.
 */
function findEndBySlowness(
  { leader, fromUs }: LoggedLeaderPeriod,
  endUs: number,
  context: DiagnosisContext,
): LeadershipEnd | null {
  const { logs } = context;
  const sinceUs = Math.max(fromUs, endUs - US_PER_SECOND);
  for (const event of sliceByTime(logs.get(leader) ?? [], sinceUs, endUs + MAX_SLOW_US)) {
    const { fact } = event;
    if (fact.type !== 'slow' || fact.what === 'apply' || (fact.worstUs ?? SLOW_US) < SLOW_US) continue;
    const us = event.us - (fact.worstUs ?? 0);
    if (us > endUs) continue;

    const cause = {
      kind: 'slow',
      what: fact.what,
      ...(isSilentWrite(event, context) && { isSilent: true as const }),
    } as const;
    return { us, earliestUs: us, cause, evidence: toUniqueLineLocations(event) };
  }
  return null;
}

/** Finds the line in which the next leader starts its election at the old leader's request. */
function findTakeOver(
  leader: ServerKey,
  next: LoggedLeaderPeriod,
  lines: LogEventList,
  us: number,
  { logs, missing, followersLogLeader }: DiagnosisContext,
): ClusterLogEvent | undefined {
  // hashicorp/raft reveals a leadership transfer only as an election without a preceding timeout. The absence of a
  // timeout line means something only if the new leader's log is complete at that time.
  const isComplete = missing.noGapsNear(us, us) && hasItemInTimeRange(logs.get(next.leader) ?? [], 0, us - SLOW_US);
  const isAsked =
    !followersLogLeader &&
    next.leader !== leader &&
    next.fromUs - us < SLOW_US / 5 &&
    isComplete &&
    !lines.some((event) => isEventType(event, 'electionTimeout'));

  return lines.find((event) =>
    isEventType(event, 'transferReceived')
      ? (event.fact.peer ?? leader) === leader
      : isAsked && isEventType(event, 'role') && event.fact.role.endsWith('candidate'),
  );
}

/**
 * Whether a hashicorp/raft leader became a follower while it still had its majority. Vault hands over when it shuts
 * down, and logs no more than that.
 */
function wasRelieved(
  own: LogEventList,
  stop: { readonly us: number } | undefined,
  us: number,
  { recording }: DiagnosisContext,
): boolean {
  return (
    sliceByTime(own, us, us).some(
      (event) => entersRole(event, 'follower') && recording.files[event.file]?.format === 'hashicorp',
    ) && !sliceByTime(own, stop?.us ?? us, us).some((event) => isEventType(event, 'quorumLost', 'started'))
  );
}

/** Detects a leadership transfer, either requested by an operator or caused by the leader shutting down. */
function findEndByTransfer(
  leaderPeriod: LoggedLeaderPeriod,
  next: LoggedLeaderPeriod | undefined,
  us: number,
  context: DiagnosisContext,
): LeadershipEnd | null {
  const { logs, missing, timeoutUs } = context;
  const meanwhile = (server: ServerKey): LogEventList =>
    sliceByTime(
      logs.get(server) ?? [],
      Math.max(leaderPeriod.fromUs, us - timeoutUs),
      Math.min(next?.fromUs ?? Infinity, us + timeoutUs) + SLOW_US,
    );

  const start = meanwhile(leaderPeriod.leader).findLast((event) => isEventType(event, 'transferStarted'));
  const taken = next && findTakeOver(leaderPeriod.leader, next, meanwhile(next.leader), us, context);
  const own = logs.get(leaderPeriod.leader) ?? [];
  const stop = sliceByTime(own, us - SHUTDOWN_GRACE_US, start?.us ?? us).findLast((event) =>
    isEventType(event, 'stopped'),
  );

  // A transfer may fail, so it counts only if a successor is known or the leader was relieved.
  const sign = start ?? taken;
  if (!(wasRelieved(own, stop, us, context) ? (sign ?? stop?.fact.ordered) : next && sign)) return null;

  // Tell an operator's transfer from one caused by a shutdown, even if the stop line is missing: a server that was
  // shutting down logs nothing after the grace period until it restarts.
  const [, later] = findItemsAroundTime(own, us + SHUTDOWN_GRACE_US);
  const isRunning =
    later !== undefined && !sliceByTime(own, us, later.us).some((event) => isEventType(event, 'started'));
  const isSure = isRunning && start !== undefined && missing.noGapsNear(leaderPeriod.fromUs, us);
  const isOrdered = stop === undefined ? isSure || null : false;
  return {
    us,
    earliestUs: us,
    cause: { kind: 'handOver', isOrdered },
    evidence: toUniqueLineLocations(stop, start, taken),
  };
}

/**
 * Detects that the leader stepped down on seeing a higher term, which an isolated server may have reached through
 * unanswered elections.
 */
function findEndByHigherTerm(
  leaderPeriod: LoggedLeaderPeriod,
  untilUs: number,
  context: DiagnosisContext,
): LeadershipEnd | null {
  const { logs, events, missing, areDistinct } = context;
  const { leader, fromUs, toUs: us, end } = leaderPeriod;
  if (us === null) return null;

  const log = logs.get(leader) ?? [];
  const sign = sliceByTime(log, Math.max(fromUs, us - SLOW_US), us).findLast((event) =>
    isEventType(event, 'newerTerm'),
  );
  const rivals = sliceByTime(events, us - SLOW_US / 5, us).filter((event) => entersRole(event, 'candidate'));
  const peer = [sign?.fact.peer, rivals.at(-1)?.server].find((rival) => rival && areDistinct(rival, leader));

  // Blaming another server's election needs a complete log, because a missing line could have shown a leadership
  // transfer.
  const isComplete = hasItemInTimeRange(log, 0, us - SLOW_US) && missing.noGapsNear(fromUs, us);
  const evidence = toUniqueLineLocations(sign, end);
  // A leader that hears from its successor had failed before, at any time since it last ran with a majority.
  const isReplaced = us > untilUs || sign?.fact.isFromLeader === true;
  if (peer && !isReplaced && (isComplete || sign?.fact.isAnswer))
    return { us, earliestUs: us, ...classifyChallenger(peer, leaderPeriod, us, sign, context) };

  const [before] = findItemsAroundTime(log, untilUs - SLOW_US);
  const ranUs = leaderPeriod.isHearsay ? 0 : (before?.us ?? 0);
  const earliestUs = Math.max(leaderPeriod.ledUs, ranUs - 2 * getMaxTimeoutUs(leader, context));
  return { us: untilUs, earliestUs, cause: { kind: sign ? 'replaced' : 'unknown' }, evidence };
}

function classifyChallenger(
  peer: ServerKey,
  leaderPeriod: LoggedLeaderPeriod,
  us: number,
  sign: ClusterLogEvent<'newerTerm'> | undefined,
  context: DiagnosisContext,
) {
  const { logs, lost, timeoutUs, timeoutsUs, allMentions } = context;
  const tries = lost.during(Math.max(leaderPeriod.fromUs + SLOW_US, us - 2 * timeoutUs), us - timeoutUs);
  const alone = tries.find(({ server }) => server === peer);
  const isHasty = 3 * (timeoutsUs.get(peer) ?? Infinity) < (timeoutsUs.get(leaderPeriod.leader) ?? 0);
  const lately = sliceByTime(allMentions.get(peer) ?? [], us - 10 * timeoutUs, us - timeoutUs);
  const wasAway =
    (sign?.fact.term ?? 0) > (leaderPeriod.term ?? 0) + 1 ||
    lately.some((event) => isEventType(event, 'contactLost', 'voteRefused'));

  let kind: 'timeouts' | 'returned' | 'challenged' = 'challenged';
  if (isHasty) kind = 'timeouts';
  else if (alone || (!logs.has(peer) && wasAway && sign?.fact.isAnswer)) kind = 'returned';
  return {
    cause: { kind, peer },
    evidence: toUniqueLineLocations(alone?.evidence[0], sign, leaderPeriod.end),
  } as const;
}
