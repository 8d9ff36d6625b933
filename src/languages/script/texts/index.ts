import { extendTexts } from '#texts/feature-texts.ts';
import { messages } from './en/index.ts';

/** The verdicts and problems of scripts, which load with the parser. */
export const getScriptTexts = extendTexts(messages, import.meta.glob(['./*/index.ts', '!./en/*']));
