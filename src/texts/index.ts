import * as first from './en/first.ts';
import type { Messages } from './table.ts';

export type { Messages } from './table.ts';

/**
 * The languages beside English: a folder each, and a line here. The first table is what the first picture says; the
 * whole one is everything. English is there from the start, whoever reads another language waits for its first table.
 */
const LANGUAGE_LOADERS = {
  'zh-Hans': {
    first: () => import('./zh-Hans/first.ts'),
    whole: async () => (await import('./zh-Hans/index.ts')).zhHans,
    scenes: () => import('virtual:sayings/zh-Hans'),
  },
};

/** A language of the page, by its tag (BCP 47). */
export type Language = 'en' | keyof typeof LANGUAGE_LOADERS;

/** The table of each language as far as it has been loaded; a panel that comes later waits for `loadMessages`. */
const tables: { en: Messages; [language: string]: Messages } = { en: first as unknown as Messages };

/** The table of a language; English as long as it has not come. */
export function getMessages(language: Language): Messages {
  return tables[language] ?? tables.en;
}

/** The language of the page that a tag such as `zh-TW` asks for; null when there is none. */
export function matchLanguageTag(tag: string): Language | null {
  const [primary] = tag.toLowerCase().split('-');
  return listLanguages().find((language) => language.split('-')[0] === primary) ?? null;
}

/** All languages, English first. */
export function listLanguages(): readonly Language[] {
  return ['en', ...(Object.keys(LANGUAGE_LOADERS) as (keyof typeof LANGUAGE_LOADERS)[])];
}

/** Brings the words of the first picture. */
export async function loadInitialMessages(language: Language): Promise<void> {
  if (language !== 'en' && tables[language] === undefined) {
    tables[language] = (await LANGUAGE_LOADERS[language].first()) as unknown as Messages;
  }
}

/** Brings the words that the first picture does not need. Whoever shows them waits for it. */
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
