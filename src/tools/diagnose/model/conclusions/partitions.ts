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

/** Connections report their loss late: etcd after five seconds without an answer. An election comes sooner. */
const REPORT_DELAY_US = 6_000_000;
/** When a connection is back, messages of both sides arrive within this time. */
const BOTH_WAYS_US = 3_000_000;
/** Connections that are cut at the same time report it within this time. */
const SIMULTANEOUS_LOSS_US = 5_000_000;

type ContactSignal = { readonly event: ClusterLogEvent } & (
  | { readonly says: 'lost'; readonly other: ServerKey }
  /** A message arrived. It was from another server (`in`), from this one (`out`), or there was an answer (`both`). */
  | { readonly says: 'contact'; readonly other: ServerKey | null; readonly way: 'in' | 'out' | 'both' }
  /** The process of the server does not run. */
  | { readonly says: 'ended' }
);

type LossSignal = Extract<ContactSignal, { readonly says: 'lost' }>;
type OngoingPartition = Omit<ServerFault, 'toUs' | 'isOneWay'> & { isOneWay?: true };

/** With whom the server has contact, as far as the lines until now tell it. */
class ContactTracker {
  /** For each lost peer the first line that tells it. */
  readonly lost = new Map<ServerKey, ClusterLogEvent>();
  lastUs = -Infinity;
  private readonly times = new Map<ServerKey, number>();
  /** When somebody was heard whom the line does not name. */
  private heardUs = -Infinity;
  private hasEnded = false;

  /** Whether a line about a loss tells something new. */
  isNew({ event, other }: LossSignal): boolean {
    // Once its process has ended, others miss the server until they reach the next process.
    return !this.hasEnded && !isStaleLossReport(event, this.times.get(other) ?? this.heardUs);
  }

  /** `isWhole`: whether the log of the server would tell the end of older losses. */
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
 * The times in which a running server had lost so many others that it could neither lead nor be elected. `isDown` tells
 * whether a process did not exist: a server that has lost only stopped ones is not cut off.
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
      // Where the process of the server had ended, its network was not cut.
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

/** What the lines tell about the contact between the server and the other voters, in time. */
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
      // hashicorp/raft does not say from whom a newer term came, but it came from somebody.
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
 * The messages that arrived although the connection did not work: later lines miss the server again, and nothing arrived
 * the other way meanwhile. Only the log of the receiver can show that.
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

/** When the losses began: an election of the server, or against it, shows it before the connections do. */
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

/** A server without contact starts elections, and is missed by others, so it shows up more often than this. */
const MAX_ISOLATION_SILENCE_US = 3_000_000;
/** Whoever is still missed at the end of the logs was missed in this time before it. */
const LOG_TAIL_US = 5_000_000;

/**
 * A cut as far as lines show it. Where lines are missing, the one that tells its end may be among them: then it would seem
 * to last until the next contact, or two cuts would look like one.
 */
export function flagUncertainPartitionEnd(fault: ServerFault, serverEvidence: ServerEvidence): ServerFault {
  const [{ isOneWay, ...cut }, { fromUs, toUs }, { log, mentions, missing, timeoutUs }] = [
    fault,
    fault,
    serverEvidence,
  ];
  const untilUs = toUs ?? Infinity;
  const signs = [
    ...sliceByTime(log, fromUs, untilUs).filter(showsIsolation),
    ...sliceByTime(mentions, fromUs, untilUs).filter(showsLossOrTimeout),
  ];
  const times = [fromUs, ...signs.map(({ us }) => us).sort((a, b) => a - b), toUs ?? log.at(-1)?.us ?? fromUs];
  // What arrived in one direction may have been the end, if another line is missing.
  const isOver =
    isOneWay &&
    times.some((us, nth) => us - (times[nth - 1] ?? us) >= Math.max(MAX_ISOLATION_SILENCE_US, 3 * timeoutUs));
  const isLogged =
    endsWithContact(fault, serverEvidence) || wouldRecoveryBeLogged(fault, times.at(-2) ?? fromUs, serverEvidence);
  // A log that begins or ends meanwhile may lack the first contact.
  const spans = serverEvidence.spans.filter(({ server }) => [cut.server, ...cut.peers].includes(server));
  const isPartial = spans.some((span) => [span.fromUs, span.toUs].some((us) => fromUs < us && us < (toUs ?? 0)));
  return isLogged && !isOver && !isPartial && missing.noGapsNear(fromUs, untilUs)
    ? fault
    : { ...cut, isEndUnknown: true };
}

/** Whether the trouble ends with the first contact: nothing had arrived before, and no answer with a newer term. */
function endsWithContact({ toUs, isOneWay }: ServerFault, { log, mentions }: ServerEvidence): boolean {
  const ends = toUs === null || isOneWay ? [] : [...sliceByTime(log, toUs, toUs), ...sliceByTime(mentions, toUs, toUs)];
  return (
    ends.some((event) => isEventType(event, 'contactRestored')) &&
    !ends.some((event) => isEventType(event, 'newerTerm'))
  );
}

/**
 * Whether the logs would tell that the server was back earlier. A message that it got does not show that others reach it
 * again: their logs do.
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

/** From an election timeout to a new leader. */
const ELECTION_US = 1_000_000;

/**
 * The times in which a follower missed its leader although the leader led on: the network between these two was cut, and
 * both still reached the others.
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
        const [[leaderPeriod, next], [last, back]] = [
          findItemsAroundTime(leaderPeriods, missed.us),
          findItemsAroundTime(heard, missed.us),
        ];
        const nextUs = next ? next.fromUs : Infinity;
        // Whoever is elected just after that has not missed a leader that led on.
        if (leaderPeriod?.leader !== leader || missed.us > Math.min(leaderPeriod.toUs ?? nextUs, nextUs) - ELECTION_US)
          return [];
        const cut = findPartitionAround(
          missed,
          between,
          Math.max(last?.us ?? 0, untilUs, leaderPeriod.fromUs),
          back,
          timeoutUs,
        );
        untilUs = back?.us ?? (cut === null ? nextUs : Infinity);
        const others = cut === null ? [] : faults.during(cut.fromUs, cut.fromUs + timeoutUs);
        return cut === null || others.some((one) => [server, leader].includes(one.server))
          ? []
          : [{ ...cut, peers: [leader] }];
      });
    }),
  );
}

/** The cut between the last time that the follower heard its leader and the next; null if no connection was lost. */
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
  // Where a connection is refused, the process of the leader had ended.
  if (loss?.fact.type !== 'contactLost' || lines.some(showsPeerExit)) return null;
  const fromUs = Math.max(earliestUs, Math.min(us - timeoutUs, loss.us - (loss.fact.silentUs ?? 0)));
  const isOneWay = lines.some((event) => event.us >= us && event.us !== back?.us && showsPeerContact(event));
  const evidence = toUniqueLineLocations(missed, loss, back);
  return { kind: 'cutOff', server, fromUs, toUs: back?.us ?? null, evidence, ...(isOneWay && { isOneWay }) };
}
