import { SCENE_TRANSLATIONS } from 'virtual:scene-translations';
import type { LessonTexts } from '../en/protocols/index.ts';
import { getTexts, type Language, loadTexts } from '../index.ts';
import { loadLessonFormatters } from './formatters.ts';

let isNeeded = false;

/** Loads the lesson texts and merges them into the language's message table. */
export async function loadLessonTexts(language: Language): Promise<void> {
  isNeeded = true;
  const [own, translations] = await Promise.all([
    import(`../${language}/protocols/index.ts`) as Promise<{ readonly lessonTexts: LessonTexts }>,
    SCENE_TRANSLATIONS[language]?.lessons(),
    loadLessonFormatters(),
    loadTexts(language),
  ]);
  const { lessonTexts, sayings } = getTexts(language);
  Object.assign(lessonTexts, own.lessonTexts);
  Object.assign(sayings, translations?.scenes);
}

/** Loads all texts that the page has needed so far, in the language that it is about to switch to. */
export async function loadTextsForLanguage(language: Language): Promise<void> {
  await (isNeeded ? loadLessonTexts(language) : loadTexts(language));
}
