import * as first from './en/first.ts';
import type { Messages } from './table.ts';

export type { Messages } from './table.ts';

/**
 * Loaders for the languages other than English, each of which has a folder and an entry here. `first` has only the
 * texts of the first render, and `whole` has all. The initial English texts are bundled; other languages wait for
 * `first`.
 */
const LANGUAGE_LOADERS = {
  'zh-Hans': {
    first: () => import('./zh-Hans/first.ts'),
    whole: async () => (await import('./zh-Hans/index.ts')).zhHans,
    scenes: () => import('virtual:sayings/zh-Hans'),
  },
};

/** A supported language, as a BCP 47 tag. */
export type Language = 'en' | keyof typeof LANGUAGE_LOADERS;

/** The texts loaded so far for each language. Lazily loaded panels await `loadMessages`. */
const tables: { en: Messages; [language: string]: Messages } = { en: first as unknown as Messages };

/** Returns a language's message table, or the English one until it has loaded. */
export function getMessages(language: Language): Messages {
  return tables[language] ?? tables.en;
}

/** Returns the supported language that matches a tag such as `zh-TW`, or null. */
export function matchLanguageTag(tag: string): Language | null {
  const [primary] = tag.toLowerCase().split('-');
  return listLanguages().find((language) => language.split('-')[0] === primary) ?? null;
}

/** Returns all supported languages, English first. */
export function listLanguages(): readonly Language[] {
  return ['en', ...(Object.keys(LANGUAGE_LOADERS) as (keyof typeof LANGUAGE_LOADERS)[])];
}

/** Loads the texts needed for the first render. */
export async function loadInitialMessages(language: Language): Promise<void> {
  if (language !== 'en' && tables[language] === undefined) {
    tables[language] = (await LANGUAGE_LOADERS[language].first()) as unknown as Messages;
  }
}

/** Loads a language's complete message table. Await this before showing any text beyond the first render. */
export async function loadMessages(language: Language): Promise<void> {
  if (language === 'en') {
    tables.en = (await import('./en/index.ts')).en;
    return;
  }
  const [messages, { scenes }] = await Promise.all([
    LANGUAGE_LOADERS[language].whole(),
    LANGUAGE_LOADERS[language].scenes(),
  ]);
  // The table is loaded for every lazy component, and the translations need merging only once.
  if (tables[language] !== messages) Object.assign(messages.sayings, scenes);
  tables[language] = messages;
}
