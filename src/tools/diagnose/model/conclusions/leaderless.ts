import { US_PER_SECOND } from '../../../../base/time.ts';
import { type ClusterEvent, is, type Lines, takes, within } from '../evidence/events.ts';
import type { Evidence } from '../evidence/evidence.ts';
import type { ServerKey } from '../recording.ts';
import { leaderIn, type Reign } from './reigns.ts';
import type { Trouble } from './troubles.ts';

export interface Stretch {
  fromUs: number;
  toUs: number;
}

/** A time in which a running server knew no leader, with its first and its last line. */
export interface Search extends Stretch {
  readonly server: ServerKey;
  readonly first: ClusterEvent;
  last: ClusterEvent;
  /** It ends because the server has found a leader, and not only because its lines do. */
  hasFound: boolean;
}

/**
 * When each server looked for a leader. Such a server writes a line every few election timeouts, so each line proves only
 * the time until the next one is due: where lines are missing, the times become shorter, and never wrong.
 */
export function searchesIn({ logs, events, timeoutUs, missing }: Evidence, reigns: readonly Reign[]): Search[] {
  const inVain = events.filter((event) => is(event, 'counted')).filter(({ fact }) => fact.leadersFound === 0);
  /** Where lines were only counted, and none of them found a leader, no time passes for a search. */
  const lasts = ({ last }: Search, event: ClusterEvent): boolean => {
    const countedUs = inVain.reduce(
      (sum, { us, fact }) => sum + Math.max(0, Math.min(event.us, us + fact.lengthUs) - Math.max(last.us, us)),
      0,
    );
    // Before and after such lines, a server may wait once each.
    const isWhole = countedUs > 0 || missing.noneNear(event.us, event.us);
    return goesOn(last, event, event.us - last.us - countedUs, timeoutUs, isWhole);
  };
  const searches: Search[] = [];
  for (const [server, log] of logs) {
    let open: Search | null = null;
    for (const [nth, event] of log.entries()) {
      const isFound = is(event, 'leaderKnown') || takes(event, 'leader');
      if (!isFound && !is(event, 'role', 'electionTimeout', 'started', 'quorumLost', 'voteAsked', 'voteGranted'))
        continue;
      if (open !== null && !lasts(open, event)) open = null;
      // A voter need not write that its candidate has won.
      if (
        open !== null &&
        !isFound &&
        (is(open.last, 'voteGranted') || takes(open.last, 'follower')) &&
        within(reigns, open.toUs - timeoutUs / 10, event.us - timeoutUs / 2).length > 0
      )
        open = null;
      if (open !== null) Object.assign(open, { toUs: event.us, last: event, hasFound: hasFound(open.first, log, nth) });
      else if (!isFound) {
        open = {
          server,
          fromUs: event.us,
          toUs: event.us,
          first: event,
          last: event,
          hasFound: hasFound(event, log, nth),
        };
        searches.push(open);
      }
      if (isFound) open = null;
    }
  }
  return searches.sort((a, b) => a.fromUs - b.fromUs);
}

/** A follower of hashicorp/raft does not write that it has found a leader, but only stops looking. */
function hasFound(first: ClusterEvent, log: Lines, nth: number): boolean {
  const [before, last] = [log[nth - 1], log[nth]];
  if (!takes(last, 'follower') || last.fact.term !== null) return is(last, 'leaderKnown');
  // Every server starts as a follower, and a candidate also becomes one when it only learns of a higher term.
  const isBehind = is(before, 'newerTerm') ? before.fact.isAnswer : takes(before, 'candidate');
  const isRefusal = is(before, 'voteRefused') && before.fact.reason === 'olderLog';
  const isAtOnce = (isBehind || isRefusal) && last.us - (before?.us ?? 0) < US_PER_SECOND / 50;
  return !isAtOnce && !(is(first, 'started') && last.us - first.us < US_PER_SECOND / 2);
}

/** Whether the server had no leader between two of its lines. */
function goesOn(last: ClusterEvent, event: ClusterEvent, waitUs: number, timeoutUs: number, isWhole: boolean): boolean {
  if (is(event, 'started') || (leaderIn(event) !== null && !is(event, 'leaderKnown'))) return false;
  // Whoever becomes a candidate without a timeout was asked to by its leader.
  if (takes(event, 'candidate') && takes(last, 'follower')) return false;
  return waitUs <= (isWhole ? 3 * timeoutUs + US_PER_SECOND : 2.1 * timeoutUs);
}

/** The times in which so many voters knew no leader, or did not run, that nobody can have had a majority. */
export function provenTimes(
  searches: readonly Search[],
  troubles: readonly Trouble[],
  voters: (us: number) => readonly ServerKey[],
): Stretch[] {
  const down = troubles
    .filter(({ kind, why }) => kind !== 'cutOff' && (kind !== 'neverSeen' || why === 'closed'))
    .map((trouble) => ({ ...trouble, toUs: trouble.missedUs ?? trouble.toUs ?? Infinity }));
  const edges = [...searches, ...down]
    .flatMap(({ server, fromUs, toUs }) =>
      toUs > fromUs
        ? [
            { server, us: fromUs, by: 1 },
            { server, us: toUs, by: -1 },
          ]
        : [],
    )
    .sort((a, b) => a.us - b.us);
  const counts = new Map<ServerKey, number>();
  const times = edges.flatMap(({ server, us, by }, nth) => {
    counts.set(server, (counts.get(server) ?? 0) + by);
    const all = voters(us);
    const isProven = 2 * all.filter((voter) => counts.get(voter)).length >= all.length;
    return isProven && us < Infinity ? [{ fromUs: us, toUs: edges[nth + 1]?.us ?? us }] : [];
  });
  return merged(times, 0);
}

/** Makes one of stretches between which there is no more than this time. */
export function merged(stretches: readonly Stretch[], betweenUs: number): Stretch[] {
  const all: Stretch[] = [];
  for (const { fromUs, toUs } of stretches.toSorted((a, b) => a.fromUs - b.fromUs)) {
    const last = all.at(-1);
    if (last !== undefined && fromUs - last.toUs <= betweenUs) last.toUs = Math.max(last.toUs, toUs);
    else all.push({ fromUs, toUs });
  }
  return all;
}
