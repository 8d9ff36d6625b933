import { US_PER_SECOND } from '../../../../base/time.ts';
import { around, type ClusterEvent, is, type Lines, takes, within } from '../evidence/events.ts';
import type { Evidence } from '../evidence/evidence.ts';
import { isLeadersLine, showsSilence } from '../evidence/signs.ts';
import { type LinePlace, placeOf, placesOf, type ServerKey } from '../recording.ts';

/** Nobody starts another election within this time. */
const SOON_US = 500_000;

/** The time in which a server led. */
export interface Reign {
  readonly leader: ServerKey;
  /** Null if no line tells it. */
  readonly term: number | null;
  readonly fromUs: number;
  /** When it learned that it leads no longer. Null if its log does not say it. */
  readonly toUs: number | null;
  readonly evidence: readonly LinePlace[];
  readonly end: LinePlace | null;
  /** No line of the leader tells its election, which may have been earlier. */
  readonly isHearsay: boolean;
}

/** Who led when: by the lines about elections, and where these are missing, by any line that names a leader. */
export function reignsOf(evidence: Evidence): Reign[] {
  const { logs, events, missing } = evidence;
  const roles = new Map(
    [...logs].map(([server, log]) => [server, log.filter((event) => is(event, 'role', 'started', 'quorumLost'))]),
  );
  const reignAt = (event: ClusterEvent, leader: ServerKey, term: number | null, fromUs = event.us): Reign => {
    const end = endOf(roles.get(leader) ?? [], { ...event, us: fromUs }, term);
    const isHearsay = event.server !== leader || !is(event, 'role', 'leaderKnown');
    return {
      leader,
      term,
      fromUs,
      toUs: end?.us ?? null,
      evidence: placesOf(event),
      end: end ? placeOf(end) : null,
      isHearsay,
    };
  };
  const found = [...roles].flatMap(([server, log]) =>
    log.flatMap((event, nth) => {
      const before = log[nth - 1];
      if (!takes(event, 'leader') || (takes(before, 'leader') && event.us - before.us <= US_PER_SECOND)) return [];
      // hashicorp/raft does not write in which term it leads.
      const isOwn =
        takes(before, 'candidate') && (event.us - before.us < SOON_US || missing.noneNear(before.us, event.us));
      return [reignAt(event, server, event.fact.term ?? (isOwn ? before.fact.term : null))];
    }),
  );
  const terms = new Set<number | null>([null]);
  const reigns = found.filter(({ term }) => term === null || (!terms.has(term) && terms.add(term)));
  for (const event of events) {
    if (!is(event, 'leaderKnown') || terms.has(event.fact.term)) continue;
    // Old versions of etcd also name servers that never led.
    const [before, after] = around(roles.get(event.fact.peer) ?? [], event.us);
    if (
      takes(before, 'follower') &&
      before.fact.term === event.fact.term &&
      after !== undefined &&
      missing.noneNear(event.us, event.us)
    )
      continue;
    terms.add(event.fact.term);
    reigns.push(reignAt(event, event.fact.peer, event.fact.term));
  }
  const inTime = byTerm(reigns).sort((a, b) => a.fromUs - b.fromUs || (a.term ?? 0) - (b.term ?? a.term ?? 0));
  for (const line of events) {
    const [event, leader, own = []] = [beforeFirst(line, inTime[0]), leaderIn(line), roles.get(line.server)];
    if (leader === null || !isUntold(event, around(own, event.us - SOON_US)[0], inTime, evidence)) continue;
    const fromUs = ledSince(event, own, around(inTime, event.us - 1)[0], evidence);
    inTime.splice(inTime.findLastIndex((reign) => reign.fromUs < fromUs) + 1, 0, reignAt(event, leader, null, fromUs));
  }
  return inTime;
}

/** The first line after the election in which the leader is none. Lines of the same moment may be out of order. */
function endOf(roles: Lines, { us, line }: ClusterEvent, term: number | null) {
  const [, later] = around(roles, us + US_PER_SECOND);
  return within(roles, us, later?.us ?? Infinity).find((event) => {
    if (takes(event, 'leader')) return false;
    if (!is(event, 'role') || event.fact.term === null || term === null)
      return event.us > us || (event.line > line && !takes(event, 'candidate'));
    return event.fact.term > term || (event.fact.role !== 'candidate' && event.us - us > SOON_US);
  });
}

/** Where lines tell whole seconds only, or a server learns of a leader late, terms tell who led first. */
function byTerm(reigns: readonly Reign[]): Reign[] {
  let nextUs = Infinity;
  return reigns
    .toSorted((a, b) => (b.term ?? 0) - (a.term ?? 0))
    .map((reign) => {
      if (reign.term === null || reign.fromUs - nextUs > US_PER_SECOND) return reign;
      nextUs = Math.min(reign.fromUs, nextUs);
      return { ...reign, fromUs: nextUs };
    });
}

/** Who leads, or has led until now, by a line that tells no election. */
export function leaderIn({ fact, server }: ClusterEvent): ServerKey | null {
  if (fact.type === 'electionTimeout') return fact.lastLeader;
  if (fact.type === 'leaderLost' || (fact.type === 'leaderKnown' && fact.term === null)) return fact.peer;
  if (fact.type === 'hasLed') return fact.peer ?? server;
  return isLeadersLine(fact) ? server : null;
}

/** Whether the line names a leader that its writer cannot have from one of these reigns. `since`: its last change of role. */
function isUntold(event: ClusterEvent, since: ClusterEvent | undefined, reigns: readonly Reign[], evidence: Evidence) {
  const [{ us, server }, leader] = [event, leaderIn(event) ?? ''];
  const [[last, next], isNews] = [around(reigns, showsSilence(event) ? us - 1 : us), is(event, 'leaderKnown')];
  // Some lines of a leader come after the one in which it steps down.
  if (server === leader && (since ? !takes(since, 'candidate') : last)) return false;
  // Whoever learns of a leader also names the one before, and so does a server that has not heard of it.
  if (last && !isNews && us - last.fromUs < (is(event, 'electionTimeout') ? evidence.timeoutUs : SOON_US)) return false;
  const sinceUs = since ? since.us - US_PER_SECOND : -Infinity;
  const possible = [around(reigns, sinceUs)[0], ...within(reigns, sinceUs, isNews ? us + US_PER_SECOND : us)];
  if (last && !evidence.areClocksKnown) possible.push(next);
  return possible.every((reign) => reign === undefined || evidence.areDistinct(reign.leader, leader));
}

/** Whoever learns of the first leader in these logs also names the one that led until then. */
function beforeFirst(line: ClusterEvent, first: Reign | undefined): ClusterEvent {
  const isEarlier = first && is(line, 'hasLed') && first.leader !== leaderIn(line) && line.us - first.fromUs < SOON_US;
  return isEarlier ? { ...line, us: Math.min(line.us, first.fromUs - 1) } : line;
}

/** A candidate becomes a follower when it finds a leader. A follower of hashicorp/raft changes its leader without a word. */
function ledSince(event: ClusterEvent, roles: Lines, last: Reign | undefined, evidence: Evidence): number {
  const [{ missing, timeoutUs, tellsLeaders, logs }, [since]] = [evidence, around(roles, event.us - SOON_US)];
  const [sinceUs, lastUs] = [since ? since.us : -Infinity, last ? last.fromUs : -Infinity];
  const hasFound = takes(around(roles, sinceUs - 1)[0], 'candidate') && takes(since, 'follower');
  if (is(event, 'leaderKnown')) return event.us;
  if (hasFound && lastUs < sinceUs && missing.noneNear(sinceUs, event.us)) return sinceUs;
  // A late heartbeat tells since when the leader has sent none.
  const lateUs = is(event, 'slow') ? Number(event.fact.worstUs) : 0;
  const leastUs = event.us - lateUs - (showsSilence(event) ? 2.5 : Number(!last)) * timeoutUs;
  // etcd would have told of another leader since its log began.
  const lines = tellsLeaders && !last && missing.noneNear(0, event.us) ? logs.get(event.server) : undefined;
  return Math.max(lastUs + 1, sinceUs, Math.min(leastUs, lines?.[0]?.us ?? leastUs));
}
