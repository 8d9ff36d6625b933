import { getOrCreate, type LogFact, type ServerKey } from '../recording.ts';
import { type ClusterLogEvent, CONNECTION_TIMEOUT_US, isEventType, type LogEventList, sliceByTime } from './events.ts';

/** Returns, for each server, the events in which other servers mention it, in time order. */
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

/**
 * When a server stopped responding: certainly by `sinceUs`, possibly from `earliestUs`, with the line that shows it.
 */
export interface SilenceOnset {
  readonly sinceUs: number;
  readonly earliestUs: number;
  readonly event: ClusterLogEvent;
}

export interface ElectionTimeoutEstimates {
  /** The estimated election timeout of the cluster. */
  readonly timeoutUs: number;
  /** The election timeouts of the servers whose logs reveal them. */
  readonly timeoutsUs: ReadonlyMap<ServerKey, number>;
  /** The range of the cluster's election timeout, if no line states it and `timeoutUs` is only a guess. */
  readonly timeoutRangeUs: readonly [minUs: number, maxUs: number] | null;
}

/**
 * Returns a server's election timeout. Its own estimate is used only if it differs from the cluster's by more than a
 * factor of three.
 */
export function getElectionTimeoutEstimate(
  server: ServerKey,
  { timeoutUs, timeoutsUs }: ElectionTimeoutEstimates,
): number {
  const ownUs = timeoutsUs.get(server) ?? timeoutUs;
  return 3 * ownUs < timeoutUs || ownUs > 3 * timeoutUs ? ownUs : timeoutUs;
}

/** Returns the shortest election timeout that the server may have. */
export function getMinTimeoutUs(server: ServerKey, timeouts: ElectionTimeoutEstimates): number {
  return Math.min(timeouts.timeoutRangeUs?.[0] ?? Infinity, getElectionTimeoutEstimate(server, timeouts));
}

/** Returns the longest election timeout that the server may have. */
export function getMaxTimeoutUs(server: ServerKey, timeouts: ElectionTimeoutEstimates): number {
  return timeouts.timeoutRangeUs?.[1] ?? getElectionTimeoutEstimate(server, timeouts);
}

/** Returns the longest time for which a follower may have missed its leader when it starts an election. */
export function getMaxFollowerWaitUs({ timeoutUs, timeoutRangeUs }: ElectionTimeoutEstimates): number {
  return 3 * (timeoutRangeUs?.[1] ?? timeoutUs);
}

/**
 * Finds when a server stopped responding within a time range, according to its peers' logs. Null if no peer noticed.
 * It is known to have responded at `aliveUs`.
 */
export function findSilenceOnset(
  mentions: LogEventList,
  fromUs: number,
  toUs: number,
  timeouts: ElectionTimeoutEstimates,
  aliveUs = fromUs,
): SilenceOnset | null {
  const { timeoutUs } = timeouts;
  const lines = sliceByTime(mentions, fromUs, toUs + CONNECTION_TIMEOUT_US);
  const found: SilenceOnset[] = [];

  for (const event of lines) {
    if (event.us > (found[0]?.sinceUs ?? Infinity) + 2 * CONNECTION_TIMEOUT_US + 3 * timeoutUs) break;
    const [minUs = Infinity, maxUs = minUs] = getSilenceDurationBounds(event, timeouts);
    const sinceUs = event.us - minUs;
    // If the line does not say how long the peer was silent, the failed attempt may have begun long ago, during an
    // earlier silence. Estimate that start, so that such lines can be skipped.
    const triedUs =
      maxUs === Infinity && showsPeerUnreachable(event) ? sinceUs - 2 * CONNECTION_TIMEOUT_US - timeoutUs : sinceUs;
    if (triedUs < fromUs - timeoutUs || sinceUs >= toUs || isReopened(event, mentions)) continue;
    found.push({ sinceUs: Math.max(aliveUs, sinceUs), earliestUs: Math.max(aliveUs, event.us - maxUs), event });
  }

  const [first] = found.sort((a, b) => a.sinceUs - b.sinceUs);
  if (first === undefined) return null;
  const fitting = found.map(({ earliestUs }) => earliestUs).filter((us) => us <= first.sinceUs + SPREAD_US);
  const exact = found.find(
    (signal) => signal.sinceUs === signal.earliestUs && signal.sinceUs < first.sinceUs + timeoutUs,
  );
  return exact ?? { ...first, earliestUs: Math.min(first.sinceUs, Math.max(...fitting)) };
}

/** Whether the line reports a closed connection that its server opened again at once, so that the peer was running. */
export function isReopened({ server, us, fact }: ClusterLogEvent, mentions: LogEventList, beforeUs = 0): boolean {
  if (fact.type !== 'contactLost' || fact.why !== 'closed') return false;
  const near = sliceByTime(mentions, us - beforeUs, us + SPREAD_US);
  return near.some((event) => isEventType(event, 'contactRestored') && event.server === server);
}

/**
 * Returns the minimum and maximum time for which the peer had been silent when this line was logged. Empty if unknown.
 */
function getSilenceDurationBounds(event: ClusterLogEvent, timeouts: ElectionTimeoutEstimates): number[] {
  const minUs = getMinTimeoutUs(event.server, timeouts);
  const maxUs = getMaxTimeoutUs(event.server, timeouts);
  if (isEventType(event, 'leaderLost', 'electionTimeout'))
    return [minUs, (isEventType(event, 'leaderLost') ? 2 : 3) * maxUs];
  if (!isEventType(event, 'contactLost')) return [];
  const { why, silentUs, isRead, isAtLeast } = event.fact;
  if (silentUs !== undefined) return [silentUs, isAtLeast ? event.us : silentUs];
  // An idle etcd stream carries three keepalives per connection timeout, so when a read times out, the peer has been
  // silent for between two thirds of that timeout and all of it.
  if (isRead && why === 'unreachable') return [(CONNECTION_TIMEOUT_US * 2) / 3, CONNECTION_TIMEOUT_US];
  if (why === 'closed') return isDelayedLossReport(event) ? [] : [0];
  return why === null ? [] : [0, Infinity];
}

/** Whether the line is a delayed report of lost contact, which may refer to a time before the last contact. */
export function isDelayedLossReport(event: ClusterLogEvent): boolean {
  return isEventType(event, 'contactLost') && event.fact.isLate === true;
}

export function showsLossOrTimeout(event: ClusterLogEvent): boolean {
  return showsPeerUnreachable(event) || showsLeaderOrQuorumTimeout(event);
}

/** Whether the line proves that a message from the peer arrived. */
export function showsPeerContact(event: ClusterLogEvent): boolean {
  if (isEventType(event, 'leaderKnown')) return event.fact.term !== null;
  const isVote = isEventType(event, 'voteGranted', 'voteRefused', 'voteCounted', 'newerTerm');
  return (
    (isVote || isEventType(event, 'contactRestored', 'snapshotReceived', 'transferReceived')) &&
    event.fact.peer !== null
  );
}

/**
 * Whether the line shows that a peer is unreachable. A closed connection does not count: it only indicates an exit or a
 * reconnect.
 */
export function showsPeerUnreachable({ fact }: ClusterLogEvent): boolean {
  return (
    fact.type === 'contactLost' &&
    (fact.why === 'unreachable' || fact.why === 'certificate' || fact.silentUs !== undefined)
  );
}

/** Different servers notice the same event within this time. */
const SPREAD_US = 300_000;

/** Whether a report of lost contact refers to a time before the last contact. */
export function isStaleLossReport({ fact, us }: ClusterLogEvent, contactUs: number): boolean {
  if (fact.type !== 'contactLost') return false;
  return us - (fact.silentUs ?? CONNECTION_TIMEOUT_US) < contactUs;
}

/**
 * Returns the direction of the message that shows contact, as seen from the server. It is `both` for a response or a
 * newly opened connection.
 */
export function getContactDirection(
  { fact, server: writer }: ClusterLogEvent,
  server: ServerKey,
): 'in' | 'out' | 'both' {
  if (fact.type === 'contactRestored' || fact.type === 'voteCounted') return 'both';
  return writer === server ? 'in' : 'out';
}

/**
 * Whether the line reports a timeout: of a follower waiting for its leader, or of a leader waiting for its followers.
 */
export function showsLeaderOrQuorumTimeout({ fact }: ClusterLogEvent): boolean {
  return fact.type === 'electionTimeout' || fact.type === 'quorumLost' || fact.type === 'leaderLost';
}

/** Whether a connection was refused, which means that the peer's process is not running. */
export function isConnectionRefused({ fact }: ClusterLogEvent): boolean {
  return fact.type === 'contactLost' && fact.why === 'refused';
}

/**
 * Whether a connection was closed or refused. That indicates a process exit, since a network failure gives no response
 * at all.
 */
export function showsPeerExit({ fact }: ClusterLogEvent): boolean {
  return fact.type === 'contactLost' && (fact.why === 'closed' || fact.why === 'refused');
}

/**
 * Whether only a leader logs this fact: late heartbeats, silent followers, quorum loss, leadership transfers and sent
 * snapshots.
 */
export function isLeaderOnlyFact(fact: LogFact): boolean {
  if (fact.type === 'slow') return fact.what === 'heartbeat';
  if (fact.type === 'contactLost') return fact.silentUs !== undefined;
  return fact.type === 'quorumLost' || fact.type === 'transferStarted' || fact.type === 'snapshotSent';
}
