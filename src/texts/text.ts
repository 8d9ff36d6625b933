/**
 * A sentence is a text with the names of its values in braces: `{who} votes for {candidate}`. `{count:entry|entries}`
 * puts the first word for 1 and the second for every other number; `{a message}` puts `a` or `an` before the value.
 */
type PlaceholderName<Placeholder extends string> = Placeholder extends `a ${infer Name}`
  ? Name
  : Placeholder extends `${infer Name}:${string}`
    ? Name
    : Placeholder;

/** The names of the values that a sentence needs. */
export type PlaceholderNames<Text> = Text extends `${string}{${infer Placeholder}}${infer Rest}`
  ? PlaceholderName<Placeholder> | PlaceholderNames<Rest>
  : never;

export type TemplateValues<Name extends string = string> = { readonly [N in Name]: string | number };

/** A sentence with its values. A missing value does not compile. */
export function fillTemplate<const Text extends string>(
  text: Text,
  values: TemplateValues<PlaceholderNames<Text>>,
): string {
  return fillTemplateUnchecked(text, values);
}

/** The same for a sentence whose values were checked where it was chosen. */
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

/** `1 entry`, `3 entries`. */
export function formatCountWithNoun(number: number, one: string, many: string): string {
  return `${number} ${number === 1 ? one : many}`;
}

/** Chinese characters stand without spaces, but with one beside Latin letters and digits, whichever value comes there. */
export function normalizeCjkSpacing(text: string): string {
  return text
    .replace(/(?<=\p{Script=Han}) (?=\p{Script=Han})/gu, '')
    .replace(/(?<=\p{Script=Han})(?=[A-Za-z0-9])|(?<=[A-Za-z0-9])(?=\p{Script=Han})/gu, ' ');
}

/** What a translation of a table has to be: every sentence, each with the same values as in English. */
export type Translated<English, Translation> = {
  readonly [K in keyof English]: K extends keyof Translation
    ? English[K] extends string
      ? CheckPlaceholders<English[K], Translation[K]>
      : English[K] extends (...values: never) => unknown
        ? English[K]
        : Translated<English[K], Translation[K]>
    : English[K];
};

/** The names that stand for themselves: a translation may do without those that only choose an ending. */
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
