import { US_PER_SECOND } from '#base/time.ts';
import {
  getOrCreate,
  type LogFact,
  type LogObservation,
  type ParsedClusterLogs,
  type ServerKey,
} from '../recording.ts';
import { entersRole, hasItemInTimeRange, type LogEventList, type LogEventsByServer } from './events.ts';

/** Clock differences below this are ignored, because lines are not logged at the exact moment of an event. */
const TOLERANCE_US = 50_000;

/**
 * For each sender and receiver, an upper bound on how far the receiver's clock is ahead, derived from message timings.
 */
export type ClockSkewBounds = Map<ServerKey, Map<ServerKey, number>>;

/**
 * Estimates how far each server's clock is ahead of the others. A message that seems to arrive before it was sent
 * reveals clock skew. Servers whose clocks agree are omitted.
 */
export function estimateClockOffsets(recording: ParsedClusterLogs, bounds: ClockSkewBounds): Map<ServerKey, number> {
  const tolerance = recording.files.some(({ isCoarse }) => isCoarse) ? US_PER_SECOND : TOLERANCE_US;
  const servers = recording.servers.filter(({ hasLog }) => hasLog).map(({ key }) => key);
  const fits = (a: ServerKey, b: ServerKey): boolean =>
    getClockSkewBound(bounds, a, b) >= -tolerance && getClockSkewBound(bounds, b, a) >= -tolerance;
  // Messages in one direction alone do not show that two clocks agree.
  const isKnown = (a: ServerKey, b: ServerKey): boolean =>
    getClockSkewBound(bounds, a, b) < Infinity && getClockSkewBound(bounds, b, a) < Infinity;
  const countAgreeing = (a: ServerKey): number => servers.filter((b) => isKnown(a, b) && fits(a, b)).length;
  // Use the clock that most others agree with as the reference.
  const order = [...servers].sort((a, b) => countAgreeing(b) - countAgreeing(a));
  const placed = new Map<ServerKey, number>();
  for (const server of order) placed.set(server, estimateOffset(server, placed, bounds, tolerance));
  const rightUs = pickMedianOffset([...placed.values()]);
  const ahead = [...placed].map(([server, aheadUs]) => [server, aheadUs - rightUs] as const);
  return new Map(ahead.filter(([, aheadUs]) => Math.abs(aheadUs) > tolerance));
}

/**
 * Returns the median offset, which is assumed to be correct. Of two middle values, picks the one closer to the
 * reference clock.
 */
function pickMedianOffset(times: readonly number[]): number {
  const sorted = [...times].sort((a, b) => a - b);
  const low = sorted[(sorted.length - 1) >> 1] ?? 0;
  const high = sorted[sorted.length >> 1] ?? 0;
  return Math.abs(low) < Math.abs(high) ? low : high;
}

function estimateOffset(
  server: ServerKey,
  placed: Map<ServerKey, number>,
  bounds: ClockSkewBounds,
  tolerance: number,
): number {
  const max = Math.min(...[...placed].map(([other, aheadUs]) => aheadUs + getClockSkewBound(bounds, other, server)));
  const min = Math.max(...[...placed].map(([other, aheadUs]) => aheadUs - getClockSkewBound(bounds, server, other)));
  if (min <= tolerance && max >= -tolerance) return 0;
  if (max === Infinity) return min;
  // If the bounds are loose, choose an offset near the smallest one that they allow.
  const slack = Math.min((max - min) / 2, TOLERANCE_US);
  return Math.round(min > 0 ? min + slack : max - slack);
}

export function getClockSkewBound(bounds: ClockSkewBounds, from: ServerKey, to: ServerKey): number {
  return bounds.get(from)?.get(to) ?? Infinity;
}

/** Computes the shortest apparent message delay for each pair of servers. A negative delay indicates clock skew. */
export function computeClockSkewBounds({ observations, servers }: ParsedClusterLogs): ClockSkewBounds {
  const bounds: ClockSkewBounds = new Map();
  const { sent, candidates } = indexSends(observations);
  // Inferring who started a term needs every server's log, because a server without one may have started any term.
  if (servers.some(({ hasLog }) => !hasLog)) candidates.clear();

  const followers = new Set<ServerKey>();
  for (const { server, fact, atUs } of observations) {
    // Infer a message from the previous term's candidate only for followers, which must have learned that term from
    // another server. A candidate may have raised the term itself, in a line that is missing.
    const arrival =
      getArrival(server, fact) ?? (followers.has(server) ? inferArrivalOfPreviousTerm(fact, candidates) : null);
    if (fact.type === 'role' && fact.role === 'candidate') followers.delete(server);
    else if (fact.type === 'role' || fact.type === 'newerTerm') followers.add(server);
    const sentUs = arrival === null || arrival.from === server ? undefined : sent.get(arrival.key);
    if (arrival === null || atUs === null || sentUs === undefined) continue;
    tightenBound(bounds, arrival.from, server, atUs - sentUs);
  }

  for (const { from, to, afterUs } of estimateVoteRequestDelays(observations)) {
    tightenBound(bounds, from, to, afterUs);
    tightenBound(bounds, to, from, TOLERANCE_US - afterUs);
  }
  return applyShortestPaths(bounds);
}

/** Indexes the send time of each message, and the candidates of each term. */
function indexSends(observations: ParsedClusterLogs['observations']) {
  const sent = new Map<string, number>();
  const candidates = new Map<number, Set<ServerKey>>();
  for (const { server, fact, atUs } of observations) {
    const key = getSendKey(server, fact);
    if (key !== null && atUs !== null && !sent.has(key)) sent.set(key, atUs);
    const term = candidateTerm(fact);
    if (term !== null) candidates.set(term, (candidates.get(term) ?? new Set()).add(server));
  }
  return { sent, candidates };
}

function tightenBound(bounds: ClockSkewBounds, from: ServerKey, to: ServerKey, us: number): void {
  const row = getOrCreate(bounds, from, () => new Map());
  row.set(to, Math.min(row.get(to) ?? Infinity, us));
}

/** Tightens the bounds transitively through third servers (Floyd-Warshall). */
function applyShortestPaths(bounds: ClockSkewBounds): ClockSkewBounds {
  for (const [via, further] of bounds) {
    for (const [from, row] of bounds) {
      const first = row.get(via);
      if (first === undefined || from === via) continue;
      for (const [to, second] of further) {
        if (to !== from) row.set(to, Math.min(row.get(to) ?? Infinity, first + second));
      }
    }
  }
  return bounds;
}

function candidateTerm(fact: LogFact): number | null {
  return fact.type === 'role' && fact.role === 'candidate' ? fact.term : null;
}

/**
 * A candidate increments the term that it knows. If only one server started that previous term, the candidate learned
 * it from that server.
 */
function inferArrivalOfPreviousTerm(
  fact: LogFact,
  candidates: ReadonlyMap<number, ReadonlySet<ServerKey>>,
): Arrival | null {
  const term = candidateTerm(fact);
  if (term === null) return null;
  const [from, ...more] = candidates.get(term - 1) ?? [];
  return from === undefined || more.length > 0 ? null : { from, key: `candidate ${from} ${term - 1}` };
}

/**
 * Returns a key for the message that this fact implies was sent (a vote request, a vote or a new leader's
 * announcement), or null. The different lines logged for one such event map to the same key, because any of them may be
 * missing.
 */
function getSendKey(server: ServerKey, fact: LogFact): string | null {
  switch (fact.type) {
    case 'role':
      return fact.term === null || fact.role === 'follower' ? null : `${fact.role} ${server} ${fact.term}`;
    case 'voteAsked':
      return fact.isPre ? null : `candidate ${server} ${fact.term}`;
    case 'voteCounted':
      return fact.isPre || fact.peer !== server ? null : `candidate ${server} ${fact.term}`;
    case 'leaderKnown':
      return fact.peer !== server ? null : `leader ${server} ${fact.term}`;
    case 'voteGranted':
      return fact.isPre ? null : `vote ${server} ${fact.peer} ${fact.term}`;
    case 'newerTerm':
      return fact.peer === null ? null : `vote ${server} ${fact.peer} ${fact.term}`;
    default:
      return null;
  }
}

interface Arrival {
  readonly from: ServerKey;
  /** The key that `getSendKey` returns for the matching send. */
  readonly key: string;
}

function getArrival(server: ServerKey, fact: LogFact): Arrival | null {
  if (!('peer' in fact) || fact.peer === null) return null;
  const { peer } = fact;
  switch (fact.type) {
    case 'voteGranted':
      return fact.isPre ? null : { from: peer, key: `candidate ${peer} ${fact.term}` };
    case 'voteCounted':
      return fact.isPre || !fact.isGranted ? null : { from: peer, key: `vote ${peer} ${server} ${fact.term}` };
    case 'newerTerm':
      return { from: peer, key: `candidate ${peer} ${fact.term}` };
    case 'leaderKnown':
      return { from: peer, key: `leader ${peer} ${fact.term}` };
    default:
      return null;
  }
}

/** The delays of vote requests between two servers vary by at most this much. */
const DELAY_JITTER_US = 25_000;
/** With fewer elections, delays could match by chance. */
const MIN_ELECTIONS = 3;
/** Only this many of a server's first elections are examined. */
const MAX_ELECTIONS = 100;

/**
 * The time from `from` starting an election to `to` logging the vote request, each measured on the server's own clock.
 */
export interface VoteRequestDelay {
  readonly from: ServerKey;
  readonly to: ServerKey;
  readonly afterUs: number;
}

/**
 * Estimates vote request delays by correlation. hashicorp/raft does not log which election a request belongs to, but
 * elections start at random times, so a delay that fits most of them identifies the matching pairs.
 */
export function estimateVoteRequestDelays(observations: readonly LogObservation[]): VoteRequestDelay[] {
  const elections = new Map<ServerKey, number[]>();
  const requests = new Map<ServerKey, { readonly us: number; readonly peer: ServerKey | null }[]>();
  for (const { server, fact, atUs } of observations) {
    if (atUs === null) continue;
    if (fact.type === 'role' && fact.role === 'candidate') addTo(elections, server, atUs);
    if (isVoteRequestReceipt(fact) || (fact.type === 'role' && fact.role === 'follower' && fact.term === null))
      addTo(requests, server, { us: atUs, peer: 'peer' in fact ? fact.peer : null });
  }

  const delaysOf = (from: ServerKey, to: ServerKey, sign: number) => {
    const starts = elections.get(from) ?? [];
    const receipts = (requests.get(to) ?? []).filter(({ peer }) => (peer ?? from) === from);
    return starts.flatMap((start) => receipts.map(({ us }) => ({ us: sign * (us - start), start })));
  };

  const servers = [...new Set([...elections.keys(), ...requests.keys()])];
  const delays: VoteRequestDelay[] = [];
  for (const [index, from] of servers.entries()) {
    for (const to of servers.slice(index + 1)) {
      const afterUs = findTypicalDelay([...delaysOf(from, to, 1), ...delaysOf(to, from, -1)]);
      if (afterUs !== null) delays.push({ from, to, afterUs });
    }
  }
  return delays;
}

function addTo<Value>(lists: Map<ServerKey, Value[]>, server: ServerKey, value: Value): void {
  const list = getOrCreate(lists, server, () => []);
  if (list.length < MAX_ELECTIONS) list.push(value);
}

/** Returns the delay after which requests follow most elections, or null if another delay fits almost as well. */
function findTypicalDelay(delays: { readonly us: number; readonly start: number }[]): number | null {
  delays.sort((a, b) => a.us - b.us);
  let best = 0;
  let bestUs = 0;
  let next = 0;
  let first = 0;
  for (const [last, { us }] of delays.entries()) {
    while ((delays[first]?.us ?? us) < us - DELAY_JITTER_US) first++;
    const fitting = new Set(delays.slice(first, last + 1).map(({ start }) => start)).size;
    const isNear = us - bestUs <= 2 * DELAY_JITTER_US;
    if (fitting > best) {
      if (!isNear) next = best;
      best = fitting;
      bestUs = delays[first]?.us ?? us;
    } else if (!isNear) next = Math.max(next, fitting);
  }
  return best >= MIN_ELECTIONS && best > 2 * next ? bestUs : null;
}

/** Uncertainty in clock skew below this does not affect the report. */
export const NEGLIGIBLE_CLOCK_SKEW_US = 1_000_000;
/** When two servers connect, both log it within this time. */
const SIMULTANEOUS_US = 500_000;

/**
 * Whether the logs reveal the skew between all servers' clocks, through messages in both directions or events that two
 * servers log simultaneously.
 */
export function isClockSkewKnown(bounds: ClockSkewBounds, logs: LogEventsByServer): boolean {
  const servers = [...logs.keys()];
  const isKnown = (a: ServerKey, b: ServerKey): boolean => {
    const slack = getClockSkewBound(bounds, a, b) + getClockSkewBound(bounds, b, a);
    return (
      Math.abs(slack) < NEGLIGIBLE_CLOCK_SKEW_US ||
      countNetMatches(connectionsTo(logs, a, b), connectionsTo(logs, b, a)) > 0
    );
  };

  const reached = new Set(servers.slice(0, 1));
  let isNew = true;
  while (isNew) {
    for (const server of reached) {
      for (const other of servers) if (!reached.has(other) && isKnown(server, other)) reached.add(other);
    }
    const found = servers.find((server) => !reached.has(server) && receivesRequestsOnTime(server, reached, logs));
    isNew = found !== undefined;
    if (found !== undefined) reached.add(found);
  }
  return reached.size === servers.length;
}

/**
 * Whether the server logs vote requests at the times when the others log becoming candidates. A few may match by
 * chance.
 */
function receivesRequestsOnTime(server: ServerKey, others: ReadonlySet<ServerKey>, logs: LogEventsByServer): boolean {
  const log = logs.get(server) ?? [];
  const elections = [...others]
    .flatMap((other) => (logs.get(other) ?? []).filter((event) => entersRole(event, 'candidate')))
    .sort((a, b) => a.us - b.us);
  return (
    log[0]?.fact.type === 'started' &&
    countNetMatches(
      log.filter(({ fact }) => isVoteRequestReceipt(fact)),
      elections,
    ) > 1
  );
}

/**
 * Whether the fact records receiving a vote request but lacks the term or sender, so that it can only be matched by
 * time.
 */
function isVoteRequestReceipt(fact: LogFact): boolean {
  return (fact.type === 'newerTerm' || fact.type === 'voteRefused') && (fact.term === null || fact.peer === null);
}

function connectionsTo(logs: LogEventsByServer, server: ServerKey, peer: ServerKey): LogEventList {
  return (logs.get(server) ?? []).filter(({ fact }) => fact.type === 'contactRestored' && fact.peer === peer);
}

/**
 * Returns the number of events in the first list that coincide with one in the second, minus the number that do not.
 */
function countNetMatches(a: LogEventList, b: LogEventList): number {
  const together = a.filter(({ us }) => hasItemInTimeRange(b, us - SIMULTANEOUS_US, us + SIMULTANEOUS_US));
  return 2 * together.length - a.length;
}
