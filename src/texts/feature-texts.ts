import { assert } from '#base/assert.ts';
import { weakMemoize } from '#base/memoize.ts';
import { getTexts, type Language, translationLoaders } from './index.ts';
import { mergeTexts, type Texts } from './texts.ts';

/**
 * Returns a function that picks a language's module from an eager `import.meta.glob`, or else the English one. This is for
 * the few labels that menus need before a feature has loaded.
 */
export function selectByLanguage<T>(modules: Readonly<Record<string, T>>): (language: Language) => T {
  const byFolder = new Map(Object.entries(modules).map(([path, module]) => [path.split('/')[1], module]));
  const english = byFolder.get('en');
  assert(english !== undefined, 'every feature must have English texts');
  return (language) => byFolder.get(language) ?? english;
}

/**
 * Returns a getter for the texts of a feature and the core, whose result keeps its identity so that React can memoize on it.
 * `translations` is a lazy `import.meta.glob`, which `loadTexts` and `loadMissingTranslations` load from.
 * `getBase` replaces the core's texts, for a feature that builds on those of a language.
 */
export function extendTexts<T extends object, Base extends Texts = Texts>(
  english: T,
  translations: Readonly<Record<string, () => Promise<unknown>>>,
  getBase = getTexts as (language: Language) => Base,
): (language: Language) => Base & T {
  const loaded: Record<string, { readonly messages: T } | undefined> = {};
  translationLoaders.push(async (language) => {
    const [, load] = Object.entries(translations).find(([path]) => path.startsWith(`./${language}/`)) ?? [];
    loaded[language] ??= (await load?.()) as (typeof loaded)[string];
  });

  const merge = weakMemoize((own: T) => weakMemoize((base: Base) => mergeTexts(base, own)));
  return (language) => merge(loaded[language]?.messages ?? english)(getBase(language));
}
