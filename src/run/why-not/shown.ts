import type { ServerId } from '../../raft/configuration.ts';
import { type ClaimKey, type Condition, missingOf } from './condition.ts';
import type { Outlook } from './outlook.ts';

/** What is shown of an answer, and how: the same on the page and on the command line. */

const EXCHANGES: readonly ClaimKey[] = ['voteArrived', 'arrived'];

export type ConditionState = 'holds' | 'missing' | 'notYet';

export function stateOf(condition: Condition): ConditionState {
  if (condition.holds) return 'holds';
  return isSaid(condition) || isExchange(condition) ? 'notYet' : 'missing';
}

function isExchange({ claim }: Condition): boolean {
  return EXCHANGES.includes(claim.key);
}

/** Whether nothing is missing but that an exchange takes its time: the condition itself says so much. */
export function isSaid({ claim, parts }: Condition): boolean {
  const missing = missingOf(parts);
  const [first] = missing;
  const isClose = missing.length === 1 && first !== undefined && isExchange(first);
  return isClose && (claim.key === 'ballot' || claim.key === 'acknowledged' || claim.key === 'told');
}

/** Of a majority every voter counts; of everything else only what is missing is of interest. */
export function partsShown(condition: Condition): readonly Condition[] {
  const { claim, parts } = condition;
  if (isSaid(condition)) return [];
  const isCount = claim.key === 'majority' || claim.key === 'stored';
  if (isCount) return parts;
  const missing = missingOf(parts);
  // Where something else is missing, that nothing has arrived goes without saying.
  const telling = missing.filter((part) => !isExchange(part));
  return telling.length > 0 ? telling : missing;
}

/** What is said above the repairs, or in their place. */
export function helpOf({
  aim,
  repairs,
  isComplete,
}: Outlook): 'repairs' | 'steadying' | 'noRepair' | 'searching' | null {
  if (repairs.length > 0) return aim === 'stays' ? 'steadying' : 'repairs';
  if (aim !== 'comes') return null;
  return isComplete ? 'noRepair' : 'searching';
}

/** The servers that would be enough for a majority that is missing. */
export function chosenOf({ claim, holds }: Condition): readonly ServerId[] {
  return 'chosen' in claim && !holds ? (claim.chosen ?? []) : [];
}
