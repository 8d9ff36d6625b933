import type { SourceLine } from '../source-line.ts';

export interface Token {
  readonly text: string;
  /** In lower case. */
  readonly word: string;
  /** The word, and the words that it may be an inflection of. */
  readonly stems: readonly string[];
  readonly column: number;
  readonly isQuoted: boolean;
  /** Whether it follows "the". */
  readonly isDefinite: boolean;
}

/** A word that can stand nearly anywhere, and can change the meaning. `qualifiers.ts` accounts for each. */
export interface Adverb extends Pick<Token, 'text' | 'column'> {
  readonly kind: 'only' | 'first' | 'later';
  /** The index of the token after it. */
  readonly position: number;
}

export interface TokenizedLine {
  readonly tokens: readonly Token[];
  readonly adverbs: readonly Adverb[];
}

const ADVERBS = new Map<string, Adverb['kind']>([
  ['only', 'only'],
  ['just', 'only'],
  ['first', 'first'],
  ['later', 'later'],
  ['eventually', 'later'],
]);

/** A line means the same without these words, except in the phrases of `carriesMeaning`. */
const IGNORED_WORDS = ['the', 'now', 'also', 'both', 'again', 'finally', 'immediately', 'successfully', 'meanwhile'];

/** The start of a clause in which "again" makes a retry of what would be a new request. */
const CLIENT_SENDS = /\b(?:client|c1) +(?:send|sent|submit|writ|wrote|propos)\w* +(?:(?!\b(?:and|then|but)\b)[^,;])+$/i;

const ALPHANUMERIC = String.raw`[\p{L}\p{N}_]+`;
const ASSIGNMENT = `${ALPHANUMERIC} *(?::=|=|<-|←) *[-−]?${ALPHANUMERIC}(?:[.-]${ALPHANUMERIC})*`;
const INCREMENT = String.raw`\p{L}[\p{L}\p{N}_]* *\+=? *\d+(?![\p{L}\p{N}_])`;
const WORD = `${ALPHANUMERIC}(?:[-'’]${ALPHANUMERIC})*`;
/** As in `{A, B} and {C}`. */
const BETWEEN_GROUPS = String.raw`[}\]] *(?:,|and)? *[{[]`;
const TOKEN = new RegExp(String.raw`${ASSIGNMENT}|${INCREMENT}|${WORD}|${BETWEEN_GROUPS}|->|[^\s#()[\]{}]`, 'giu');
/** Quotation marks and Markdown's emphasis. */
const ENCLOSING_MARK = /^["'“”„‘’`*]$/;
const POSSESSIVE = /^\S+['’]s +(?:log|(?:current )?term|commit ?index|role|state)\b/i;
/** After these words, a possessive can precede any variable. */
const VALUE_QUESTION =
  /\b(?:what(?:['’]s| +is| +are)|show) +(?:the +)?(?:(?:server|node|peer|leader|follower|candidate) +)?$/i;
const ADJECTIVE = /^(?:first|later) +(?:entry|command|change|config|no-?op|leader|delayed|late)/i;

const SIGNS = new Map(
  Object.entries({ '&': 'and', '->': 'to', '→': 'to', '/': '|', vs: '|', '、': ',', '。': '.', '!': '.' }),
);
const IRREGULAR_FORMS = new Map(
  Object.entries({
    is: 'be',
    are: 'be',
    was: 'be',
    were: 'be',
    became: 'become',
    began: 'begin',
    came: 'come',
    caught: 'catch',
    committed: 'commit',
    gave: 'give',
    got: 'get',
    sent: 'send',
    stopped: 'stop',
    took: 'take',
    went: 'go',
    won: 'win',
    wrote: 'write',
  }),
);

export function listStems(word: string): string[] {
  const irregular = IRREGULAR_FORMS.get(word);
  if (irregular !== undefined) return [word, irregular];
  if (word.length < 4 || !/(?:s|ed)$/.test(word)) return [word];
  return [word, word.slice(0, -1), word.replace(/e[sd]$/, ''), word.replace(/ie[sd]$/, 'y')];
}

const NUMBER_WORDS = ['two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine', 'ten'];

export const MAX_COUNT = 99;

/** Reads a number from 1 to `MAX_COUNT`. */
export function parseCount(word: string): number | null {
  if (NUMBER_WORDS.includes(word)) return NUMBER_WORDS.indexOf(word) + 2;
  return /^[1-9]\d*$/.test(word) && Number(word) <= MAX_COUNT ? Number(word) : null;
}

export function isAdverbOrIgnored(word: string): boolean {
  return ADVERBS.has(word) || IGNORED_WORDS.includes(word);
}

/**
 * "The first entry" is not "the entry", "commits the 3 entries" does not append three, and "not both" is not "neither".
 * In these phrases the word stays a token, which no spelling has.
 */
function carriesMeaning(before: string, rest: string): boolean {
  const [word, next = ''] = rest.toLowerCase().split(/ +/, 2);
  if (word === 'the') return /\bcommit\w* +$/i.test(before) && parseCount(next) !== null;
  if (/^again\b/.test(word ?? '')) return CLIENT_SENDS.test(before);
  if (word === 'both') return /(?:\bnot|n['’]t) +$/i.test(before);
  return ADJECTIVE.test(rest);
}

export function tokenize(source: Pick<SourceLine, 'text' | 'column'>): TokenizedLine {
  const tokens: Token[] = [];
  const adverbs: Adverb[] = [];
  let openMarks = 0;

  for (const { 0: text, index } of source.text.matchAll(TOKEN)) {
    const before = source.text.slice(0, index);
    const rest = source.text.slice(index);
    // A mark that closes nothing is part of a name, as in x'.
    if (ENCLOSING_MARK.test(text)) {
      const isClosing = /[\p{L}\p{N}_?.]["'“”‘’`*]*$/u.test(before);
      openMarks += isClosing ? -1 : 1;
      if (openMarks >= 0) continue;
      openMarks = 0;
    }

    const isOwner = /['’]s$/i.test(text) && (POSSESSIVE.test(rest) || VALUE_QUESTION.test(before));
    const lower = (isOwner ? text.slice(0, -2) : text).toLowerCase().replace('’', "'");
    const word = /^[}\]]/.test(text) ? '|' : (SIGNS.get(lower) ?? lower);
    const column = source.column + index;
    const isQuoted = /^["'“„‘]["'“”’]$/.test(before.slice(-1) + rest.charAt(text.length));
    const kind = ADVERBS.get(word);

    if (isQuoted || !isAdverbOrIgnored(word) || carriesMeaning(before, rest))
      tokens.push({ text, word, stems: listStems(word), column, isQuoted, isDefinite: /\bthe +$/i.test(before) });
    else if (kind !== undefined) adverbs.push({ kind, text, column, position: tokens.length });
  }
  return { tokens, adverbs };
}
