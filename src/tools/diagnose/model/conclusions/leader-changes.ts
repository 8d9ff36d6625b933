import { US_PER_SECOND } from '../../../../base/time.ts';
import { type ClusterEvent, is, takes, within } from '../evidence/events.ts';
import type { LogSpan } from '../evidence/evidence.ts';
import { firstSilence, showsContact, showsEnd, showsSilence } from '../evidence/signs.ts';
import { placesOf } from '../recording.ts';
import { STOP_US } from './absences.ts';
import { type Background, type End, endOf } from './causes.ts';
import { merged, type Search, type Stretch } from './leaderless.ts';
import { leaderIn, type Reign } from './reigns.ts';
import { BRIEF_US, type EndCause, type LeaderChange, type LogFinding, type LogReport, type Winner } from './report.ts';
import { hasEnded, isIn, type Trouble } from './troubles.ts';

/** So many election timeouts pass at most until servers that reach each other have a leader. */
const USUAL_SEARCH = 4;

/** The time from the start of a reign to the start of the next one. The first has no reign, and the last no next one. */
interface Period extends Stretch {
  readonly reign: Reign | undefined;
  readonly next: Reign | undefined;
  readonly end: End | null;
}

/** The times without a leader, each with its cause and the leader after it, and the leaders that no such time leads to. */
export function leaderChanges(reigns: readonly Reign[], background: Background): LogFinding[] {
  const { events } = background;
  return [undefined, ...reigns].flatMap((reign, nth): LogFinding[] => {
    const next = reigns[nth];
    const [fromUs, toUs] = [reign?.fromUs ?? events[0]?.us ?? 0, next?.fromUs ?? background.endUs];
    const period = { reign, next, fromUs, toUs, end: reign === undefined ? null : endOf(reign, next, background) };
    const changes = stretchesIn(period, background)
      .map((stretch, place, all) =>
        changeOf(stretch, { ...period, fromUs: all[place - 1]?.toUs ?? fromUs }, place === all.length - 1, background),
      )
      .filter((change, place, all) => isWorthTelling(change, all[place - 1], background));
    if (next === undefined || changes.at(-1)?.after) return changes;
    return [...changes, { type: 'firstLeader', ...electionOf(next, background), fromUs: toUs, toUs }];
  });
}

/** A time without a cause may belong to the one before, whose bounds then include it. */
function isWorthTelling(
  { cause, fromUs, toUs, after }: LeaderChange,
  before: LeaderChange | undefined,
  { missing, areClocksKnown, endUs }: Background,
): boolean {
  const lengthUs = (toUs ?? Infinity) - fromUs;
  const isVague = ['unknown', 'unheard', before && 'ended'].includes(cause.kind);
  const isShaky = !missing.noneNear(fromUs, fromUs) && (before === undefined ? after === null : !areClocksKnown);
  if (isShaky || (before !== undefined && (before.latestUs ?? Infinity) >= fromUs))
    return !isVague || Math.min(lengthUs, endUs - fromUs) > STOP_US;
  return (cause.kind !== 'unknown' && before === undefined) || lengthUs > 0;
}

/** When surely nobody led. Between these times, a leader may be hidden whose lines are missing. */
function stretchesIn(period: Period, background: Background): Stretch[] {
  const { reign, next, end, fromUs, toUs } = period;
  const { timeoutUs, events, searches, proven, doClocksDiffer } = background;
  const clipped = (one: Stretch): Stretch => ({
    fromUs: Math.min(toUs, Math.max(fromUs, one.fromUs)),
    toUs: Math.min(toUs, one.toUs),
  });
  // A leader gets over a short time without a majority, if nobody misses it.
  const isFelt = (one: Stretch): boolean =>
    within(events, Math.max(one.fromUs, fromUs + timeoutUs / 2), one.toUs).some(showsSilence);
  const counted = doClocksDiffer ? [] : proven.during(fromUs + timeoutUs / 2, toUs).map(clipped);
  const isSeen = next !== undefined && isElectionSeen(next, background);
  if (reign === undefined) {
    // A cluster that starts has no leader either. But servers that start again and hold an election had lost theirs.
    const usualUs = USUAL_SEARCH * timeoutUs + STOP_US;
    const long = counted.filter((one) => next && one.toUs - one.fromUs > usualUs);
    const back = background.troubles.during(toUs - usualUs, toUs).filter((one) => hasEnded(one) && !one.failedStarts);
    const startUs = Math.min(...back.map((one) => one.toUs ?? Infinity));
    const search = searches.during(toUs, toUs).find((one) => is(one.first, 'started') && one.fromUs === startUs);
    return long.length === 0 && isSeen && search ? [{ fromUs: startUs, toUs }] : long;
  }
  // A leader that loses its majority as soon as it is elected has not ended the time without one.
  const isAtOnce = (one: Stretch): boolean =>
    one.fromUs - fromUs < 3 * BRIEF_US && one.toUs - fromUs > US_PER_SECOND && one.toUs < background.endUs;
  const found = counted.filter(
    (one) => isFelt(one) || isAtOnce(one) || one.toUs >= (end?.us ?? (isSeen ? toUs - 2 * timeoutUs : Infinity)),
  );
  if (isSeen) found.push({ fromUs: toUs, toUs });
  if (end !== null) {
    const isWhole = (isSeen || next === undefined) && hidesNobody(period, end, background);
    found.push({ fromUs: end.us, toUs: isWhole ? toUs : soonestLeader(end, toUs, background) });
  }
  for (const search of searches.during(fromUs + timeoutUs / 2, toUs))
    found.push(...sharedPart(search, period, isSeen, background));
  // Whoever hands over has led until then.
  const timeouts = end?.cause.kind === 'handOver' ? 0 : background.missing.noneNear(fromUs, toUs) ? 2 : 1.5;
  const all = merged(found.map(clipped), timeouts * timeoutUs);
  return all.filter((one) => one.toUs > one.fromUs || one.toUs === toUs || one.fromUs === end?.us);
}

/** Followers wait for an election timeout, unless a candidate has told them more. Servers that ended together have to start. */
function soonestLeader({ us, earliestUs, cause: { kind } }: End, toUs: number, background: Background): number {
  const { timeoutUs, missing, troubles, voters } = background;
  if (kind === 'ended') {
    const ended = troubles.during(us, toUs + STOP_US).filter((one) => one.kind === kind && (one.earliestUs ?? us) < us);
    return ended.map((one) => one.toUs ?? us).sort((a, b) => b - a)[Math.ceil(voters(us).length / 2) - 1] ?? us;
  }
  const isTold =
    ['handOver', 'challenged', 'unknown'].includes(kind) || (kind === 'stopped' && !missing.noneNear(us, us));
  return isTold ? us : Math.max(us, Math.min(us, earliestUs + timeoutUs) + timeoutUs);
}

/** Others may notice a leader long after its election, unless they have just voted. */
function isElectionSeen({ isHearsay, fromUs, term }: Reign, { events }: Background): boolean {
  const isVote = (event: ClusterEvent): boolean => is(event, 'voteGranted', 'voteRefused') || takes(event, 'candidate');
  return (
    !isHearsay ||
    within(events, fromUs - US_PER_SECOND, fromUs).some(
      (event) => isVote(event) && 'term' in event.fact && term !== null && event.fact.term === term,
    )
  );
}

/** Whether another leader after this end would show: there is no term for it, or every majority has a log that would tell. */
function hidesNobody({ reign, next, toUs }: Period, { us, earliestUs }: End, background: Background): boolean {
  const { voters, spans, missing, troubles, doClocksDiffer, tellsLeaders } = background;
  // A leader that nobody could replace goes on in its term.
  const later = within(background.allMentions.get(reign?.leader ?? '') ?? [], us + 2 * background.timeoutUs, toUs);
  if (!next && later.some((event) => is(event, 'leaderKnown'))) return false;
  if (next?.term === (reign?.term ?? Number.NaN) + 1) return true;
  // A leader would have put an entry on a majority of the logs, and these would have refused a server that lacks it.
  const hasWon = (one: Search): boolean => takes(one.last, 'leader') && one.fromUs < us + 3 * background.timeoutUs;
  if (background.searches.during(toUs, toUs).some(hasWon) && missing.noneNear(us, toUs)) return true;
  const isWatched = ({ server, ...span }: LogSpan): boolean =>
    voters(us).includes(server) &&
    span.fromUs <= earliestUs &&
    (span.toUs >=
      Math.max(us, toUs - (tellsLeaders || next === undefined ? US_PER_SECOND : 3 * background.timeoutUs)) ||
      troubles
        .at(toUs)
        .some(
          (one) =>
            one.server === server &&
            hasEnded(one) &&
            (one.missedUs ?? toUs) >= toUs - STOP_US &&
            one.fromUs <= Math.max(us, span.toUs),
        ));
  return (
    !doClocksDiffer &&
    missing.noneNear(us, toUs) &&
    (tellsLeaders ? 2 : 1) * spans.filter(isWatched).length >= voters(us).length
  );
}

/** The part of the search of one server in which the others had no leader either. It may only have lost its own network. */
function sharedPart(search: Search, { reign, end, toUs }: Period, isSeen: boolean, background: Background): Stretch[] {
  const { timeoutUs, logs, spans } = background;
  const isLed =
    end === null
      ? spans.some(
          (span) =>
            span.server === reign?.leader &&
            span.toUs > search.toUs &&
            span.fromUs < search.fromUs &&
            reign.toUs === null,
        )
      : search.fromUs < end.earliestUs;
  const isElected = isSeen && Math.abs(search.toUs - toUs) <= US_PER_SECOND;
  const isOver = (): boolean =>
    leaderIn(search.first) === reign?.leader &&
    search.server !== reign.leader &&
    takes(search.last, 'follower') &&
    search.last.fact.term === null;
  if (isElected ? isLed && end !== null : isLed || !isOver()) return [];
  const lines = within(logs.get(search.server) ?? [], search.fromUs, search.toUs);
  const isNamed = lines.some((one) => end ?? leaderIn(one));
  const isFresh =
    isNamed &&
    !is(search.first, 'started') &&
    !background.troubles
      .at(search.fromUs - 2 * timeoutUs)
      .some((one) => one.server === search.server && one.kind === 'cutOff');
  if (search.toUs - search.fromUs <= USUAL_SEARCH * timeoutUs && isFresh) return [search];
  const heard = lines.filter(
    (event) => showsContact(event) && 'peer' in event.fact && event.fact.peer !== event.server,
  );
  // Where no line tells the election, another candidate shows that this server was not alone in its search.
  const rival = lines.find((event) => is(event, 'voteRefused', 'voteGranted'));
  if (!isElected) return rival ? [{ fromUs: rival.us, toUs: search.toUs }] : [];
  const moments = heard.map(({ us }) => ({ fromUs: us, toUs: us }));
  return merged(moments, 2 * timeoutUs + US_PER_SECOND).slice(-1);
}

function changeOf(stretch: Stretch, period: Period, isLast: boolean, background: Background): LeaderChange {
  const { next } = period;
  const { before, ...end } = endFor(stretch, period, background);
  const beginUs = end.cause.kind === 'handOver' ? stretch.toUs : stretch.fromUs;
  const fromUs = Math.max(period.fromUs, Math.min(beginUs, end.us));
  const isOpen = isLast && next === undefined && isLasting(fromUs, period, background);
  const { after, evidence } = isLast && next ? electionOf(next, background) : { after: null, evidence: [] };
  const found = background.searches
    .during(stretch.toUs, stretch.toUs)
    .filter((one) => one.hasFound && one.fromUs < one.toUs);
  const latestUs = Math.min(next ? next.fromUs : Infinity, ...found.map(({ toUs }) => toUs));
  // Where nothing else tells why, it matters who was gone since the last sign of the leader.
  const sinceUs = end.cause.kind === 'unknown' ? end.earliestUs : fromUs;
  const obstacles = obstaclesIn({ ...stretch, fromUs: Math.min(fromUs, sinceUs) }, latestUs, before, background);
  return {
    type: 'leaderChange',
    before,
    cause: shutdownIn(obstacles.absent, end, background.voters(fromUs).length) ?? end.cause,
    after: latestUs === period.toUs ? after : null,
    fromUs,
    toUs: isOpen ? null : stretch.toUs,
    earliestUs: Math.max(period.fromUs, Math.min(fromUs, end.earliestUs)),
    latestUs: isOpen || latestUs === Infinity ? null : latestUs,
    ...obstacles,
    evidence: placesOf(...end.evidence, ...evidence),
  };
}

/** Whose end began this time, and what that end was. */
function endFor(stretch: Stretch, period: Period, background: Background) {
  const { reign, end, fromUs, toUs } = period;
  const [heard, before] = [endByOthers(stretch, period, background), reign?.leader ?? null];
  const [isUnheard, isFirst] = [['unheard', 'ended'].includes(heard.cause.kind), fromUs === reign?.fromUs];
  if (end === null || Math.min(end.us, toUs) > stretch.toUs || (end.us <= fromUs && !isFirst))
    return { ...heard, before: isUnheard || isFirst ? before : null };
  // A leader that learns of a higher term long after the others had missed it was not deposed by that term.
  const isLate = isUnheard && !('peers' in end.cause) && end.us > stretch.fromUs + 3 * BRIEF_US;
  return { ...(isLate ? heard : end), before };
}

function obstaclesIn({ fromUs, toUs }: Stretch, latestUs: number, before: string | null, background: Background) {
  const [voters, near] = [background.voters(fromUs), background.troubles.during(fromUs, toUs + STOP_US)];
  const absent = near.filter(
    (one) => [before, ...voters].includes(one.server) && (one.earliestUs ?? one.fromUs) <= toUs,
  );
  // Of some processes only the next start is known.
  const countAt = (us: number) =>
    new Set(
      absent.filter((one) => isIn(one, us) || (one.fromUs === one.toUs && us < one.toUs)).map(({ server }) => server),
    ).size;
  const lacksMajority = absent.some((one) => 2 * countAt(Math.max(fromUs, one.fromUs)) >= voters.length);
  const tries = background.lost.during(fromUs, latestUs - 1).filter((one) => one.fromUs >= fromUs);
  return { absent, lacksMajority, elections: tries.find(({ why }) => why !== 'otherWon') ?? null };
}

/** Whether nobody leads when the logs end. The last proof may also end because a server has found a leader. */
function isLasting(fromUs: number, period: Period, background: Background): boolean {
  const { proven, searches, timeoutUs, doClocksDiffer } = background;
  const { end, toUs } = period;
  // A leader that lacked a majority only at first goes on without a word.
  if (end === null && fromUs - (period.reign?.fromUs ?? 0) < 3 * BRIEF_US) return false;
  if (end !== null && toUs - end.us > timeoutUs && hidesNobody(period, end, background)) return true;
  // Somebody may have been elected just after the last line, unless too few servers ran.
  const last =
    doClocksDiffer || (toUs - fromUs < timeoutUs && searches.during(toUs, toUs).length > 0)
      ? undefined
      : proven.during(Math.max(fromUs, toUs - 2 * timeoutUs), toUs).at(-1);
  return last !== undefined && !searches.during(last.toUs, last.toUs).some((one) => one.hasFound);
}

/** What followers know about the end of a leader whose own lines do not tell it. */
function endByOthers({ fromUs, toUs }: Stretch, { reign, fromUs: afterUs }: Period, background: Background): End {
  const { allMentions, timeoutUs, searches, events, troubles } = background;
  const mentions = allMentions.get(reign?.leader ?? '') ?? [];
  const [search] = searches.during(fromUs, toUs);
  const unnoticed = troubles
    .during(Math.max(afterUs, fromUs - STOP_US), toUs)
    .flatMap(
      (one) => ((one.kind === 'ended' || one.fromUs === one.toUs) && one.why !== 'closed' && one.earliestUs) || [],
    );
  const earliestUs = Math.max(afterUs, Math.min(search ? search.fromUs : fromUs, ...unnoticed));
  const plain = { us: fromUs, earliestUs, evidence: placesOf(search?.first, within(events, fromUs, toUs)[0]) };
  const missed = within(mentions, fromUs - 2 * timeoutUs, toUs + STOP_US).find((event) => leaderIn(event) !== null);
  const silence = missed && firstSilence(mentions, Math.max(afterUs, fromUs - 3 * timeoutUs), toUs + 1, background);
  const back = troubles
    .during(fromUs - 3 * timeoutUs, toUs)
    .find(
      (one) =>
        one.kind === 'cutOff' && one.fromUs < fromUs - 3 * timeoutUs && (one.toUs ?? Infinity) <= fromUs + timeoutUs,
    );
  const isAlone = (one: Search): boolean =>
    one.fromUs < fromUs - 2 * timeoutUs && !is(one.first, 'started') && (silence?.event ?? one).server === one.server;
  const peer = back?.server ?? (search && isAlone(search) ? search.server : null);
  if (peer !== null) return { ...plain, cause: { kind: 'challenged', peer } };
  if (!silence) return { ...plain, cause: { kind: 'unknown' } };
  const { sinceUs: us, event } = silence;
  const isClosed =
    within(mentions, us, toUs).some(showsEnd) &&
    !within(mentions, us - STOP_US, toUs + 2 * STOP_US).some(
      (one) => is(one, 'contactLost') && one.fact.why === 'unreachable',
    );
  return {
    us,
    earliestUs: silence.earliestUs,
    cause: isClosed ? { kind: 'ended', peers: [] } : { kind: 'unheard', peer: event.server },
    evidence: placesOf(event),
  };
}

/** So many servers were told to stop that no majority was left. The others may follow the leader before they elect one. */
function shutdownIn(absent: readonly Trouble[], { cause, us }: End, voters: number): EndCause | null {
  if (cause.kind !== 'stopped' && cause.kind !== 'majorityGone') return null;
  const stops = absent.filter(
    ({ kind, fromUs }) => kind === 'stopped' && fromUs <= us + (cause.kind === 'stopped' ? STOP_US : 0),
  );
  const isShutdown = stops.some(({ fromUs }) => 2 * stops.filter((stop) => isIn(stop, fromUs)).length >= voters);
  return isShutdown ? { kind: 'shutdown', peers: [...new Set(stops.map(({ server }) => server))] } : null;
}

/** How the leader was elected. If its log shows fewer votes than a majority, some of its lines are missing. */
function electionOf({ leader, isHearsay, term, fromUs, evidence }: Reign, background: Background) {
  const lines = within(background.logs.get(leader) ?? [], fromUs - STOP_US, fromUs)
    .filter((event) => is(event, 'voteCounted'))
    .filter(({ fact }) => fact.isGranted && !fact.isPre && fact.term === term);
  const votes = new Set(lines.map(({ fact }) => fact.peer)).size;
  const voters = background.areVotersKnown(fromUs) ? background.voters(fromUs).length : null;
  const isMajority = voters !== null && 2 * votes > voters && votes <= voters;
  const after: Winner = { leader, isElected: !isHearsay, term, votes: isMajority ? votes : null, voters };
  return { after, evidence: placesOf(...evidence, ...lines) };
}

/** Whoever shuts a cluster down by hand stops the next server within this time. */
const NEXT_US = 60_000_000;

/** When somebody began to stop the servers for good; null if the cluster ran on, or tried to. */
export function shutdownStart(last: LogFinding | undefined, { endUs, troubles, voters }: Background): number | null {
  if (last?.type !== 'leaderChange' || last.toUs !== null || last.cause.kind !== 'shutdown') return null;
  const stops = troubles.at(endUs).flatMap((one) => (one.kind === 'stopped' && one.toUs === null ? one.fromUs : []));
  if (2 * stops.length < voters(endUs).length || endUs - Math.max(...stops) > 2 * STOP_US) return null;
  return stops.reduceRight((us, stop) => (us - stop < NEXT_US ? Math.min(us, stop) : us), last.fromUs);
}

/** The last leader, if a log would show that it led no longer. */
export function lastLeaderOf(last: LogFinding | undefined, background: Background): LogReport['lastLeader'] {
  const { endUs, logs, spans, missing, tellsLeaders } = background;
  if (last?.toUs === null) return 'nobody';
  if (last === undefined || !('after' in last) || last.after === null) return null;
  const [{ leader, term }, us] = [last.after, ('latestUs' in last && last.latestUs) || last.toUs];
  const isCalm = ({ server }: LogSpan): boolean =>
    (server === leader || tellsLeaders) &&
    !within(logs.get(server) ?? [], us + 1, endUs).some((event) => showsSilence(event) || is(event, 'newerTerm'));
  const isWatched = spans.some((span) => span.fromUs <= us && span.toUs >= endUs - 2 * US_PER_SECOND && isCalm(span));
  return isWatched && missing.noneNear(us, endUs) ? { leader, term } : null;
}

/** Whether enough whole logs go from the start of the cluster to its last leader, and each change is explained. */
export function showsEveryGap(
  reigns: readonly Reign[],
  changes: readonly LogFinding[],
  background: Background,
): boolean {
  const { events, endUs, spans, missing, voters, troubles, tellsLeaders, lost } = background;
  const isNext = ({ isHearsay, term, fromUs }: Reign, nth: number): boolean => {
    const [before, last] = [reigns[nth - 1], (term ?? 0) - 1];
    if (isHearsay || before === undefined) return !isHearsay && (is(events[0], 'started') || last < 2);
    return before.term === last || lost.during(before.fromUs, fromUs).some(({ terms }) => terms.includes(last));
  };
  const isTold = (one: LogFinding): boolean =>
    'cause' in one && one.toUs === one.latestUs && !['unknown', 'unheard', 'challenged'].includes(one.cause.kind);
  const gone = troubles.at(endUs).map(({ server }) => server);
  const whole = spans.filter(
    ({ server, toUs }) =>
      toUs + (tellsLeaders ? 0 : 1.5 * US_PER_SECOND) >= (reigns.at(-1)?.fromUs ?? 0) || gone.includes(server),
  );
  const isWatched = (tellsLeaders ? 2 : 1) * whole.length >= voters(endUs).length && missing.noneNear(0, endUs);
  return isWatched && reigns.every(isNext) && changes.slice(1).every(isTold);
}
