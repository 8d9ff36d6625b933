/** What the store needs of the language of conditions, which is too large for the first script. */

export { evaluateStop } from '#analysis/questions/answer.ts';
export { scenarioToSpec } from '#scenario/spec.ts';
