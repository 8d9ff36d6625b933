import { SCENE_TRANSLATIONS } from 'virtual:scene-translations';
import * as first from './en/first.ts';
import type { Language } from './languages.ts';
import type { Messages } from './table.ts';

export { type Language, listLanguages, matchLanguageTag } from './languages.ts';
export type { Messages } from './table.ts';

/** The texts loaded so far for each language. Lazily loaded panels await `loadMessages`. */
const tables: { en: Messages; [language: string]: Messages } = { en: first as unknown as Messages };

/** Returns a language's message table, or the English one until it has loaded. */
export function getMessages(language: Language): Messages {
  return tables[language] ?? tables.en;
}

/** Loads the texts needed for the first render. The English ones are in the first chunk. */
export async function loadInitialMessages(language: Language): Promise<void> {
  const load = import.meta.glob<Messages>(['./*/first.ts', '!./en/first.ts'])[`./${language}/first.ts`];
  if (load !== undefined && tables[language] === undefined) tables[language] = await load();
}

/** Loads a language's complete message table. Await this before showing any text beyond the first render. */
export async function loadMessages(language: Language): Promise<void> {
  if (language === 'en') {
    tables.en = (await import('./en/index.ts')).en;
    return;
  }
  const [{ messages }, translations] = await Promise.all([
    // Unlike `import.meta.glob`, this also works in plain Node, where the browser tests load texts.
    import(`./${language}/index.ts`) as Promise<{ readonly messages: Messages }>,
    SCENE_TRANSLATIONS[language]?.raft(),
  ]);
  // Merge the scene translations only on the first call. Every lazy component calls this function.
  if (tables[language] !== messages) Object.assign(messages.sayings, translations?.scenes);
  tables[language] = messages;
}
