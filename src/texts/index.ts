import { SCENE_TRANSLATIONS } from 'virtual:scene-translations';
import { firstScreenTexts } from './en/first-screen.ts';
import type { Language } from './languages.ts';
import type { Texts } from './texts.ts';

export { type Language, listLanguages, matchLanguageTag } from './languages.ts';

/** The tables loaded so far. English is the fallback, so the part for the first screen is always there. */
const tables: { en: Texts; [language: string]: Texts } = { en: firstScreenTexts };

/** Returns a language's table, or the English one until it has loaded. */
export function getTexts(language: Language): Texts {
  return tables[language] ?? tables.en;
}

/** Loads a language's whole table. Await this before switching to the language. */
export async function loadTexts(language: Language): Promise<void> {
  if (language === 'en') {
    // Completed in place, because components that have rendered hold on to the table.
    Object.assign(tables.en, (await import('./en/index.ts')).en);
    return;
  }
  const [{ texts }, translations] = await Promise.all([
    // Unlike `import.meta.glob`, this also works in plain Node, where the browser tests load texts.
    import(`./${language}/index.ts`) as Promise<{ readonly texts: Texts }>,
    SCENE_TRANSLATIONS[language]?.raft(),
  ]);
  // Merge the scene translations only on the first call.
  if (tables[language] !== texts) Object.assign(texts.sayings, translations?.scenes);
  tables[language] = texts;
}
