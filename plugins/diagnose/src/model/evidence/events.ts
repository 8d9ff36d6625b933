import type { LogFact, LoggedRaftRole, LogObservation, ParsedClusterLogs, ServerKey } from '../recording.ts';

/** A parsed log line whose time has been corrected for clock skew. */
export interface ClusterLogEvent<Type extends LogFact['type'] = LogFact['type']>
  extends Omit<LogObservation, 'atUs' | 'fact'> {
  readonly us: number;
  /** Set if neither this line nor a later one has a timestamp. It was written at `us` or at any time afterwards. */
  readonly isAfterLog?: true;
  readonly fact: Extract<LogFact, { readonly type: Type }>;
}

export function isEventType<Type extends LogFact['type']>(
  event: ClusterLogEvent | undefined,
  ...types: Type[]
): event is ClusterLogEvent & ClusterLogEvent<Type> {
  return event !== undefined && (types as string[]).includes(event.fact.type);
}

export function entersRole<R extends LoggedRaftRole>(
  event: ClusterLogEvent | undefined,
  role: R,
): event is ClusterLogEvent & { fact: { type: 'role'; role: R } } {
  return isEventType(event, 'role') && event.fact.role === role;
}

type Timed = { readonly us: number } | { readonly fromUs: number };

/** Log events from any servers, sorted by time. */
export type LogEventList = readonly ClusterLogEvent[];

/** Each server's log events, in the order in which it wrote them. */
export type LogEventsByServer = ReadonlyMap<ServerKey, LogEventList>;

/** How late etcd may report a failed probe: it probes every four seconds and logs the latest result every five. */
export const ETCD_PROBE_DELAY_US = 10_000_000;
/** How long a connection waits for an answer before a loss is logged. etcd waits five seconds, others longer. */
export const CONNECTION_TIMEOUT_US = 5_000_000;
const SIMULTANEOUS_US = 50_000;
/** The usual time from an election timeout to the votes. */
const ELECTION_US = 1_000_000;

/**
 * Groups the observations by server and corrects their times for clock skew. Drops the logs without any
 * timestamp, and delayed reports of a connection that is already restored.
 */
export function groupEventsByServer(
  recording: ParsedClusterLogs,
  aheadUs: ReadonlyMap<ServerKey, number>,
): LogEventsByServer {
  const logs = new Map<ServerKey, ClusterLogEvent[]>();
  const restored = new Map<string, number>();
  const endsUs = new Map(recording.servers.map(({ key, logSpanUs }) => [key, logSpanUs?.[1]]));

  for (const { file, line, atUs, slackUs, server, fact, own } of ensureTimestamps(recording.observations)) {
    const log = logs.get(server) ?? [];
    const writtenUs = atUs ?? endsUs.get(server);
    if (writtenUs === undefined) continue;
    const us = writtenUs - (aheadUs.get(server) ?? 0);

    if (fact.type === 'contactRestored') restored.set(`${server} ${fact.peer}`, us);
    const isLate = fact.type === 'contactLost' && fact.isLate === true;
    if (isLate && us - (restored.get(`${server} ${fact.peer}`) ?? -Infinity) < ETCD_PROBE_DELAY_US) continue;
    log.push({
      file,
      line,
      us,
      server,
      fact,
      ...(own && { own }),
      ...(slackUs && { slackUs }),
      ...(atUs === null && { isAfterLog: true }),
    });
    if (log.length === 1) logs.set(server, log);
  }

  return reclassifyHandOvers(new Map([...logs].map(([server, log]) => [server, markUnboundedSilences(log)])));
}

/**
 * Marks "contact lost" lines that do not reveal when the peer fell silent: a leader counts silence only from its own
 * election, and a server that was paused notices the loss only when it resumes.
 */
function markUnboundedSilences(log: LogEventList): LogEventList {
  // Until the log shows an election, it may have been just before the first line.
  let electedUs = log[0]?.us ?? 0;
  return log.map((event) => {
    if (entersRole(event, 'leader')) electedUs = event.us;
    const isAwake = ({ fact }: ClusterLogEvent): boolean =>
      fact.type === 'contactRestored'
        ? isEventType(event, 'contactLost') && event.fact.isRead === true && event.fact.peer === fact.peer
        : fact.type === 'slow' && fact.what === 'heartbeat' && Number(fact.worstUs) > CONNECTION_TIMEOUT_US;
    if (
      isEventType(event, 'contactLost') &&
      sliceByTime(log, event.us - SIMULTANEOUS_US, event.us + SIMULTANEOUS_US).some(isAwake)
    )
      return { ...event, fact: { type: 'contactLost', peer: event.fact.peer, why: null, isOnResume: true } };

    if (!isEventType(event, 'contactLost') || event.fact.silentUs === undefined) return event;
    if (event.us - event.fact.silentUs > electedUs + SIMULTANEOUS_US) return event;
    return { ...event, fact: { ...event.fact, isAtLeast: true } };
  });
}

/** If no line has a timestamp, keeps only the facts that are meaningful on their own, at time zero. */
function ensureTimestamps(all: readonly LogObservation[]): readonly LogObservation[] {
  if (all.some(({ atUs }) => atUs !== null)) return all;
  return all.flatMap((event) =>
    ['stopped', 'complaint', 'slow', 'contactLost'].includes(event.fact.type) ? { ...event, atUs: 0 } : [],
  );
}

/**
 * Reclassifies "leader lost" events that may stem from a leadership transfer. Only its own timeout or a silent
 * connection shows that the leader was really lost.
 */
function reclassifyHandOvers(logs: LogEventsByServer): LogEventsByServer {
  const isSilent = ({ server, us }: ClusterLogEvent, peer: ServerKey): boolean =>
    sliceByTime(logs.get(server) ?? [], us - CONNECTION_TIMEOUT_US, us + CONNECTION_TIMEOUT_US - ELECTION_US / 2).some(
      (event) =>
        isEventType(event, 'contactLost') &&
        event.fact.peer === peer &&
        event.fact.isRead &&
        event.fact.why === 'unreachable',
    );

  const hasTimedOut = ({ server, us }: ClusterLogEvent): boolean =>
    sliceByTime(logs.get(server) ?? [], us - ELECTION_US, us).some(({ fact }) => fact.type === 'electionTimeout');

  const reclassify = (event: ClusterLogEvent): ClusterLogEvent =>
    isEventType(event, 'leaderLost') &&
    event.fact.peer !== null &&
    !isSilent(event, event.fact.peer) &&
    !hasTimedOut(event)
      ? { ...event, fact: { type: 'hasLed', peer: event.fact.peer } }
      : event;
  return new Map([...logs].map(([server, log]) => [server, log.map(reclassify)]));
}

/** Returns the events of all servers, sorted by corrected time. */
export function mergeLogsByTime(logs: LogEventsByServer): ClusterLogEvent[] {
  return [...logs.values()].flat().sort((a, b) => a.us - b.us);
}

/** Returns the items of a time-sorted list that lie in the inclusive time range. */
export function sliceByTime<T extends Timed>(list: readonly T[], fromUs: number, toUs: number): readonly T[] {
  const first = countBefore(list, (us) => us < fromUs);
  const end = countBefore(list, (us) => us <= toUs);
  return list.slice(first, Math.max(first, end));
}

/** Whether a time-sorted list has any item in the inclusive time range. */
export function hasItemInTimeRange(list: readonly { readonly us: number }[], fromUs: number, toUs: number): boolean {
  return countBefore(list, (us) => us < fromUs) < countBefore(list, (us) => us <= toUs);
}

/** Returns the last item at or before a time and the first item after it, from a time-sorted list. */
export function findItemsAroundTime<T extends Timed>(
  list: readonly T[],
  us: number,
): readonly [before: T | undefined, after: T | undefined] {
  const next = countBefore(list, (timeUs) => timeUs <= us);
  return [list[next - 1], list[next]];
}

function countBefore(list: readonly Timed[], isBefore: (us: number) => boolean): number {
  let low = 0;
  let high = list.length;
  while (low < high) {
    const middle = Math.floor((low + high) / 2);
    const item = list[middle];
    if (item !== undefined && isBefore('us' in item ? item.us : item.fromUs)) low = middle + 1;
    else high = middle;
  }
  return low;
}
