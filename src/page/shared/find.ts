import type { ListedScene } from 'virtual:library';
import { findClosestName } from '../../base/closest-name.ts';

/** Something that people look for. */
export interface Findable {
  readonly label: string;
  /** Other names for it, which count like its label. */
  readonly also?: string;
  /** What else is said of it. */
  readonly said?: string;
}

/** Learn and "Find or do" know a scene by the same words. */
export function findableScene(scene: ListedScene, say: (text: string) => string): Findable {
  const { id, title, goal, slide = '', aliases = [], words = [], variants } = scene;
  const said = [id, goal, slide, ...variants.map((variant) => variant.title)].map(say).join(' ');
  return { label: say(title), also: [...aliases, ...words].join(' '), said };
}

const FILLER = /^(a|an|the|of|in|to|is|are|do|does|what|when|how|why|section|raft)$/;

/** The words of a text. A figure and its number are one word, so that Figure 7 is neither Figure 3.7 nor §7. */
function wordsIn(text: string): string[] {
  const plain = text.normalize('NFKC').toLowerCase();
  const joined = plain.replace(/(?:\bfig(?:ure)?|图)[. -]*(\d+)(?:[.-](\d+))?/g, ' figure$1.$2 ');
  return joined.match(/\p{sc=Han}+|[\p{sc=Latin}\d]+(?:\.\d+)*|\p{L}+/gu) ?? [];
}

/** A number has to be whole; a word may be part of a longer one, or have another ending. */
function patternOf(word: string): RegExp {
  if (/\d$/.test(word)) return new RegExp(` ${word.replaceAll('.', '\\.')}[ .]`);
  return new RegExp(word.replace(/(?<=.{4})(ing|ed|ion|ies|ence|le|e|y)?s?$/, ''));
}

/**
 * The items that have all words of the query, first those that are called so. If there are none, `isNear` is set, and the
 * items are those with most of the words, spelling mistakes forgiven.
 */
export function find<T extends Findable>(items: readonly T[], query: string): { found: T[]; isNear: boolean } {
  const written = wordsIn(query);
  const telling = written.filter((word) => !FILLER.test(word));
  const words = telling.length > 0 ? telling : written;
  const phrase = ` ${written.join(' ')}`;
  const spaced = (text = ''): string => ` ${wordsIn(text).join(' ')} `;
  const known = items.map((item) => {
    const [label, also] = [spaced(item.label), spaced(item.also)];
    const fits = [label === `${phrase} `, label.includes(phrase) || also.includes(`${phrase} `)];
    return { item, names: label + also, all: label + also + spaced(item.said), fit: fits.filter(Boolean).length };
  });
  const having = (least: number, sought: readonly string[]): T[] => {
    const patterns = sought.map(patternOf);
    const countIn = (text: string): number => patterns.filter((pattern) => pattern.test(text)).length;
    return known
      .filter(({ all }) => countIn(all) >= least)
      .map(({ item, names, all, fit }) => ({ item, score: fit + countIn(all) + countIn(names) }))
      .sort((a, b) => b.score - a.score)
      .map(({ item }) => item);
  };
  const found = having(words.length, words);
  if (found.length > 0) return { found, isNear: false };
  const vocabulary = [...new Set(known.flatMap(({ all }) => all.trim().split(' ')))];
  const meant = words.map((word) => findClosestName(word, vocabulary) ?? word);
  return { found: having(1, meant).slice(0, MOST_NEAR), isNear: true };
}

const MOST_NEAR = 8;
