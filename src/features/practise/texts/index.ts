import { extendTexts } from '#texts/feature-texts.ts';
import type { Language } from '#texts/index.ts';
import type { Texts } from '#texts/texts.ts';
import { messages } from './en/index.ts';

export type PractiseTexts = Texts & typeof messages;

export const getPractiseTexts = extendTexts(messages, import.meta.glob(['./*/index.ts', '!./en/*']));

/** Returns a function that translates a task's title, hint or explanation, falling back to the English text. */
export function createTaskLocalizer(language: Language): (text: string) => string {
  const { taskTranslations } = getPractiseTexts(language);
  return (text) => taskTranslations[text] ?? text;
}
