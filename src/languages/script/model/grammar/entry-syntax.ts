import type { EntryReference } from '#analysis/questions/instructions.ts';
import { expandCommandLabel, parseOperation } from '#engine/cluster/parse-command.ts';
import type { Token } from './tokens.ts';
import { isKeyword } from './vocabulary.ts';

/** A value that was read, and the position of the token after it. */
export interface Reading<Value> {
  readonly value: Value;
  readonly end: number;
}

const NOUN = '(?:log )?(?:entry|command|value|write|request)';
const PHRASES = [
  ['lastMention', /^(?:it|(?:that |this )?(?:entry|command)) /],
  ['new', new RegExp(`^(?:an?|another|one) (?:new )?(?:client )?${NOUN} `)],
  ['noop', /^(?:an? |its )?no-?op (?:entry )?/],
  ['configuration', /^(?:change|(?:new )?config(?:uration)?(?: change| entry)?) /],
] as const;
const BY_INDEX = /^(?:log )?(?:(?:an )?entry at index|entry|index) ([1-9]\d{0,8}) (?:(?:of|from) term (\d{1,9}) )?/;
const BEFORE_COMMAND = new RegExp(`^(?:(?:an? )?(?:new )?(?:client )?(?:${NOUN}|entries|commands) )?(?:set )?`);
const MAX_PHRASE_WORDS = 8;
/** A name that is certainly no English: a letter, a word with a digit, or a programmer's placeholder. */
const SYMBOL = /^(?:[a-z]|.*[\d_].*|foo|bar|baz|qux)$/;

const countWords = (phrase: string): number => phrase.split(' ').length - 1;

/** Returns every way to read an entry at this position. */
export function readEntry(
  tokens: readonly Token[],
  start: number,
  names: readonly string[],
): Reading<EntryReference>[] {
  const ahead = tokens
    .slice(start, start + MAX_PHRASE_WORDS)
    .map(({ word }) => `${word} `)
    .join('');
  const column = tokens[start]?.column ?? 1;
  const readings: Reading<EntryReference>[] = [];

  for (const [by, pattern] of PHRASES) {
    const phrase = pattern.exec(ahead)?.[0];
    if (phrase === undefined) continue;

    const source = { text: phrase.trim(), column };
    // "The no-op" may be an inherited one, but "a no-op" is the leader's own.
    const value = by === 'noop' ? { by, isOwn: /^(?:an?|its) /.test(phrase), source } : { by, source };
    readings.push({ value, end: start + countWords(phrase) });
  }

  const [phrase, index, term] = BY_INDEX.exec(ahead) ?? [];
  if (phrase !== undefined) {
    const position = { index: Number(index), term: term === undefined ? null : Number(term) };
    readings.push({
      value: { by: 'index', ...position, source: { text: phrase.trim(), column } },
      end: start + countWords(phrase),
    });
  }

  const commandAt = start + countWords(BEFORE_COMMAND.exec(ahead)?.[0] ?? '');
  const token = tokens[commandAt];
  if (token === undefined) return readings;

  // After a noun such as "command", even a server's name is a command.
  const isServerName = commandAt === start && names.includes(token.text);
  const command = readCommand(token, isServerName);
  if (command !== null) readings.push({ value: command, end: commandAt + 1 });
  return readings;
}

function readCommand({ text, word, column, isQuoted }: Token, isServerName: boolean): EntryReference | null {
  const source = { text, column };
  // `x-1` is a name, as are `node-1` and `no-op`.
  if (text.includes('+')) {
    const increment = parseOperation(expandCommandLabel(text));
    return increment.ok ? { by: 'command', operation: increment.value, isOrdinaryWord: false, source } : null;
  }

  const [key, value] = text.replace('−', '-').split(/:=|=|<-|←/);
  const isBare = value === undefined && !isQuoted;
  if (isBare && (!/^[a-z]/.test(word) || isServerName || (isKeyword(word) && !SYMBOL.test(word)))) return null;

  const operation = parseOperation(value === undefined ? `run ${text}` : `set ${key} ${value}`);
  if (!operation.ok) return null;
  return {
    by: 'command',
    operation: operation.value,
    isOrdinaryWord: isBare && !SYMBOL.test(word),
    source,
  };
}
