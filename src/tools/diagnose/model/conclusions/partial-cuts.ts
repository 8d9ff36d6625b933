import { around, type ClusterEvent, type Lines, type ServerLogs, within } from '../evidence/events.ts';
import { isLoss, isStale, showsContact, showsEnd, wayOf } from '../evidence/signs.ts';
import { placesOf, type ServerKey } from '../recording.ts';
import type { Reign } from './reigns.ts';
import type { Times, Trouble } from './troubles.ts';

/** Connections report their loss late: etcd when it has waited for an answer, or when it has tried to connect again. */
const REPORT_DELAY_US = 12_000_000;
/** From an election timeout to a new leader. */
const ELECTION_US = 1_000_000;

/**
 * The times in which a follower missed its leader although the leader led on: the network between these two was cut, and
 * both still reached the others.
 */
export function partialCuts(
  logs: ServerLogs,
  reigns: readonly Reign[],
  troubles: Times<Trouble>,
  timeoutUs: number,
): Trouble[] {
  return [...logs].flatMap(([server, log]) =>
    [...new Set(reigns.map(({ leader }) => leader))].flatMap((leader) => {
      const about = (writer: ServerKey, peer: ServerKey): Lines =>
        (logs.get(writer) ?? []).filter(({ fact }) => 'peer' in fact && fact.peer === peer);
      const between =
        leader === server ? [] : [...about(server, leader), ...about(leader, server)].sort((a, b) => a.us - b.us);
      const heard = between.filter((event) => showsContact(event) && wayOf(event, server) !== 'out');
      let untilUs = -Infinity;
      return log.flatMap((missed): Trouble[] => {
        if (missed.fact.type !== 'electionTimeout' || missed.us < untilUs) return [];
        const [[reign, next], [last, back]] = [around(reigns, missed.us), around(heard, missed.us)];
        const nextUs = next ? next.fromUs : Infinity;
        // Whoever is elected just after that has not missed a leader that led on.
        if (reign?.leader !== leader || missed.us > Math.min(reign.toUs ?? nextUs, nextUs) - ELECTION_US) return [];
        const cut = cutAround(missed, between, Math.max(last?.us ?? 0, untilUs, reign.fromUs), back, timeoutUs);
        untilUs = back?.us ?? (cut === null ? nextUs : Infinity);
        const others = cut === null ? [] : troubles.during(cut.fromUs, cut.fromUs + timeoutUs);
        return cut === null || others.some((one) => [server, leader].includes(one.server))
          ? []
          : [{ ...cut, peers: [leader] }];
      });
    }),
  );
}

/** The cut between the last time that the follower heard its leader and the next; null if no connection was lost. */
function cutAround(
  missed: ClusterEvent,
  between: Lines,
  lastUs: number,
  back: ClusterEvent | undefined,
  timeoutUs: number,
): Omit<Trouble, 'peers'> | null {
  const { server, us } = missed;
  const earliestUs = Math.max(lastUs, us - REPORT_DELAY_US);
  const lines = within(between, earliestUs, back?.us ?? Infinity);
  const loss = lines.find((event) => event.us <= us + REPORT_DELAY_US && isLoss(event) && !isStale(event, lastUs));
  // Where a connection is refused, the process of the leader had ended.
  if (loss?.fact.type !== 'contactLost' || lines.some(showsEnd)) return null;
  const fromUs = Math.max(earliestUs, Math.min(us - timeoutUs, loss.us - (loss.fact.silentUs ?? 0)));
  const isOneWay = lines.some((event) => event.us >= us && event.us !== back?.us && showsContact(event));
  const evidence = placesOf(missed, loss, back);
  return { kind: 'cutOff', server, fromUs, toUs: back?.us ?? null, evidence, ...(isOneWay && { isOneWay }) };
}
