import { US_PER_SECOND } from '../../../../base/time.ts';
import { around, type ClusterEvent, hasAny, is, type Lines, takes, within } from '../evidence/events.ts';
import type { Evidence } from '../evidence/evidence.ts';
import { firstSilence, type Silence, timeoutOf } from '../evidence/signs.ts';
import { type LinePlace, placesOf, type ServerKey } from '../recording.ts';
import { STOP_US } from './absences.ts';
import type { Search, Stretch } from './leaderless.ts';
import type { LostElections } from './lost-elections.ts';
import type { Reign } from './reigns.ts';
import type { EndCause } from './report.ts';
import { hasEnded, type Times, type Trouble } from './troubles.ts';

/** Less than this does not make others start an election. */
const SLOW_US = 500_000;
const LONGEST_SLOW_US = 60_000_000;

/** Everything that can tell when and why there was no leader. */
export interface Background extends Evidence {
  readonly endUs: number;
  readonly troubles: Times<Trouble>;
  readonly searches: Times<Search>;
  readonly proven: Times<Stretch>;
  readonly lost: Times<LostElections>;
  readonly voters: (us: number) => readonly ServerKey[];
  readonly areVotersKnown: (us: number) => boolean;
}

/** A leader led no longer at `us`, and perhaps since `earliestUs`. */
export interface End {
  readonly us: number;
  readonly earliestUs: number;
  readonly cause: EndCause;
  readonly evidence: readonly LinePlace[];
}

/** When and why a reign ended: the first thing from which the leader did not recover. Null if no line shows it. */
export function endOf(reign: Reign, next: Reign | undefined, background: Background): End | null {
  const untilUs = Math.min(reign.toUs ?? Infinity, next?.fromUs ?? Infinity);
  const told =
    (next && handOverOf(reign, next, untilUs, background)) ??
    absence(reign, untilUs, background) ??
    removal(reign, untilUs, background);
  if (told !== null || untilUs === Infinity) return told;
  return (
    slownessOf(reign, untilUs, background) ?? cutOff(reign, untilUs, background) ?? deposed(reign, untilUs, background)
  );
}

/** The leader did not run, or too many others did not. */
function absence(reign: Reign, untilUs: number, background: Background): End | null {
  const own = background.troubles.during(reign.fromUs + 1, untilUs).filter(({ server }) => server === reign.leader);
  // Whoever was told to stop may still be elected.
  const died = own.find(
    (one) => hasEnded(one) && one.fromUs >= reign.fromUs - (one.kind === 'stopped' ? US_PER_SECOND : 0),
  );
  const endUs = Math.min(died?.earliestUs ?? died?.fromUs ?? untilUs, background.endUs);
  const [gone, struck] = [majorityGone(reign, endUs, background), lasting('frozen', reign, endUs, background) ?? died];
  const end = struck && ownEnd(struck);
  return end && (gone === null || end.us < gone.us + SLOW_US) ? end : gone;
}

function lasting(kind: Trouble['kind'], { leader, fromUs }: Reign, us: number, { troubles, timeoutUs }: Background) {
  const all = troubles.during(us - 2 * timeoutUs, us);
  return all.find((one) => one.kind === kind && one.server === leader && one.fromUs >= fromUs);
}

function ownEnd({ kind, peers, fromUs: us, earliestUs = us, evidence }: Trouble): End {
  return { us, earliestUs, cause: { kind: kind === 'neverSeen' ? 'ended' : kind, peers }, evidence };
}

function removal({ leader, fromUs }: Reign, untilUs: number, { allMentions }: Background): End | null {
  const line = within(allMentions.get(leader) ?? [], fromUs, untilUs).find(
    (event) => is(event, 'memberChanged') && event.fact.change === 'removed',
  );
  return line ? { us: line.us, earliestUs: line.us, cause: { kind: 'removed' }, evidence: placesOf(line) } : null;
}

/** The leader says that it has no majority: since when, as far as its lines about single followers tell it. */
function quorumLoss({ leader, fromUs, toUs }: Reign, background: Background) {
  const [{ logs, voters }, timeoutUs] = [background, timeoutOf(leader, background)];
  const log =
    toUs === null ? [] : within(logs.get(leader) ?? [], Math.max(fromUs, toUs - 3 * timeoutUs), toUs + STOP_US);
  const line = log.find((event) => is(event, 'quorumLost') && event.us === toUs);
  if (line === undefined) return null;
  const peers = new Set([...voters(line.us), ...log.flatMap(({ fact }) => ('silentUs' in fact ? fact.peer : []))]);
  const silences = [...peers].flatMap((peer) => {
    const about = log.filter((event) => is(event, 'contactLost') && event.fact.peer === peer);
    return firstSilence(about, line.us - 2.5 * timeoutUs, line.us, background) ?? [];
  });
  // hashicorp/raft steps down as soon as it has missed one follower too many.
  const isLast = ({ sinceUs, earliestUs, event }: Silence) =>
    sinceUs === earliestUs && line.us - event.us < SLOW_US / 50;
  silences.sort((a, b) => a.sinceUs - b.sinceUs);
  const last = silences.findLast(isLast) ?? silences[Math.ceil(voters(line.us).length / 2) - 1];
  const isExact = last !== undefined && last.sinceUs === last.earliestUs;
  const us = isExact
    ? last.sinceUs
    : Math.min(line.us - timeoutUs, Math.max(line.us - 2 * timeoutUs, last?.sinceUs ?? Infinity));
  const earliestUs = Math.min(us, Math.max(line.us - 2 * timeoutUs, last?.earliestUs ?? 0));
  return { us, earliestUs, evidence: placesOf(isExact ? last.event : null, line) };
}

/** The leader ran, but so many others did not that no majority was left. */
function majorityGone(reign: Reign, endUs: number, background: Background): End | null {
  const { troubles, timeoutUs } = background;
  const [voters, loss] = [background.voters(endUs), quorumLoss(reign, background)];
  // Where the leader misses its majority, it is enough that a process may have ended by then.
  const gone = troubles
    .during(loss === null ? endUs : endUs - timeoutUs, loss === null ? endUs : endUs + LONGEST_SLOW_US)
    .filter(
      ({ server, fromUs, earliestUs }) =>
        server !== reign.leader && voters.includes(server) && (earliestUs ?? fromUs) <= endUs,
    )
    .filter(
      ({ kind, missedUs = Infinity }) =>
        kind !== 'cutOff' && (loss !== null || (kind !== 'neverSeen' && missedUs >= endUs)),
    )
    .filter(({ server }, nth, all) => all.findIndex((other) => other.server === server) === nth);
  const last = gone[Math.ceil(voters.length / 2) - 1];
  // A leader that has committed its own removal had a majority until then.
  if (last === undefined || removal(reign, endUs, background) !== null) return null;
  const [peers = [], ended = []] = [gone, gone.filter(hasEnded)].map((some) => some.map(({ server }) => server));
  const evidence = [...gone.flatMap((trouble) => trouble.evidence.slice(0, 2)), ...(loss?.evidence ?? [])];
  const { fromUs: us, earliestUs = us } = last;
  const isExact = us === earliestUs && us <= endUs && last.kind !== 'neverSeen' && last.why !== undefined;
  return {
    ...(isExact || last.kind === 'stopped' ? { us, earliestUs } : (loss ?? { us, earliestUs })),
    cause: { kind: 'majorityGone', peers, ended },
    evidence,
  };
}

function cutOff(reign: Reign, untilUs: number, background: Background): End | null {
  const cut = lasting('cutOff', reign, untilUs, background);
  const loss = quorumLoss(reign, background);
  if (loss === null || loss.us > untilUs)
    return cut === undefined || reign.toUs === untilUs || untilUs - cut.fromUs > 5 * background.timeoutUs
      ? null
      : { ...ownEnd(cut), cause: { kind: 'cutOff', peers: cut.peers, isHearsay: true } };
  return {
    ...loss,
    // Followers may have missed it earlier.
    us: cut && cut.fromUs >= loss.earliestUs ? Math.min(loss.us, cut.fromUs) : loss.us,
    cause: { kind: 'cutOff', peers: cut?.peers ?? [] },
    evidence: [...(cut?.evidence ?? []), ...loss.evidence],
  };
}

/** The leader was slow just before it was replaced. A line is written when the slow thing is done, so it may come later. */
function slownessOf({ leader, fromUs }: Reign, endUs: number, { logs }: Background): End | null {
  const sinceUs = Math.max(fromUs, endUs - US_PER_SECOND);
  for (const event of within(logs.get(leader) ?? [], sinceUs, endUs + LONGEST_SLOW_US)) {
    const { fact } = event;
    if (fact.type !== 'slow' || fact.what === 'apply' || (fact.worstUs ?? SLOW_US) < SLOW_US) continue;
    const us = event.us - (fact.worstUs ?? 0);
    if (us <= endUs) return { us, earliestUs: us, cause: { kind: 'slow', what: fact.what }, evidence: placesOf(event) };
  }
  return null;
}

/** The leader asked another server to take over: because somebody ordered it, or because its process was to end. */
function handOverOf(reign: Reign, next: Reign, us: number, background: Background): End | null {
  const { logs, missing, timeoutUs, tellsLeaders } = background;
  const meanwhile = (server: ServerKey): Lines =>
    within(
      logs.get(server) ?? [],
      Math.max(reign.fromUs, us - timeoutUs),
      Math.min(next.fromUs, us + timeoutUs) + SLOW_US,
    );
  const start = meanwhile(reign.leader).findLast((event) => is(event, 'transferStarted'));
  const lines = meanwhile(next.leader);
  // hashicorp/raft only leaves out the timeout before the election.
  const isWhole = missing.noneNear(us, us) && hasAny(logs.get(next.leader) ?? [], 0, us - SLOW_US);
  const isAsked =
    !tellsLeaders && next.fromUs - us < SLOW_US / 5 && isWhole && !lines.some((event) => is(event, 'electionTimeout'));
  const taken = lines.find((event) =>
    is(event, 'transferReceived')
      ? (event.fact.peer ?? reign.leader) === reign.leader
      : isAsked && takes(event, 'candidate') && next.leader !== reign.leader,
  );
  if (start === undefined && taken === undefined) return null;
  const own = logs.get(reign.leader) ?? [];
  const stop = within(own, us - STOP_US, start?.us ?? us).findLast((event) => is(event, 'stopped'));
  // The line that tells a stop may be missing. But whoever was told to stop soon writes nothing, until it starts again.
  const [, later] = around(own, us + STOP_US);
  const isRunning = later !== undefined && !within(own, us, later.us).some((event) => is(event, 'started'));
  const isSure = isRunning && start !== undefined && missing.noneNear(reign.fromUs, us);
  const isOrdered = stop === undefined ? isSure || null : false;
  return { us, earliestUs: us, cause: { kind: 'handOver', isOrdered }, evidence: placesOf(stop, start, taken) };
}

/** A higher term ends every reign. Whoever brings it may have reached it alone, by elections that nobody answered. */
function deposed(reign: Reign, untilUs: number, background: Background): End | null {
  const { logs, events, missing, timeoutUs, areDistinct } = background;
  const { leader, fromUs, toUs: us, end } = reign;
  if (us === null || us > untilUs + timeoutUs / 2) return null;
  const log = logs.get(leader) ?? [];
  const sign = within(log, Math.max(fromUs, us - SLOW_US), us).findLast((event) => is(event, 'newerTerm'));
  const rivals = within(events, us - SLOW_US / 5, us).filter((event) => takes(event, 'candidate'));
  const peer = [sign?.fact.peer, rivals.at(-1)?.server].find((one) => one && areDistinct(one, leader));
  // A line that is missing may say that the leader asked the other one to take over.
  const isWhole = hasAny(log, 0, us - SLOW_US) && missing.noneNear(fromUs, us);
  const plain = { us, earliestUs: us, evidence: placesOf(sign, end) };
  if (peer && (isWhole || sign?.fact.isAnswer)) return { ...plain, ...challenge(peer, reign, us, sign, background) };
  return { ...plain, cause: sign && isWhole ? { kind: 'challenged', peer: null } : { kind: 'unknown' } };
}

function challenge(
  peer: ServerKey,
  reign: Reign,
  us: number,
  sign: ClusterEvent<'newerTerm'> | undefined,
  background: Background,
) {
  const { logs, lost, timeoutUs, timeoutsUs, allMentions } = background;
  const tries = lost.during(Math.max(reign.fromUs + SLOW_US, us - 2 * timeoutUs), us - timeoutUs);
  const alone = tries.find(({ server }) => server === peer);
  const isHasty = 3 * (timeoutsUs.get(peer) ?? Infinity) < (timeoutsUs.get(reign.leader) ?? 0);
  const lately = within(allMentions.get(peer) ?? [], us - 10 * timeoutUs, us - timeoutUs);
  const wasAway =
    (sign?.fact.term ?? 0) > (reign.term ?? 0) + 1 || lately.some((one) => is(one, 'contactLost', 'voteRefused'));
  const kind = isHasty
    ? 'timeouts'
    : alone || (!logs.has(peer) && wasAway && sign?.fact.isAnswer)
      ? 'returned'
      : 'challenged';
  return { cause: { kind, peer }, evidence: placesOf(alone?.evidence[0], sign, reign.end) } as const;
}
