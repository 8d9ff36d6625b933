import { selectByLanguage } from '#texts/feature-texts.ts';
import type { labels } from './en/labels.ts';

/** Returns the texts that feature.tsx needs. They load with the list of features, so keep them few. */
export const getFaultsLabels = selectByLanguage(
  import.meta.glob<typeof labels>('./*/labels.ts', { eager: true, import: 'labels' }),
);
