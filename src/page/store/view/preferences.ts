import { type Language, matchLanguageTag } from '#texts/index.ts';
import { persistedValue } from '../persisted.ts';

export interface Preferences {
  readonly theme: 'light' | 'dark' | 'system';
  /** Null means that the browser's language is used. */
  readonly language: Language | null;
  /** Whether single-character shortcuts are enabled. WCAG 2.1.4 requires that they can be turned off. */
  readonly singleKeys: boolean;
}

const DEFAULTS: Preferences = {
  theme: 'system',
  language: null,
  singleKeys: true,
};

/** The user's stored preferences. Falls back to the defaults if storage is unavailable. */
export const persistedPreferences = persistedValue<Preferences>('preferences', read, JSON.stringify);

function read(text: string | null): Preferences {
  const preferences: unknown = JSON.parse(text ?? 'null');
  return typeof preferences === 'object' && preferences !== null ? withDefaults(preferences) : DEFAULTS;
}

function withDefaults(stored: { readonly [K in keyof Preferences]?: unknown }): Preferences {
  const { theme, language, singleKeys } = stored;
  return {
    ...DEFAULTS,
    ...((theme === 'light' || theme === 'dark' || theme === 'system') && { theme }),
    ...(typeof language === 'string' && { language: matchLanguageTag(language) }),
    ...(typeof singleKeys === 'boolean' && { singleKeys }),
  };
}

/** Returns the language that a URL asks for, under any name that hand-written links have for it. */
export function findUrlLanguage(url: string): Language | null {
  return matchLanguageTag(/[?&](?:l|lang|language)=([\w-]+)/i.exec(url)?.[1] ?? '');
}

/**
 * Picks the initial language: the URL's (`?l=zh-Hans`), else the stored preference, else the first supported browser
 * language.
 */
export function getInitialLanguage({ language }: Preferences): { language: Language; languageOfLink: boolean } {
  const requested = findUrlLanguage(location.href);
  if (requested !== null) return { language: requested, languageOfLink: true };
  const firstSupported = (found: Language | null, tag: string): Language | null => found ?? matchLanguageTag(tag);
  return { language: navigator.languages.reduce(firstSupported, language) ?? 'en', languageOfLink: false };
}
