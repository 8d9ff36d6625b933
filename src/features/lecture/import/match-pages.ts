import type { Job } from '#base/job.ts';
import type { Slide } from '#scenario/library/playlist.ts';

/** Finds the pages of a PDF in its revision. Pages have no IDs, so this compares their pictures, titles and words. */

/** What each likeness adds to the score of two pages. `words` and `neighbour` are multiplied by a share up to 1. */
const WEIGHTS = { picture: 1, words: 0.6, title: 0.4, bothWithoutWords: 0.3, neighbour: 0.1 };

/** A title is enough, and so are most of the words. Pages without words also need a neighbour that fits. */
const MIN_SCORE = 0.35;

/** The starts of two decks are neighbours that fit, and so are their ends, but less than two equal pages. */
const EDGE_SCORE = 0.9;

/** In a shorter deck, a word on most pages need not be a footer. */
const MIN_PAGES_FOR_FOOTERS = 6;

interface Page {
  readonly picture: string | undefined;
  readonly title: string;
  readonly words: ReadonlySet<string>;
}

/** Chinese has no spaces, so each of its characters is a word. Bare numbers are left out, because page numbers shift. */
function listWords(text: string): string[] {
  return [
    ...new Set(text.toLowerCase().match(/\p{Script=Han}|(?!\p{Script=Han})\p{L}(?:(?!\p{Script=Han})[\p{L}\p{N}])*/gu)),
  ];
}

/** Leaves out the words that most pages have, which say nothing about any. */
function toPages(slides: readonly Slide[]): Page[] {
  const wordLists = slides.map(({ text }) => listWords(text));
  const uses = Map.groupBy(wordLists.flat(), (word) => word);
  const isFooter = (word: string): boolean =>
    slides.length >= MIN_PAGES_FOR_FOOTERS && (uses.get(word)?.length ?? 0) > 0.8 * slides.length;
  return slides.map(({ picture, title, pdf }, index) => ({
    picture,
    title: pdf?.title ?? title,
    words: new Set(wordLists[index]?.filter((word) => !isFooter(word))),
  }));
}

function compare(a: Page, b: Page): number {
  const ofPicture = a.picture === b.picture ? WEIGHTS.picture : 0;
  const ofTitle = a.title !== '' && a.title === b.title ? WEIGHTS.title : 0;
  const wordCount = a.words.size + b.words.size;
  if (wordCount === 0) return ofPicture + ofTitle + WEIGHTS.bothWithoutWords;

  let shared = 0;
  for (const word of a.words) if (b.words.has(word)) shared++;
  return ofPicture + ofTitle + (WEIGHTS.words * 2 * shared) / wordCount;
}

/** Returns for each old page the index of its new one, or undefined. The best pairs are taken first, so pages may move. */
export function* matchPages(oldSlides: readonly Slide[], newSlides: readonly Slide[]): Job<(number | undefined)[]> {
  const newPages = toPages(newSlides);
  const scores: number[][] = [];
  for (const page of toPages(oldSlides)) {
    scores.push(newPages.map((other) => compare(page, other)));
    yield;
  }

  const scoreNeighbours = (from: number, to: number): number => {
    const areBothOutside = oldSlides[from] === undefined && newSlides[to] === undefined;
    return areBothOutside ? EDGE_SCORE : Math.min(1, scores[from]?.[to] ?? 0);
  };
  const pairs: { from: number; to: number; score: number }[] = [];
  for (const [from, row] of scores.entries()) {
    for (const [to, own] of row.entries()) {
      const score = own + WEIGHTS.neighbour * (scoreNeighbours(from - 1, to - 1) + scoreNeighbours(from + 1, to + 1));
      if (own >= WEIGHTS.bothWithoutWords && score >= MIN_SCORE) pairs.push({ from, to, score });
    }
    yield;
  }

  const matches: (number | undefined)[] = oldSlides.map(() => undefined);
  const taken = new Set<number>();
  for (const { from, to } of pairs.sort((a, b) => b.score - a.score)) {
    if (matches[from] !== undefined || taken.has(to)) continue;
    matches[from] = to;
    taken.add(to);
  }
  return matches;
}
