import { extendTexts } from '#texts/feature-texts.ts';
import type { Texts } from '#texts/texts.ts';
import { messages } from './en/index.ts';

export type ClassTexts = Texts & typeof messages;

export const getClassTexts = extendTexts(messages, import.meta.glob(['./*/index.ts', '!./en/*']));
