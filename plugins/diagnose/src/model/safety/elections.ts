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

/** `isCounted` is set if the vote is known from the candidate's line that counts it. */
type Vote = readonly [voter: ServerKey, term: number, candidate: ServerKey, isCounted?: true];

/** Yields the votes that a line reveals. */
function* extractVotes({ server, fact, own }: LogObservation): Generator<Vote> {
  if ('isPre' in fact && 'peer' in fact && !fact.isPre && fact.term !== null && fact.peer !== null) {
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

/** Whether two servers' logs overlap in time. If not, the cluster may have been recreated between them. */
function doLogsOverlap({ servers }: ParsedClusterLogs, ...lines: LogObservation[]): boolean {
  const [a, b] = lines.map(({ server }) => servers.find(({ key }) => key === server)?.logSpanUs);
  return !a || !b || (a[0] <= b[1] && b[0] <= a[1]);
}

/** Checks Election Safety: each term has at most one leader. */
export function* checkOneLeaderPerTerm(
  recording: ParsedClusterLogs,
  clusters: ServerClusterIndex,
): Generator<LoggedViolation> {
  const leaders = new Map<string, { readonly server: ServerKey; readonly by: LogObservation }>();
  for (const by of recording.observations) {
    for (const [server, term] of extractLeaders(by)) {
      const termKey = clusters.getLeaderTermKey(server, term);
      const before = termKey === null ? null : getOrCreate(leaders, termKey, () => ({ server, by }));
      if (before && before.server !== server && doLogsOverlap(recording, before.by, by))
        yield createLoggedViolation({ type: 'twoLeaders', term, servers: [before.server, server] }, before.by, by);
    }
  }
}

/**
 * Checks that a server votes at most once per term. A vote that was lost in a restart before being persisted does not
 * count.
 */
export function* checkOneVotePerTerm(
  recording: ParsedClusterLogs,
  clusters: ServerClusterIndex,
): Generator<LoggedViolation> {
  const votes = new Map<string, { readonly candidate: ServerKey; readonly by: LogObservation; start: number | null }>();
  const starts = new Map<ServerKey, number>();

  for (const by of recording.observations) {
    if (by.fact.type === 'started') starts.set(by.server, (starts.get(by.server) ?? 0) + 1);
    for (const [server, term, candidate, isCounted] of extractBindingVotes(by)) {
      const termKey = clusters.getTermKey(server, term);
      const count = starts.get(server) ?? 0;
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

/**
 * Returns the binding votes in a line. A leader has voted for itself; a candidate's count of its own vote may precede
 * persisting it.
 */
function extractBindingVotes(by: LogObservation): Vote[] {
  const votes = [...extractVotes(by)].filter(([voter, , candidate, isCounted]) => !isCounted || voter !== candidate);
  return by.own?.role === 'leader' ? [[by.server, by.own.term ?? 0, by.server], ...votes] : votes;
}

/** Whether only the leader of a term sends this kind of message. */
export function isLeaderOnlyMessage({ kind }: TracedMessage): boolean {
  return kind === 'appendRequest' || kind === 'heartbeatRequest' || kind === 'snapshot' || kind === 'timeoutNow';
}

type Configuration = Extract<LogFact, { readonly type: 'configuration' }>;

/** The candidates that a server voted for in a term, with the first line that shows its vote or that it never voted. */
type Choices = ReadonlyMap<string, { readonly by: LogObservation; readonly candidates: Set<ServerKey> }>;

/** Collects votes by term and voter. A server may vote again if it crashed before persisting its vote. */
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
    // A server that has not voted by the time it hears from a term's leader will not vote in that term.
    const heard = fact.type === 'received' && isLeaderOnlyMessage(fact.message) ? fact.message.term : null;
    if (heard !== null && ((own?.term ?? heard) < heard || (own?.term === heard && own.votedFor === null)))
      getChoice(server, heard);
  }
  return choices;
}

/**
 * Returns each leader with the configurations it may have used: all of its cluster's, except those it had already
 * replaced.
 */
function collectLeaders(observations: readonly LogObservation[], clusters: ServerClusterIndex) {
  const all = new Map<number | null, Map<string, Configuration>>();
  // The keys of the configurations that each server has used, the latest last.
  const used = new Map<ServerKey, Set<string>>();
  const leaders = new Map<string, { readonly by: LogObservation; readonly term: number; readonly names: string[] }>();

  for (const by of observations) {
    const { server, fact, own } = by;
    const names = getOrCreate(used, server, () => new Set());
    if (fact.type === 'configuration' && fact.voters.length > 0) {
      // A joint configuration implies the final one that follows it, whose own line may be missing, so record both.
      for (const variant of [fact, { ...fact, outgoing: [] }])
        getOrCreate(all, clusters.getCluster(server), () => new Map()).set(getConfigurationKey(variant), variant);
      names.delete(getConfigurationKey(fact));
      names.add(getConfigurationKey(fact));
    }
    const term = own?.role === 'leader' ? (own.term ?? 0) : 0;
    const termKey = clusters.getTermKey(server, term);
    if (termKey !== null) getOrCreate(leaders, `${termKey} ${server}`, () => ({ by, term, names: [...names] }));
  }

  return [...leaders.values()].map(({ by, term, names }) => {
    // If the leader logged no configuration before its election, its log starts too late to tell which majority it
    // needed.
    const known = names.length === 0 ? [] : [...(all.get(clusters.getCluster(by.server))?.values() ?? [])];
    return {
      by,
      term,
      possible: known.filter((configuration) => !names.slice(0, -1).includes(getConfigurationKey(configuration))),
    };
  });
}

/**
 * Checks that each leader had a majority of votes. Vote lines may be missing, so this counts the servers that certainly
 * did not vote for it. The active configuration may be unknown, so any possible one is accepted.
 */
export function* checkLeadersHadMajority(
  { observations }: ParsedClusterLogs,
  clusters: ServerClusterIndex,
): Generator<LoggedViolation> {
  const choices = collectChoices(observations, clusters);
  for (const { by, term, possible } of collectLeaders(observations, clusters)) {
    const { server } = by;
    // Returns the last line proving that the leader lacked a majority of these voters.
    const proofAgainst = (voters: readonly ServerKey[]): LogObservation | undefined => {
      const others = voters
        .flatMap((voter) => choices.get(`${clusters.getTermKey(server, term)} ${voter}`) ?? [])
        .filter(({ candidates }) => !candidates.has(server));
      return 2 * others.length >= voters.length ? others.at(-1)?.by : undefined;
    };

    const proofs = possible.map(({ voters, outgoing }) => proofAgainst(voters) ?? proofAgainst(outgoing));
    const [first] = proofs;
    // Only voters are elected. If no configuration includes the leader, the relevant configuration line is missing.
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
