import { US_PER_SECOND } from '../../../../base/time.ts';
import { around, type ClusterEvent, hasAny, is, LATE_US, type Lines, WAIT_US, within } from '../evidence/events.ts';
import type { Evidence } from '../evidence/evidence.ts';
import {
  firstSilence,
  isLate,
  isRefused,
  showsContact,
  showsEnd,
  showsMissed,
  showsSilence,
  timeoutOf,
} from '../evidence/signs.ts';
import { placesOf, type ServerKey } from '../recording.ts';
import type { Reign } from './reigns.ts';
import { Times, type Trouble } from './troubles.ts';

/** Whoever was told to stop has ended after this time, and whoever cannot start has failed. */
export const STOP_US = 6_000_000;
/** A server that nobody hears for longer than this wrote something about it, unless it was frozen. */
const FROZEN_US = 1_500_000;

/** What is known about one server: its own lines, and those of others about it. */
export interface ServerEvidence extends Evidence {
  readonly server: ServerKey;
  readonly log: Lines;
  readonly mentions: Lines;
  readonly voters: (us: number) => readonly ServerKey[];
}

/** The times in which the process of a server did not exist. Starts that failed at once belong to the time before. */
export function stopsOf(known: ServerEvidence): Trouble[] {
  const stops: Trouble[] = endBeforeLog(known);
  const ends = livesIn(known.log).flatMap((life, nth, lives) => {
    const next = lives[nth + 1]?.[0];
    return toldEnd(life, next, known) ?? (next ? silentEnd(life, next, known) : []);
  });
  for (const end of ends) {
    const [before, { kind, why = null, fromUs, toUs }] = [stops.at(-1), end];
    if (before?.toUs && kind === 'failed' && why !== 'killed' && fromUs - before.toUs < STOP_US) {
      const failedStarts = { count: (before.failedStarts?.count ?? 0) + 1, why };
      stops.splice(-1, 1, {
        ...before,
        toUs,
        failedStarts,
        evidence: before.evidence.slice(0, 2).concat(end.evidence),
      });
    } else stops.push(end);
  }
  const lastUs = Math.max(known.log.at(-1)?.us ?? 0, ...stops.slice(-1).map(({ toUs }) => toUs ?? Infinity));
  return [...stops, ...endsAfter(lastUs, known)];
}

/** A log may begin with a start, as that of a container does. Others tell since when the process before had been silent. */
function endBeforeLog(known: ServerEvidence): Trouble[] {
  const { server, log, mentions, doClocksDiffer } = known;
  const [start] = log;
  if (!is(start, 'started') || doClocksDiffer) return [];
  const before = within(mentions, 0, start.us);
  const hasTerm = (log.find((event) => is(event, 'stateRead') && event.us - start.us < STOP_US)?.own?.term ?? 0) > 1;
  const silence = firstSilence(before, before.findLast(showsContact)?.us ?? 0, start.us, known);
  if (!hasTerm && !(silence && before.some(showsLife))) return [];
  const { sinceUs: fromUs = start.us, earliestUs = fromUs, event } = silence ?? {};
  return [{ kind: 'ended', server, fromUs, earliestUs, toUs: start.us, peers: [], evidence: placesOf(event, start) }];
}

/** The lines of each process. Lines that stand out of order may come before the start that they follow. */
function livesIn(log: Lines): Lines[] {
  const isEarly = ({ us }: ClusterEvent) => !is(log[0], 'started', 'stopped') && us - (log[0]?.us ?? 0) < US_PER_SECOND;
  const starts = log.flatMap((event, nth) => (nth === 0 || (is(event, 'started') && !isEarly(event)) ? nth : []));
  return starts.map((start, nth) => log.slice(start, starts[nth + 1]));
}

/** The process or its manager says that it ended. */
function toldEnd(life: Lines, next: ClusterEvent | undefined, { server, mentions }: ServerEvidence): Trouble | null {
  const lines = life.filter((event) => is(event, 'stopped'));
  const [stop] = lines;
  if (stop === undefined) return null;
  // The first words tell most: a manager only sees that the process is gone.
  const told = lines.find(({ fact }) => fact.why !== undefined && fact.why !== 'killed') ?? stop;
  const { type: _, ordered, ...how } = stop.fact.ordered ? stop.fact : { ...lines.at(-1)?.fact, ...told.fact };
  // The line that tells the next start may be missing, but whoever reads its configuration has just started.
  const start = life.find((event) => event.us > stop.us && is(event, 'configuration') && how.why !== 'removed') ?? next;
  const back = start ?? within(mentions, stop.us + 1, Infinity).find((event) => is(event, 'contactRestored'));
  const hasRun = life.some(
    (one) => one.us > stop.us + STOP_US && one.us < (start?.us ?? Infinity) && !is(one, 'stopped', 'ran'),
  );
  // journald tells whole seconds.
  const closed = within(mentions, stop.us, stop.us + US_PER_SECOND).find(
    (one) => stop.us % US_PER_SECOND === 0 && showsEnd(one),
  );
  const kind = ordered ? 'stopped' : how.why === 'diskFull' ? how.why : 'failed';
  const times = { fromUs: (closed ?? stop).us, toUs: back?.us ?? null, ...(hasRun && { missedUs: stop.us + STOP_US }) };
  const trouble = { kind, server, ...times, ...how, peers: [], evidence: placesOf(stop, told, back) } as const;
  return hasRun || back !== start ? { ...trouble, isEndUnknown: true } : trouble;
}

/** `vanished` if the logs show when the process ended, and would show why. */
function unexplained(
  fromUs: number,
  earliestUs: number,
  { server, timeoutUs, missing, doClocksDiffer }: ServerEvidence,
) {
  const isKnown = !doClocksDiffer && missing.noneNear(fromUs, fromUs) && fromUs - earliestUs <= 3 * timeoutUs;
  return { kind: isKnown ? 'vanished' : 'ended', server, fromUs, earliestUs, peers: [] } as const;
}

/** The process ended without a word: after the last proof that it ran, and before others missed it. */
function silentEnd(life: Lines, next: ClusterEvent, known: ServerEvidence): Trouble {
  const mentions = within(known.mentions, life[0]?.us ?? 0, next.us + WAIT_US).filter(
    (event) => !showsEnd(event) || isRefused(event) || !isReopened(event, known),
  );
  const last = life.findLast((event) => !is(event, 'ran')) ?? next;
  // Of a new connection, etcd would have written itself. A server that was frozen finds old ones, and takes them for new.
  const isHeard = (event: ClusterEvent): boolean =>
    is(event, 'contactRestored') ? event.fact.isLate === true : showsContact(event);
  const lastUs = (within(mentions, last.us, next.us - US_PER_SECOND).findLast(isHeard) ?? last).us;
  // Until it closed its connections, the process ran, even if somebody missed it before.
  const closed = within(mentions, lastUs, next.us - US_PER_SECOND).find((event) => showsEnd(event) && !isLate(event));
  const aliveUs = closed && !isRefused(closed) ? Math.max(lastUs, closed.us - US_PER_SECOND) : lastUs;
  const silence = firstSilence(mentions, aliveUs, next.us, known);
  const { sinceUs, earliestUs } = silence ?? unnoticed(life, lastUs, next.us, known);
  // What others noticed counts first: a line that says nothing about Raft may be an early one of the next process.
  const ranUs = life.find((event) => is(event, 'ran') && event.us < sinceUs)?.us ?? earliestUs;
  const trouble = unexplained(sinceUs, Math.max(earliestUs, ranUs), known);
  const isClosed = within(mentions, lastUs, next.us - US_PER_SECOND / 10).some(showsEnd);
  const why = life.some((event) => is(event, 'booted')) ? 'booted' : isClosed ? 'closed' : undefined;
  const kind = silence || sinceUs === next.us ? trouble.kind : 'ended';
  return { ...trouble, kind, toUs: next.us, evidence: placesOf(last, silence?.event, next), ...(why && { why }) };
}

/**
 * As long as etcd runs and misses a server, it says so every five seconds. Otherwise only the next start shows its end. A
 * follower that misses it as its leader after that start had heard it shortly before.
 */
function unnoticed(life: Lines, lastUs: number, nextUs: number, { missing, mentions, timeoutUs }: ServerEvidence) {
  const probe = life.findLast((event) => isLate(event) || is(event, 'contactRestored'));
  const dueUs = is(probe, 'contactLost') && probe.fact.why !== 'closed' ? probe.us + WAIT_US : -Infinity;
  const isDue = dueUs > lastUs && dueUs < nextUs - US_PER_SECOND && missing.noneNear(lastUs, nextUs);
  const late = within(mentions, nextUs, nextUs + 3 * timeoutUs).find((one) => is(one, 'electionTimeout'));
  return { sinceUs: isDue ? dueUs : nextUs, earliestUs: Math.max(lastUs, (late?.us ?? 0) - 3 * timeoutUs) };
}

/**
 * Processes that ended without a word, and before any of them missed another. A server that ran would have noticed that one
 * of the others started again, so all had ended by then. A follower of hashicorp/raft notices only its leader. And where a
 * follower ran on without missing its leader, that leader was gone for no longer than the follower waits.
 */
export function endedTogether(troubles: readonly Trouble[], reigns: readonly Reign[], evidence: Evidence): Trouble[] {
  const { tellsLeaders, missing, doClocksDiffer, spans, timeoutUs } = evidence;
  const isUnnoticed = ({ kind, why, fromUs, toUs }: Trouble): boolean =>
    (kind === 'ended' || fromUs === toUs) && why !== 'closed' && toUs !== null;
  const ends = new Times(troubles.filter(isUnnoticed).map((one) => ({ ...one, fromUs: one.earliestUs ?? one.fromUs })));
  const times = new Times(troubles);
  return troubles.map((one) => {
    const { server, fromUs, earliestUs = fromUs, toUs } = one;
    if (!isUnnoticed(one) || doClocksDiffer || !missing.noneNear(earliestUs, fromUs)) return one;
    const all = ends.during(earliestUs + US_PER_SECOND, toUs ?? fromUs);
    const startUs = Math.min(...all.map((other) => other.toUs ?? Infinity));
    const together = all.filter((other) => other.fromUs < startUs).map((other) => other.server);
    const leader = around(reigns, earliestUs)[0]?.leader ?? '';
    const lately = within(evidence.events, fromUs - 3 * timeoutUs, fromUs).filter(showsSilence);
    const away = [
      ...together,
      ...[...lately, ...times.during(fromUs - 3 * timeoutUs, fromUs)].map((one) => one.server),
    ];
    const isWatched = spans.some(
      (span) => !away.includes(span.server) && span.fromUs < earliestUs && span.toUs > fromUs,
    );
    if (leader === server && isWatched && fromUs === toUs)
      return { ...one, kind: 'vanished', earliestUs: Math.max(earliestUs, fromUs - 3 * timeoutUs) };
    const peers = together.filter((other) => other !== server);
    return (tellsLeaders || together.includes(leader)) && peers.length > 0
      ? { ...one, kind: 'ended', fromUs: Math.min(fromUs, startUs - 1), peers }
      : one;
  });
}

/** Where there is no log of the server, others tell that its process had ended, and when they heard the next one. */
function endsAfter(lastUs: number, known: ServerEvidence): Trouble[] {
  const { log, mentions, timeoutUs } = known;
  if (log.length === 0 && !mentions.some(showsLife)) return [];
  const absences: { readonly aliveUs: number; readonly lines: ClusterEvent[] }[] = [{ aliveUs: lastUs, lines: [] }];
  for (const event of within(mentions, lastUs, Infinity)) {
    if (showsContact(event)) absences.push({ aliveUs: event.us, lines: [] });
    else absences.at(-1)?.lines.push(event);
  }
  return absences.flatMap(({ aliveUs, lines }, nth): Trouble[] => {
    const toUs = absences[nth + 1]?.aliveUs ?? null;
    const end = lines.find(
      (event) => showsEnd(event) && !isLate(event) && (isRefused(event) || isForGood(event, known)),
    );
    if (end === undefined) return [];
    // Before its process ended, the server may have lost its network.
    const silence = firstSilence(lines, Math.max(aliveUs, end.us - STOP_US - timeoutUs), end.us + 1, known);
    const { sinceUs: fromUs, earliestUs } = silence ?? { sinceUs: end.us, earliestUs: aliveUs };
    let missedUs = end.us;
    for (const line of lines)
      if (is(line, 'contactLost') && line.us - missedUs < LATE_US + timeoutUs) missedUs = line.us;
    const evidence = placesOf(log.at(-1), silence?.event, end);
    const trouble = { ...unexplained(fromUs, earliestUs, known), toUs, missedUs, why: 'closed', evidence } as const;
    if (toUs === null)
      return [log.length > 0 && !isRefused(silence ? silence.event : end) ? trouble : { ...trouble, kind: 'ended' }];
    return [{ ...trouble, kind: 'ended', isEndUnknown: true, missedUs: toUs - missedUs < LATE_US ? toUs : missedUs }];
  });
}

/** Connections are also closed where two servers open others, where the writer stops, and while it is frozen. */
function isForGood(event: ClusterEvent, known: ServerEvidence): boolean {
  const [{ us }, { server, logs }, log = []] = [event, known, known.logs.get(event.server)];
  const isAtEdge = !hasAny(log, 0, us - US_PER_SECOND)
    ? !within(log, us, us + STOP_US).some(showsMissed)
    : !hasAny(log, us + US_PER_SECOND / 4, Infinity) && !logs.has(server);
  const isStopping = within(log, us - US_PER_SECOND, us + US_PER_SECOND / 4).some((one) => is(one, 'stopped'));
  return !isAtEdge && !isStopping && !isReopened(event, known, US_PER_SECOND);
}

function isReopened({ server, us }: ClusterEvent, { mentions }: ServerEvidence, beforeUs = 0): boolean {
  const near = within(mentions, us - beforeUs, us + US_PER_SECOND / 4);
  return near.some((one) => is(one, 'contactRestored') && one.server === server);
}

/**
 * The times in which a server wrote nothing while others got no answer from it, and then went on without a start. Had it
 * run and only lost its network, it would have written that it misses its leader or its followers.
 */
export function freezesOf(known: ServerEvidence, stops: Times<Trouble>, reigns: readonly Reign[]): Trouble[] {
  const { server, log, mentions, doClocksDiffer } = known;
  if (doClocksDiffer) return [];
  return log.flatMap((after, nth): Trouble[] => {
    const [beforeUs, toUs] = [log[nth - 1]?.us ?? 0, after.us];
    if (toUs - beforeUs < FROZEN_US || is(after, 'started', 'stopped', 'ran')) return [];
    const woken = within(log, toUs, toUs + US_PER_SECOND);
    const own = ownSilence(woken, beforeUs, toUs - 2 * timeoutOf(server, known));
    const heard = within(mentions, beforeUs, toUs - US_PER_SECOND).findLast(showsContact);
    const silence = own ?? firstSilence(mentions, heard ? heard.us : beforeUs, toUs, known);
    if (silence === null || stops.at(silence.sinceUs).length > 0 || woken.some(showsStart)) return [];
    const { sinceUs: fromUs, earliestUs, event } = silence;
    // Where a connection is closed or refused, a process has ended. A frozen one lets it wait.
    if (within(mentions, fromUs, toUs - US_PER_SECOND / 10).some(showsEnd)) return [];
    const isShown =
      own ??
      (nth > 0 &&
        (isAbrupt(within(log, toUs, toUs + 50_000), fromUs, known) || hadToWrite(fromUs, toUs, reigns, known)));
    if (woken.some(isSlowDisk) || !isShown) return [];
    return [
      { kind: 'frozen', server, fromUs, earliestUs, toUs, peers: [], evidence: placesOf(log[nth - 1], event, after) },
    ];
  });
}

/** A leader of hashicorp/raft that runs says whom it misses before it steps down. */
function isAbrupt(woken: Lines, fromUs: number, { tellsLeaders, missing }: Evidence): boolean {
  const [first, ...next] = woken.filter((event) => is(event, 'quorumLost', 'newerTerm', 'contactLost'));
  const isDown = is(first, 'quorumLost') || (is(first, 'newerTerm') && next.some((event) => is(event, 'quorumLost')));
  return !tellsLeaders && isDown && missing.noneNear(fromUs, fromUs);
}

const isSlowDisk = (event: ClusterEvent): boolean => is(event, 'slow') && event.fact.what === 'disk';
const showsStart = (event: ClusterEvent): boolean =>
  is(event, 'timeoutSet', 'stateRead') || (is(event, 'configuration') && event.fact.voters.length < 2);

/** A leader that goes on tells for how long it has sent no heartbeat, or why it steps down. */
function ownSilence(woken: Lines, fromUs: number, toUs: number) {
  const silences = woken.map((event) => {
    const lateUs = is(event, 'slow') && event.fact.what === 'heartbeat' ? event.fact.worstUs : 0;
    const isReason = is(event, 'contactLost') && woken.some((other) => is(other, 'quorumLost'));
    const sinceUs = event.us - ((isReason ? event.fact.silentUs : lateUs) ?? 0);
    return { sinceUs, earliestUs: sinceUs, event };
  });
  return silences.find(({ sinceUs }) => sinceUs > fromUs - US_PER_SECOND / 2 && sinceUs < toUs);
}

/** A server that runs notices that most miss it, a leader that it was replaced, and a follower that nobody leads. */
function hadToWrite(fromUs: number, toUs: number, reigns: readonly Reign[], known: ServerEvidence): boolean {
  const { server, log, mentions, timeoutUs, missing, voters } = known;
  const [woken, isWhole] = [within(log, toUs, toUs + US_PER_SECOND), missing.noneNear(fromUs, toUs)];
  // Where lines are missing, those of its elections may be among them.
  const first = woken.find((event) => is(event, 'newerTerm', 'electionTimeout', 'role'));
  if (!isWhole && !is(first, 'newerTerm')) return false;
  if (toUs - fromUs <= Math.max(FROZEN_US, (isWhole ? 2.5 : 5) * timeoutUs)) return false;
  const misses = within(mentions, fromUs, toUs - US_PER_SECOND / 10).filter(showsMissed);
  const [missedBy, [reign, next]] = [new Set(misses.map((event) => event.server)).size, around(reigns, fromUs)];
  if (2 * missedBy >= voters(fromUs).length) return true;
  const nextUs = next ? next.fromUs : Infinity;
  if (reign?.leader !== server)
    return Math.max(reign?.toUs ?? Infinity, fromUs) + 3 * timeoutUs < Math.min(toUs, nextUs);
  const isOverdue = nextUs < toUs - timeoutUs / 2 || (isWhole && missedBy > 1 && toUs - fromUs > STOP_US);
  return isOverdue && woken.some((event) => is(event, 'role'));
}

/** A voter without a log that others miss, and that nobody ever heard. */
export function neverSeen({ server, log, mentions, spans, voters }: ServerEvidence): Trouble[] {
  // A late line may be about a time before the log of its writer begins, and before the last contact.
  const isEarly = ({ server: writer, us }: ClusterEvent): boolean =>
    spans.some((span) => span.server === writer && us - span.fromUs < LATE_US);
  const losses = mentions.filter((event) => is(event, 'contactLost') && !(isLate(event) && isEarly(event)));
  const [first, last] = [losses[0], losses.at(-1)];
  if (log.length > 0 || first === undefined || last === undefined || mentions.some(showsLife)) return [];
  if (!voters(last.us).includes(server)) return [];
  // If only one server misses it, that one may have lost its own network.
  const missedBy = new Set(losses.map((loss) => loss.server));
  const peers = missedBy.size === 1 ? [...missedBy] : [];
  // It was missed from the start, although etcd writes so only after ten seconds.
  const fromUs = spans.find((span) => span.server === first.server)?.fromUs ?? first.us;
  const evidence = placesOf(...losses.slice(0, 3));
  return [
    { kind: 'neverSeen', server, fromUs, toUs: null, peers, evidence, ...(isRefused(last) && { why: 'closed' }) },
  ];
}

/** Whether the server has answered, or led. Whoever closes a connection, has a certificate or refuses one, has run. */
function showsLife(event: ClusterEvent): boolean {
  if (is(event, 'contactLost')) return event.fact.why === 'certificate' || event.fact.why === 'closed';
  return showsContact(event) || is(event, 'leaderKnown', 'leaderLost', 'electionTimeout', 'hasLed');
}
