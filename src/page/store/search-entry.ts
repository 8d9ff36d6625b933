import type { Language } from '#texts/index.ts';

/** The texts by which something is found, from the most telling to the least. */
export interface SearchDocument {
  /** Its title, in each indexed language. */
  readonly titles: readonly string[];
  /** Keywords, figure numbers and slide titles. A query that is exactly one of them is an exact match. */
  readonly topics?: readonly string[];
  readonly summary?: readonly string[];
  readonly body?: readonly string[];
  /** Multiplies its score. */
  readonly boost?: number;
}

/** Something that the library's search and the command palette can find. */
export interface SearchEntry extends SearchDocument {
  readonly kind: 'scene' | 'article' | 'belief' | 'cause' | 'manual';
  /** Unique within its kind. */
  readonly id: string;
  readonly getLabel: (language: Language) => string;
  readonly excerpt?: string;
  readonly open: () => void;
  readonly rate?: (query: string) => QueryRating;
}

/** What an entry knows about a query, beyond the words that they share. */
export interface QueryRating {
  readonly factor: number;
  /** Added to the score, even if no word matches. The best match of words scores 1. */
  readonly bonus: number;
}
