import { getClockSkewBound, NEGLIGIBLE_CLOCK_SKEW_US } from '../evidence/clocks.ts';
import { type ClusterLogEvent, isEventType, sliceByTime } from '../evidence/events.ts';
import type { LogEvidence } from '../evidence/evidence.ts';
import { type ServerKey, sumElectionLineCounts, toUniqueLineLocations } from '../recording.ts';
import { findTermFalls, isTermFallCertain } from '../safety/term-falls.ts';
import type { LogSafetyReport } from '../safety/violations.ts';
import { isSilentWrite } from './absences.ts';
import type { LostElectionStreak } from './lost-elections.ts';
import type { LogFinding, LogFindingDetail } from './report.ts';
import { FAULT_FLAGS, isBriefSeal, isProcessExit, type ServerFault } from './server-faults.ts';

/** Builds the report's list of findings, sorted by time. */
export function buildLogFindings(
  evidence: LogEvidence,
  changes: readonly LogFinding[],
  faults: readonly ServerFault[],
  lost: readonly LostElectionStreak[],
  isLeaderKnown: boolean,
): readonly LogFinding[] {
  const findings = [
    ...findInitialStarts(evidence, faults),
    ...changes,
    ...faults.filter(isBareRestart).map(toRestartFinding),
    ...groupSimultaneousFaults(faults.filter((fault) => !isBareRestart(fault) && !isBriefSeal(fault))).flatMap(
      (group) => toFaultFindings(group, changes),
    ),
    ...lost.filter(isDisruptive).map((elections) => toLostElectionsFinding(elections, evidence)),
    ...findComplaints(evidence, isLeaderKnown),
    ...findCountedRanges(evidence),
    ...evidence.events.flatMap(createSingleLineFinder(evidence)),
    ...findSlowness(evidence),
    ...findClockSkew(evidence),
  ];
  return findings.sort((a, b) => a.fromUs - b.fromUs);
}

/** Finds the terms that go back without being a violation. Lines that are close in time may merely be out of order. */
export function findUnprovenTermFalls(
  { recording, clocksAheadUs }: LogEvidence,
  safety: LogSafetyReport,
): LogFinding[] {
  return findTermFalls(recording).flatMap((fall): LogFinding[] => {
    const { server, from, to, before, after } = fall;
    const isViolation = safety.violations.some(
      (violation) => violation.type === 'termFell' && violation.server === server && violation.from === from,
    );
    if (after.atUs === null || !isTermFallCertain(fall, recording) || isViolation) return [];

    const us = after.atUs - (clocksAheadUs.get(server) ?? 0);
    const evidence = toUniqueLineLocations(before, after);
    return [{ type: 'termWentBack', server, term: from, lower: to, fromUs: us, toUs: us, evidence }];
  });
}

/** Faults that begin and end within this time of each other are reported together. */
const GROUPING_TOLERANCE_US = 2_000_000;

/** Groups are sorted by time, so only this many recent ones are searched for a match. */
const MAX_GROUPS_SEARCHED = 20;

/** Groups servers that had the same fault at the same time, as when a switch fails or a cluster is shut down. */
function groupSimultaneousFaults(faults: readonly ServerFault[]): (readonly ServerFault[])[] {
  const groups: ServerFault[][] = [];
  for (const fault of [...faults].sort((a, b) => a.fromUs - b.fromUs)) {
    const group = groups
      .slice(-MAX_GROUPS_SEARCHED)
      .find((others) => others.some((other) => belongToSameGroup(fault, other)));
    if (group === undefined) groups.push([fault]);
    else group.push(fault);
  }
  return groups;
}

function belongToSameGroup(a: ServerFault, b: ServerFault): boolean {
  const isNear = (aUs: number | null, bUs: number | null): boolean =>
    aUs === bUs || (aUs !== null && bUs !== null && Math.abs(aUs - bUs) < GROUPING_TOLERANCE_US);
  const isSameTime = isNear(a.fromUs, b.fromUs) && isNear(a.toUs, b.toUs);
  const isSameKind = a.kind === b.kind && (a.kind !== 'failed' || a.why === b.why);
  // To count as the same fault, both servers must have lost contact with the same peers, not counting each other.
  const isShared = (peer: ServerKey): boolean => [a, b].every((fault) => [fault.server, ...fault.peers].includes(peer));
  const others = [...a.peers, ...b.peers].filter((peer) => peer !== a.server && peer !== b.server);
  return isSameKind && a.server !== b.server && isSameTime && others.every(isShared);
}

function toFaultFindings(group: readonly ServerFault[], changes: readonly LogFinding[]): LogFinding[] {
  const [first] = group;
  const isReported = (fault: ServerFault): boolean =>
    sliceByTime(changes, fault.fromUs, fault.fromUs).some(
      (change) => change.type === 'leaderChange' && change.before === fault.server && change.cause.kind === fault.kind,
    );
  if (first === undefined || group.length > 1 || !isProcessExit(first) || !isReported(first))
    return [toFaultFinding(group)];
  return first.toUs === null || first.isEndUnknown ? [] : [toRestartFinding(first)];
}

/** Whether only the restart is known, and not when the previous process exited. */
function isBareRestart({ kind, fromUs, toUs, why }: ServerFault): boolean {
  return fromUs === toUs && why !== 'booted' && ['vanished', 'ended'].includes(kind);
}

function toRestartFinding({ server, fromUs, toUs, evidence }: ServerFault): LogFinding {
  const us = toUs ?? fromUs;
  return { type: 'startedAgain', server, fromUs: us, toUs: us, evidence: evidence.slice(-1) };
}

function toFaultFinding(group: readonly ServerFault[]): LogFinding {
  const servers = group.map(({ server }) => server);
  const peers = [...new Set(group.flatMap((fault) => fault.peers))].filter((peer) => !servers.includes(peer));
  const toUs = Math.max(...group.map((fault) => fault.toUs ?? Infinity));
  const { why, exitCode, failedStarts } = group[0] ?? {};
  return {
    type: group[0]?.kind ?? 'stopped',
    servers,
    peers,
    ...(why && { why }),
    ...(exitCode && { exitCode }),
    ...(failedStarts && { failedStarts }),
    ...Object.fromEntries(FAULT_FLAGS.filter((mark) => group.some((fault) => fault[mark])).map((mark) => [mark, true])),
    fromUs: Math.min(...group.map(({ fromUs }) => fromUs)),
    toUs: toUs === Infinity ? null : toUs,
    evidence: group.flatMap(({ evidence }) => evidence),
  };
}

/**
 * Drops the term details if missing lines could hide further elections. Consecutive terms prove that none is hidden.
 */
function toLostElectionsFinding(elections: LostElectionStreak, { missing }: LogEvidence): LogFinding {
  const { terms, count, fromUs, toUs, evidence } = elections;
  const isComplete = terms.length === count && terms.every((term, index) => term === (terms[0] ?? 0) + index);
  const lost = isComplete || missing.noGapsNear(fromUs, toUs) ? elections : { ...elections, terms: [], isPre: false };
  return { type: 'electionsLost', lost, fromUs, toUs, evidence };
}

/** Whether lost elections are worth reporting. A single rejected PreVote disturbs nobody. */
function isDisruptive({ isPre, count }: LostElectionStreak): boolean {
  return !isPre || count > 1;
}

/** Creates a finding that spans from the first of these lines to the last. */
export function createFinding(detail: LogFindingDetail, ...lines: (ClusterLogEvent | undefined)[]): LogFinding {
  const evidence = toUniqueLineLocations(...lines);
  return { ...detail, fromUs: lines[0]?.us ?? 0, toUs: lines.at(-1)?.us ?? 0, evidence };
}

/** Returns a function that maps a single line to a finding, skipping lines that repeat an earlier finding. */
function createSingleLineFinder({ clocksAheadUs }: LogEvidence): (event: ClusterLogEvent) => LogFinding | [] {
  const seen = new Set<string>();
  const isNew = (...servers: ServerKey[]): boolean => seen.size < seen.add(servers.sort().join(' ')).size;
  return (event) => {
    const { fact, server } = event;
    if (fact.type === 'snapshotSent') return createFinding({ type: fact.type, server, peer: fact.peer }, event);
    if (fact.type === 'initialized') return createFinding({ type: fact.type, server }, event);
    if (fact.type === 'mayNotElect' && isNew(server)) return createFinding({ type: 'outsider', server }, event);
    if (fact.type !== 'clockDiffers' || clocksAheadUs.has(server) || clocksAheadUs.has(fact.peer)) return [];
    return isNew(server, fact.peer) ? createFinding({ ...fact, type: 'clockMeasured', server }, event) : [];
  };
}

/** Groups complaint or slowness lines by their kind. */
function groupByKind<T extends ClusterLogEvent<'complaint' | 'slow'>>(all: readonly T[]): [T['fact']['what'], T[]][] {
  return [...Map.groupBy(all, ({ fact }) => fact.what)];
}

function findComplaints({ events }: LogEvidence, isLeaderKnown: boolean): LogFinding[] {
  const all = events.filter((event) => isEventType(event, 'complaint'));
  // A Kafka node may start without voters and learn them from the leader.
  return groupByKind(all.filter(({ fact }) => fact.what !== 'noVoters' || !isLeaderKnown)).map(([what, lines]) => {
    const servers = [...new Set(lines.map(({ server }) => server))];
    return createFinding({ type: 'complaint', what, servers }, lines[0], lines.at(-1));
  });
}

function findCountedRanges({ events }: LogEvidence): LogFinding[] {
  const lines = events.filter((event) => isEventType(event, 'counted'));
  const times = lines.map(({ us, fact }) => ({ fromUs: us, toUs: us + fact.lengthUs }));
  const counts = sumElectionLineCounts(lines.map(({ fact }) => fact));
  const finding = createFinding({ type: 'counted', times, ...counts }, lines[0]);
  return lines.length === 0 ? [] : [{ ...finding, toUs: times.at(-1)?.toUs ?? null }];
}

/** Summarises slow disks, late heartbeats and similar lines into one finding per server and kind. */
function findSlowness(evidence: LogEvidence): LogFinding[] {
  const { logs, missing } = evidence;
  return [...logs].flatMap(([server, log]) =>
    groupByKind(log.filter((event) => isEventType(event, 'slow'))).map(([what, lines]): LogFinding => {
      const worst = lines.reduce((a, b) => ((b.fact.worstUs ?? 0) > (a.fact.worstUs ?? 0) ? b : a));
      const first = lines[0] ?? worst;
      const count = lines.reduce((sum, { fact }) => sum + fact.count, 0);

      // A slow operation is logged when it completes.
      const fromUs = first.us - (first.fact.worstUs ?? 0);
      const toUs = (lines.at(-1) ?? worst).us;
      const { type, worstUs } = worst.fact;
      const finding = { type, what, count, worstUs, server, fromUs, toUs };
      return {
        ...finding,
        ...(count === 1 && isSilentWrite(worst, evidence) && { isSilent: true }),
        ...(!missing.noGapsNear(fromUs, toUs) && { isAtLeast: true }),
        evidence: toUniqueLineLocations(first, worst),
      };
    }),
  );
}

/** Servers that start within this time are reported in one finding. */
const STARTED_TOGETHER_US = 10_000_000;

/** Reports the starts with which logs begin. Restarts are reported with the exit of the previous process. */
function findInitialStarts({ logs }: LogEvidence, faults: readonly ServerFault[]): LogFinding[] {
  const isRestart = ({ server, us }: ClusterLogEvent): boolean =>
    faults.some((fault) => fault.server === server && fault.toUs === us && isProcessExit(fault));
  const firsts = [...logs.values()].flatMap(([first, next]) =>
    isEventType(first, 'started') && !isImpliedStart(first, next) && !isRestart(first) ? [first] : [],
  );
  const groups: ClusterLogEvent[][] = [];
  for (const event of firsts.sort((a, b) => a.us - b.us)) {
    if (event.us - (groups.at(-1)?.[0]?.us ?? -Infinity) >= STARTED_TOGETHER_US) groups.push([]);
    groups.at(-1)?.push(event);
  }
  return groups.map((group) =>
    createFinding({ type: 'started', servers: group.map(({ server }) => server) }, ...group),
  );
}

/** Whether the start is only inferred from a later line, so that it may have happened earlier. */
function isImpliedStart(start: ClusterLogEvent, next: ClusterLogEvent | undefined): boolean {
  const isFull = isEventType(next, 'configuration') && next.fact.voters.length > 0;
  // Some lines are always logged right at startup and so date the start exactly: a full configuration, the timeout
  // setting, or Kafka's stored state (recognisable because it has a term but no last index).
  const isReported =
    isFull ||
    isEventType(next, 'timeoutSet', 'sealed', 'stateReported') ||
    (isEventType(next, 'stateRead') && next.own?.lastIndex === undefined);
  return next?.file === start.file && next.line === start.line && !isReported;
}

/**
 * Reports clock skew. The wrong clock can be identified only if other servers agree with the right one and message
 * timings give tight bounds.
 */
function findClockSkew({ clockBounds: bounds, logs, clocksAheadUs, areClocksKnown }: LogEvidence): LogFinding[] {
  return [...clocksAheadUs].flatMap(([server, byUs]) => {
    const pairs = [...logs.keys()].map((peer) => {
      const there = getClockSkewBound(bounds, server, peer);
      const back = getClockSkewBound(bounds, peer, server);
      return {
        peer,
        byUs: -Math.min(there, back),
        isMeasured: !clocksAheadUs.has(peer) && there + back < NEGLIGIBLE_CLOCK_SKEW_US,
      };
    });

    const [first] = logs.get(server) ?? [];
    const [largest] = pairs.sort((a, b) => b.byUs - a.byUs);
    if (areClocksKnown && logs.size > 2 && pairs.some(({ isMeasured }) => isMeasured))
      return createFinding({ type: 'clockAhead', server, byUs }, first);
    return largest && largest.byUs > 0
      ? createFinding({ type: 'clocksDiffer', server, peer: largest.peer, byUs: largest.byUs }, first)
      : [];
  });
}
