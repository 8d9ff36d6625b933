import { majorityOf } from '#raft/configuration.ts';
import type { Scenario, ScheduledActionJson, ServerJson } from '#scenario/types.ts';
import { getServerPairKey } from '#timeline/changes.ts';
import type { LogAnalysisResult } from './analyze-logs.ts';
import {
  type ClusterDiagramData,
  getClusterMembersAt,
  getCutLinksAt,
  getLaneStatesAt,
  type ReportedLastEntry,
} from './lanes.ts';

/** Scenarios are limited in their number of servers and in the length of their labels. */
export const MAX_SCENARIO_SERVERS = 9;
const MAX_LABEL_LENGTH = 16;
/** Logs differ by at most this many entries, because a vote depends only on which log is ahead. */
const MAX_EXTRA_ENTRIES = 8;

type State = NonNullable<ServerJson['state']>;

/**
 * Creates a scenario that starts in the cluster's state at a given time: members, options, terms, roles, running
 * servers, partitions and, where known, whose log was ahead. The common earlier history becomes a single entry.
 */
export function createScenarioFromLogsAt({ report, lanes }: LogAnalysisResult, atUs: number, title: string): Scenario {
  const laneStates = getLaneStatesAt(lanes, atUs);
  const servers = getClusterMembersAt(report, atUs)
    .slice(0, MAX_SCENARIO_SERVERS)
    .map((member, index) => ({ ...member, id: `S${index + 1}`, standing: laneStates.get(member.address) }));
  const ends = getLastEntriesAt(lanes, atUs);
  const highest = Math.max(1, ...[...laneStates.values(), ...ends.values()].map(({ term }) => term));

  const leader = servers
    .filter(({ standing, isVoter }) => isVoter && standing?.role === 'leader' && standing.state !== 'down')
    .sort((a, b) => (b.standing?.term ?? 0) - (a.standing?.term ?? 0))[0];
  const ledTerm = leader?.standing?.term || highest;
  const voters = servers.filter(({ isVoter }) => isVoter);
  const votes = voters.filter(({ standing }) => (standing?.term || ledTerm) === ledTerm).map(({ id }) => id);
  // A server in an older term cannot have voted for the leader. If too few are in its term, the logs are incomplete.
  const isElected = leader !== undefined && votes.length >= majorityOf(voters.length);

  const neverSeen = report.serverFaults.filter(({ kind }) => kind === 'neverSeen').map(({ server }) => server);
  const initialServers = servers.map(({ id, key, label, address, standing }) => {
    const isDown = standing?.state === 'down';
    const hasVoted = isElected && votes.includes(id);
    // A follower rarely logs where its log ends, so assume that it matches the leader's.
    const lastEntry = hasVoted && !isDown ? findNewestEntry(ends, ledTerm) : ends.get(address);
    const log = buildEquivalentLog(lastEntry, ends);

    let state: State = { currentTerm: Math.max(standing?.term || ledTerm, ...log.map(({ term }) => term)), log };
    if (isDown || neverSeen.includes(key)) state = { ...state, down: true };
    if (hasVoted) state = { ...state, votedFor: leader.id };
    if (isElected && leader.id === id) state = { ...state, role: 'leader', votes };
    return { id, label: label.slice(0, MAX_LABEL_LENGTH), state };
  });

  const cut = getCutLinksAt(lanes, atUs);
  const actions: ScheduledActionJson[] = [];
  for (const { id, address, standing } of servers) {
    const unreachable = servers.filter(
      (other) => other.address > address && cut.has(getServerPairKey(address, other.address)),
    );
    for (const other of unreachable) actions.push({ at: 0, do: 'cut', from: id, to: other.id, both: true });
    if (standing?.state === 'paused') actions.push({ at: 0, do: 'pause', server: id });
  }

  let scenario: Scenario = { raftlight: 1, title, servers: initialServers };
  if (voters.length < servers.length) scenario = { ...scenario, configuration: voters.map(({ id }) => id) };
  return { ...scenario, clients: 1, raft: { noOpOnElection: true, ...lanes.options }, actions };
}

/** Whether any server had said by this time where its Raft log ends. If not, the scenario's logs are all empty. */
export function showsLogEnds(lanes: ClusterDiagramData, atUs: number): boolean {
  return [...getLastEntriesAt(lanes, atUs).values()].some(({ index }) => index > 0);
}

/** Returns the last log end that each server had reported by this time. */
function getLastEntriesAt({ logEnds }: ClusterDiagramData, atUs: number): ReadonlyMap<number, ReportedLastEntry> {
  const ends = new Map<number, ReportedLastEntry>();
  for (const end of logEnds) if (end.atUs <= atUs) ends.set(end.address, end);
  return ends;
}

/** Returns the newest reported log end up to this term. It stands in for the leader's, which is rarely logged. */
function findNewestEntry(ends: ReadonlyMap<number, ReportedLastEntry>, term: number): ReportedLastEntry | undefined {
  return [...ends.values()].filter((end) => end.term <= term).sort((a, b) => b.term - a.term || b.index - a.index)[0];
}

/** Builds a short log that compares like the real one: by the term of its last entry, then by length. */
function buildEquivalentLog(
  end: ReportedLastEntry | undefined,
  ends: ReadonlyMap<number, ReportedLastEntry>,
): { readonly term: number; readonly command: string }[] {
  const all = [...ends.values()].filter(({ index }) => index > 0);
  if (all.length === 0 || end?.index === 0) return [];
  const shortest = Math.min(...all.map(({ index }) => index));
  const oldest = Math.min(...all.map(({ term }) => term));
  const own = end ?? { index: shortest, term: oldest };
  const more = Math.min(MAX_EXTRA_ENTRIES, own.index - shortest);
  const first = more === 0 ? own.term : oldest;
  return [first, ...Array.from({ length: more }, () => own.term)].map((term) => ({ term, command: 'no-op' }));
}
