import type { ServerId } from '../../raft/configuration.ts';
import { type ConditionClaimKey, filterUnmetConditions, type WhyNotCondition } from './condition.ts';
import type { WhyNotForecast } from './forecast.ts';

/** What is shown of an answer, and how: the same on the page and on the command line. */

const MESSAGE_ARRIVAL_CLAIMS: readonly ConditionClaimKey[] = ['voteArrived', 'arrived'];

export type ConditionDisplayState = 'holds' | 'missing' | 'notYet';

export function getConditionDisplayState(condition: WhyNotCondition): ConditionDisplayState {
  if (condition.holds) return 'holds';
  return isOnlyAwaitingMessages(condition) || isMessageArrival(condition) ? 'notYet' : 'missing';
}

function isMessageArrival({ claim }: WhyNotCondition): boolean {
  return MESSAGE_ARRIVAL_CLAIMS.includes(claim.key);
}

/** Whether nothing is missing but that an exchange takes its time: the condition itself says so much. */
export function isOnlyAwaitingMessages({ claim, parts }: WhyNotCondition): boolean {
  const missing = filterUnmetConditions(parts);
  const [first] = missing;
  const isClose = missing.length === 1 && first !== undefined && isMessageArrival(first);
  return isClose && (claim.key === 'ballot' || claim.key === 'acknowledged' || claim.key === 'told');
}

/** Of a majority every voter counts; of everything else only what is missing is of interest. */
export function getVisibleSubconditions(condition: WhyNotCondition): readonly WhyNotCondition[] {
  const { claim, parts } = condition;
  if (isOnlyAwaitingMessages(condition)) return [];
  const isCount = claim.key === 'majority' || claim.key === 'stored';
  if (isCount) return parts;
  const missing = filterUnmetConditions(parts);
  // Where something else is missing, that nothing has arrived goes without saying.
  const relevant = missing.filter((part) => !isMessageArrival(part));
  return relevant.length > 0 ? relevant : missing;
}

/** What is said above the repairs, or in their place. */
export function getRepairsHeadingKey({
  aim,
  repairs,
  isComplete,
}: WhyNotForecast): 'repairs' | 'steadying' | 'noRepair' | 'searching' | null {
  if (repairs.length > 0) return aim === 'stays' ? 'steadying' : 'repairs';
  if (aim !== 'comes') return null;
  return isComplete ? 'noRepair' : 'searching';
}

/** The servers that would be enough for a majority that is missing. */
export function getServersNeededForMajority({ claim, holds }: WhyNotCondition): readonly ServerId[] {
  return 'chosen' in claim && !holds ? (claim.chosen ?? []) : [];
}
