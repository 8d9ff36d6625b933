import { type Language, loadMessages, messagesOf } from './index.ts';
import { loadLessonSpeech } from './say/lesson-speech.ts';

/** What small protocols and their scenes say, by language. */
const TEXTS = {
  en: () => import('./en/lesson-texts.ts'),
  'zh-Hans': () => import('./zh-Hans/lesson-texts.ts'),
} satisfies { readonly [L in Language]: unknown };

/** Translations of the scenes of small protocols. The scenes themselves are written in English. */
const SCENE_TRANSLATIONS = {
  en: () => Promise.resolve({ scenes: {} }),
  'zh-Hans': () => import('virtual:sayings/zh-Hans/lessons'),
} satisfies { readonly [L in Language]: unknown };

let isNeeded = false;

/** Brings the words of small protocols, and adds them to the table of the language. */
export async function loadLessonTexts(language: Language): Promise<void> {
  isNeeded = true;
  const [own, { scenes }] = await Promise.all([
    TEXTS[language](),
    SCENE_TRANSLATIONS[language](),
    loadLessonSpeech(),
    loadMessages(language),
  ]);
  const { lessonTexts, sayings } = messagesOf(language);
  Object.assign(lessonTexts, own.lessonTexts);
  Object.assign(sayings, scenes);
}

/** Brings every word that the page has needed so far, in the language that it is about to speak. */
export async function loadLanguage(language: Language): Promise<void> {
  await (isNeeded ? loadLessonTexts(language) : loadMessages(language));
}
