import { extendTexts } from '#texts/feature-texts.ts';
import type { Texts } from '#texts/texts.ts';
import { messages } from './en/index.ts';

export type SearchTexts = Texts & typeof messages;

export const getSearchTexts = extendTexts(messages, import.meta.glob(['./*/index.ts', '!./en/*']));
