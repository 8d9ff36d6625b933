import { selectByLanguage } from '#texts/feature-texts.ts';
import type { labels } from './en/labels.ts';

/** Returns the feature's texts. They load with the list of features, so keep them few. */
export const getOfflineLabels = selectByLanguage(
  import.meta.glob<typeof labels>('./*/labels.ts', { eager: true, import: 'labels' }),
);
