import { en } from '#texts/en/index.ts';
import { messages } from './en/index.ts';

/** The English texts of the feature and the page, for code that speaks only English. */
export const englishTexts = { ...en, ...messages };
