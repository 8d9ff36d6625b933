import { stemmer } from 'stemmer';
import { at } from '#base/assert.ts';
import { expandNegations } from '#base/contractions.ts';
import { STOP_WORDS, SYNONYMS } from './vocabulary.ts';

/** A word, or an expression that has a synonym. */
export interface Word {
  /** As written, in lower case. */
  readonly text: string;
  /** The stems of its meaning, which all its synonyms share. */
  readonly terms: readonly string[];
  /** Weaker evidence: a synonym's own stems, or the parts of a name in camel case. */
  readonly relatedTerms: readonly string[];
  readonly isStopWord: boolean;
}

const HAN = /\p{sc=Han}/u;
const TOKEN = /\p{sc=Han}+|[\p{sc=Latin}\d]+(?:\.\d+)*|\p{L}+/gu;
const FIGURE = /(?:\bfig(?:ure)?|图)[. -]*(\d+)(?:[.-](\d+))?/gi;
const CONTRACTED_ENDING = /['’](?:s|d|m|re|ve|ll)\b/gi;
const MAX_EXPRESSION_TOKENS = 4;

const wordCache = new Map<string, Word>();
const stemCache = new Map<string, string>();

export function stem(token: string): string {
  // The stemmer would take a half-typed "res" for a plural.
  if (token.length <= 3 && token.endsWith('s')) return token.toLowerCase();

  const result = stemCache.get(token) ?? stemmer(token);
  stemCache.set(token, result);
  return result;
}

/** Maps the stems of each expression to those of its meaning. */
const MEANINGS: ReadonlyMap<string, readonly string[]> = new Map(
  Object.entries(SYNONYMS).flatMap(([meaning, expressions]) =>
    expressions
      .split(', ')
      .map((expression) => [expression.split(' ').map(stem).join(' '), meaning.split(' ').map(stem)]),
  ),
);

const EXPRESSION_STARTS = new Set([...MEANINGS.keys()].flatMap((stems) => stems.match(/^\S+(?= )/) ?? []));

const CHINESE_TERMS = [...MEANINGS.keys()].filter((term) => HAN.test(term)).sort((a, b) => b.length - a.length);
const CHINESE_TERM = new RegExp(`(${CHINESE_TERMS.join('|')})`);
const segmenter = new Intl.Segmenter('zh-Hans', { granularity: 'word' });

/** The segmenter's dictionary lacks most technical terms and would cut them up, so they are taken out first. */
function splitChinese(text: string): string[] {
  return text.split(CHINESE_TERM).flatMap((part) => {
    if (part === '') return [];
    if (part.length === 1 || MEANINGS.has(part)) return part;
    return Array.from(segmenter.segment(part), ({ segment }) => segment);
  });
}

/** A figure reference is one token, so "Figure 7" matches neither "Figure 3.7" nor "§7". */
export function tokenize(text: string): string[] {
  const plain = expandNegations(text.normalize('NFKC')).replace(CONTRACTED_ENDING, '').replace(FIGURE, ' figure$1.$2 ');
  return (plain.match(TOKEN) ?? []).flatMap((token) => (HAN.test(token) ? splitChinese(token) : token));
}

export function parseWords(text: string): Word[] {
  const tokens = tokenize(text);
  const words: Word[] = [];

  for (let start = 0; start < tokens.length;) {
    const maxLength = EXPRESSION_STARTS.has(stem(at(tokens, start))) ? MAX_EXPRESSION_TOKENS : 1;
    const expression = tokens.slice(start, start + maxLength);
    while (expression.length > 1 && !MEANINGS.has(expression.map(stem).join(' '))) expression.pop();

    const key = expression.join(' ');
    const word = wordCache.get(key) ?? toWord(expression);
    wordCache.set(key, word);
    words.push(word);
    start += expression.length;
  }
  return words;
}

function toWord(tokens: readonly string[]): Word {
  const text = tokens.join(' ').toLowerCase();
  const stems = tokens.map(stem);
  const terms = MEANINGS.get(stems.join(' ')) ?? stems;

  const relatedTerms = tokens
    .flatMap((token) => token.split(/(?<=[a-z])(?=[A-Z])/))
    .filter((part) => !STOP_WORDS.has(part.toLowerCase()))
    .flatMap((part) => [stem(part), ...(MEANINGS.get(stem(part)) ?? [])])
    .filter((term) => !terms.includes(term));
  return { text, terms, relatedTerms, isStopWord: STOP_WORDS.has(text) };
}

/** Returns the words that a text is about. If it has only stop words, those count. */
export function dropStopWords(words: readonly Word[]): readonly Word[] {
  const significant = words.filter(({ isStopWord }) => !isStopWord);
  return significant.length > 0 ? significant : words;
}
