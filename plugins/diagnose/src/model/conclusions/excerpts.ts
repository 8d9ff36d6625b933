import { groupBy } from '#base/arrays.ts';
import { at } from '#base/assert.ts';
import { isConnectionRefused, showsPeerUnreachable } from '../evidence/contact-signals.ts';
import { type ClusterLogEvent, entersRole, isEventType, type LogEventList } from '../evidence/events.ts';
import type { LogEvidence } from '../evidence/evidence.ts';
import { type ServerKey, toUniqueLineLocations } from '../recording.ts';
import { createFinding } from './findings.ts';
import type { LoggedLeaderPeriod } from './leader-periods.ts';
import type { LostElectionStreak } from './lost-elections.ts';
import type { ClusterLogReport, LogFinding } from './report.ts';
import type { ServerFault } from './server-faults.ts';

type Candidacy = Extract<LogFinding, { readonly type: 'candidacy' }>;

/**
 * Reports what logs that name no leader do show: who asked for votes, who refused and why, and which peers are silent.
 * Such logs are mostly short excerpts, so these findings only repeat what lines state.
 */
export function findExcerptFindings(
  evidence: LogEvidence,
  faults: readonly ServerFault[],
  lost: readonly LostElectionStreak[],
): LogFinding[] {
  const candidacies = findCandidacies(evidence.events);
  const addsToLosses = ({ server, refusedBy, grantedBy }: Candidacy): boolean =>
    refusedBy.length + grantedBy.length > 0 || !lost.some((streak) => streak.server === server);
  return [
    ...findNeverHadLeader(evidence, candidacies),
    ...candidacies.filter(addsToLosses),
    ...findSilentPeers(evidence.events, faults),
  ];
}

/**
 * Reports what lines state beside the leaders that they only name: a candidate that those leaders' followers keep
 * refusing, silent peers, and a loss of leadership that no other finding tells.
 */
export function findUntoldStatements(
  { events }: LogEvidence,
  leaderPeriods: readonly LoggedLeaderPeriod[],
  changes: readonly LogFinding[],
  lost: readonly LostElectionStreak[],
  faults: readonly ServerFault[],
): LogFinding[] {
  const isUntoldLoop = (candidacy: Candidacy): boolean =>
    isDisruptiveLoop(candidacy) && !lost.some(({ server }) => server === candidacy.server);
  const untold = leaderPeriods.every(({ isHearsay }) => isHearsay)
    ? [...findCandidacies(events).filter(isUntoldLoop), ...findSilentPeers(events, faults)]
    : [];

  const last = leaderPeriods.at(-1);
  const loss = events.findLast((event) => isEventType(event, 'hasLed') && event.fact.hasLost === true);
  if (last === undefined || loss?.server !== last.leader || loss.us < last.fromUs) return untold;
  if (changes.some(({ type, fromUs }) => type === 'leaderChange' && fromUs >= last.fromUs)) return untold;

  return [...untold, createFinding({ type: 'leadershipLost', server: loss.server }, loss)];
}

/** Whether a candidate's term keeps rising while the others refuse it because they have a leader. */
export function isDisruptiveLoop({ why, terms, isPre }: Pick<Candidacy, 'why' | 'terms' | 'isPre'>): boolean {
  return why === 'hasLeader' && !isPre && terms !== null && terms[1] - terms[0] > 1;
}

/** Returns a server whose last line refuses a vote because it has a leader, if the logs end right after that line. */
export function findLastFollowed({ events, logs, timeoutUs }: LogEvidence): ClusterLogReport['lastFollowed'] {
  const endUs = events.at(-1)?.us ?? 0;
  for (const [server, log] of logs) {
    const last = log.at(-1);
    const named = log.findLast((event) => isEventType(event, 'hasLed'));
    const isRefusal = isEventType(last, 'voteRefused') && last.line === named?.line && last.us >= endUs - timeoutUs;
    if (isRefusal && named.fact.peer !== null) return { server, leader: named.fact.peer };
  }
  return null;
}

/** Returns the server whose election the line is about, or null. */
function getCandidate(event: ClusterLogEvent): ServerKey | null {
  if (isEventType(event, 'voteGranted', 'voteRefused')) return event.fact.peer;
  const isOwn = isEventType(event, 'voteCounted', 'votesTallied');
  return isOwn || entersRole(event, 'candidate') || entersRole(event, 'pre-candidate') ? event.server : null;
}

function findCandidacies(events: LogEventList): Candidacy[] {
  return [...Map.groupBy(events, getCandidate)].flatMap(([server, lines]): Candidacy | [] => {
    if (server === null) return [];

    const listVoters = (isGranted: boolean): ServerKey[] => {
      const voters = lines.flatMap(({ fact, server: writer }) => {
        if (fact.type === 'voteCounted') return fact.isGranted === isGranted ? fact.peer : [];
        return fact.type === (isGranted ? 'voteGranted' : 'voteRefused') ? writer : [];
      });
      // A candidate's own vote may be logged under another of its names, so only a voter's own line proves a grant.
      const others = voters.filter((voter) => !isGranted || lines.some((line) => line.server === voter));
      return [...new Set(others)].filter((voter) => voter !== server);
    };

    const isPreVote = ({ fact }: ClusterLogEvent): boolean =>
      'isPre' in fact ? fact.isPre : fact.type === 'role' && fact.role === 'pre-candidate';
    const terms = lines.flatMap((line) => ('term' in line.fact && !isPreVote(line) ? (line.fact.term ?? []) : []));
    const refusals = lines.filter((line) => isEventType(line, 'voteRefused'));
    const reasons = new Set(refusals.map(({ fact }) => fact.reason));
    // Without terms, each refusal by the same voter belongs to another attempt.
    const repeats = refusals.filter((line) => line.fact.term === null && line.server === refusals[0]?.server).length;

    return {
      type: 'candidacy',
      server,
      count: Math.max(1, new Set(terms).size, repeats),
      terms: getRange(terms),
      isPre: lines.every(isPreVote),
      votes: lines.findLast((line) => isEventType(line, 'votesTallied'))?.fact.votes ?? null,
      grantedBy: listVoters(true),
      refusedBy: listVoters(false),
      why: reasons.size === 1 ? ([...reasons][0] ?? null) : null,
      fromUs: at(lines, 0).us,
      toUs: at(lines, lines.length - 1).us,
      evidence: toUniqueLineLocations(...lines.slice(0, 3), lines.at(-1)),
    };
  });
}

/** Reports the peers that a server failed to reach, unless a fault already tells of them. */
function findSilentPeers(events: LogEventList, faults: readonly ServerFault[]): LogFinding[] {
  const explained = new Set(faults.flatMap(({ server, peers }) => [server, ...peers]));
  const losses = events
    .filter((event) => isConnectionRefused(event) || showsPeerUnreachable(event))
    .filter((event) => isEventType(event, 'contactLost'))
    .filter(({ fact }) => !explained.has(fact.peer));
  return groupBy(losses, ({ server, fact }) => `${server} ${fact.peer}`).map((lines): LogFinding => {
    const [first] = lines;
    const last = lines.at(-1) ?? first;
    const detail = { server: first.server, peer: first.fact.peer, isRefused: last.fact.why === 'refused' };
    return createFinding({ type: 'silentPeer', ...detail }, first, last);
  });
}

function getRange(terms: readonly number[]): readonly [first: number, last: number] | null {
  return terms.length === 0 ? null : [terms.reduce((a, b) => Math.min(a, b)), terms.reduce((a, b) => Math.max(a, b))];
}

/**
 * Reports that no leader was ever elected. This needs repeated elections, because a single one may have been won after
 * the last line.
 */
function findNeverHadLeader(
  { recording: { files }, logs, events }: LogEvidence,
  candidacies: readonly Candidacy[],
): LogFinding[] {
  const tries = [...logs.values()].flatMap((log) => {
    const format = files[log[0]?.file ?? 0]?.format;
    // Two timeouts in a row show a failed election. A hashicorp/raft follower may have a leader without logging it, so
    // its becoming a follower interrupts the sequence.
    const ends = log.filter(
      (event) => isEventType(event, 'electionTimeout') || (format === 'hashicorp' && entersRole(event, 'follower')),
    );
    // With Kafka one timeout is enough, because it logs only the timeout that ends a failed election, not the one that
    // starts it.
    return ends.filter(
      (event, index) =>
        !isEventType(event, 'role') && (format === 'kafka' || isEventType(ends[index - 1], 'electionTimeout')),
    );
  });

  const isRepeated = candidacies.some(({ count, why }) => count > 1 && why !== 'hasLeader');
  const electionLines =
    tries.length === 0 && isRepeated
      ? candidacies.flatMap((candidacy) => candidacy.evidence.slice(0, 1))
      : tries.slice(0, 3);
  const noLeaderLine = events.find((event) => isEventType(event, 'noLeader'));
  const evidence = toUniqueLineLocations(...electionLines, noLeaderLine);
  if (evidence.length === 0) return [];

  const fromUs = events[0]?.us ?? 0;
  const hasElections = tries.length > 0 || isRepeated;
  const terms = getRange(events.flatMap(({ fact }) => (fact.type === 'role' && fact.term ? fact.term : [])));
  return [{ type: 'neverLed', hasElections, terms, fromUs, toUs: null, evidence }];
}
