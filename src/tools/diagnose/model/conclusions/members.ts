import { around, type ClusterEvent, hasAny, is, takes, within } from '../evidence/events.ts';
import type { Evidence } from '../evidence/evidence.ts';
import { kept, type MemberChange, placesOf, type ServerKey } from '../recording.ts';
import type { Configuration, LogFinding } from './report.ts';

const AT_ONCE_US = 500_000;
/** In this time after it has found a leader, a server may still read old configurations from its log. */
const READING_US = 1_000_000;

/**
 * The configuration of the cluster at any time. A server that starts first goes through the old configurations of its
 * log, so only those are changes that it writes once it knows a leader.
 */
export class Members {
  readonly changes: LogFinding[] = [];
  readonly configurations: { readonly us: number; readonly now: Configuration }[] = [];
  /** When a line first says that a server was removed. */
  readonly removedUs = new Map<ServerKey, number>();
  private readonly evidence: Evidence;

  constructor(evidence: Evidence) {
    this.evidence = evidence;
    const { events, logs } = evidence;
    const hasLists = events.some((event) => is(event, 'configuration'));
    const readsUntilUs = new Map<ServerKey, number>();
    for (const event of events) {
      const { server, us } = event;
      const untilUs = readsUntilUs.get(server) ?? Infinity;
      if (is(event, 'started', 'stateRead')) readsUntilUs.delete(server);
      if (is(event, 'leaderKnown') || takes(event, 'leader'))
        readsUntilUs.set(server, Math.min(untilUs, us + READING_US));
      if (is(event, 'configuration')) this.note(event.fact, event, us <= untilUs);
      if (is(event, 'memberChanged') && event.fact.change === 'removed')
        kept(this.removedUs, event.fact.peer, () => us);
      // Old versions of etcd write only the changes, so all of them count from the start of a server on.
      if (hasLists || !is(event, 'memberChanged') || !is(logs.get(server)?.[0], 'started')) continue;
      const others = (this.configurations.at(-1)?.now.voters ?? []).filter((peer) => peer !== event.fact.peer);
      const voters = event.fact.change === 'added' ? [...others, event.fact.peer] : others;
      this.note({ voters, learners: [] }, event, us <= untilUs);
    }
  }

  /** Null if no line until then tells it, or if no log would show that it has changed since. */
  at(us: number): Configuration | null {
    const [last] = around(this.configurations, us);
    const isWatched = last && this.evidence.spans.some((span) => span.fromUs <= last.us && span.toUs >= us);
    return isWatched ? last.now : null;
  }

  private note(next: Configuration, event: ClusterEvent, isReading: boolean): void {
    const { us, server } = event;
    const now = this.configurations.at(-1)?.now ?? { voters: [], learners: [] };
    const log = this.evidence.logs.get(server) ?? [];
    const near = within(log, us - AT_ONCE_US, us + AT_ONCE_US);
    // While a server reads, each configuration is larger than the one before. If its log ends there, a larger one may follow.
    const isReplayed = near.some(
      (other) => other.us >= us && is(other, 'configuration') && other.fact.voters.length > next.voters.length,
    );
    const isLargest = next.voters.length > now.voters.length && hasAny(log, us + AT_ONCE_US, Infinity);
    // A server that has fallen behind reports old configurations late.
    const isOld = this.configurations.some((before) => changesBetween(before.now, next).length === 0);
    if (next.voters.length === 0 || isReplayed || isOld || (isReading && !isLargest)) return;
    this.configurations.push({ us, now: next });
    // A cluster changes one server at a time, so otherwise lines are missing.
    const [change, more] = isReading ? [] : changesBetween(now, next);
    if (change === undefined || more !== undefined) return;
    const isNamed = near.some((other) => other.line === event.line && is(other, 'memberChanged'));
    if (isNamed || this.evidence.missing.noneNear(us, us))
      this.changes.push({ type: 'memberChanged', ...change, fromUs: us, toUs: us, evidence: placesOf(event) });
  }
}

/** By what a server was and what it is: no member, a learner or a voter. */
const CHANGES: readonly (readonly (MemberChange | null)[])[] = [
  [null, 'addedAsLearner', 'added'],
  ['removed', null, 'promoted'],
  ['removed', 'demoted', null],
];

function changesBetween(before: Configuration, next: Configuration) {
  const all = new Set([before, next].flatMap(({ voters, learners }) => [...voters, ...learners]));
  return [...all].flatMap((peer) => {
    const rankIn = ({ voters, learners }: Configuration): number =>
      voters.includes(peer) ? 2 : Number(learners.includes(peer));
    const change = CHANGES[rankIn(before)]?.[rankIn(next)];
    return change ? [{ change, peer }] : [];
  });
}
