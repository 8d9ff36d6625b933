import { extendTexts } from '#texts/feature-texts.ts';
import type { Texts } from '#texts/texts.ts';
import { messages } from './en/index.ts';

export type DiagnoseTexts = Texts & typeof messages;

export const getDiagnoseTexts = extendTexts(messages, import.meta.glob(['./*/index.ts', '!./en/*']));
