import MiniSearch from 'minisearch';
import { assert, at } from '#base/assert.ts';
import type { SearchDocument } from '../store/search-entry.ts';
import { dropStopWords, parseWords, stem, tokenize, type Word } from './words.ts';

export interface Match<Document> {
  readonly document: Document;
  /** The best match of a search scores 1. */
  readonly score: number;
  /** One of `EXACTNESS`. It outranks the score. */
  readonly exactness: number;
  readonly hasAllWords: boolean;
}

export interface Matches<Document> {
  readonly matches: readonly Match<Document>[];
  /** True if no word of the query is known, so that only similar ones have matched. */
  readonly isNear: boolean;
}

export const EXACTNESS = { none: 0, rewordedTopic: 1, topic: 2, title: 3 } as const;

/** Each field includes the one before it. */
const FIELD_BOOSTS = { names: 0.25, summary: 0.4, all: 1 };
/** Without MiniSearch's minimum score `d` for a match, since a long text mentions most words in passing. */
const BM25 = { k: 1.6, b: 0.6, d: 0 };
const TERM_WEIGHTS = { meaning: 1, related: 0.35, pair: 0.3, incidental: 0.2 };
/** Numbers, letters and names such as S1 mostly belong to the asker's own example. */
const INCIDENTAL_WORD = /^(?:[a-z]?\d+|[a-z])$/;
const MIN_TYPO_LENGTH = 4;
const TYPOS_PER_LETTER = 0.25;
/** Bounds the work for a pasted log. */
const MAX_QUERY_LENGTH = 2000;
const PAIR_MARK = '+';

/** A full-text index that ranks by BM25, with exact titles and topics first. */
export class SearchIndex<Document extends SearchDocument> {
  private readonly entries = new Map<number, IndexEntry<Document>>();
  private nextId = 0;
  /** How often each term occurs in the documents. */
  private readonly termCounts = new Map<string, number>();
  private readonly index = new MiniSearch({
    fields: Object.keys(FIELD_BOOSTS),
    tokenize: (terms) => terms.split(' '),
    processTerm: (term) => term,
    searchOptions: { boost: FIELD_BOOSTS, maxFuzzy: 2 },
  });

  /** Returns the ID by which the document can be removed. */
  add(document: Document): number {
    const { titles, topics = [], summary = [], body = [] } = document;
    const names = [...new Set([...titles, ...topics])];

    // A half-typed word can be longer than its stem, so names are also indexed as written.
    const stems = listTerms(names);
    const spellings = names.flatMap((name) => toPhrase(name).split(' ')).filter((word) => !stems.includes(word));
    const nameTerms = [...stems, ...spellings];
    const summaryTerms = [...nameTerms, ...listTerms(summary)];
    const allTerms = [...summaryTerms, ...listTerms(body)];

    const id = this.nextId++;
    const fields = { names: nameTerms.join(' '), summary: summaryTerms.join(' '), all: allTerms.join(' ') };
    this.index.add({ id, ...fields });
    this.entries.set(id, {
      document,
      fields,
      titles: titles.map(toPhrase),
      topics: topics.map(toPhrase),
      topicKeys: names.map(toTopicKey),
    });
    this.countTerms(allTerms, 1);
    return id;
  }

  remove(id: number): void {
    const { fields } = this.getEntry(id);
    this.index.remove({ id, ...fields });
    this.entries.delete(id);
    this.countTerms(fields.all.split(' '), -1);
  }

  private getEntry(id: number): IndexEntry<Document> {
    const entry = this.entries.get(id);
    assert(entry !== undefined, 'the document must be in the index');
    return entry;
  }

  private countTerms(terms: readonly string[], change: 1 | -1): void {
    for (const term of terms) {
      const count = (this.termCounts.get(term) ?? 0) + change;
      if (count > 0) this.termCounts.set(term, count);
      else this.termCounts.delete(term);
    }
  }

  /**
   * Returns the documents that have any word of the query, best first. An unknown word may be misspelt or half-typed.
   * With `isNameLookup`, a known one may be half-typed too, and length does not count, so that a series of similar names
   * keeps its order.
   */
  search(text: string, { isNameLookup = false } = {}): Matches<Document> {
    const query = text.slice(0, MAX_QUERY_LENGTH);
    const words = dropStopWords(parseWords(query));
    const weights = weighTerms(words);
    // Numbers must match in full.
    const expandable = new Set(words.flatMap(listWordTerms).filter((term) => !/\d/.test(term)));
    const unknown = words
      .flatMap(({ terms }) => terms)
      .filter((term) => expandable.has(term) && !this.termCounts.has(term));
    const misspelt = unknown.filter((term) => this.index.search(term, { prefix: true }).length === 0);

    const results = this.index.search([...weights.keys()].join(' '), {
      bm25: isNameLookup ? { ...BM25, b: 0 } : BM25,
      boostTerm: (term) => weights.get(term) ?? 0,
      prefix: (term) => unknown.includes(term) || (isNameLookup && expandable.has(term)) || /^\d+\.\d+$/.test(term),
      fuzzy: (term) => misspelt.includes(term) && term.length >= MIN_TYPO_LENGTH && TYPOS_PER_LETTER,
    });

    const phrase = toPhrase(query);
    const topicKey = toTopicKey(query);
    const matches = results.map(({ id, score, queryTerms }): Match<Document> => {
      const { document, ...names } = this.getEntry(id as number);
      const hasTerms = (terms: readonly string[]): boolean => terms.every((term) => queryTerms.includes(term));
      return {
        document,
        // MiniSearch multiplies by the number of matching terms, which favours long texts.
        score: (score / queryTerms.length) * (document.boost ?? 1),
        exactness: rateExactness(names, phrase, topicKey),
        hasAllWords: words.every((word) => hasTerms(word.terms) || hasTerms(word.text.split(' ').map(stem))),
      };
    });

    const bestScore = Math.max(...matches.map(({ score }) => score));
    return {
      matches: matches.map((match) => ({ ...match, score: match.score / bestScore })).sort(compareMatches),
      isNear: words.every(({ terms }) => terms.every((term) => misspelt.includes(term))),
    };
  }
}

/** Among exact matches, how often a text repeats the words says little, so the preferred document comes first. */
export function compareMatches(a: Match<SearchDocument>, b: Match<SearchDocument>): number {
  const preference = a.exactness === EXACTNESS.none ? 0 : (b.document.boost ?? 1) - (a.document.boost ?? 1);
  return b.exactness - a.exactness || preference || b.score - a.score;
}

interface ExactNames {
  readonly titles: readonly string[];
  readonly topics: readonly string[];
  readonly topicKeys: readonly string[];
}

interface IndexEntry<Document> extends ExactNames {
  readonly document: Document;
  /** The terms that MiniSearch has indexed, which it needs again to remove them. */
  readonly fields: Readonly<Record<keyof typeof FIELD_BOOSTS, string>>;
}

function rateExactness({ titles, topics, topicKeys }: ExactNames, phrase: string, topicKey: string): number {
  // Many scenes relate to a figure of the paper, but the one that has it in its title is that figure.
  const isFigure = /^figure\d/.test(phrase) && titles.some((title) => title.split(' ').includes(phrase));
  if (isFigure || titles.includes(phrase)) return EXACTNESS.title;
  if (topics.includes(phrase)) return EXACTNESS.topic;
  return topicKeys.includes(topicKey) ? EXACTNESS.rewordedTopic : EXACTNESS.none;
}

function toPhrase(text: string): string {
  return tokenize(text).join(' ').toLowerCase();
}

/** Equal for two texts with the same significant words, in any order and inflection. */
function toTopicKey(text: string): string {
  const stems = dropStopWords(parseWords(text)).flatMap((word) => word.text.split(' ').map(stem));
  return stems.sort().join(' ');
}

function listWordTerms({ terms, relatedTerms }: Word): string[] {
  return [...terms, ...relatedTerms];
}

function listTerms(texts: readonly string[]): string[] {
  return [...new Set(texts)].flatMap((text) => {
    const words = dropStopWords(parseWords(text));
    return [...words.flatMap(listWordTerms), ...listPairs(words)];
  });
}

/** All scenes use the same few words. Adjacent pairs tell "old term" from "old leader". */
function listPairs(words: readonly Word[]): string[] {
  const terms = words.flatMap((word) => word.terms).filter((term) => !INCIDENTAL_WORD.test(term));
  return terms.slice(1).map((term, index) => PAIR_MARK + [at(terms, index), term].sort().join(PAIR_MARK));
}

function weighTerms(words: readonly Word[]): Map<string, number> {
  const weights = new Map<string, number>();
  const raise = (terms: readonly string[], weight: number): void => {
    for (const term of terms) weights.set(term, Math.max(weight, weights.get(term) ?? 0));
  };

  for (const { text, terms, relatedTerms } of words) {
    const weight = INCIDENTAL_WORD.test(text) ? TERM_WEIGHTS.incidental : TERM_WEIGHTS.meaning;
    raise(terms, weight);
    raise(relatedTerms, weight * TERM_WEIGHTS.related);
  }
  raise(listPairs(words), TERM_WEIGHTS.pair);
  return weights;
}
