import { en } from '#texts/en/index.ts';

/** The page's warning that the check of linearizability gave up on the answers at these steps. */
export function formatUncheckedAnswers(steps: readonly number[]): string {
  const { unchecked, uncheckedWhy } = en.narration;
  return `INCOMPLETE ${unchecked(steps.length)}. ${uncheckedWhy}`;
}
