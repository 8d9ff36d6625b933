import { assert } from '#base/assert.ts';
import { weakMemoize } from '#base/memoize.ts';
import { getTexts, type Language } from './index.ts';
import type { Texts } from './texts.ts';

/** The result of an eager `import.meta.glob` over a feature's language folders, keyed by paths such as `./en/index.ts`. */
type LanguageModules<T> = Readonly<Record<string, T>>;

/**
 * Returns a function that picks a language's module, or the English one if the feature is not translated. A feature's chunk
 * has its texts in all languages, so switching the language never waits for a feature and cannot fail because of one.
 */
export function selectByLanguage<T>(modules: LanguageModules<T>): (language: Language) => T {
  const byFolder = new Map(Object.entries(modules).map(([path, module]) => [path.split('/')[1], module]));
  const english = byFolder.get('en');
  assert(english !== undefined, 'every feature must have English texts');
  return (language) => byFolder.get(language) ?? english;
}

/** Like `selectByLanguage`, but adds the page's messages. The result keeps its identity, so React can memoize on it. */
export function extendTexts<T extends object>(modules: LanguageModules<T>): (language: Language) => Texts & T {
  const select = selectByLanguage(modules);
  const merge = weakMemoize((own: T) => weakMemoize((texts: Texts) => ({ ...texts, ...own })));
  return (language) => merge(select(language))(getTexts(language));
}
