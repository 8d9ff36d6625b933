import { selectByLanguage } from '#texts/feature-texts.ts';
import type { labels } from './en/labels.ts';

export const getArticleLabels = selectByLanguage(
  import.meta.glob<typeof labels>('./*/labels.ts', { eager: true, import: 'labels' }),
);
