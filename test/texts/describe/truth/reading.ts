import { CLIENT_ADDRESS_BASE } from '#engine/simulation/types.ts';
import { en } from '#texts/en/index.ts';
import { selectVariant } from '#texts/template.ts';
import { type PlaceholdersOf, toPatternSource } from '../../../text-patterns.ts';

/** Finds the messages of the English tables in a text, and reads the values that fill their placeholders. */

/** By placeholder: a number, a time in microseconds, or the address of a host. */
export type Values<Message extends string> = { readonly [Name in PlaceholdersOf<Message>]: number };
/** By placeholder: what the text says there. */
export type Words<Message extends string> = { readonly [Name in PlaceholdersOf<Message>]: string };

export interface Reading<Message extends string = string> {
  readonly text: string;
  readonly start: number;
  readonly values: Values<Message>;
  readonly words: Words<Message>;
}

/** The placeholders that hold words. Every other one holds a number, a time, a list of hosts or a kind of vote. */
const PHRASE_NAMES: ReadonlySet<string> = new Set([
  ...['absences', 'action', 'actions', 'answer', 'cause', 'connections', 'end', 'entry', 'finding', 'given'],
  ...['inputs', 'instead', 'key', 'name', 'operation', 'otherOperation', 'raftAnswer', 'reasons', 'repairs', 'rule'],
  ...['belief', 'command', 'fact', 'sentence', 'share', 'source', 'standard', 'value'],
]);

const LAST_SEPARATOR = en.and.replace(/\{\w+\}/g, '');
const HOSTS = `[SC]\\d(?:(?:${en.betweenNames}|${LAST_SEPARATOR})[SC]\\d)*`;
const NUMBER = '\\d+(?:[.,]\\d+)*(?![.,]?\\d)(?: ms)?';
const VOTE_NOUNS = [...Object.values(en.whyNotTexts.vote), ...Object.values(en.whyNotTexts.votes)].join('|');
/** Any character but the full stop that ends a sentence. */
const IN_SENTENCE = '(?:[^.]|\\.(?=\\S))';

interface CompiledMessage {
  readonly expression: RegExp;
  /** Words that every occurrence contains. Looking for them first rules out most messages far faster. */
  readonly fixedWords: string;
}

const compiled = new Map<string, CompiledMessage>();

function compile(message: string): CompiledMessage {
  const seen = new Set<string>();
  const source = toPatternSource(message, (name) => {
    if (seen.has(name)) return `\\k<${name}>`;
    seen.add(name);
    if (!PHRASE_NAMES.has(name)) return `(?<${name}>${HOSTS}|${NUMBER}|${VOTE_NOUNS})`;
    return `(?<${name}>${IN_SENTENCE}${message.endsWith(`{${name}}`) ? '+' : '+?'})`;
  });
  // The first letter may be in either case.
  const [fixedWords = ''] = selectVariant(message, false)
    .replace(/^\w/, '')
    .split(/\{[^}]*\}/)
    .sort((a, b) => b.length - a.length);
  const result = { expression: new RegExp(`(?<!\\w)${source}`, 'g'), fixedWords };
  compiled.set(message, result);
  return result;
}

export function parseHosts(text: string): number[] {
  return [...text.matchAll(/([SC])(\d)/g)].map(([, kind, id]) => Number(id) + (kind === 'C' ? CLIENT_ADDRESS_BASE : 0));
}

/** Returns whether a list in a text names these hosts, in this order. */
export const namesExactly = (list: string, ids: readonly number[] | null): boolean =>
  parseHosts(list).join() === ids?.join();

function parseValue(text: string): number {
  if (text.endsWith(' ms')) return Math.round(Number.parseFloat(text) * 1000);
  return parseHosts(text)[0] ?? Number(text);
}

/** Returns each occurrence of a message in a text. */
export function readMessage<const Message extends string>(message: Message, text: string): Reading<Message>[] {
  const { expression, fixedWords } = compiled.get(message) ?? compile(message);
  if (!text.includes(fixedWords)) return [];

  return [...text.matchAll(expression)].map((match) => {
    const stated = Object.entries<string | undefined>(match.groups ?? {});
    const values = Object.fromEntries(stated.map(([name, words = '']) => [name, parseValue(words)]));
    const words = match.groups ?? {};
    return { text: match[0], start: match.index, values: values as Values<Message>, words: words as Words<Message> };
  });
}

/** Returns a message with another one in place of a placeholder. */
export function nest(outer: string, name: string, inner: string): string {
  return outer.replace(`{${name}}`, () => inner);
}
