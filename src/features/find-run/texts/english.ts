import { en } from '#languages/script/texts/english.ts';
import { messages } from './en/index.ts';

/** The English texts of the feature and the page. Unlike `getSearchTexts`, this needs no prior `loadTexts`. */
export const englishTexts = { ...en, ...messages };
