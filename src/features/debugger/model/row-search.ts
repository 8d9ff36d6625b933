import { createWeakCache } from '#base/memoize.ts';
import { getMainStep } from '#story/facts/row-facts.ts';
import { foldRepetition } from '#story/folds.ts';
import { BLOCK_STEPS, getFirstStep, listStoryRows } from '#story/rows.ts';
import { listRowsOf, type StoryItem } from '#story/story.ts';
import { describeStoryItem, toPlainText } from '#texts/describe/story/story.ts';
import type { TextContext } from '#texts/types.ts';
import type { Timeline } from '#timeline/timeline.ts';

/** Reduces a text to what a keyboard types: plain quotes and hyphens, half-width signs and lower case. */
export function toSearchText(text: string): string {
  return text.normalize('NFKC').replace(/[‘’]/g, "'").replace(/[“”]/g, '"').replace(/[–—]/g, '-').toLowerCase();
}

export function toSearchWords(query: string): string[] {
  return toSearchText(query).split(/\s+/).filter(Boolean);
}

/** A row, at its main step, or a fold, at its first. */
export interface RowHit {
  readonly step: number;
  readonly isFold: boolean;
}

/** Finds the rows and folds of the story whose sentences contain all the given words. */
export class RowSearch {
  /** In ascending order. It is a new array whenever it changes. */
  hits: readonly RowHit[] = [];
  private readonly timeline: Timeline;
  private readonly words: readonly string[];
  private readonly context: TextContext;
  private searchedStep = 0;

  constructor(timeline: Timeline, words: readonly string[], context: TextContext) {
    this.timeline = timeline;
    this.words = words;
    this.context = context;
  }

  /** Searches up to an already simulated step. Later steps can reword a row, so each block is searched from its start. */
  searchTo(lastStep: number): void {
    while (this.searchedStep < lastStep) {
      const start = this.searchedStep - (this.searchedStep % BLOCK_STEPS);
      this.searchedStep = Math.min(lastStep, start + BLOCK_STEPS);

      const earlierCount = this.hits.findLastIndex(({ step }) => step <= start) + 1;
      const found = this.findHits(start + 1, this.searchedStep);
      if (found.length > 0 || earlierCount < this.hits.length)
        this.hits = [...this.hits.slice(0, earlierCount), ...found];
    }
  }

  private findHits(firstStep: number, lastStep: number): RowHit[] {
    const rows = listStoryRows(this.timeline, firstStep, lastStep);
    // A fold opens for a row that matches, and then its own sentence is not shown.
    const folds = foldRepetition(rows).filter(
      (item) => item.kind === 'fold' && this.matches(item) && !item.rows.some((row) => this.matches(row)),
    );

    const foldHits = folds
      .flatMap((fold) => listRowsOf(fold).slice(0, 1))
      .map((row) => ({ step: getFirstStep(row).step, isFold: true }));
    const rowHits = rows
      .filter((row) => this.matches(row))
      .map((row) => ({ step: getMainStep(row, this.timeline).step, isFold: false }));
    return [...foldHits, ...rowHits].sort((a, b) => a.step - b.step);
  }

  private matches(item: StoryItem): boolean {
    const { texts, name } = this.context;
    const context = { texts, name, timeline: this.timeline };
    const text = cacheText(item, [texts, name], () =>
      toSearchText(toPlainText(describeStoryItem(item, context), context)),
    );
    return this.words.every((word) => text.includes(word));
  }
}

/** Every keystroke starts a new search over the same rows. */
const cacheText = createWeakCache<StoryItem, string>();
