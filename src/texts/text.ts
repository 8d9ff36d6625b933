/**
 * A template has named placeholders in braces: `{who} votes for {candidate}`. `{count:entry|entries}` picks the first
 * word for 1 and the second otherwise, and `{a message}` prefixes the value with `a` or `an`.
 */
type PlaceholderName<Placeholder extends string> = Placeholder extends `a ${infer Name}`
  ? Name
  : Placeholder extends `${infer Name}:${string}`
    ? Name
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

/** Like `fillTemplate`, for templates whose values were type-checked where the template was chosen. */
export function fillTemplateUnchecked(text: string, values: TemplateValues): string {
  const filled = text.replace(
    /\{(a )?(\w+)(?::([^|}]*)\|([^}]*))?\}/g,
    (_, article: string | undefined, name: string, one: string | undefined, many: string) => {
      const value = values[name] ?? '';
      if (one !== undefined) return value === 1 ? one : many;
      return article === undefined ? String(value) : `${/^[aeiou]/i.test(String(value)) ? 'an' : 'a'} ${value}`;
    },
  );
  return normalizeCjkSpacing(filled);
}

/** Formats a count with its noun, such as `1 entry` or `3 entries`. */
export function formatCountWithNoun(number: number, one: string, many: string): string {
  return `${number} ${number === 1 ? one : many}`;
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
