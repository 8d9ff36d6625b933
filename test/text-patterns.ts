import { type PlaceholderNames, selectVariant } from '#texts/template.ts';

/** Regular expressions that are built from the message tables, so that a test survives a rewording. */

/** The placeholders of a message. Those of a message that a function has returned are not known to the compiler. */
export type PlaceholdersOf<Message extends string> = string extends Message ? string : PlaceholderNames<Message>;

/** An argument for a message function that leaves a placeholder in its result. It fits a parameter of any type. */
export const placeholder = (name: string): never => `{${name}}` as never;

/** An argument whose value does not matter: `patternOf(en.menus.link('S1', ANY))`. Inside a string, write `{any}`. */
export const ANY = placeholder('any');

const escapeRegExp = (text: string): string => text.replace(/[$()*+.?[\\\]^{|}]/g, '\\$&');

/** Converts a message to the source of a regular expression. `getValueSource` returns that of a displayed value. */
export function toPatternSource(message: string, getValueSource: (name: string) => string): string {
  const parts = selectVariant(message, false)
    .split(/(\{(?:a )?\w+(?::[^}]*)?\})/)
    .map((part, index) => {
      if (index % 2 === 0) return escapeRegExp(part);

      const [, article, name = '', forms] = /^\{(a )?(\w+)(?::(.*))?\}$/.exec(part) ?? [];
      if (forms === undefined) return (article === undefined ? '' : 'an? ') + getValueSource(name);
      const alternatives = forms.split('|').map((form) => escapeRegExp(form).replace('#', () => getValueSource(name)));
      return `(?:${alternatives.join('|')})`;
    });
  // A message may start a sentence or continue one.
  const [opening = '', ...rest] = parts;
  return opening.replace(/^[a-z]/i, (letter) => `[${letter.toUpperCase()}${letter.toLowerCase()}]`) + rest.join('');
}

/** Returns a pattern that finds a message in a text. A placeholder without a value matches anything. */
export function patternOf<const Message extends string>(
  message: Message,
  values: { readonly [Name in PlaceholdersOf<Message>]?: string | number | RegExp } = {},
): RegExp {
  const source = toPatternSource(message, (name) => {
    const value = values[name as PlaceholdersOf<Message>] ?? /.+?/;
    return value instanceof RegExp ? `(?:${value.source})` : escapeRegExp(String(value));
  });
  return new RegExp(source);
}

const toSource = (part: string | RegExp): string => `(?:${(typeof part === 'string' ? patternOf(part) : part).source})`;

/** Returns a pattern that finds messages or patterns in this order, with anything between them. */
export const inOrder = (...parts: readonly (string | RegExp)[]): RegExp => new RegExp(parts.map(toSource).join('[^]*'));

/** Returns a pattern that finds any of these messages or patterns. */
export const anyOf = (...parts: readonly (string | RegExp)[]): RegExp => new RegExp(parts.map(toSource).join('|'));

/** Returns a pattern for a text that starts with a message or pattern. */
export const startingWith = (part: string | RegExp): RegExp => new RegExp(`^${toSource(part)}`);

/** Returns a pattern for a text that is nothing but a message or pattern. */
export const exactly = (part: string | RegExp): RegExp => new RegExp(`^${toSource(part)}$`);

/** Returns a pattern that finds messages or patterns in this order, with nothing but white space between them. */
export const consecutive = (...parts: readonly (string | RegExp)[]): RegExp =>
  new RegExp(parts.map(toSource).join('\\s*'));
