import type { WhyNotCondition } from '#languages/driver/model/preconditions/condition.ts';

/** Conditions from different moments are considered the same if these fields are equal. */
const IDENTIFYING_FIELDS: readonly string[] = [
  ...['of', 'server', 'leader', 'voter', 'candidate', 'from', 'to', 'asker', 'index', 'client', 'request'],
  // Include the due time, so that a restarted timer counts as a different condition.
  'dueAtUs',
];

/** Returns an ID that identifies the same condition at other moments of the run. */
export function getConditionId({ claim }: WhyNotCondition): string {
  const values = claim as unknown as Readonly<Record<string, unknown>>;
  return [
    claim.key,
    ...IDENTIFYING_FIELDS.filter((name) => name in values).map((name) => `${name}=${String(values[name])}`),
  ].join(' ');
}
