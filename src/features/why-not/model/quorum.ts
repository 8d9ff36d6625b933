import { hasEntry } from '#analysis/logs/entry-copies.ts';
import { getPoll, meetsThreshold, type Tally } from '#analysis/tallies/tally.ts';
import {
  type ConditionClaim,
  filterUnmetConditions,
  type WhyNotCondition,
} from '#languages/driver/model/preconditions/condition.ts';
import type { ServerId } from '#raft/configuration.ts';
import { type ClusterView, isLeader } from '#timeline/cluster-view.ts';
import { MIN_ENTRIES_BEHIND } from './facts.ts';

/** Sums up the condition for a majority: how many servers it takes, and why the missing ones do not count. */

/** These pass with the next messages or the next election. */
const PASSING_REASONS = ['newerTerm', 'voted', 'refused', 'writing', 'awaited'] as const;
const LASTING_REASONS = [
  ...([
    'cutOffWithNewerLog',
    'newerLog',
    'overruled',
    'crashed',
    'neverStarted',
    'frozen',
    'cutOff',
    'hanging',
    'emptied',
  ] as const),
  ...(['leads', 'hearsLeader', 'restarted', 'held', 'snapshot', 'behind'] as const),
];
type AbsenceReason = (typeof PASSING_REASONS | typeof LASTING_REASONS)[number];

interface Absence {
  readonly reason: AbsenceReason;
  readonly servers: readonly ServerId[];
}

export interface MissingQuorum {
  readonly tally: Tally;
  /** The entry whose copies are counted. */
  readonly index: number | undefined;
  /** True if too few servers are left for the next messages to complete it. */
  readonly isBlocked: boolean;
  readonly absences: readonly Absence[];
}

/** Returns null if the condition is not about a number of servers, or if no number would be enough. */
export function summarizeQuorum(view: ClusterView, { claim, parts }: WhyNotCondition): MissingQuorum | null {
  if (!('tally' in claim) || claim.tally.halves.some(({ needed }) => needed === null)) return null;
  const { tally } = claim;

  const asker = claim.key === 'majority' && claim.isUnderWay ? view.server(claim.server) : null;
  const refusers = asker === null ? [] : (getPoll(asker)?.refused ?? []);
  const missing = filterUnmetConditions(parts).map((part) => {
    const server = getVoter(part.claim);
    const reason = findAbsenceReason(view, part);
    // The candidate is not waiting for a voter that has refused and would agree now, unless that vote has been sent.
    const isSent = part.claim.key === 'ballot' && part.claim.isSent === true;
    return { server, reason: reason === 'awaited' && refusers.includes(server) && !isSent ? 'refused' : reason };
  });
  const groupBy = (reasons: readonly AbsenceReason[]): Absence[] =>
    reasons.flatMap((reason) => {
      const servers = missing.filter((one) => one.reason === reason).map(({ server }) => server);
      return servers.length === 0 ? [] : [{ reason, servers }];
    });

  const lasting = groupBy(LASTING_REASONS);
  const absent = lasting.flatMap(({ servers }) => servers);
  const isBlocked = tally.halves.some(
    (half) => !meetsThreshold({ ...half, counted: half.voters.filter((id) => !absent.includes(id)) }),
  );
  const absences = isBlocked ? lasting : [...lasting, ...groupBy(PASSING_REASONS)];
  return { tally, index: claim.key === 'stored' ? claim.index : undefined, isBlocked, absences };
}

function getVoter(claim: ConditionClaim): ServerId {
  if ('voter' in claim) return claim.voter;
  return 'server' in claim ? (claim.server ?? 0) : 0;
}

function findAbsenceReason(view: ClusterView, part: WhyNotCondition): AbsenceReason {
  const voter = getVoter(part.claim);
  const unmet = filterUnmetConditions(part.parts);
  const objections = unmet.flatMap(({ claim }) => toAbsenceReason(view, claim) ?? []);
  // A server that is down refuses nobody, whatever its log.
  const objection = objections.find((reason) => reason === 'crashed' || reason === 'frozen') ?? objections[0];
  // The remedy has to remove both: the candidate can catch up only once the link works.
  if (objection === 'newerLog' && objections.includes('cutOff')) return 'cutOffWithNewerLog';
  if (objection !== undefined) return objection;

  // Nothing forbids the reply, so it is only late.
  const host = view.host(voter);
  if (host?.diskSpeed === 'hangs') return 'hanging';
  if (unmet.some(({ next }) => next.some((step) => step.kind === 'message' && step.held))) return 'held';
  if (part.claim.key === 'written') return 'writing';
  return findBacklog(view, part.claim) ?? 'awaited';
}

function toAbsenceReason(view: ClusterView, claim: ConditionClaim): AbsenceReason | null {
  switch (claim.key) {
    case 'running':
      if (claim.state === 'paused') return 'frozen';
      return view.wasStarted(claim.server) ? 'crashed' : 'neverStarted';
    case 'noContact':
      if (claim.leads) return 'leads';
      return claim.hasRestarted ? 'restarted' : 'hearsLeader';
    case 'linked':
      return 'cutOff';
    case 'upToDate':
      return 'newerLog';
    case 'allowed':
      return 'overruled';
    case 'hasDisk':
      return 'emptied';
    case 'termNotOlder':
      return 'newerTerm';
    case 'voteFree':
      return 'voted';
    default:
      return null;
  }
}

/** Returns what a follower has to receive before the entry that it is to acknowledge. */
function findBacklog(view: ClusterView, claim: ConditionClaim): 'snapshot' | 'behind' | null {
  if (claim.key !== 'acknowledged') return null;
  const leader = view.server(claim.leader);
  const follower = view.server(claim.server);
  if (!isLeader(leader) || follower === null) return null;
  if ((leader.installing[follower.id] ?? null) !== null) return 'snapshot';

  const earlier = claim.index - MIN_ENTRIES_BEHIND;
  const term = earlier > 0 ? leader.log.termAt(earlier) : undefined;
  return term === undefined || hasEntry(follower.log, { index: earlier, term }) ? null : 'behind';
}
