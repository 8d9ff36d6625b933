import { selectByLanguage } from '#texts/feature-texts.ts';
import type { labels } from './en/labels.ts';

/** Returns the texts that tool.tsx needs. They load with the list of tools, so keep them few. */
export const getLearnLabels = selectByLanguage(
  import.meta.glob<typeof labels>('./*/labels.ts', { eager: true, import: 'labels' }),
);
