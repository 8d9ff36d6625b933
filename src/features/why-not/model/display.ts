import {
  type ConditionClaimKey,
  filterUnmetConditions,
  type WhyNotCondition,
} from '#languages/driver/model/preconditions/condition.ts';
import type { ServerId } from '#raft/configuration.ts';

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
