import { US_PER_SECOND } from '#base/time.ts';
import { showsLeaderOrQuorumTimeout } from '../evidence/contact-signals.ts';
import { isEventType, sliceByTime } from '../evidence/events.ts';
import type { ServerKey } from '../recording.ts';
import type { DiagnosisContext, LeadershipEnd } from './causes.ts';
import type { LoggedLeaderPeriod } from './leader-periods.ts';
import type { TimeIntervalUs } from './leaderless.ts';

/**
 * Checks a leaderless interval against the proof that the last leader led, and returns the parts that stand. Intervals
 * rest on estimates of who voted and who ran, so a line that shows a leader with a majority overrules them.
 */
export function checkAgainstLeadership(
  interval: TimeIntervalUs,
  leaderPeriod: LoggedLeaderPeriod,
  end: LeadershipEnd | null,
  context: DiagnosisContext,
): TimeIntervalUs[] {
  const { fromUs, toUs } = interval;
  const hasEnded = end !== null && end.us <= toUs;
  const isNoticedAfter = (us: number): boolean =>
    hasEnded || sliceByTime(context.events, us + 1, toUs).some(showsLeaderOrQuorumTimeout);
  const ledUs = findLastMajorityContact(interval, leaderPeriod, context);
  if (ledUs !== null) return isNoticedAfter(ledUs) ? [{ fromUs: ledUs, toUs }] : [];
  // The winner of an election had a majority. It may lose it at once, but then some server notices.
  return fromUs === leaderPeriod.fromUs && toUs > fromUs && !leaderPeriod.isHearsay && !isNoticedAfter(fromUs)
    ? []
    : [interval];
}

/**
 * Returns the last time in the interval at which the leader replicated to enough followers for a majority, or null.
 * Contacts in the last second are what ends the interval, so they do not contradict it.
 */
function findLastMajorityContact(
  { fromUs, toUs }: TimeIntervalUs,
  leaderPeriod: LoggedLeaderPeriod,
  { logs, voters, timeoutUs }: DiagnosisContext,
): number | null {
  const untilUs = Math.min(toUs, leaderPeriod.toUs ?? Infinity) - US_PER_SECOND;
  const contacts = new Map<ServerKey, number>();
  let ledUs: number | null = null;
  for (const event of sliceByTime(logs.get(leaderPeriod.leader) ?? [], fromUs + 1, untilUs)) {
    if (!isEventType(event, 'contactRestored') || !event.fact.isLate) continue;
    contacts.set(event.fact.peer, event.us);
    const all = voters(event.us);
    const followers = all.filter((voter) => event.us - (contacts.get(voter) ?? -Infinity) < timeoutUs);
    if (2 * (followers.length + 1) > all.length) ledUs = event.us;
  }
  return ledUs;
}
