import { SCENE_TRANSLATIONS } from 'virtual:scene-translations';
import { en } from './en/index.ts';
import type { Language } from './languages.ts';
import type { Messages } from './table.ts';

export { type Language, listLanguages, matchLanguageTag } from './languages.ts';
export type { Messages } from './table.ts';

/** The message tables loaded so far. English is the fallback, so it is always there. */
const tables: { en: Messages; [language: string]: Messages } = { en };

/** Returns a language's message table, or the English one until it has loaded. */
export function getMessages(language: Language): Messages {
  return tables[language] ?? tables.en;
}

/** Loads a language's message table. Await this before switching to the language. */
export async function loadMessages(language: Language): Promise<void> {
  if (language === 'en') return;
  const [{ messages }, translations] = await Promise.all([
    // Unlike `import.meta.glob`, this also works in plain Node, where the browser tests load texts.
    import(`./${language}/index.ts`) as Promise<{ readonly messages: Messages }>,
    SCENE_TRANSLATIONS[language]?.raft(),
  ]);
  // Merge the scene translations only on the first call.
  if (tables[language] !== messages) Object.assign(messages.sayings, translations?.scenes);
  tables[language] = messages;
}
