import { extendTexts } from '#texts/feature-texts.ts';
import type { Language } from '#texts/index.ts';
import type { Texts } from '#texts/texts.ts';
import type { messages } from './en/index.ts';

export type PractiseTexts = Texts & typeof messages;

/** Returns the feature's texts together with those of the page. */
export const getPractiseTexts = extendTexts(
  import.meta.glob<typeof messages>('./*/index.ts', { eager: true, import: 'messages' }),
);

/** Returns a function that translates a task's title, hint or explanation, falling back to the English text. */
export function createTaskLocalizer(language: Language): (text: string) => string {
  const { taskTranslations } = getPractiseTexts(language);
  return (text) => taskTranslations[text] ?? text;
}
