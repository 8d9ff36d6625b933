import {
  collectLogEvidence,
  type LogEvidence,
  type ServerLogTimeSpan,
  type VotersAtTimeLookup,
} from '../evidence/evidence.ts';
import type { ParsedClusterLogs, ServerKey } from '../recording.ts';
import { checkLogsForViolations } from '../safety/check-safety.ts';
import {
  correlateSimultaneousExits,
  findNeverSeenFaults,
  findProcessDowntimes,
  findProcessFreezes,
  findSealedIntervals,
  type ServerEvidence,
} from './absences.ts';
import { findExcerptFindings, findLastFollowed, findUntoldStatements } from './excerpts.ts';
import { buildLogFindings, findUnprovenTermFalls } from './findings.ts';
import {
  findClusterShutdownStart,
  findLeaderAtEndOfLogs,
  findLeaderChanges,
  logsCoverAllOutages,
} from './leader-changes.ts';
import { findLoggedLeaderPeriods, type LoggedLeaderPeriod } from './leader-periods.ts';
import { findLeaderSearches, findProvenLeaderlessIntervals } from './leaderless.ts';
import { findLostElections } from './lost-elections.ts';
import { MembershipHistory } from './membership-history.ts';
import {
  findPartialPartitions,
  findServerIsolations,
  flagOneSidedPartition,
  flagUncertainPartitionEnd,
} from './partitions.ts';
import type { ClusterLogReport } from './report.ts';
import { separateClusters } from './separate-clusters.ts';
import { IntervalIndex, type ServerFault } from './server-faults.ts';

/** Placeholders that pad the voter list when the logs name fewer than three servers, the smallest cluster assumed. */
const PLACEHOLDER_SERVERS: readonly ServerKey[] = ['unnamed 1', 'unnamed 2'];

/**
 * Diagnoses a cluster from its parsed logs. It collects the evidence, derives the leader periods and server faults, and
 * then explains each time without a leader. Every step makes weaker claims where lines are missing.
 */
export function diagnoseClusterLogs(allLogs: ParsedClusterLogs): ClusterLogReport {
  const safety = checkLogsForViolations(allLogs);
  const { main: recording, otherClusters } = separateClusters(allLogs);
  const evidence = collectLogEvidence(recording);
  const { events, missing, clocksAheadUs, areClocksKnown } = evidence;
  const members = new MembershipHistory(evidence);
  const all = recording.servers.map(({ key }) => key);

  // Missing lines could name other voters, so near a gap all known servers count as voters, which is the conservative
  // choice.
  const votersAt: VotersAtTimeLookup = (us) =>
    missing.noGapsNear(us, us) ? (members.at(us)?.voters ?? null) : likelyVotersAt(us);
  const likelyVotersAt = (us: number): readonly ServerKey[] => {
    const left = all.filter((key) => (members.removedUs.get(key) ?? Infinity) >= us);
    return left.length > 2 ? left : [...all, ...PLACEHOLDER_SERVERS].slice(0, 3);
  };
  const voters = (us: number): readonly ServerKey[] => votersAt(us) ?? likelyVotersAt(us);

  const leaderPeriods = findLoggedLeaderPeriods(evidence);
  const evidenceFor = (server: ServerKey): ServerEvidence => {
    const log = evidence.logs.get(server) ?? [];
    const mentions = evidence.allMentions.get(server) ?? [];
    return { ...evidence, server, log, mentions, voters };
  };
  const serverFaults = correlateSimultaneousExits(
    findServerFaults(all.map(evidenceFor), leaderPeriods),
    leaderPeriods,
    evidence,
  );
  const serverFaultIndex = new IntervalIndex(serverFaults);
  const likelyFaults = [
    ...serverFaults,
    ...findPartialPartitions(evidence.logs, leaderPeriods, serverFaultIndex, evidence.timeoutUs),
  ].map((fault) => (fault.kind === 'cutOff' ? flagOneSidedPartition(fault, evidence) : fault));
  const times = new IntervalIndex(likelyFaults);
  const flaggedFaults = likelyFaults.map((fault) =>
    fault.kind === 'cutOff' ? flagUncertainPartitionEnd(fault, evidenceFor(fault.server)) : fault,
  );

  const lost = findLostElections(evidence, leaderPeriods, serverFaultIndex, votersAt);
  const searches = findLeaderSearches(evidence, leaderPeriods);
  const context = {
    ...evidence,
    endUs: events.at(-1)?.us ?? 0,
    serverFaults: times,
    lost: new IntervalIndex(lost),
    searches: new IntervalIndex(searches),
    proven: new IntervalIndex(findProvenLeaderlessIntervals(searches, likelyFaults, voters)),
    voters,
    areVotersKnown: (us: number) => missing.noGapsNear(us, us) && members.at(us) !== null,
  };

  const changes = findLeaderChanges(leaderPeriods, context);
  const lastLeader = findLeaderAtEndOfLogs(changes.at(-1), context);
  const changeFindings = [
    ...(leaderPeriods.length === 0 ? findExcerptFindings(evidence, flaggedFaults, lost) : changes),
    ...(leaderPeriods.length === 0 ? [] : findUntoldStatements(evidence, leaderPeriods, changes, lost, flaggedFaults)),
    ...members.changes,
    ...findUnprovenTermFalls(evidence, safety),
  ].sort((a, b) => a.fromUs - b.fromUs);

  return {
    files: allLogs.files,
    servers: recording.servers,
    otherClusters,
    fromUs: events[0] === undefined ? null : Math.min(events[0].us, leaderPeriods[0]?.fromUs ?? Infinity),
    toUs: events.at(-1)?.us ?? null,
    firstLineUs: events[0]?.us ?? null,
    spans: evidence.spans,
    shortLogs: findShortLogs(evidence, leaderPeriods, serverFaultIndex, members.removedUs),
    lastLeader,
    lastFollowed: findLastFollowed(evidence),
    shutdownFromUs: findClusterShutdownStart(changes.at(-1), context),
    showsEveryGap: lastLeader !== null && logsCoverAllOutages(leaderPeriods, changes, context),
    timeoutUs: evidence.timeoutUs,
    configurations: members.configurations,
    leaderPeriods,
    serverFaults: flaggedFaults,
    clocksAheadUs,
    areClocksKnown,
    findings: buildLogFindings(evidence, changeFindings, flaggedFaults, lost, leaderPeriods.length > 0),
    safety,
  };
}

/** Returns the logs that lack a later election. Only etcd's followers log one, but every leader logs that it steps down. */
function findShortLogs(
  { spans, followersLogLeader, timeoutUs }: LogEvidence,
  leaderPeriods: readonly LoggedLeaderPeriod[],
  faults: IntervalIndex<ServerFault>,
  removedUs: ReadonlyMap<ServerKey, number>,
): ServerLogTimeSpan[] {
  return spans.filter(({ server, toUs }) => {
    const next = leaderPeriods.find(({ fromUs }) => fromUs > toUs + timeoutUs);
    const last = leaderPeriods.findLast(({ fromUs }) => fromUs <= toUs);
    const wouldShow = followersLogLeader || (last?.leader === server && last.toUs === null);
    if (next === undefined || !wouldShow || (removedUs.get(server) ?? Infinity) < next.fromUs) return false;
    return !faults.at(next.fromUs).some((fault) => fault.server === server);
  });
}

/** Returns the intervals in which servers were down, frozen, or isolated from too many peers to lead. */
function findServerFaults(
  cases: readonly ServerEvidence[],
  leaderPeriods: readonly LoggedLeaderPeriod[],
): ServerFault[] {
  const absences = cases.flatMap((serverCase) => {
    // A server that seems to have no log may be the author of another log under a different name. Unless that is ruled
    // out, report no faults for it.
    const others = [...serverCase.logs.keys()].filter(
      (other) => !serverCase.mentions.some(({ server }) => server === other),
    );
    if (serverCase.log.length === 0 && others.some((other) => !serverCase.areDistinct(serverCase.server, other)))
      return [];

    const stops = [...findProcessDowntimes(serverCase), ...findSealedIntervals(serverCase)];
    return [
      ...stops,
      ...findProcessFreezes(serverCase, new IntervalIndex(stops), leaderPeriods),
      ...findNeverSeenFaults(serverCase),
    ];
  });

  const times = new IntervalIndex(absences);
  const isDown = (server: ServerKey, us: number): boolean => times.at(us).some((absence) => absence.server === server);
  return [...absences, ...cases.flatMap((serverCase) => findServerIsolations(serverCase, isDown))];
}
