/**
 * The languages of the page, English first. The key is the BCP 47 tag, which is also the name of the language's folders.
 * The value is its native name, so that users can find their language from any other.
 */
export const LANGUAGE_NAMES = {
  en: 'English',
  'zh-Hans': '中文',
} as const;

export type Language = keyof typeof LANGUAGE_NAMES;

export function listLanguages(): readonly Language[] {
  return Object.keys(LANGUAGE_NAMES) as Language[];
}

/** Returns the supported language that matches a tag such as `zh-TW`, or null. */
export function matchLanguageTag(tag: string): Language | null {
  const [primary] = tag.toLowerCase().split('-');
  return listLanguages().find((language) => language.split('-')[0] === primary) ?? null;
}
