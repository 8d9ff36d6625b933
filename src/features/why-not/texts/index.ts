import { extendTexts } from '#texts/feature-texts.ts';
import type { Texts } from '#texts/texts.ts';
import type { TextContext } from '#texts/types.ts';
import { messages } from './en/index.ts';

export type WhyNotTexts = Texts & typeof messages;
export type WhyNotTextContext = TextContext & { readonly texts: WhyNotTexts };

export const getWhyNotTexts = extendTexts(messages, import.meta.glob(['./*/index.ts', '!./en/*']));
