import { extendTexts } from '#texts/feature-texts.ts';
import type { Texts } from '#texts/texts.ts';
import type { messages } from './en/index.ts';

export type RuleTexts = Texts & typeof messages;

/** Returns the feature's texts together with those of the page. */
export const getRuleTexts = extendTexts(
  import.meta.glob<typeof messages>('./*/index.ts', { eager: true, import: 'messages' }),
);
