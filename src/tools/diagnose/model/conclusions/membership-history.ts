import {
  type ClusterLogEvent,
  entersRole,
  findItemsAroundTime,
  hasItemInTimeRange,
  isEventType,
  sliceByTime,
} from '../evidence/events.ts';
import type { LogEvidence } from '../evidence/evidence.ts';
import { getOrCreate, type MembershipChangeKind, type ServerKey, toUniqueLineLocations } from '../recording.ts';
import type { LogFinding, LoggedMembership } from './report.ts';

const NEARBY_LINES_US = 500_000;
/** In this time after it has found a leader, a server may still read old configurations from its log. */
const REPLAY_WINDOW_US = 1_000_000;

/**
 * The configuration of the cluster at any time. A server that starts first goes through the old configurations of its
 * log, so only those are changes that it writes once it knows a leader.
 */
export class MembershipHistory {
  readonly changes: LogFinding[] = [];
  readonly configurations: { readonly us: number; readonly now: LoggedMembership }[] = [];
  /** When a line first says that a server was removed. */
  readonly removedUs = new Map<ServerKey, number>();
  private readonly evidence: LogEvidence;

  constructor(evidence: LogEvidence) {
    this.evidence = evidence;
    const { events, logs } = evidence;
    const hasLists = events.some((event) => isEventType(event, 'configuration'));
    const replaysUntilUs = new Map<ServerKey, number>();
    for (const event of events) {
      const { server, us } = event;
      const untilUs = replaysUntilUs.get(server) ?? Infinity;
      if (isEventType(event, 'started', 'stateRead')) replaysUntilUs.delete(server);
      if (isEventType(event, 'leaderKnown') || entersRole(event, 'leader'))
        replaysUntilUs.set(server, Math.min(untilUs, us + REPLAY_WINDOW_US));
      if (isEventType(event, 'configuration')) this.recordConfiguration(event.fact, event, us <= untilUs);
      if (isEventType(event, 'memberChanged') && event.fact.change === 'removed')
        getOrCreate(this.removedUs, event.fact.peer, () => us);
      // Old versions of etcd write only the changes, so all of them count from the start of a server on.
      if (hasLists || !isEventType(event, 'memberChanged') || !isEventType(logs.get(server)?.[0], 'started')) continue;
      const others = (this.configurations.at(-1)?.now.voters ?? []).filter((peer) => peer !== event.fact.peer);
      const voters = event.fact.change === 'added' ? [...others, event.fact.peer] : others;
      this.recordConfiguration({ voters, learners: [] }, event, us <= untilUs);
    }
  }

  /** Null if no line until then tells it, or if no log would show that it has changed since. */
  at(us: number): LoggedMembership | null {
    const [last] = findItemsAroundTime(this.configurations, us);
    const isWatched = last && this.evidence.spans.some((span) => span.fromUs <= last.us && span.toUs >= us);
    return isWatched ? last.now : null;
  }

  private recordConfiguration(next: LoggedMembership, event: ClusterLogEvent, isReplaying: boolean): void {
    const { us, server } = event;
    const now = this.configurations.at(-1)?.now ?? { voters: [], learners: [] };
    const log = this.evidence.logs.get(server) ?? [];
    const near = sliceByTime(log, us - NEARBY_LINES_US, us + NEARBY_LINES_US);
    // While a server reads, each configuration is larger than the one before. If its log ends there, a larger one may follow.
    const isReplayed = near.some(
      (other) => other.us >= us && isEventType(other, 'configuration') && other.fact.voters.length > next.voters.length,
    );
    const isLargest = next.voters.length > now.voters.length && hasItemInTimeRange(log, us + NEARBY_LINES_US, Infinity);
    // A server that has fallen behind reports old configurations late.
    const isOld = this.configurations.some((before) => changesBetween(before.now, next).length === 0);
    if (next.voters.length === 0 || isReplayed || isOld || (isReplaying && !isLargest)) return;
    this.configurations.push({ us, now: next });
    // A cluster changes one server at a time, so otherwise lines are missing.
    const [change, more] = isReplaying ? [] : changesBetween(now, next);
    if (change === undefined || more !== undefined) return;
    const isNamed = near.some((other) => other.line === event.line && isEventType(other, 'memberChanged'));
    if (isNamed || this.evidence.missing.noGapsNear(us, us))
      this.changes.push({
        type: 'memberChanged',
        ...change,
        fromUs: us,
        toUs: us,
        evidence: toUniqueLineLocations(event),
      });
  }
}

/** By what a server was and what it is: no member, a learner or a voter. */
const CHANGE_BY_TRANSITION: readonly (readonly (MembershipChangeKind | null)[])[] = [
  [null, 'addedAsLearner', 'added'],
  ['removed', null, 'promoted'],
  ['removed', 'demoted', null],
];

function changesBetween(before: LoggedMembership, next: LoggedMembership) {
  const all = new Set([before, next].flatMap(({ voters, learners }) => [...voters, ...learners]));
  return [...all].flatMap((peer) => {
    const rankIn = ({ voters, learners }: LoggedMembership): number =>
      voters.includes(peer) ? 2 : Number(learners.includes(peer));
    const change = CHANGE_BY_TRANSITION[rankIn(before)]?.[rankIn(next)];
    return change ? [{ change, peer }] : [];
  });
}
