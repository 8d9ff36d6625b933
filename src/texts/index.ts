import { SCENE_TRANSLATIONS } from 'virtual:scene-translations';
import { firstScreenMessages } from './en/first-screen.ts';
import type { Language } from './languages.ts';
import type { Messages } from './table.ts';

export { type Language, listLanguages, matchLanguageTag } from './languages.ts';
export type { Messages } from './table.ts';

/** The message tables loaded so far. English is the fallback, so the part for the first screen is always there. */
const tables: { en: Messages; [language: string]: Messages } = { en: firstScreenMessages };

/** Returns a language's message table, or the English one until it has loaded. */
export function getMessages(language: Language): Messages {
  return tables[language] ?? tables.en;
}

/** Loads a language's whole message table. Await this before switching to the language. */
export async function loadMessages(language: Language): Promise<void> {
  if (language === 'en') {
    // Completed in place, because components that have rendered hold on to the table.
    Object.assign(tables.en, (await import('./en/index.ts')).en);
    return;
  }
  const [{ messages }, translations] = await Promise.all([
    // Unlike `import.meta.glob`, this also works in plain Node, where the browser tests load texts.
    import(`./${language}/index.ts`) as Promise<{ readonly messages: Messages }>,
    SCENE_TRANSLATIONS[language]?.raft(),
  ]);
  // Merge the scene translations only on the first call.
  if (tables[language] !== messages) Object.assign(messages.sayings, translations?.scenes);
  tables[language] = messages;
}
