import type { LostElectionStreak } from '../src/model/conclusions/lost-elections.ts';
import {
  type ClusterLogReport,
  type ElectionWinner,
  type LeadershipEndCause,
  type LogFinding,
  listLeaderlessPeriods,
  listOutages,
} from '../src/model/conclusions/report.ts';
import { isProcessExit, type ServerFault, type ServerFaultKind } from '../src/model/conclusions/server-faults.ts';
import type { ServerKey } from '../src/model/recording.ts';
import {
  type AlignedLogReports,
  alignLogReports,
  areTimesClose,
  type FullLogReport,
  isTimeInRange,
} from './reference-report.ts';

/** Tolerance for the clock offset that a report gives. */
const CLOCK_OFFSET_TOLERANCE_US = 600_000;

/** A claim in a report on partial logs that the report on the complete logs contradicts. */
export interface FalseReportClaim {
  readonly kind: string;
  /** Index of the finding that makes the claim, or -1 for the summary. */
  readonly nth: number;
}

/**
 * Compares a report on partial logs with the report on the complete logs. It may say less, but must not contradict it.
 */
export function findFalseReportClaims(less: ClusterLogReport, whole: FullLogReport): FalseReportClaim[] {
  const truth = alignLogReports(less, whole);
  const summary = checkSummary(truth).map((kind) => ({ kind, nth: -1 }));
  const findings = truth.less.findings.flatMap((finding, index) => {
    const kind = checkFinding(finding, truth);
    return kind === null ? [] : [{ kind, nth: index }];
  });
  return [...summary, ...findings];
}

function checkFinding(finding: LogFinding, truth: AlignedLogReports): string | null {
  const { whole } = truth;
  switch (finding.type) {
    case 'firstLeader':
      return checkWinner(finding.after, finding.fromUs, truth);
    case 'leaderChange':
      return checkLeaderChange(finding, truth);
    case 'electionsLost':
      return checkLostElections(finding.lost, truth);
    case 'started':
      return finding.servers.every((server) =>
        listStartTimes(whole, server).some((us) => isTimeInRange(us, finding, truth)),
      )
        ? null
        : 'started';
    case 'startedAgain':
      return listStartTimes(whole, finding.server, true).some((us) => areTimesClose(us, finding.fromUs, truth))
        ? null
        : 'startedAgain';
    case 'slow':
      return checkSlowFinding(finding, truth);
    case 'clockAhead':
      return Math.abs(finding.byUs - (whole.clocksAheadUs.get(finding.server) ?? 0)) < CLOCK_OFFSET_TOLERANCE_US
        ? null
        : 'clockAhead';
    case 'snapshotSent':
    case 'memberChanged':
    case 'termWentBack':
    case 'outsider':
      return whole.findings.some((other) => isSameFinding(finding, other, truth)) ? null : finding.type;
    case 'clocksDiffer':
      return clockDifferenceUs(finding, whole) > finding.byUs - 100_000 ? null : 'clocksDiffer';
    // These findings only restate lines of the available logs.
    case 'neverLed':
    case 'candidacy':
    case 'leadershipLost':
    case 'silentPeer':
    case 'initialized':
    case 'complaint':
    case 'clockMeasured':
    case 'counted':
      return null;
    default:
      return finding.servers.every((server) => isFaultConfirmed(server, finding, truth)) ? null : finding.type;
  }
}

function clockDifferenceUs(
  { server, peer }: Readonly<Record<'server' | 'peer', ServerKey>>,
  { clocksAheadUs }: ClusterLogReport,
) {
  return Math.abs((clocksAheadUs.get(server) ?? 0) - (clocksAheadUs.get(peer) ?? 0));
}

function isSameFinding(a: LogFinding, b: LogFinding, truth: AlignedLogReports): boolean {
  const named = ['type', 'server', 'peer', 'change'];
  const memberOf = (finding: LogFinding, name: string): unknown =>
    (finding as unknown as Record<string, unknown>)[name];
  const isClose = a.type === 'outsider' || a.type === 'clockAhead' || areTimesClose(a.fromUs, b.fromUs, truth);
  return isClose && named.every((name) => memberOf(a, name) === memberOf(b, name));
}

/** Returns the times at which the server started. With `isAgain`, returns only restarts. */
function listStartTimes({ findings, serverFaults }: ClusterLogReport, server: ServerKey, isAgain = false): number[] {
  const firsts = findings.flatMap((finding) =>
    finding.type === 'started' && finding.servers.includes(server) ? [finding.fromUs, finding.toUs ?? 0] : [],
  );
  const others = serverFaults.flatMap((fault) =>
    fault.server === server && isProcessExit(fault) && fault.toUs !== null ? [fault.toUs] : [],
  );
  return isAgain ? others : [...firsts, ...others];
}

type LeaderChange = Extract<LogFinding, { readonly type: 'leaderChange' }>;

function listLeaderChanges({ findings }: ClusterLogReport): LeaderChange[] {
  return findings.flatMap((finding) => (finding.type === 'leaderChange' ? [finding] : []));
}

function checkWinner(
  { leader, term, isElected, votes, voters }: ElectionWinner,
  atUs: number,
  truth: AlignedLogReports,
): string | null {
  const leaderPeriods = truth.whole.leaderPeriods.filter(
    (period) => period.leader === leader && (period.term === term || term === null),
  );
  if (leaderPeriods.length === 0) return 'leader';
  if (isElected && !leaderPeriods.some((period) => areTimesClose(period.fromUs, atUs, truth))) return 'election time';
  if (!leaderPeriods.some((period) => period.fromUs < atUs + truth.nearUs)) return 'led later';
  if (votes === null || voters === null) return null;
  const winners = truth.whole.findings.flatMap((other) =>
    (other.type === 'leaderChange' || other.type === 'firstLeader') && other.after !== null ? [other.after] : [],
  );
  const same = winners.find((other) => other.leader === leader && other.term === term);
  return same?.votes === votes && same.voters === voters ? null : 'votes';
}

function checkLeaderChange(finding: LeaderChange, truth: AlignedLogReports): string | null {
  const endUs = finding.toUs ?? truth.less.toUs ?? 0;
  const winner = finding.after === null ? null : checkWinner(finding.after, finding.latestUs ?? endUs, truth);
  if (winner !== null) return winner;
  const gaps = listLeaderChanges(truth.whole).filter(
    (gap) => finding.fromUs > gap.fromUs - truth.nearUs && endUs < (gap.toUs ?? Infinity) + truth.nearUs,
  );
  // The report omits leaderless periods shorter than 100 ms.
  if (gaps.length === 0 && endUs - finding.fromUs >= 100_000) return 'gap';
  if (finding.before !== null && !hasEndedBefore(finding, endUs, truth)) return 'leader before';
  return isCauseConfirmed(finding, gaps, truth) ? null : `cause ${finding.cause.kind}`;
}

/** Whether the full report confirms that the previous leader's leadership had ended by `endUs`. */
function hasEndedBefore({ before }: LeaderChange, endUs: number, { whole, nearUs }: AlignedLogReports): boolean {
  const isOver = whole.leaderPeriods.some(({ leader }, index) => {
    const next = whole.leaderPeriods[index + 1];
    return leader === before && next !== undefined && next.fromUs < endUs + nearUs;
  });
  return (
    isOver || listLeaderChanges(whole).some((change) => change.before === before && change.fromUs < endUs + nearUs)
  );
}

function isCauseConfirmed(
  { cause, before, fromUs, toUs }: LeaderChange,
  gaps: readonly LeaderChange[],
  truth: AlignedLogReports,
): boolean {
  const during = { fromUs, toUs: toUs ?? truth.less.toUs };
  const isMissing = (server: ServerKey | null, isKind: (fault: ServerFault) => boolean): boolean =>
    truth.whole.serverFaults.some(
      (fault) => fault.server === server && isKind(fault) && overlaps(fault, during, truth.nearUs),
    );
  switch (cause.kind) {
    case 'replaced':
    case 'unknown':
      return true;
    case 'shutdown':
      return cause.peers.every((peer) => isMissing(peer, ({ kind }) => kind === 'stopped'));
    case 'majorityGone':
      return (
        cause.peers.every((peer) => isMissing(peer, () => true)) &&
        cause.ended.every((peer) => isMissing(peer, isProcessExit)) &&
        gaps.some((gap) => gap.before === before && ['majorityGone', 'shutdown', 'cutOff'].includes(gap.cause.kind))
      );
    // The leader went silent, so it was not deposed and did not transfer leadership.
    case 'unheard':
      return gaps.some((gap) => gap.before === before && ('peers' in gap.cause || gap.cause.kind === 'slow'));
    case 'cutOff':
      // A leader also loses contact with servers that are down.
      if (
        cause.peers.every((peer) => isMissing(peer, isProcessExit)) &&
        gaps.some((gap) => ['majorityGone', 'shutdown'].includes(gap.cause.kind))
      )
        return true;
      return isMissing(
        before,
        ({ kind, peers }) =>
          kind === 'frozen' || (kind === 'cutOff' && cause.peers.every((peer) => peers.includes(peer))),
      );
    case 'stopped':
    case 'failed':
    case 'diskFull':
    case 'frozen':
      return isMissing(before, ({ kind }) => kind === cause.kind);
    case 'vanished':
    case 'ended':
      return isMissing(before, (fault) => isProcessExit(fault) && isSameEnd(fault, cause.kind));
    case 'challenged':
      return hasStartedElection(cause.peer, fromUs, truth);
    default:
      return gaps.some((gap) => gap.before === before && isSameCause(cause, gap.cause));
  }
}

/** Whether the server started an election just before this time, ending another server's leadership. */
function hasStartedElection(server: ServerKey, us: number, truth: AlignedLogReports): boolean {
  const { leaderPeriods, findings } = truth.whole;
  return (
    // The previous leader may learn of the election late.
    leaderPeriods.findLast(({ fromUs }) => fromUs < us + truth.nearUs)?.leader === server ||
    findings.some(
      (other) => other.type === 'electionsLost' && other.lost.server === server && isTimeInRange(us, other.lost, truth),
    )
  );
}

function isSameCause(a: LeadershipEndCause, b: LeadershipEndCause): boolean {
  if (a.kind === 'handOver' && a.isOrdered === null) return b.kind === a.kind;
  return JSON.stringify(a) === JSON.stringify(b);
}

interface TimeRange {
  readonly fromUs: number;
  readonly toUs: number | null;
}

function overlaps(a: TimeRange, b: TimeRange, nearUs: number): boolean {
  return a.fromUs < (b.toUs ?? Infinity) + nearUs && (a.toUs ?? Infinity) > b.fromUs - nearUs;
}

function checkLostElections(lost: LostElectionStreak, truth: AlignedLogReports): string | null {
  const { server, terms, why, isPre, count } = lost;
  const { whole } = truth;
  if (!isPre && whole.leaderPeriods.some((period) => period.leader === server && terms.includes(period.term ?? -1)))
    return 'won election';
  const near = whole.findings.flatMap((other) =>
    other.type === 'electionsLost' && other.lost.server === server && overlaps(lost, other.lost, truth.nearUs)
      ? [other.lost]
      : [],
  );
  const counted = near.reduce((sum, other) => sum + other.count, 0);
  if (near.length > 0 && count > counted) return 'too many elections';
  return why === null || near.some((other) => other.why === why) || isReasonConfirmed(why, lost, truth)
    ? null
    : `why ${why}`;
}

/** Whether `why` is also a valid reason for the lost elections, besides the one that the full report gives. */
function isReasonConfirmed(
  why: NonNullable<LostElectionStreak['why']>,
  lost: LostElectionStreak,
  truth: AlignedLogReports,
): boolean {
  const { leaderPeriods, refusals, files, clocksAheadUs, serverFaults, servers } = truth.whole;
  const gone = new Set(serverFaults.flatMap(({ server, ...time }) => (overlaps(time, lost, 0) ? [server] : [])));
  if (why === 'noAnswer' && 2 * gone.size >= servers.length) return true;
  if (why === 'otherWon')
    return leaderPeriods.some((period) => period.leader !== lost.server && isTimeInRange(period.fromUs, lost, truth));
  return refusals.some(({ server, fact, atUs, file }) => {
    if (fact.type !== 'voteRefused' || (fact.peer ?? lost.server) !== lost.server || server === lost.server)
      return false;
    // etcd does not answer a candidate while it hears from a leader.
    const isSilent = fact.reason === 'hasLeader' && files[file]?.format === 'etcd';
    const isSame = fact.reason === why || (isSilent && why === 'noAnswer');
    return isSame && isTimeInRange((atUs ?? 0) - (clocksAheadUs.get(server) ?? 0), lost, truth);
  });
}

type SlowFinding = Extract<LogFinding, { readonly type: 'slow' }>;

function checkSlowFinding({ what, server, count, worstUs }: SlowFinding, { whole }: AlignedLogReports): string | null {
  const same = whole.findings.find(
    (other): other is SlowFinding => other.type === 'slow' && other.server === server && other.what === what,
  );
  if (same === undefined) return 'slow';
  return count > same.count || (worstUs ?? 0) > (same.worstUs ?? 0) ? 'slow count' : null;
}

type FaultFinding = Extract<LogFinding, { readonly servers: unknown; readonly peers: unknown }>;

function isFaultConfirmed(server: ServerKey, finding: FaultFinding, truth: AlignedLogReports): boolean {
  const { serverFaults } = truth.whole;
  // Contact is also lost with a server that is down.
  const isGone = (peer: ServerKey): boolean =>
    serverFaults.some(
      (fault) =>
        fault.server === peer &&
        fault.kind !== 'cutOff' &&
        overlaps(fault, finding, truth.nearUs) &&
        hasMatchingEnd(fault, finding, truth),
    );
  if (finding.type === 'cutOff' && finding.peers.length > 0 && finding.peers.every(isGone)) return true;
  return serverFaults.some((fault) => matchesFinding(fault, server, finding, truth));
}

/** Whether the fault matches what the finding says about this server. */
function matchesFinding(
  fault: ServerFault,
  server: ServerKey,
  finding: FaultFinding,
  truth: AlignedLogReports,
): boolean {
  const { type, fromUs, peers } = finding;
  const isMeant = fault.server === server;
  // Either the unreachable server or the one that reported it had a fault. Only that server's own log shows which kind.
  if (type === 'neverSeen') return (isMeant || peers.includes(fault.server)) && overlaps(fault, finding, truth.nearUs);
  const hasBegun = fromUs > fault.fromUs - truth.nearUs && fromUs < (fault.toUs ?? Infinity) + truth.nearUs;
  if (!hasBegun || !hasMatchingEnd(fault, finding, truth)) return false;
  if (isProcessExit(fault))
    return isMeant && isSameEnd(fault, type) && (type === 'ended' || areTimesClose(fromUs, fault.fromUs, truth));
  return type === 'cutOff' ? hasLostContact(fault, server, peers) : isMeant && fault.kind === type;
}

function hasLostContact({ kind, ...fault }: ServerFault, server: ServerKey, peers: readonly ServerKey[]): boolean {
  const isMeant = fault.server === server;
  // A frozen server also has no contact with any peer.
  if (kind === 'frozen') return isMeant;
  const isReported = isMeant
    ? peers.every((peer) => fault.peers.includes(peer))
    : // Reported by the other side of the link.
      peers.includes(fault.server) && fault.peers.includes(server);
  return kind === 'cutOff' && isReported;
}

function hasMatchingEnd(
  fault: ServerFault,
  { toUs, isEndUnknown }: FaultFinding,
  { less, nearUs }: AlignedLogReports,
): boolean {
  const endUs = fault.toUs ?? Infinity;
  if (isEndUnknown === true) return true;
  if (toUs === null) return isProcessExit(fault) || endUs > (less.toUs ?? 0) - nearUs;
  // With a one-way fault, messages in the working direction may have arrived before the fault ended.
  return Math.abs(toUs - endUs) < nearUs || (fault.isOneWay === true && toUs < endUs);
}

/** If the log does not say why a process ended, the finding matches any kind of exit. */
function isSameEnd({ kind }: ServerFault, type: ServerFaultKind): boolean {
  return kind === type || type === 'ended' || type === 'vanished';
}

/** Returns the false claims in the summary above the findings. */
function checkSummary({ less, whole, nearUs }: AlignedLogReports): string[] {
  const wrong: string[] = [];
  const fromUs = less.fromUs ?? 0;
  const toUs = less.toUs ?? 0;
  if (less.safety.violations.length > 0) wrong.push('violations');
  const reported = listOutages(less);
  const all = listLeaderlessPeriods(whole).filter((gap) => gap.toUs > fromUs - nearUs && gap.fromUs < toUs + nearUs);
  const toExplain = new Set(listOutages(whole).map(({ finding }) => finding));
  const sure = all.filter(
    (gap) =>
      toExplain.has(gap.finding) &&
      gap.fromUs > fromUs + nearUs &&
      gap.toUs < toUs - nearUs &&
      gap.toUs - gap.fromUs > 500_000,
  );
  if (reported.length > all.length || (less.showsEveryGap && reported.length < sure.length))
    wrong.push('leaderless count');
  const isLeaderless = all.some((gap) => gap.fromUs < toUs - nearUs && gap.toUs > toUs + nearUs);
  const last = whole.leaderPeriods.findLast((period) => period.fromUs < toUs + nearUs);
  if (less.lastLeader === 'nobody') {
    if (!all.some((gap) => gap.fromUs < toUs + nearUs && gap.toUs > toUs - nearUs)) wrong.push('nobody leads');
  } else if (less.lastLeader !== null) {
    const { leader, term } = less.lastLeader;
    const now = whole.leaderPeriods.filter((period) => period.fromUs < toUs + nearUs && period.fromUs > toUs - nearUs);
    const is = [
      ...now,
      ...(last === undefined ? [] : [last]),
      ...whole.leaderPeriods.filter((r) => r.fromUs < toUs - nearUs).slice(-1),
    ].some((period) => period.leader === leader && (term === null || period.term === term));
    if (isLeaderless || !is) wrong.push('last leader');
  }
  return wrong;
}
