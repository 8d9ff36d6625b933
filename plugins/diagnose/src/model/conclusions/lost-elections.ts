import { isLeaderOnlyFact } from '../evidence/contact-signals.ts';
import { type ClusterLogEvent, entersRole, isEventType, type LogEventList, sliceByTime } from '../evidence/events.ts';
import {
  countDistinctServers,
  DEFAULT_ELECTION_TIMEOUT_US,
  type LogEvidence,
  type VotersAtTimeLookup,
} from '../evidence/evidence.ts';
import { type LogLineLocation, type ServerKey, toLineLocation, type VoteRefusalReason } from '../recording.ts';
import type { LoggedLeaderPeriod } from './leader-periods.ts';
import { type IntervalIndex, isUnresponsiveAt, type ServerFault } from './server-faults.ts';

/** Consecutive elections that one server started and did not win. */
export interface LostElectionStreak {
  readonly server: ServerKey;
  readonly count: number;
  readonly fromUs: number;
  readonly toUs: number;
  readonly terms: readonly number[];
  /** True if all of them were PreVote rounds only. */
  readonly isPre: boolean;
  /** Why the elections were lost, or null if the logs do not show it. */
  readonly why: LossReason | null;
  readonly evidence: readonly LogLineLocation[];
}

/**
 * Why an election was lost. `noAnswer`: too few servers answered. `otherWon`: a concurrent candidate won. The other
 * values are reasons for a refused vote.
 */
type LossReason = 'noAnswer' | 'otherWon' | VoteRefusalReason;

/** A vote request arrives within this time. */
const VOTE_REQUEST_LATENCY_US = 100_000;

/** One attempt to become leader: the line that starts it and the line that ends it. */
type ElectionAttempt = readonly [start: ClusterLogEvent<'role'>, end: ClusterLogEvent];

/** Returns the elections that each server lost, grouping consecutive losses that have the same reason. */
export function findLostElections(
  evidence: LogEvidence,
  leaderPeriods: readonly LoggedLeaderPeriod[],
  faults: IntervalIndex<ServerFault>,
  votersAt: VotersAtTimeLookup,
): LostElectionStreak[] {
  const { logs, areDistinct, missing, timeoutUs } = evidence;
  const winners = new Map(leaderPeriods.map(({ term, leader }) => [term, leader]));

  const isAlone = (server: ServerKey, us: number): boolean => {
    const activeFaults = faults.at(us).filter((fault) => isUnresponsiveAt(fault, us));
    const voters = votersAt(us);
    const gone =
      voters?.filter((voter) => voter !== server && activeFaults.some((fault) => fault.server === voter)) ?? [];
    return (
      2 * countDistinctServers(gone, areDistinct) >= (voters?.length ?? 1) ||
      activeFaults.some((fault) => fault.server === server && fault.kind === 'cutOff')
    );
  };

  /**
   * Whether the attempt certainly failed. The "became leader" line may be missing, but a leader waits two timeouts
   * before starting another election.
   */
  const isLost = ([{ server, us, fact }, end]: ElectionAttempt, why: LossReason | null): boolean => {
    const winner = fact.role === 'candidate' ? winners.get(fact.term ?? 0) : undefined;
    if (winner !== undefined) return winner !== server;
    const triesAgain =
      entersRole(end, 'candidate') || entersRole(end, 'pre-candidate') || isEventType(end, 'electionTimeout');
    const waitUs = triesAgain ? end.us - us : Infinity;
    if (
      waitUs < 2 * Math.min(timeoutUs, DEFAULT_ELECTION_TIMEOUT_US) ||
      (why === 'noAnswer' && isAlone(server, end.us - 1))
    )
      return true;
    return (why !== null || waitUs < 5 * timeoutUs) && missing.noGapsNear(us, end.us);
  };

  return [...logs].flatMap(([server, log]) => {
    const rows: { readonly why: LossReason | null; readonly attempts: [ElectionAttempt, ...ElectionAttempt[]] }[] = [];
    for (const attempt of findFailedAttempts(log)) {
      const [start] = attempt;
      const row = rows.at(-1);
      const why = isAlone(server, start.us) ? 'noAnswer' : findLossReason(attempt, leaderPeriods, evidence);
      if (!isLost(attempt, why)) continue;

      const [before, end] = row?.attempts.at(-1) ?? attempt;
      const isNext =
        end === start ||
        (start.us - end.us < 10 * timeoutUs && sliceByTime(leaderPeriods, before.us, start.us).length === 0);
      if (row?.why === why && before.fact.role === start.fact.role && isNext) row.attempts.push(attempt);
      else rows.push({ why, attempts: [attempt] });
    }

    return rows.map(({ why, attempts }) => {
      const [[{ us: fromUs, fact }]] = attempts;
      const isPre = fact.role === 'pre-candidate';
      const toUs = attempts.at(-1)?.[1].us ?? fromUs;
      const terms = isPre ? [] : attempts.flatMap(([start]) => start.fact.term ?? []);
      const lines = attempts.slice(0, 4).map(([start]) => toLineLocation(start));
      return { server, count: attempts.length, fromUs, toUs, terms, isPre, why, evidence: lines };
    });
  });
}

/**
 * Returns a server's elections that did not make it leader. Elections cut short by a process exit are skipped, as their
 * outcome is unknown.
 */
function findFailedAttempts(log: LogEventList): ElectionAttempt[] {
  const steps = log.filter(
    (event) => isEventType(event, 'role', 'started', 'stopped', 'leaderKnown') || isLeaderOnlyFact(event.fact),
  );

  const attempts: ElectionAttempt[] = [];
  let isStopping = false;
  for (const [index, start] of steps.entries()) {
    if (isEventType(start, 'started', 'stopped')) isStopping = start.fact.type === 'stopped';
    if (isStopping || !isEventType(start, 'role') || !start.fact.role.endsWith('candidate')) continue;

    // A log may end between the timeout of one election and the start of the next.
    const end = steps[index + 1] ?? log.find((event) => isEventType(event, 'electionTimeout') && event.us > start.us);
    if (!isEventType(end, 'role', 'leaderKnown', 'electionTimeout')) continue;

    const attempt: ElectionAttempt = [start, end];
    const hasWon = entersRole(end, 'leader');
    // A pre-candidate that becomes a candidate continues the same election.
    const continues = start.fact.role === 'pre-candidate' && entersRole(end, 'candidate');
    if (!hasWon && !continues) attempts.push(attempt);
  }
  return attempts;
}

/** Reasons for refusing a vote, the most informative first. */
const REFUSALS_BY_PRIORITY: readonly VoteRefusalReason[] = [
  'olderLog',
  'notMember',
  'votedForOther',
  'hasLeader',
  'olderTerm',
];

function findLossReason(
  [start, end]: ElectionAttempt,
  leaderPeriods: readonly LoggedLeaderPeriod[],
  evidence: LogEvidence,
): LossReason | null {
  const { server, us } = start;
  const { term } = start.fact;
  const rival = sliceByTime(leaderPeriods, us, end.us).find(
    ({ leader, term: known }) => leader !== server && known !== null,
  );
  if (rival !== undefined && rival.term === term) return 'otherWon';

  const lines = sliceByTime(evidence.events, us, end.us);
  const reasons = lines.flatMap(({ fact, ...line }) => {
    // When hashicorp/raft has already voted, it logs the term but not the candidate that it refuses.
    if (fact.type !== 'voteRefused' || line.server === server || (fact.peer ?? server) !== server) return [];
    // If clocks may differ, only an immediate refusal can be attributed to this election.
    return (fact.term === null ? evidence.areClocksKnown || line.us - us < VOTE_REQUEST_LATENCY_US : fact.term === term)
      ? [fact.reason]
      : [];
  });
  const refusal = REFUSALS_BY_PRIORITY.find((reason) => reasons.includes(reason));
  // The remaining reasons are inferred from the absence of a refusal, so they need gap-free logs.
  if (refusal !== undefined || !evidence.missing.noGapsNear(us, end.us)) return refusal ?? null;

  const own = lines.filter((line) => line.server === server);
  if (own.some((line) => isEventType(line, 'newerTerm') && line.fact.isAnswer)) return 'olderTerm';
  if (rival !== undefined) return 'otherWon';

  // etcd logs every response to a vote request.
  const isUnanswered =
    own.some((line) => isEventType(line, 'voteAsked')) &&
    own.every((line) => !isEventType(line, 'voteCounted') || line.fact.peer === server);
  const hasTimedOut = own.some((line) => isEventType(line, 'electionTimeout') && line.us > us);
  return isUnanswered && hasTimedOut ? 'noAnswer' : null;
}
