import { extendTexts } from '#texts/feature-texts.ts';
import type { Texts } from '#texts/texts.ts';
import { messages } from './en/index.ts';

/** The core's texts with those of the marks, which only the legend, the cards and their menus read. */
export type MarkTexts = Texts & typeof messages;

export const getMarkTexts = extendTexts(messages, import.meta.glob(['./*/index.ts', '!./en/*']));
