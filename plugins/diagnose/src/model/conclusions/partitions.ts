import {
  getContactDirection,
  getElectionTimeoutEstimate,
  isConnectionRefused,
  isStaleLossReport,
  showsLeaderOrQuorumTimeout,
  showsLossOrTimeout,
  showsPeerContact,
  showsPeerExit,
  showsPeerUnreachable,
} from '../evidence/contact-signals.ts';
import {
  type ClusterLogEvent,
  findItemsAroundTime,
  hasItemInTimeRange,
  isEventType,
  type LogEventList,
  type LogEventsByServer,
  sliceByTime,
} from '../evidence/events.ts';
import { countDistinctServers, type LogEvidence, type ServerLogTimeSpan } from '../evidence/evidence.ts';
import { type ServerKey, toLineLocation, toUniqueLineLocations } from '../recording.ts';
import type { ServerEvidence } from './absences.ts';
import type { LoggedLeaderPeriod } from './leader-periods.ts';
import type { IntervalIndex, ServerFault } from './server-faults.ts';

/**
 * The maximum delay before a lost connection is logged. etcd waits five seconds for an answer; an election starts
 * sooner.
 */
const REPORT_DELAY_US = 6_000_000;
/** After a connection is restored, messages arrive in both directions within this time. */
const BOTH_WAYS_US = 3_000_000;
/** Connections that fail at the same moment are all reported within this time. */
const SIMULTANEOUS_LOSS_US = 5_000_000;

type ContactSignal = { readonly event: ClusterLogEvent } & (
  | { readonly says: 'lost'; readonly other: ServerKey }
  /** A message arrived: at this server (`in`), from this server (`out`), or a request was answered (`both`). */
  | { readonly says: 'contact'; readonly other: ServerKey | null; readonly way: 'in' | 'out' | 'both' }
  /** The server's process is not running. */
  | { readonly says: 'ended' }
);

type LossSignal = Extract<ContactSignal, { readonly says: 'lost' }>;
type OngoingPartition = Omit<ServerFault, 'toUs' | 'isOneWay'> & { isOneWay?: true };

/** Tracks which peers a server is in contact with, according to the lines seen so far. */
class ContactTracker {
  /** For each lost peer, the first line that reports the loss. */
  readonly lost = new Map<ServerKey, ClusterLogEvent>();
  lastUs = -Infinity;
  private readonly times = new Map<ServerKey, number>();
  /** When a message last arrived from a peer that the line does not name. */
  private heardUs = -Infinity;
  private hasEnded = false;

  /** Whether a reported loss of contact is new information. */
  isNew({ event, other }: LossSignal): boolean {
    // After the server's process exits, peers keep reporting it as lost until they reach the next process.
    return !this.hasEnded && !isStaleLossReport(event, this.times.get(other) ?? this.heardUs);
  }

  /** Records a signal. `isLogComplete` says whether the server's log would show the recovery from older losses. */
  record(sign: ContactSignal, isLogComplete: boolean): void {
    const { us } = sign.event;
    if (sign.says === 'lost') {
      for (const [peer, loss] of isLogComplete ? [] : this.lost)
        if (loss.us < us - SIMULTANEOUS_LOSS_US) this.lost.delete(peer);
      if (!this.lost.has(sign.other)) this.lost.set(sign.other, sign.event);
      return;
    }
    this.hasEnded = sign.says === 'ended';
    this.lastUs = us;
    if (sign.says === 'contact' && sign.other !== null) {
      this.times.set(sign.other, us);
      this.lost.delete(sign.other);
      return;
    }
    if (sign.says === 'contact') this.heardUs = us;
    this.lost.clear();
  }
}

/**
 * Returns the intervals in which a running server had lost so many peers that it could neither lead nor be elected.
 * `isDown` reports whether a process was not running: losing only stopped peers does not count as isolation.
 */
export function findServerIsolations(
  serverEvidence: ServerEvidence,
  isDown: (peer: ServerKey, us: number) => boolean,
): ServerFault[] {
  const { server, log, mentions, missing, spans, areDistinct, voters } = serverEvidence;
  const contacts = new ContactTracker();
  const cuts: ServerFault[] = [];
  let open: OngoingPartition | null = null;

  const silences = [...log.filter(showsLeaderOrQuorumTimeout), ...mentions.filter(showsLeaderOrQuorumTimeout)].sort(
    (a, b) => a.us - b.us,
  );
  const signs = collectContactSignals(server, log, mentions, voters);
  const oneWay = findOneWayContacts(signs, server, spans);
  const isKnown = (sign: ContactSignal): boolean =>
    sign.says === 'lost' &&
    (!contacts.isNew(sign) || isDown(sign.other, sign.event.us) || isDown(server, sign.event.us));
  const hasLog = (us: number): boolean =>
    spans.some((span) => span.server === server && span.fromUs <= us && us <= span.toUs);

  for (const sign of signs) {
    const { event } = sign;
    if (isKnown(sign)) continue;
    if (oneWay.has(sign)) {
      if (open !== null) open.isOneWay = true;
      continue;
    }

    contacts.record(sign, missing.noGapsNear(event.us, event.us) && hasLog(event.us));
    const { lost, lastUs } = contacts;
    const all = lost.size === 0 ? 0 : voters(event.us).length;
    if (lost.size > 0 && 2 * (all - countDistinctServers(lost.keys(), areDistinct)) <= all) {
      open ??= {
        kind: 'cutOff',
        server,
        ...estimateIsolationStart(silences, [...lost.values()], lastUs, serverEvidence),
        peers: [],
      };
      if (sign.says === 'lost') open = withLoss(open, sign, lost.keys());
    } else if (sign.says !== 'lost') {
      // If the server's process had exited, this was not a network partition.
      if (open !== null && sign.says === 'contact')
        cuts.push({ ...open, toUs: event.us, evidence: [...open.evidence, toLineLocation(event)] });
      open = null;
      contacts.lost.clear();
    }
  }

  return open === null ? cuts : [...cuts, { ...open, toUs: null }];
}

function withLoss(open: OngoingPartition, { event, other }: LossSignal, lost: Iterable<ServerKey>): OngoingPartition {
  const peers = open.peers.includes(other) ? open.peers : [...new Set([...open.peers, ...lost])];
  const isForCertificate = event.fact.type === 'contactLost' && event.fact.why === 'certificate';
  return { ...open, peers, ...(isForCertificate && { isForCertificate }) };
}

/** Returns the logged signals of contact between the server and the other voters, sorted by time. */
function collectContactSignals(
  server: ServerKey,
  log: LogEventList,
  mentions: LogEventList,
  voters: ServerEvidence['voters'],
): ContactSignal[] {
  return [...log, ...mentions]
    .flatMap((event): ContactSignal[] => {
      const isOwn = event.server === server;
      if (!isOwn && isConnectionRefused(event)) return [{ event, says: 'ended' }];
      // hashicorp/raft does not log who sent a newer term, but some peer must have.
      if (isOwn && event.fact.type === 'newerTerm') return [{ event, says: 'contact', other: null, way: 'in' }];

      const other = !isOwn ? event.server : 'peer' in event.fact ? event.fact.peer : null;
      if (other === null || other === server || !voters(event.us).includes(other)) return [];
      if (showsPeerUnreachable(event)) return [{ event, says: 'lost', other }];
      return showsPeerContact(event)
        ? [{ event, says: 'contact', other, way: getContactDirection(event, server) }]
        : [];
    })
    .sort((a, b) => a.event.us - b.event.us);
}

/**
 * Finds messages that arrived over a connection that worked in one direction only: later lines report the server as
 * lost again, and nothing arrived the other way in between. Only the receiver's log can show this.
 */
function findOneWayContacts(
  signs: readonly ContactSignal[],
  server: ServerKey,
  spans: readonly ServerLogTimeSpan[],
): ReadonlySet<ContactSignal> {
  const found = new Set<ContactSignal>();
  const next = { in: Infinity, out: Infinity, lost: Infinity };
  const isSeen = (way: 'in' | 'out'): boolean => signs.some((sign) => sign.says === 'contact' && sign.way === way);
  const seen = { in: isSeen('in'), out: isSeen('out') };
  const wouldShow = (way: 'in' | 'out', us: number): boolean =>
    spans.some((span) => (span.server === server) === (way === 'in') && span.fromUs <= us && us <= span.toUs);

  for (const sign of signs.toReversed()) {
    const { us } = sign.event;
    if (sign.says === 'lost') next.lost = us;
    if (sign.says !== 'contact') continue;
    if (sign.way !== 'both') {
      const back = sign.way === 'in' ? 'out' : 'in';
      if (seen[back] && next.lost < next[back] && next[back] - us > BOTH_WAYS_US && wouldShow(back, us + BOTH_WAYS_US))
        found.add(sign);
    }
    if (sign.way !== 'out') next.in = us;
    if (sign.way !== 'in') next.out = us;
  }
  return found;
}

/**
 * Estimates when the isolation began. An election timeout on either side reveals it before the connection errors do.
 */
function estimateIsolationStart(
  silences: LogEventList,
  losses: LogEventList,
  contactUs: number,
  serverEvidence: LogEvidence,
) {
  const sinceUs = Math.min(
    ...losses.map(({ us, fact }) => us - (fact.type === 'contactLost' ? (fact.silentUs ?? 0) : 0)),
  );
  const [election] = sliceByTime(silences, Math.max(contactUs, sinceUs - REPORT_DELAY_US) + 1, sinceUs - 1);
  const fromUs =
    election === undefined
      ? sinceUs
      : Math.max(contactUs, election.us - getElectionTimeoutEstimate(election.server, serverEvidence));
  const evidence = (election === undefined ? losses : [election, ...losses]).slice(0, 3).map(toLineLocation);
  return { fromUs, evidence };
}

/** Marks a partition as one-sided, unless the server and one of its lost peers both logged something during it. */
export function flagOneSidedPartition(fault: ServerFault, { logs, missing, timeoutUs }: LogEvidence): ServerFault {
  const { server, peers, fromUs, toUs } = fault;
  // The first lines may precede a pause, and the last ones follow it.
  const [sinceUs, untilUs] = [fromUs + timeoutUs / 2, (toUs ?? Infinity) - timeoutUs / 2];
  const hasRun = (writer: ServerKey, us: number): boolean => hasItemInTimeRange(logs.get(writer) ?? [], sinceUs, us);
  const isTwoSided =
    hasRun(server, Math.min(untilUs, fromUs + 3 * timeoutUs)) &&
    peers.some((peer) => hasRun(peer, Math.min(untilUs, fromUs + REPORT_DELAY_US))) &&
    missing.noGapsNear(fromUs, fromUs);
  const isHearsay = !hasItemInTimeRange(logs.get(server) ?? [], fromUs, untilUs);
  return isTwoSided ? fault : { ...fault, isOneSided: true, ...(isHearsay && { isHearsay }) };
}

/**
 * An isolated server keeps starting elections and being reported as lost, so it appears in the logs more often than
 * this.
 */
const MAX_ISOLATION_SILENCE_US = 3_000_000;
/** A server that is still unreachable when the logs end is reported as lost within this time of the end. */
const LOG_TAIL_US = 5_000_000;

/**
 * Marks a partition's end as unknown unless the logs establish it. If the recovery line is missing, the partition would
 * seem to last until the next contact, or two partitions would look like one.
 */
export function flagUncertainPartitionEnd(fault: ServerFault, serverEvidence: ServerEvidence): ServerFault {
  const { isOneWay, ...cut } = fault;
  const { fromUs, toUs } = fault;
  const { log, mentions, missing, timeoutUs } = serverEvidence;
  const untilUs = toUs ?? Infinity;
  const signs = [
    ...sliceByTime(log, fromUs, untilUs).filter(showsIsolation),
    ...sliceByTime(mentions, fromUs, untilUs).filter(showsLossOrTimeout),
  ];
  const times = [fromUs, ...signs.map(({ us }) => us).sort((a, b) => a - b), toUs ?? log.at(-1)?.us ?? fromUs];

  // A long silence during a one-way partition suggests that the one-way message was in fact the recovery, and that the
  // lines confirming it are missing.
  const isOver =
    isOneWay &&
    times.some((us, index) => us - (times[index - 1] ?? us) >= Math.max(MAX_ISOLATION_SILENCE_US, 3 * timeoutUs));
  const isLogged =
    endsWithContact(fault, serverEvidence) || wouldRecoveryBeLogged(fault, times.at(-2) ?? fromUs, serverEvidence);

  // A log that begins or ends during the partition may lack the line that shows when contact was first restored.
  const spans = serverEvidence.spans.filter(({ server }) => [cut.server, ...cut.peers].includes(server));
  const isPartial = spans.some((span) => [span.fromUs, span.toUs].some((us) => fromUs < us && us < (toUs ?? 0)));
  return isLogged && !isOver && !isPartial && missing.noGapsNear(fromUs, untilUs)
    ? fault
    : { ...cut, isEndUnknown: true };
}

/**
 * Whether the partition ends with an explicit reconnection, with no earlier one-way message and no reply with a newer
 * term.
 */
function endsWithContact({ toUs, isOneWay }: ServerFault, { log, mentions }: ServerEvidence): boolean {
  const ends = toUs === null || isOneWay ? [] : [...sliceByTime(log, toUs, toUs), ...sliceByTime(mentions, toUs, toUs)];
  return (
    ends.some((event) => isEventType(event, 'contactRestored')) &&
    !ends.some((event) => isEventType(event, 'newerTerm'))
  );
}

/**
 * Whether an earlier recovery would have been logged. This requires a peer's log, because a message that the server
 * received does not prove that contact is fully restored.
 */
function wouldRecoveryBeLogged(
  { peers, toUs }: ServerFault,
  lastSignUs: number,
  { spans, areClocksKnown }: LogEvidence,
): boolean {
  const logsEndUs = Math.max(...spans.map((span) => span.toUs));
  const isLogged = spans.some((span) => peers.includes(span.server) && span.toUs > (toUs ?? logsEndUs) - LOG_TAIL_US);
  return areClocksKnown && isLogged && (toUs !== null || logsEndUs - lastSignUs < LOG_TAIL_US);
}

function showsIsolation(event: ClusterLogEvent): boolean {
  const isCandidate = isEventType(event, 'role') && event.fact.role.endsWith('candidate');
  return isCandidate || isEventType(event, 'voteAsked', 'voteCounted') || showsLossOrTimeout(event);
}

/** The usual time from an election timeout to a new leader. */
const ELECTION_US = 1_000_000;

/**
 * Returns the intervals in which a follower lost its leader although the leader stayed in office. Only the link between
 * the two was down; both still reached the other servers.
 */
export function findPartialPartitions(
  logs: LogEventsByServer,
  leaderPeriods: readonly LoggedLeaderPeriod[],
  faults: IntervalIndex<ServerFault>,
  timeoutUs: number,
): ServerFault[] {
  return [...logs].flatMap(([server, log]) =>
    [...new Set(leaderPeriods.map(({ leader }) => leader))].flatMap((leader) => {
      const about = (writer: ServerKey, peer: ServerKey): LogEventList =>
        (logs.get(writer) ?? []).filter(({ fact }) => 'peer' in fact && fact.peer === peer);
      const between =
        leader === server ? [] : [...about(server, leader), ...about(leader, server)].sort((a, b) => a.us - b.us);
      const heard = between.filter((event) => showsPeerContact(event) && getContactDirection(event, server) !== 'out');

      let untilUs = -Infinity;
      return log.flatMap((missed): ServerFault[] => {
        if (missed.fact.type !== 'electionTimeout' || missed.us < untilUs) return [];
        const [leaderPeriod, next] = findItemsAroundTime(leaderPeriods, missed.us);
        const [last, back] = findItemsAroundTime(heard, missed.us);
        const nextUs = next ? next.fromUs : Infinity;
        // The old leader did not stay in office if another is elected right afterwards, or may have been.
        if (next?.isHearsay && nextUs <= (leaderPeriod?.toUs ?? -Infinity)) return [];
        if (leaderPeriod?.leader !== leader || missed.us > Math.min(leaderPeriod.toUs ?? nextUs, nextUs) - ELECTION_US)
          return [];

        const cut = findPartitionAround(
          missed,
          sliceByTime(between, 0, nextUs),
          Math.max(last?.us ?? 0, untilUs, leaderPeriod.fromUs),
          back,
          timeoutUs,
        );
        untilUs = back?.us ?? (cut === null ? nextUs : Infinity);
        if (cut === null) return [];

        const otherFaults = faults.during(cut.fromUs, cut.fromUs + timeoutUs);
        const isExplained = otherFaults.some((fault) => [server, leader].includes(fault.server));
        return isExplained ? [] : [{ ...cut, peers: [leader] }];
      });
    }),
  );
}

/**
 * Returns the partition between the follower's last and next contact with its leader, or null if no connection was
 * lost.
 */
function findPartitionAround(
  missed: ClusterLogEvent,
  between: LogEventList,
  lastUs: number,
  back: ClusterLogEvent | undefined,
  timeoutUs: number,
): Omit<ServerFault, 'peers'> | null {
  const { server, us } = missed;
  const earliestUs = Math.max(lastUs, us - 2 * REPORT_DELAY_US);
  const lines = sliceByTime(between, earliestUs, back?.us ?? Infinity);
  const loss = lines.find(
    (event) => event.us <= us + 2 * REPORT_DELAY_US && showsPeerUnreachable(event) && !isStaleLossReport(event, lastUs),
  );
  // A closed or refused connection means that the leader's process had exited.
  if (loss?.fact.type !== 'contactLost' || lines.some(showsPeerExit)) return null;

  const fromUs = Math.max(earliestUs, Math.min(us - timeoutUs, loss.us - (loss.fact.silentUs ?? 0)));
  const isOneWay = lines.some((event) => event.us >= us && event.us !== back?.us && showsPeerContact(event));
  const evidence = toUniqueLineLocations(missed, loss, back);
  return { kind: 'cutOff', server, fromUs, toUs: back?.us ?? null, evidence, ...(isOneWay && { isOneWay }) };
}
