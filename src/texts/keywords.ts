import { messages } from './en/keywords.ts';
import { extendTexts } from './feature-texts.ts';

/** The search terms of commands, which load with the command palette. */
export const getKeywordTexts = extendTexts(messages, import.meta.glob(['./*/keywords.ts', '!./en/*']));
