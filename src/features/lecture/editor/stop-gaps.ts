import { getChoiceText, isClaimChoice, type StopJson } from '#scenario/types.ts';

export type StopGap = 'momentLost' | 'question' | 'choice' | 'answer';

/** Returns what keeps a stop from being presented as it is, or null. */
export function findStopGap({ momentLost, question, choices = [], answer }: StopJson): StopGap | null {
  if (momentLost === true) return 'momentLost';
  if (question?.en.trim() === '') return 'question';
  if (choices.some((choice) => getChoiceText(choice).en.trim() === '')) return 'choice';

  const needsAnswer = choices.length > 0 && !choices.some(isClaimChoice);
  return needsAnswer && answer === undefined ? 'answer' : null;
}
