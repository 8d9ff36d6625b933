import { SCENE_TRANSLATIONS } from 'virtual:scene-translations';
import { en } from './en/index.ts';
import type { Language } from './languages.ts';
import type { Texts } from './texts.ts';

export { type Language, listLanguages, matchLanguageTag } from './languages.ts';

/** The tables loaded so far. English is the fallback, so it is always there. */
const tables: { en: Texts; [language: string]: Texts } = { en };

/** Has a loader for each feature whose code has loaded (feature-texts.ts). */
export const translationLoaders: ((language: string) => Promise<void>)[] = [];

/** Returns a language's table, or the English one until it has loaded. */
export function getTexts(language: Language): Texts {
  return tables[language] ?? tables.en;
}

/** Loads a language's texts for the core and the loaded features. Await this before switching to the language. */
export async function loadTexts(language: Language): Promise<void> {
  if (language === 'en') return;

  const [{ texts }, translations] = await Promise.all([
    // Unlike `import.meta.glob`, this also works in plain Node, where the browser tests load texts.
    import(`./${language}/index.ts`) as Promise<{ readonly texts: Texts }>,
    SCENE_TRANSLATIONS[language]?.raft(),
  ]);
  // Merge the scene translations only on the first call.
  if (tables[language] !== texts) Object.assign(texts.sayings, translations?.scenes);
  tables[language] = texts;
  await loadTranslations(language);
}

/** A feature whose translation fails to load stays in English, and the next call tries again. */
function loadTranslations(language: string): Promise<unknown> {
  return Promise.allSettled(translationLoaders.map((load) => load(language)));
}

/** Loads the translations of the code that has loaded so far, into the languages that are in use. */
export function loadMissingTranslations(): Promise<unknown> {
  return Promise.all(Object.keys(tables).map(loadTranslations));
}
