import { countVotersAmong, type ServerId } from '../../raft/configuration.ts';
import { isLastingRefusal } from './ballot.ts';
import { type ConditionClaimKey, filterUnmetConditions, type WhyNotCondition } from './condition.ts';

/** Decides what to display of a "why not" answer. The page and the CLI share this. */

const MESSAGE_ARRIVAL_CLAIMS: readonly ConditionClaimKey[] = ['voteArrived', 'arrived'];

export type ConditionDisplayState = 'holds' | 'missing' | 'notYet';

export function getConditionDisplayState(condition: WhyNotCondition): ConditionDisplayState {
  if (condition.holds) return 'holds';
  return isOnlyAwaitingMessages(condition) || isMessageArrival(condition) ? 'notYet' : 'missing';
}

function isMessageArrival({ claim }: WhyNotCondition): boolean {
  return MESSAGE_ARRIVAL_CLAIMS.includes(claim.key);
}

/** Whether the only unmet part is a message that has yet to arrive, which the condition's own text already says. */
export function isOnlyAwaitingMessages({ claim, parts }: WhyNotCondition): boolean {
  const missing = filterUnmetConditions(parts);
  const [first] = missing;
  const isClose = missing.length === 1 && first !== undefined && isMessageArrival(first);
  return isClose && (claim.key === 'ballot' || claim.key === 'acknowledged' || claim.key === 'told');
}

/** Returns the parts to display: every voter of a majority, and otherwise only the unmet ones. */
export function getVisibleSubconditions(condition: WhyNotCondition): readonly WhyNotCondition[] {
  const { claim, parts } = condition;
  if (isOnlyAwaitingMessages(condition)) return [];
  const isCount = claim.key === 'majority' || claim.key === 'stored';
  if (isCount) return sortMissingFirst(parts);
  const missing = filterUnmetConditions(parts);
  // Hide "the message has not arrived" if something else is unmet, since that already explains it.
  const relevant = missing.filter((part) => !isMessageArrival(part));
  return relevant.length > 0 ? relevant : missing;
}

/** Returns the unmet conditions that decide the matter however long one waits, so that an answer can lead with them. */
export function listDecisiveConditions(conditions: readonly WhyNotCondition[]): WhyNotCondition[] {
  return filterUnmetConditions(conditions).flatMap((condition) => {
    const { claim, parts } = condition;
    if (claim.key === 'replyKept') return [condition, ...parts];
    if (claim.key === 'allowed' || (claim.key === 'mayStand' && claim.role !== 'leader')) return [condition];
    if (claim.key !== 'majority') return [];
    const refusals = parts.filter((ballot) => ballot.parts.some(isLastingRefusal));
    const refusing = refusals.flatMap((ballot) => (ballot.claim.key === 'ballot' ? [ballot.claim.voter] : []));
    const isBlocked = (half: readonly ServerId[], needed: number | null): boolean =>
      half.length - countVotersAmong(half, refusing) < (needed ?? 0);
    const isLost = isBlocked(claim.voters, claim.needed) || isBlocked(claim.old ?? [], claim.oldNeeded);
    // A rule that is not Raft's is worth naming even where the others could outvote it.
    const overruled = refusals.flatMap((ballot) => ballot.parts.filter((part) => part.claim.key === 'allowed'));
    return isLost ? (refusals[0]?.parts.filter(isLastingRefusal) ?? []) : overruled.slice(0, 1);
  });
}

/**
 * Returns the stopped servers and cut connections that stand in the way. Of a majority, only the servers that are
 * closest to completing it count, so a fault that the others make up for is not blamed.
 */
export function listBlockingFaults(conditions: readonly WhyNotCondition[]): WhyNotCondition[] {
  return filterUnmetConditions(conditions).flatMap((condition) => {
    const { claim, parts } = condition;
    if (claim.key === 'running' || claim.key === 'linked') return [condition];
    const chosen = 'chosen' in claim ? claim.chosen : null;
    const isNeeded = ({ claim: part }: WhyNotCondition): boolean =>
      chosen === null || chosen.includes('voter' in part ? part.voter : 'server' in part ? (part.server ?? 0) : 0);
    return listBlockingFaults(parts.filter(isNeeded));
  });
}

/** Returns the conditions in the order in which they are shown: what is missing, what needs only time, what holds. */
export function sortMissingFirst(conditions: readonly WhyNotCondition[]): WhyNotCondition[] {
  const rank = (condition: WhyNotCondition): number => DISPLAY_ORDER.indexOf(getConditionDisplayState(condition));
  return conditions.toSorted((a, b) => rank(a) - rank(b));
}

const DISPLAY_ORDER: readonly ConditionDisplayState[] = ['missing', 'notYet', 'holds'];

/** Returns the servers that would complete a missing majority. */
export function getServersNeededForMajority({ claim, holds }: WhyNotCondition): readonly ServerId[] {
  return 'chosen' in claim && !holds ? (claim.chosen ?? []) : [];
}
