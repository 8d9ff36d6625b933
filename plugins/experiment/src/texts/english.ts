import { en } from '#texts/en/index.ts';
import { messages } from './en/index.ts';

/** The English texts of the feature and the page. Unlike `getExperimentTexts`, this needs no prior `loadTexts`. */
export const englishTexts = { ...en, ...messages };
