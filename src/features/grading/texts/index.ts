import { getSearchTexts, type SearchTexts } from '#features/find-run/texts/index.ts';
import { extendTexts } from '#texts/feature-texts.ts';
import { messages } from './en/index.ts';

export type GradingTexts = SearchTexts & typeof messages;

export const getGradingTexts = extendTexts(messages, import.meta.glob(['./*/index.ts', '!./en/*']), getSearchTexts);
