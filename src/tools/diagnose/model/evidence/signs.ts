import { type Fact, kept, type ServerKey } from '../recording.ts';
import { type ClusterEvent, is, type Lines, WAIT_US, within } from './events.ts';

/** For each server, everything that others say about it, in time. */
export function mentionsByServer(events: Lines): ReadonlyMap<ServerKey, Lines> {
  const mentions = new Map<ServerKey, ClusterEvent[]>();
  for (const event of events) {
    const subject = subjectOf(event);
    if (subject !== null && subject !== event.server) kept(mentions, subject, () => []).push(event);
  }
  return mentions;
}

function subjectOf({ fact }: ClusterEvent): ServerKey | null {
  if (fact.type === 'electionTimeout') return fact.lastLeader;
  return 'peer' in fact ? fact.peer : null;
}

/** Since when a server was surely silent, since when perhaps, and the line that shows it. */
export interface Silence {
  readonly sinceUs: number;
  readonly earliestUs: number;
  readonly event: ClusterEvent;
}

export interface Timeouts {
  /** About how long a server waits for a leader. */
  readonly timeoutUs: number;
  /** The election timeouts of those servers whose lines show them. */
  readonly timeoutsUs: ReadonlyMap<ServerKey, number>;
}

/** What was measured of a single server counts only if it was set to a much shorter or longer timeout than the others. */
export function timeoutOf(server: ServerKey, { timeoutUs, timeoutsUs }: Timeouts): number {
  const ownUs = timeoutsUs.get(server) ?? timeoutUs;
  return 3 * ownUs < timeoutUs || ownUs > 3 * timeoutUs ? ownUs : timeoutUs;
}

/** When a server fell silent between two times, by what others wrote about it; null if nobody noticed anything. */
export function firstSilence(mentions: Lines, fromUs: number, toUs: number, timeouts: Timeouts): Silence | null {
  const { timeoutUs } = timeouts;
  const lines = within(mentions, fromUs, toUs + WAIT_US);
  const found: Silence[] = [];
  const missed = lines.find(showsSilence);
  // Servers that have just met close connections, too. Whoever misses its leader much later has heard it since.
  const isHeardLater = (missed ? missed.us : 0) > fromUs + 4 * timeoutUs;
  for (const event of lines) {
    if (event.us > (found[0]?.sinceUs ?? Infinity) + 2 * WAIT_US + 3 * timeoutUs) break;
    const [leastUs = Infinity, mostUs = leastUs] = delayOf(event, timeoutOf(event.server, timeouts));
    const sinceUs = event.us - leastUs;
    // The line may be about an earlier silence.
    const triedUs = mostUs === Infinity && isLoss(event) ? sinceUs - 2 * WAIT_US - timeoutUs : sinceUs;
    if (triedUs < fromUs - timeoutUs || sinceUs >= toUs || (isHeardLater && sinceUs < fromUs + 3 * SPREAD_US)) continue;
    found.push({ sinceUs: Math.max(fromUs, sinceUs), earliestUs: Math.max(fromUs, event.us - mostUs), event });
  }
  const [first] = found.sort((a, b) => a.sinceUs - b.sinceUs);
  if (first === undefined) return null;
  const fitting = found.map(({ earliestUs }) => earliestUs).filter((us) => us <= first.sinceUs + SPREAD_US);
  const exact = found.find((one) => one.sinceUs === one.earliestUs && one.sinceUs < first.sinceUs + timeoutUs);
  return exact ?? { ...first, earliestUs: Math.min(first.sinceUs, Math.max(...fitting)) };
}

/** How long a server had been silent when this line was written, at least and at most. Empty if it does not tell. */
function delayOf(event: ClusterEvent, timeoutUs: number): number[] {
  if (is(event, 'leaderLost', 'electionTimeout')) return [timeoutUs, (is(event, 'leaderLost') ? 2 : 3) * timeoutUs];
  if (!is(event, 'contactLost')) return [];
  const { why, silentUs, isRead, isAtLeast } = event.fact;
  if (silentUs !== undefined) return [silentUs, isAtLeast ? event.us : silentUs];
  // A stream of etcd that has nothing else to carry has a sign of life three times in the time that it waits.
  if (isRead && why === 'unreachable') return [(WAIT_US * 2) / 3, WAIT_US];
  if (why === 'closed') return isLate(event) ? [] : [0];
  return why === null ? [] : [0, Infinity];
}

/** The line may be about a time before the last contact. */
export function isLate(event: ClusterEvent): boolean {
  return is(event, 'contactLost') && event.fact.isLate === true;
}

export function showsMissed(event: ClusterEvent): boolean {
  return isLoss(event) || showsSilence(event);
}

/** Whether the line proves that a message of the peer has arrived. */
export function showsContact(event: ClusterEvent): boolean {
  if (is(event, 'leaderKnown')) return event.fact.term !== null;
  const isVote = is(event, 'voteGranted', 'voteRefused', 'voteCounted', 'newerTerm');
  return (isVote || is(event, 'contactRestored', 'snapshotReceived', 'transferReceived')) && event.fact.peer !== null;
}

/** A connection that was closed tells only that a process ended, or that the two opened another one. */
export function isLoss({ fact }: ClusterEvent): boolean {
  return (
    fact.type === 'contactLost' &&
    (fact.why === 'unreachable' || fact.why === 'certificate' || fact.silentUs !== undefined)
  );
}

/** Servers notice the same thing within this time. */
const SPREAD_US = 300_000;

/** Whether the line about a loss is only about the time before the last contact. */
export function isStale({ fact, us }: ClusterEvent, contactUs: number): boolean {
  if (fact.type !== 'contactLost') return false;
  return us - (fact.silentUs ?? WAIT_US) < contactUs;
}

/**
 * Which way the message went that shows contact, seen from the server: `both` if it was an answer, or if a connection was
 * opened.
 */
export function wayOf({ fact, server: writer }: ClusterEvent, server: ServerKey): 'in' | 'out' | 'both' {
  if (fact.type === 'contactRestored' || fact.type === 'voteCounted') return 'both';
  return writer === server ? 'in' : 'out';
}

/** Whether somebody has waited in vain: a follower for its leader, or a leader for its followers. */
export function showsSilence({ fact }: ClusterEvent): boolean {
  return fact.type === 'electionTimeout' || fact.type === 'quorumLost' || fact.type === 'leaderLost';
}

/** Nobody listens: the process has ended. */
export function isRefused({ fact }: ClusterEvent): boolean {
  return fact.type === 'contactLost' && fact.why === 'refused';
}

/** The connection is closed, or nobody listens. If the server had only lost its network, nothing would have answered. */
export function showsEnd({ fact }: ClusterEvent): boolean {
  return fact.type === 'contactLost' && (fact.why === 'closed' || fact.why === 'refused');
}

/** Only a leader waits for answers of its followers, and only it hands over or sends snapshots. */
export function isLeadersLine(fact: Fact): boolean {
  if (fact.type === 'slow') return fact.what === 'heartbeat';
  if (fact.type === 'contactLost') return fact.silentUs !== undefined;
  return fact.type === 'quorumLost' || fact.type === 'transferStarted' || fact.type === 'snapshotSent';
}
