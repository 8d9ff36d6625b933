import type { Scenario } from './types.ts';

/** How the choices of a question are labelled: on the page, on paper and in a poll. */
export type ChoiceLabels = 'letters' | 'numbers';

/** Beside a server named B or (b), "B" would be ambiguous. */
export function getChoiceLabels({ servers }: Pick<Scenario, 'servers'>): ChoiceLabels {
  const hasLetterNames = typeof servers !== 'number' && servers.some(({ label = '' }) => /^\(?[a-z]\)?$/i.test(label));
  return hasLetterNames ? 'numbers' : 'letters';
}

export function formatChoiceLabel(labels: ChoiceLabels, index: number): string {
  return labels === 'numbers' ? String(index + 1) : String.fromCharCode(65 + index);
}
