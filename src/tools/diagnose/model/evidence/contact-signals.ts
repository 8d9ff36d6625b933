import { getOrCreate, type LogFact, type ServerKey } from '../recording.ts';
import { type ClusterLogEvent, CONNECTION_TIMEOUT_US, isEventType, type LogEventList, sliceByTime } from './events.ts';

/** For each server, everything that others say about it, in time. */
export function groupEventsByMentionedServer(events: LogEventList): ReadonlyMap<ServerKey, LogEventList> {
  const mentions = new Map<ServerKey, ClusterLogEvent[]>();
  for (const event of events) {
    const subject = getMentionedServer(event);
    if (subject !== null && subject !== event.server) getOrCreate(mentions, subject, () => []).push(event);
  }
  return mentions;
}

function getMentionedServer({ fact }: ClusterLogEvent): ServerKey | null {
  if (fact.type === 'electionTimeout') return fact.lastLeader;
  return 'peer' in fact ? fact.peer : null;
}

/** Since when a server was surely silent, since when perhaps, and the line that shows it. */
export interface SilenceOnset {
  readonly sinceUs: number;
  readonly earliestUs: number;
  readonly event: ClusterLogEvent;
}

export interface ElectionTimeoutEstimates {
  /** About how long a server waits for a leader. */
  readonly timeoutUs: number;
  /** The election timeouts of those servers whose lines show them. */
  readonly timeoutsUs: ReadonlyMap<ServerKey, number>;
}

/** What was measured of a single server counts only if it was set to a much shorter or longer timeout than the others. */
export function getElectionTimeoutEstimate(
  server: ServerKey,
  { timeoutUs, timeoutsUs }: ElectionTimeoutEstimates,
): number {
  const ownUs = timeoutsUs.get(server) ?? timeoutUs;
  return 3 * ownUs < timeoutUs || ownUs > 3 * timeoutUs ? ownUs : timeoutUs;
}

/** When a server fell silent between two times, by what others wrote about it; null if nobody noticed anything. */
export function findSilenceOnset(
  mentions: LogEventList,
  fromUs: number,
  toUs: number,
  timeouts: ElectionTimeoutEstimates,
): SilenceOnset | null {
  const { timeoutUs } = timeouts;
  const lines = sliceByTime(mentions, fromUs, toUs + CONNECTION_TIMEOUT_US);
  const found: SilenceOnset[] = [];
  const missed = lines.find(showsLeaderOrQuorumTimeout);
  // Servers that have just met close connections, too. Whoever misses its leader much later has heard it since.
  const isHeardLater = (missed ? missed.us : 0) > fromUs + 4 * timeoutUs;
  for (const event of lines) {
    if (event.us > (found[0]?.sinceUs ?? Infinity) + 2 * CONNECTION_TIMEOUT_US + 3 * timeoutUs) break;
    const [minUs = Infinity, maxUs = minUs] = getSilenceDurationBounds(
      event,
      getElectionTimeoutEstimate(event.server, timeouts),
    );
    const sinceUs = event.us - minUs;
    // The line may be about an earlier silence.
    const triedUs =
      maxUs === Infinity && showsPeerUnreachable(event) ? sinceUs - 2 * CONNECTION_TIMEOUT_US - timeoutUs : sinceUs;
    if (triedUs < fromUs - timeoutUs || sinceUs >= toUs || (isHeardLater && sinceUs < fromUs + 3 * SPREAD_US)) continue;
    found.push({ sinceUs: Math.max(fromUs, sinceUs), earliestUs: Math.max(fromUs, event.us - maxUs), event });
  }
  const [first] = found.sort((a, b) => a.sinceUs - b.sinceUs);
  if (first === undefined) return null;
  const fitting = found.map(({ earliestUs }) => earliestUs).filter((us) => us <= first.sinceUs + SPREAD_US);
  const exact = found.find((one) => one.sinceUs === one.earliestUs && one.sinceUs < first.sinceUs + timeoutUs);
  return exact ?? { ...first, earliestUs: Math.min(first.sinceUs, Math.max(...fitting)) };
}

/** How long a server had been silent when this line was written, at least and at most. Empty if it does not tell. */
function getSilenceDurationBounds(event: ClusterLogEvent, timeoutUs: number): number[] {
  if (isEventType(event, 'leaderLost', 'electionTimeout'))
    return [timeoutUs, (isEventType(event, 'leaderLost') ? 2 : 3) * timeoutUs];
  if (!isEventType(event, 'contactLost')) return [];
  const { why, silentUs, isRead, isAtLeast } = event.fact;
  if (silentUs !== undefined) return [silentUs, isAtLeast ? event.us : silentUs];
  // A stream of etcd that has nothing else to carry has a sign of life three times in the time that it waits.
  if (isRead && why === 'unreachable') return [(CONNECTION_TIMEOUT_US * 2) / 3, CONNECTION_TIMEOUT_US];
  if (why === 'closed') return isDelayedLossReport(event) ? [] : [0];
  return why === null ? [] : [0, Infinity];
}

/** The line may be about a time before the last contact. */
export function isDelayedLossReport(event: ClusterLogEvent): boolean {
  return isEventType(event, 'contactLost') && event.fact.isLate === true;
}

export function showsLossOrTimeout(event: ClusterLogEvent): boolean {
  return showsPeerUnreachable(event) || showsLeaderOrQuorumTimeout(event);
}

/** Whether the line proves that a message of the peer has arrived. */
export function showsPeerContact(event: ClusterLogEvent): boolean {
  if (isEventType(event, 'leaderKnown')) return event.fact.term !== null;
  const isVote = isEventType(event, 'voteGranted', 'voteRefused', 'voteCounted', 'newerTerm');
  return (
    (isVote || isEventType(event, 'contactRestored', 'snapshotReceived', 'transferReceived')) &&
    event.fact.peer !== null
  );
}

/** A connection that was closed tells only that a process ended, or that the two opened another one. */
export function showsPeerUnreachable({ fact }: ClusterLogEvent): boolean {
  return (
    fact.type === 'contactLost' &&
    (fact.why === 'unreachable' || fact.why === 'certificate' || fact.silentUs !== undefined)
  );
}

/** Servers notice the same thing within this time. */
const SPREAD_US = 300_000;

/** Whether the line about a loss is only about the time before the last contact. */
export function isStaleLossReport({ fact, us }: ClusterLogEvent, contactUs: number): boolean {
  if (fact.type !== 'contactLost') return false;
  return us - (fact.silentUs ?? CONNECTION_TIMEOUT_US) < contactUs;
}

/**
 * Which way the message went that shows contact, seen from the server: `both` if it was an answer, or if a connection was
 * opened.
 */
export function getContactDirection(
  { fact, server: writer }: ClusterLogEvent,
  server: ServerKey,
): 'in' | 'out' | 'both' {
  if (fact.type === 'contactRestored' || fact.type === 'voteCounted') return 'both';
  return writer === server ? 'in' : 'out';
}

/** Whether somebody has waited in vain: a follower for its leader, or a leader for its followers. */
export function showsLeaderOrQuorumTimeout({ fact }: ClusterLogEvent): boolean {
  return fact.type === 'electionTimeout' || fact.type === 'quorumLost' || fact.type === 'leaderLost';
}

/** Nobody listens: the process has ended. */
export function isConnectionRefused({ fact }: ClusterLogEvent): boolean {
  return fact.type === 'contactLost' && fact.why === 'refused';
}

/** The connection is closed, or nobody listens. If the server had only lost its network, nothing would have answered. */
export function showsPeerExit({ fact }: ClusterLogEvent): boolean {
  return fact.type === 'contactLost' && (fact.why === 'closed' || fact.why === 'refused');
}

/** Only a leader waits for answers of its followers, and only it hands over or sends snapshots. */
export function isLeaderOnlyFact(fact: LogFact): boolean {
  if (fact.type === 'slow') return fact.what === 'heartbeat';
  if (fact.type === 'contactLost') return fact.silentUs !== undefined;
  return fact.type === 'quorumLost' || fact.type === 'transferStarted' || fact.type === 'snapshotSent';
}
