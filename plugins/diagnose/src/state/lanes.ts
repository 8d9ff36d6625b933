import { type CutChange, getServerPairKey, type LaneChange } from '#timeline/changes.ts';
import type { ClusterLogReport } from '../model/conclusions/report.ts';
import { IntervalIndex, isProcessExit, type ServerFault } from '../model/conclusions/server-faults.ts';
import { groupEventsByServer } from '../model/evidence/events.ts';
import type { LogObservation, ParsedClusterLogs, ServerKey } from '../model/recording.ts';

/**
 * A real cluster's history, prepared for the diagram. Servers are numbered from 1 in report order, and times count from
 * the first line. An unknown term is 0.
 */
export interface ClusterDiagramData {
  readonly laneChanges: readonly LaneChange[];
  readonly cutChanges: readonly CutChange[];
  /** When each server's lane ends. Servers about which nothing is known have no entry. */
  readonly endsUs: ReadonlyMap<number, number>;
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

  const endsUs = new Map<number, number>();
  const laneChanges = report.servers.flatMap(({ key }, index) => {
    const log = addInferredLeadership(logs.get(key) ?? [], key, report);
    const last = log.at(-1);
    if (last !== undefined) endsUs.set(index + 1, getLaneEndUs(report, key, last.us) - startUs);
    return listLaneChanges(report, key, log).map((change) => ({
      ...change,
      atUs: change.atUs - startUs,
      address: index + 1,
    }));
  });

  return {
    laneChanges: laneChanges.map((change, step) => ({ ...change, step })),
    cutChanges: listCutChanges(report, startUs),
    endsUs,
    endUs,
    options: {
      preVote: laneChanges.some(({ role }) => role === 'pre-candidate'),
      checkQuorum: report.files.some(({ format }) => format === 'etcd' || format === 'hashicorp'),
    },
    logEnds: report.servers.flatMap(({ key }, index) => listLastEntries(logs.get(key) ?? [], index + 1, startUs)),
  };
}

/** An observation whose time is corrected for clock skew. */
type StatedFact = Pick<LogObservation, 'fact' | 'own'> & { readonly us: number; readonly ledTerm?: number };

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
      next && next.leader !== server ? [{ us: next.fromUs, fact: { type: 'role', role: 'follower', term: null } }] : [];
    return isHearsay ? [{ us, fact: { type: 'role', role: 'leader', term } }, ...end] : [];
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

/**
 * Returns when a server's lane ends. It extends past the last line if the server is known to be down, or is healthy and
 * has nothing to log.
 */
function getLaneEndUs(
  { serverFaults, toUs, lastLeader, servers }: ClusterLogReport,
  server: ServerKey,
  lastUs: number,
): number {
  const isGone = serverFaults.some((fault) => fault.server === server && fault.toUs === null);
  const isQuiet = lastLeader !== null && servers.some(({ key, hasLog }) => key === server && hasLog);
  return isGone || isQuiet ? (toUs ?? lastUs) : lastUs;
}

type OwnChange = Omit<LaneChange, 'step' | 'address'>;

/**
 * Returns a server's state changes: role and term from its own lines, and whether it was running from the report's
 * faults.
 */
function listLaneChanges(
  { serverFaults }: ClusterLogReport,
  server: ServerKey,
  log: readonly StatedFact[],
): OwnChange[] {
  const own = serverFaults.filter(
    (fault) => fault.server === server && fault.kind !== 'neverSeen' && (log.length > 0 || fault.kind !== 'cutOff'),
  );
  const edges = listFaultBoundaries(own).map((us) => ({ us, fact: null }));
  const times = new IntervalIndex(own);

  const changes: OwnChange[] = [];
  let termAndRole: TermAndRole = { term: 0, role: 'follower' };
  for (const event of [...log, ...edges].sort((a, b) => a.us - b.us)) {
    const { us, fact } = event;
    if (fact !== null) termAndRole = applyFact(termAndRole, event, server);
    const now = times.at(us);
    if (fact !== null && now.length === 0 && termAndRole.role === 'follower')
      termAndRole = { ...termAndRole, term: Math.max(termAndRole.term, event.ledTerm ?? 0) };
    const fault = now.find(({ kind }) => kind !== 'cutOff');
    const state = fault === undefined ? 'up' : isProcessExit(fault) ? 'down' : 'paused';

    const last = changes.at(-1);
    if (last?.state === state && last.term === termAndRole.term && last.role === termAndRole.role) continue;
    if (last?.atUs === us) changes.pop();
    changes.push({ atUs: us, state, ...termAndRole });
  }
  return changes;
}

/** Returns the start and end times of the faults. */
function listFaultBoundaries(serverFaults: readonly ServerFault[]): number[] {
  return serverFaults.flatMap(({ fromUs, toUs }) => (toUs === null ? [fromUs] : [fromUs, toUs]));
}

function applyFact({ term, role }: TermAndRole, { fact, own }: StatedFact, server: ServerKey): TermAndRole {
  const now = { term: own?.term ?? term, role: own?.role ?? role };
  switch (fact.type) {
    case 'started':
    case 'sealed':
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
  const cuts = serverFaults.filter(({ kind }) => kind === 'cutOff');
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

/** Returns each server's state at a time. Servers about which nothing is known yet are absent. */
export function getLaneStatesAt({ laneChanges }: ClusterDiagramData, atUs: number): ReadonlyMap<number, LaneChange> {
  const states = new Map<number, LaneChange>();
  for (const change of laneChanges) if (change.atUs <= atUs) states.set(change.address, change);
  return states;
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
