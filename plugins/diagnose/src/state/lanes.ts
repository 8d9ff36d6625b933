import { US_PER_SECOND } from '#base/time.ts';
import type { DrawnLaneChange } from '#picture/space-time/lanes.ts';
import { type CutChange, getServerPairKey, type LaneChange } from '#timeline/changes.ts';
import type { TimeIntervalUs } from '../model/conclusions/leaderless.ts';
import { type ClusterLogReport, listLeaderlessPeriods } from '../model/conclusions/report.ts';
import { IntervalIndex, isProcessExit, type ServerFault } from '../model/conclusions/server-faults.ts';
import { findItemsAroundTime, groupEventsByServer, sliceByTime } from '../model/evidence/events.ts';
import { hasOnlyWarnings } from '../model/evidence/log-gaps.ts';
import type { LogObservation, ParsedClusterLogs, ServerKey } from '../model/recording.ts';

/**
 * A real cluster's history, prepared for the diagram. Servers are numbered from 1 in report order, and times count from
 * the first line. An unknown term is 0.
 */
export interface ClusterDiagramData {
  readonly laneChanges: readonly DrawnLaneChange[];
  readonly cutChanges: readonly CutChange[];
  readonly endUs: number;
  /** The last log entries that servers reported, in time order for each server. */
  readonly logEnds: readonly ReportedLastEntry[];
  /** Whether the cluster appears to use PreVote and CheckQuorum. */
  readonly options: { readonly preVote: boolean; readonly checkQuorum: boolean };
}

/** The last entry of a server's log at a given time. */
export interface ReportedLastEntry {
  readonly atUs: number;
  readonly address: number;
  readonly index: number;
  readonly term: number;
}

type TermAndRole = Pick<LaneChange, 'term' | 'role'>;

export function buildClusterDiagramData(recording: ParsedClusterLogs, report: ClusterLogReport): ClusterDiagramData {
  const startUs = report.fromUs ?? 0;
  const endUs = (report.toUs ?? startUs) - startUs;
  const logs = groupEventsByServer(recording, report.clocksAheadUs);

  const leaderships = listKnownLeaderships(report);
  const laneChanges = report.servers.flatMap(({ key }, index) => {
    const ownLog = logs.get(key) ?? [];
    const log = addInferredLeadership(ownLog, key, report);
    const led = leaderships.filter(({ leader }) => leader === key);
    return listLaneChanges(report, key, log, getLoggedTime(report, key, ownLog), led).map((change) => ({
      ...change,
      atUs: change.atUs - startUs,
      address: index + 1,
    }));
  });

  return {
    laneChanges: laneChanges.map((change, step) => ({ ...change, step })),
    cutChanges: listCutChanges(report, startUs),
    endUs,
    options: {
      preVote: laneChanges.some(({ role }) => role === 'pre-candidate'),
      checkQuorum: report.files.some(({ format }) => format === 'etcd' || format === 'hashicorp'),
    },
    logEnds: report.servers.flatMap(({ key }, index) => listLastEntries(logs.get(key) ?? [], index + 1, startUs)),
  };
}

/** An observation whose time is corrected for clock skew. */
type StatedFact = Pick<LogObservation, 'fact' | 'own'> & {
  readonly us: number;
  readonly ledTerm?: number;
  /** Set if the server's own log lacks this change of its role. */
  readonly isInferred?: true;
};

/**
 * Adds what other logs reveal about a server: that it was leader, and the terms of leaders that it followed without
 * logging it.
 */
function addInferredLeadership(
  log: readonly StatedFact[],
  server: ServerKey,
  { leaderPeriods }: ClusterLogReport,
): StatedFact[] {
  const inferred = leaderPeriods.flatMap(({ leader, term, fromUs: us, toUs, isHearsay }, index): StatedFact[] => {
    if (leader !== server)
      return term === null || (log[0]?.us ?? us) >= us
        ? []
        : [{ us: us + LEADER_DISCOVERY_US, fact: { type: 'stateReported' }, ledTerm: term }];
    const next = toUs === null ? leaderPeriods[index + 1] : undefined;
    const end: StatedFact[] =
      next && next.leader !== server
        ? [{ us: next.fromUs, fact: { type: 'role', role: 'follower', term: null }, isInferred: true }]
        : [];
    return isHearsay ? [{ us, fact: { type: 'role', role: 'leader', term }, isInferred: true }, ...end] : [];
  });
  return [...log, ...inferred].sort((a, b) => a.us - b.us);
}

/** Followers learn of a new leader within this time. */
const LEADER_DISCOVERY_US = 50_000;

function listLastEntries(log: readonly StatedFact[], address: number, startUs: number): ReportedLastEntry[] {
  return log.flatMap(({ us, own }) =>
    own?.lastIndex === undefined || own.lastTerm === undefined
      ? []
      : [{ atUs: us - startUs, address, index: own.lastIndex, term: own.lastTerm }],
  );
}

/** Logs that are collected together end within this time of each other. */
const SAME_END_US = 2 * US_PER_SECOND;

/** Returns the time for which the server's own log tells its state. It is empty if there is no such log. */
function getLoggedTime({ spans, toUs: endUs }: ClusterLogReport, server: ServerKey, log: readonly StatedFact[]) {
  const span = spans.find((candidate) => candidate.server === server);
  const toUs = Math.max(span?.toUs ?? -Infinity, log.at(-1)?.us ?? -Infinity);
  const first = hasOnlyWarnings(log) ? undefined : log.find(tellsRole);
  return { fromUs: first?.us ?? Infinity, toUs: toUs >= (endUs ?? 0) - SAME_END_US ? Infinity : toUs + 1 };
}

interface KnownLeadership extends TimeIntervalUs {
  readonly leader: ServerKey;
}

/** Returns for how long the findings put each leader in office. If none tells of its end, that is only a moment. */
function listKnownLeaderships(report: ClusterLogReport): KnownLeadership[] {
  const { leaderPeriods, findings, lastLeader, serverFaults, spans } = report;
  const changes = findings.filter((finding) => finding.type === 'leaderChange');
  const faultStarts = serverFaults.map(({ fromUs, earliestUs = fromUs }) => ({ us: earliestUs }));
  faultStarts.sort((a, b) => a.us - b.us);
  return leaderPeriods.flatMap(({ leader, fromUs, ledUs, watchedUntilUs }, index) => {
    const nextUs = leaderPeriods[index + 1]?.fromUs ?? Infinity;
    const endUs = report.toUs ?? fromUs;
    const seenUs = spans.find(({ toUs }) => toUs === watchedUntilUs)?.steadyUs ?? watchedUntilUs;
    if (nextUs === Infinity && lastLeader !== null && lastLeader !== 'nobody') {
      const seen = watchedUntilUs >= endUs - SAME_END_US && seenUs > fromUs ? [{ leader, fromUs, toUs: seenUs }] : [];
      return [...seen, { leader, fromUs: endUs, toUs: Infinity }];
    }
    if (ledUs < fromUs) return [];

    const [, end] = findItemsAroundTime(changes, fromUs);
    const isOwnEnd = end?.before === leader && end.fromUs <= nextUs;
    // A fault may have cost the leader its majority, which only its own log would show.
    const [, fault] = findItemsAroundTime(faultStarts, fromUs);
    const toUs = isOwnEnd ? Math.min(end.earliestUs, fault?.us ?? Infinity, seenUs) : fromUs;
    return { leader, fromUs, toUs: Math.max(fromUs + 1, toUs) };
  });
}

type OwnChange = Omit<DrawnLaneChange, 'step' | 'address'>;

/**
 * Returns a server's state changes: role and term from its own lines, and whether it was running from the report's
 * faults. Outside the `logged` time, the state is known only during a fault or a time in which it `led`.
 */
function listLaneChanges(
  report: ClusterLogReport,
  server: ServerKey,
  log: readonly StatedFact[],
  logged: TimeIntervalUs,
  led: readonly TimeIntervalUs[],
): OwnChange[] {
  const faults = report.serverFaults.filter((fault) => fault.server === server && fault.kind !== 'neverSeen');
  const own = faults
    .map((fault) => toCertainFault(fault, log))
    .filter(({ fromUs, toUs }) => fromUs < (toUs ?? Infinity));
  const doubts = listDoubtfulTimes(report, server, log);
  const boundaries = [
    ...listFaultBoundaries(own),
    ...doubts.flatMap(({ fromUs, toUs }) => [fromUs, toUs]),
    ...[logged, ...led].flatMap(({ fromUs, toUs }) => [fromUs, toUs]),
  ];
  const edges = boundaries.filter(Number.isFinite).map((us) => ({ us, fact: null }));
  const inDoubt = new IntervalIndex(doubts);
  const inOffice = new IntervalIndex(led);
  const times = new IntervalIndex(own);

  const changes: OwnChange[] = [];
  let isRoleInferred = false;
  let termAndRole: TermAndRole = { term: 0, role: 'follower' };
  for (const event of [...log, ...edges].sort((a, b) => a.us - b.us)) {
    const { us, fact } = event;
    if (fact !== null) termAndRole = applyFact(termAndRole, event, server);
    if (fact !== null && tellsRole(event)) isRoleInferred = event.isInferred === true;
    const now = times.at(us);
    if (fact !== null && now.length === 0 && termAndRole.role === 'follower')
      termAndRole = { ...termAndRole, term: Math.max(termAndRole.term, event.ledTerm ?? 0) };
    const fault = now.find(({ kind }) => kind !== 'cutOff');
    const state = fault === undefined ? 'up' : isProcessExit(fault) ? 'down' : 'paused';

    const isLogged = !isRoleInferred && logged.fromUs <= us && us < logged.toUs && inDoubt.at(us).length === 0;
    const isInferredLeader = !isLogged && inOffice.at(us).length > 0;
    const isUnknown = !isLogged && !isInferredLeader && fault === undefined;
    const role = isInferredLeader ? 'leader' : termAndRole.role;

    const last = changes.at(-1);
    const change = { atUs: us, state, term: termAndRole.term, role, isUnknown } as const;
    if (last === undefined ? isUnknown : isSameState(last, change)) continue;
    if (last?.atUs === us) changes.pop();
    changes.push(change);
  }
  return changes;
}

/** Returns the time of a server's last line about Raft before it exited, or else the start of the fault. */
function findLastRunUs({ fromUs, toUs }: ServerFault, log: readonly StatedFact[]): number {
  const lines = sliceByTime(log, fromUs, (toUs ?? Infinity) - 1);
  return lines.findLast((line) => tellsRole(line) && !line.isInferred)?.us ?? fromUs;
}

/** Narrows a fault to the time that lines prove. A server that was told to stop may run on, or return unnoticed. */
function toCertainFault(fault: ServerFault, log: readonly StatedFact[]): ServerFault {
  const { fromUs, exitedUs, lastSignUs, missedUs = lastSignUs, toUs } = fault;
  return {
    ...fault,
    fromUs: exitedUs === undefined ? fromUs : Math.max(exitedUs, findLastRunUs(fault, log) + 1),
    toUs: missedUs === undefined ? toUs : missedUs + 1,
  };
}

/** Returns the times in which a server may already have failed or lost its leadership, or may be back. */
function listDoubtfulTimes(
  { serverFaults, findings, spans, timeoutUs }: ClusterLogReport,
  server: ServerKey,
  log: readonly StatedFact[],
): TimeIntervalUs[] {
  const exits = serverFaults
    .filter((fault) => fault.server === server && isProcessExit(fault))
    .map((exit) => ({
      fromUs: exit.exitedUs === undefined ? (exit.earliestUs ?? exit.fromUs) : findLastRunUs(exit, log),
      toUs: exit.toUs ?? Infinity,
    }));
  const ends = findings
    .filter((finding) => finding.type === 'leaderChange')
    .filter(({ before }) => before === server)
    .map(({ earliestUs, fromUs }) => ({ fromUs: earliestUs, toUs: fromUs }));

  // After a pause, a server takes a moment to learn what it has missed.
  const resumes = serverFaults
    .filter((fault) => fault.server === server && fault.kind === 'frozen')
    .map(({ toUs }) => ({ fromUs: Number(toUs) - 1, toUs: Number(toUs) + timeoutUs / 2 }));

  // A log may end with the first lines after a pause or restart, before one of them tells of it.
  const toldUs = log.findLast((line) => tellsRole(line) && !line.isInferred)?.us ?? -Infinity;
  const tails = spans
    .filter((span) => span.server === server)
    .map(({ steadyUs, toUs }) => ({ fromUs: Math.max(steadyUs, toldUs), toUs }));

  return [...exits, ...ends, ...resumes, ...tails]
    .map(({ fromUs, toUs }) => ({ fromUs: fromUs + 1, toUs }))
    .filter(({ fromUs, toUs }) => fromUs < toUs);
}

function isSameState(a: OwnChange, b: OwnChange): boolean {
  if (a.isUnknown || b.isUnknown) return a.isUnknown === b.isUnknown;
  return a.state === b.state && a.term === b.term && a.role === b.role;
}

/** Returns the start and end times of the faults. */
function listFaultBoundaries(serverFaults: readonly ServerFault[]): number[] {
  return serverFaults.flatMap(({ fromUs, toUs }) => (toUs === null ? [fromUs] : [fromUs, toUs]));
}

const ROLE_FACTS = ['started', 'sealed', 'role', 'quorumLost', 'newerTerm', 'leaderKnown'];

function tellsRole({ fact, own }: StatedFact): boolean {
  return own?.role !== undefined || ROLE_FACTS.includes(fact.type);
}

function applyFact({ term, role }: TermAndRole, { fact, own }: StatedFact, server: ServerKey): TermAndRole {
  const now = { term: own?.term ?? term, role: own?.role ?? role };
  switch (fact.type) {
    case 'started':
    case 'sealed':
    case 'quorumLost':
      return { ...now, role: 'follower' };
    case 'role':
      return { term: fact.term ?? now.term, role: fact.role };
    case 'newerTerm':
      return { term: fact.term ?? now.term, role: 'follower' };
    case 'leaderKnown':
      return { term: fact.term ?? now.term, role: fact.peer === server ? 'leader' : 'follower' };
    default:
      return now;
  }
}

/** Returns how the set of disconnected server pairs changes over time. */
function listCutChanges({ servers, serverFaults }: ClusterLogReport, startUs: number): CutChange[] {
  const addresses = new Map(servers.map(({ key }, index) => [key, index + 1]));
  const cuts = serverFaults.filter(({ kind, isOneSided }) => kind === 'cutOff' && !isOneSided);
  const times = new IntervalIndex(cuts);
  return [...new Set(listFaultBoundaries(cuts))]
    .sort((a, b) => a - b)
    .map((us, step): CutChange => {
      const pairs = times.at(us).flatMap(({ server, peers }) =>
        (peers.length > 0 ? peers : servers.map(({ key }) => key)).flatMap((peer) => {
          const a = addresses.get(server) ?? 0;
          const b = addresses.get(peer) ?? 0;
          return a === b ? [] : [getServerPairKey(Math.min(a, b), Math.max(a, b))];
        }),
      );
      return { step, atUs: us - startUs, cut: new Set(pairs) };
    });
}

/** Returns each server's state at a time. Servers whose state is unknown then are absent. */
export function getLaneStatesAt({ laneChanges }: ClusterDiagramData, atUs: number): ReadonlyMap<number, LaneChange> {
  const states = new Map<number, LaneChange>();
  for (const change of laneChanges) {
    if (change.atUs > atUs) continue;
    if (change.isUnknown) states.delete(change.address);
    else states.set(change.address, change);
  }
  return states;
}

/**
 * Returns the number of the server that leads at a time, or null if none does or it is unknown. Another may still believe
 * that it leads, because it is frozen or cut off.
 */
export function findLeaderAt(report: ClusterLogReport, lanes: ClusterDiagramData, atUs: number): number | null {
  const us = (report.fromUs ?? 0) + atUs;
  const [period] = findItemsAroundTime(report.leaderPeriods, us);
  const isLeaderless = listLeaderlessPeriods(report).some(({ finding, fromUs, toUs }) => {
    // A leader may learn late of its successor, as after a pause, or that it has lost its majority.
    const untilUs = finding.after === null ? toUs : (finding.latestUs ?? toUs);
    const hasFailed = 'hasSteppedDown' in finding.cause && (period?.fromUs ?? us) < fromUs;
    return fromUs <= us && (us < untilUs || us === fromUs || finding.toUs === null || hasFailed);
  });
  const address = report.servers.findIndex(({ key }) => key === period?.leader) + 1;
  const state = getLaneStatesAt(lanes, atUs).get(address);
  return !isLeaderless && state?.role === 'leader' && state.state === 'up' ? address : null;
}

/** Returns the server pairs that could not communicate at a time. */
export function getCutLinksAt({ cutChanges }: ClusterDiagramData, atUs: number): ReadonlySet<string> {
  return cutChanges.findLast((change) => change.atUs <= atUs)?.cut ?? new Set();
}

/** A time range, counted from the first line of the logs. */
export interface LogTimeRange {
  readonly fromUs: number;
  readonly toUs: number;
}

/**
 * Returns the cluster's members at a time, with their numbers. Returns all servers if no line gives the configuration.
 */
export function getClusterMembersAt({ servers, configurations, fromUs }: ClusterLogReport, atUs: number) {
  const { now } = configurations.findLast(({ us }) => us <= (fromUs ?? 0) + atUs) ?? configurations[0] ?? {};
  const all = servers.map((server, index) => ({
    ...server,
    address: index + 1,
    isVoter: now?.voters.includes(server.key) ?? true,
  }));
  return all.filter(({ key, isVoter }) => isVoter || now?.learners.includes(key));
}
