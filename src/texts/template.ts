/**
 * The message format. A template has named placeholders in braces:
 *
 * - `{who}` is the value, and `{a message}` is the value after `a` or `an`.
 * - `{count:entry|entries}` picks a plural form with `Intl.PluralRules`. In a form, `#` is the number.
 * - `{count@pl:wpis|wpisy|wpisów|wpisu}` picks by the rules of the named language instead of English. There is one form
 *   for each category that the language has, in the order of `PLURAL_CATEGORIES`.
 * - `[[at {time}||in line {line}]]` is its second part if the values have `isScripted`, and else its first. The second
 *   may be left out, as in `[[ at {time}]]`.
 */
type PlaceholderName<Placeholder extends string> = Placeholder extends `a ${infer Name}`
  ? Name
  : Placeholder extends `${infer Name}:${string}`
    ? Name extends `${infer Count}@${string}`
      ? Count
      : Name
    : Placeholder;

/** The names of the placeholders in a template. */
export type PlaceholderNames<Text> = Text extends `${string}{${infer Placeholder}}${infer Rest}`
  ? PlaceholderName<Placeholder> | PlaceholderNames<Rest>
  : never;

export type TemplateValues<Name extends string = string> = { readonly [N in Name]: string | number };

/** Fills in a template's placeholders. A missing value is a compile error. */
export function fillTemplate<const Text extends string>(
  text: Text,
  values: TemplateValues<PlaceholderNames<Text>>,
): string {
  return fillTemplateUnchecked(text, values);
}

/**
 * Like `fillTemplate`, for a template that is chosen at run time. A placeholder without a value stays as it is written:
 * a gap could pass for a sentence with another meaning, and an exception would take the whole view down.
 */
export function fillTemplateUnchecked(text: string, values: TemplateValues): string {
  const filled = selectVariant(text, 'isScripted' in values).replace(
    /\{(a )?(\w+)(?:(?:@([\w-]+))?:([^|}]*\|[^}]*))?\}/g,
    (placeholder, article: string | undefined, name: string, locale: string | undefined, forms: string | undefined) => {
      const value = values[name] ?? null;
      if (value === null) return placeholder;
      if (forms !== undefined) return selectPluralForm(value, forms.split('|'), locale ?? 'en');
      return article === undefined ? String(value) : `${/^[aeiou]/i.test(String(value)) ? 'an' : 'a'} ${value}`;
    },
  );
  return normalizeCjkSpacing(filled);
}

/** Reduces a template to its timed or its scripted variant. */
export function selectVariant(text: string, isScripted: boolean): string {
  return text.replace(/\[\[(.*?)(?:\|\|(.*?))?\]\]/g, isScripted ? '$2' : '$1');
}

const PLURAL_CATEGORIES: readonly Intl.LDMLPluralRule[] = ['zero', 'one', 'two', 'few', 'many', 'other'];

/** Cached by locale, because creating `Intl.PluralRules` is far slower than filling a template. */
const pluralRules = new Map<string, { readonly rules: Intl.PluralRules; readonly categories: readonly string[] }>();

/** A value that is not a number, such as `at least 3`, takes the last form, which is that of the category `other`. */
function selectPluralForm(value: string | number, forms: readonly string[], locale: string): string {
  const index = typeof value === 'number' ? findPluralIndex(value, locale) : -1;
  const form = forms[index] ?? forms.at(-1) ?? '';
  return form.replaceAll('#', () => String(value));
}

function findPluralIndex(count: number, locale: string): number {
  // The first use of `Intl` loads locale data, which would delay the first picture.
  if (locale === 'en') return Math.abs(count) === 1 ? 0 : 1;

  let plural = pluralRules.get(locale);
  if (plural === undefined) {
    const rules = new Intl.PluralRules(locale);
    const { pluralCategories } = rules.resolvedOptions();
    plural = { rules, categories: PLURAL_CATEGORIES.filter((category) => pluralCategories.includes(category)) };
    pluralRules.set(locale, plural);
  }
  return plural.categories.indexOf(plural.rules.select(count));
}

/** Removes spaces between Chinese characters, and adds one between them and Latin letters or digits. */
export function normalizeCjkSpacing(text: string): string {
  return text
    .replace(/(?<=\p{Script=Han}) (?=\p{Script=Han})/gu, '')
    .replace(/(?<=\p{Script=Han})(?=[A-Za-z0-9])|(?<=[A-Za-z0-9])(?=\p{Script=Han})/gu, ' ');
}

/** The type that a translated table must satisfy: every text is present and has the same placeholders as in English. */
export type Translated<English, Translation> = {
  readonly [K in keyof English]: K extends keyof Translation
    ? English[K] extends string
      ? CheckPlaceholders<English[K], Translation[K]>
      : English[K] extends (...values: never) => unknown
        ? English[K]
        : Translated<English[K], Translation[K]>
    : English[K];
};

/** The placeholders whose value is displayed. A translation may omit those that only select a plural form. */
type DisplayedPlaceholders<Text> = Text extends `${string}{${infer Placeholder}}${infer Rest}`
  ? (Placeholder extends `${string}:${string}` ? never : PlaceholderName<Placeholder>) | DisplayedPlaceholders<Rest>
  : never;

type CheckPlaceholders<English, Translation> = [DisplayedPlaceholders<English>] extends [
  DisplayedPlaceholders<Translation>,
]
  ? [PlaceholderNames<Translation>] extends [PlaceholderNames<English>]
    ? string
    : { readonly unknownValue: Exclude<PlaceholderNames<Translation>, PlaceholderNames<English>> }
  : { readonly missingValue: Exclude<DisplayedPlaceholders<English>, DisplayedPlaceholders<Translation>> };
