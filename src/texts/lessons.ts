import { getMessages, type Language, loadMessages } from './index.ts';
import { loadLessonFormatters } from './say/lesson-formatters.ts';

/** Loaders for the texts of lesson protocols and their scenes, by language. */
const LESSON_TEXT_LOADERS = {
  en: () => import('./en/lesson-texts.ts'),
  'zh-Hans': () => import('./zh-Hans/lesson-texts.ts'),
} satisfies { readonly [L in Language]: unknown };

/** Translations of the scenes of small protocols. The scenes themselves are written in English. */
const SCENE_TRANSLATIONS = {
  en: () => Promise.resolve({ scenes: {} }),
  'zh-Hans': () => import('virtual:sayings/zh-Hans/lessons'),
} satisfies { readonly [L in Language]: unknown };

let isNeeded = false;

/** Loads the lesson texts and merges them into the language's message table. */
export async function loadLessonTexts(language: Language): Promise<void> {
  isNeeded = true;
  const [own, { scenes }] = await Promise.all([
    LESSON_TEXT_LOADERS[language](),
    SCENE_TRANSLATIONS[language](),
    loadLessonFormatters(),
    loadMessages(language),
  ]);
  const { lessonTexts, sayings } = getMessages(language);
  Object.assign(lessonTexts, own.lessonTexts);
  Object.assign(sayings, scenes);
}

/** Loads all texts that the page has needed so far, in the language that it is about to switch to. */
export async function loadTextsForLanguage(language: Language): Promise<void> {
  await (isNeeded ? loadLessonTexts(language) : loadMessages(language));
}
