import { en as core } from '#texts/en/index.ts';
import { mergeTexts } from '#texts/texts.ts';
import { messages } from './en/index.ts';

/** The texts of the core and of scripts, for programs that speak only English. */
export const en = mergeTexts(core, messages);
