import {
  getOrCreate,
  type LogFact,
  type LogObservation,
  type ParsedClusterLogs,
  type ServerKey,
  type TracedMessage,
} from '../recording.ts';
import type { ServerClusterIndex } from './clusters.ts';
import { createLoggedViolation, type LoggedViolation, wasLoggedAfter } from './violations.ts';

/** `isCounted`: the line is the one in which the candidate counts it. */
type Vote = readonly [voter: ServerKey, term: number, candidate: ServerKey, isCounted?: true];

/** The votes that a line tells of. */
function* extractVotes({ server, fact, own }: LogObservation): Generator<Vote> {
  if ('isPre' in fact && !fact.isPre && fact.term !== null && fact.peer !== null) {
    if (fact.type === 'voteGranted') yield [server, fact.term, fact.peer];
    if (fact.type === 'voteCounted' && fact.isGranted) yield [fact.peer, fact.term, server, true];
  }
  if (own?.term === undefined) return;
  if (own.role === 'candidate') yield [server, own.term, server];
  if (typeof own.votedFor === 'string') yield [server, own.term, own.votedFor];
}

function* extractLeaders({ server, fact, own }: LogObservation): Generator<readonly [leader: ServerKey, term: number]> {
  if ('message' in fact && isLeaderOnlyMessage(fact.message) && fact.message.term !== null)
    yield [fact.message.from, fact.message.term];
  if (own?.role === 'leader' && own.term !== undefined) yield [server, own.term];
}

/** Logs of different days may be from a cluster that was set up again in between. */
function doLogsOverlap({ servers }: ParsedClusterLogs, ...lines: LogObservation[]): boolean {
  const [a, b] = lines.map(({ server }) => servers.find(({ key }) => key === server)?.logSpanUs);
  return !a || !b || (a[0] <= b[1] && b[0] <= a[1]);
}

/** Election Safety: a term has one leader at most. */
export function* checkOneLeaderPerTerm(
  recording: ParsedClusterLogs,
  clusters: ServerClusterIndex,
): Generator<LoggedViolation> {
  const leaders = new Map<string, { readonly server: ServerKey; readonly by: LogObservation }>();
  for (const by of recording.observations) {
    for (const [server, term] of extractLeaders(by)) {
      const termKey = clusters.getTermKey(server, term);
      const before = termKey === null ? null : getOrCreate(leaders, termKey, () => ({ server, by }));
      if (before && before.server !== server && doLogsOverlap(recording, before.by, by))
        yield createLoggedViolation({ type: 'twoLeaders', term, servers: [before.server, server] }, before.by, by);
    }
  }
}

/** A server has one vote in a term. A vote that did not reach the disk before its server started again does not count. */
export function* checkOneVotePerTerm(
  recording: ParsedClusterLogs,
  clusters: ServerClusterIndex,
): Generator<LoggedViolation> {
  const votes = new Map<string, { readonly candidate: ServerKey; readonly by: LogObservation; start: number | null }>();
  const starts = new Map<ServerKey, number>();
  for (const by of recording.observations) {
    if (by.fact.type === 'started') starts.set(by.server, (starts.get(by.server) ?? 0) + 1);
    for (const [server, term, candidate, isCounted] of extractBindingVotes(by)) {
      const [termKey, count] = [clusters.getTermKey(server, term), starts.get(server) ?? 0];
      if (termKey === null || clusters.getCluster(candidate) === null) continue;
      const start = isCounted ? null : count;
      const before = getOrCreate(votes, `${termKey} ${server}`, () => ({ candidate, by, start }));
      if (
        before.candidate !== candidate &&
        (before.start === start || count <= 1) &&
        doLogsOverlap(recording, before.by, by)
      )
        yield createLoggedViolation(
          { type: 'twoVotes', term, server, candidates: [before.candidate, candidate] },
          before.by,
          by,
        );
    }
  }
}

/** A leader has voted for itself. A candidate counts its own vote before it is on its disk. */
function extractBindingVotes(by: LogObservation): Vote[] {
  const votes = [...extractVotes(by)].filter(([voter, , candidate, isCounted]) => !isCounted || voter !== candidate);
  return by.own?.role === 'leader' ? [[by.server, by.own.term ?? 0, by.server], ...votes] : votes;
}

/** Whether only the leader of its term sends such a message. */
export function isLeaderOnlyMessage({ kind }: TracedMessage): boolean {
  return kind === 'appendRequest' || kind === 'heartbeatRequest' || kind === 'snapshot' || kind === 'timeoutNow';
}

type Configuration = Extract<LogFact, { readonly type: 'configuration' }>;

/** The first line that tells for whom a server voted in a term, or that it never voted, and all for whom it voted. */
type Choices = ReadonlyMap<string, { readonly by: LogObservation; readonly candidates: Set<ServerKey> }>;

/** By term and voter. A server may vote again if a vote did not reach its disk before it crashed. */
function collectChoices(observations: readonly LogObservation[], clusters: ServerClusterIndex): Choices {
  const choices = new Map<string, { readonly by: LogObservation; readonly candidates: Set<ServerKey> }>();
  for (const by of observations) {
    const { server, fact, own } = by;
    const getChoice = (voter: ServerKey, term: number) =>
      getOrCreate(choices, `${clusters.getTermKey(server, term)} ${voter}`, () => ({
        by,
        candidates: new Set<ServerKey>(),
      }));
    for (const [voter, term, candidate] of extractVotes(by)) getChoice(voter, term).candidates.add(candidate);
    // Whoever has not voted when it hears from the leader of a term does not vote in it any more.
    const heard = fact.type === 'received' && isLeaderOnlyMessage(fact.message) ? fact.message.term : null;
    if (heard !== null && ((own?.term ?? heard) < heard || (own?.term === heard && own.votedFor === null)))
      getChoice(server, heard);
  }
  return choices;
}

/** Each leader with the configurations that it may have used: all of its cluster but those that it had left behind. */
function collectLeaders(observations: readonly LogObservation[], clusters: ServerClusterIndex) {
  const all = new Map<number | null, Map<string, Configuration>>();
  // The names of those that a server has used, the latest at the end.
  const used = new Map<ServerKey, Set<string>>();
  const leaders = new Map<string, { readonly by: LogObservation; readonly term: number; readonly names: string[] }>();
  for (const by of observations) {
    const { server, fact, own } = by;
    const names = getOrCreate(used, server, () => new Set());
    if (fact.type === 'configuration' && fact.voters.length > 0) {
      // The line about the configuration to which a joint one leads may be missing.
      for (const one of [fact, { ...fact, outgoing: [] }])
        getOrCreate(all, clusters.getCluster(server), () => new Map()).set(getConfigurationKey(one), one);
      names.delete(getConfigurationKey(fact));
      names.add(getConfigurationKey(fact));
    }
    const term = own?.role === 'leader' ? (own.term ?? 0) : 0;
    const termKey = clusters.getTermKey(server, term);
    if (termKey !== null) getOrCreate(leaders, `${termKey} ${server}`, () => ({ by, term, names: [...names] }));
  }
  return [...leaders.values()].map(({ by, term, names }) => {
    // If no line tells the configuration that it had, the lines begin later.
    const known = names.length === 0 ? [] : [...(all.get(clusters.getCluster(by.server))?.values() ?? [])];
    return { by, term, possible: known.filter((one) => !names.slice(0, -1).includes(getConfigurationKey(one))) };
  });
}

/**
 * A leader has the votes of a majority. Lines about votes may be missing, so this counts who has surely not voted for the
 * leader. Which configuration counted may not be known either, so a leader is right if one of them allows it.
 */
export function* checkLeadersHadMajority(
  { observations }: ParsedClusterLogs,
  clusters: ServerClusterIndex,
): Generator<LoggedViolation> {
  const choices = collectChoices(observations, clusters);
  for (const { by, term, possible } of collectLeaders(observations, clusters)) {
    const { server } = by;
    // The last line that shows that the leader had no majority of these voters.
    const proofAgainst = (voters: readonly ServerKey[]): LogObservation | undefined => {
      const others = voters
        .flatMap((voter) => choices.get(`${clusters.getTermKey(server, term)} ${voter}`) ?? [])
        .filter(({ candidates }) => !candidates.has(server));
      return 2 * others.length >= voters.length ? others.at(-1)?.by : undefined;
    };
    const proofs = possible.map(({ voters, outgoing }) => proofAgainst(voters) ?? proofAgainst(outgoing));
    const [first] = proofs;
    // Only a voter is elected. If no configuration names the leader, the line about the one that counted is missing.
    if (!first || proofs.includes(undefined) || !possible.some(({ voters }) => voters.includes(server))) continue;
    const breach = { type: 'noMajority', server, term } as const;
    yield wasLoggedAfter(by, first)
      ? createLoggedViolation(breach, first, by)
      : createLoggedViolation(breach, by, first);
  }
}

function getConfigurationKey({ voters, outgoing }: Configuration): string {
  return `${[...voters].sort().join(' ')} | ${[...outgoing].sort().join(' ')}`;
}
