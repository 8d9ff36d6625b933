import { CAPTION_LINE_HEIGHT, COUNT_LINE_HEIGHT, type LogGrid } from './log-grid.ts';

/** The contents that compete for the lines below the logs. */
interface FooterNeeds {
  /** Null without tallies, `beside` if they have no sentence, and otherwise their `sentencePlacement`. */
  readonly tallies: 'beside' | 'caption' | 'counts' | null;
  /** Whether a note points at entries, and so must stand right below them. */
  readonly hasFootnote: boolean;
  /** The lines that the counts of copies would fill. */
  readonly countLines: number;
}

/** The contents of the lines below the logs. Each y is the middle of a line. */
export interface FooterLayout {
  readonly firstLine: 'tallies' | 'footnote' | 'counts';
  readonly firstLineY: number;
  readonly hasSecondCountLine: boolean;
  /** The lines that remain for a caption. */
  readonly freeLines: readonly number[];
}

/** Hands out the lines below the logs: first to the tallies, then to a footnote, then to the counts. */
export function layOutFooter(grid: LogGrid, { tallies, hasFootnote, countLines }: FooterNeeds): FooterLayout {
  const { bottom, captionLines, hasCountLine } = grid;
  const firstLineY = bottom + COUNT_LINE_HEIGHT / 2;
  const captionYs = Array.from(
    { length: captionLines },
    (_, line) => bottom + COUNT_LINE_HEIGHT + (line + 0.5) * CAPTION_LINE_HEIGHT,
  );

  if (tallies === 'counts') return { firstLine: 'tallies', firstLineY, hasSecondCountLine: false, freeLines: [] };

  const firstLine = hasFootnote && hasCountLine ? 'footnote' : 'counts';
  const hasSecondCountLine = countLines > 1 && captionLines > (tallies === 'caption' ? 1 : 0);
  const layout = { firstLine, firstLineY, hasSecondCountLine } as const;
  if (tallies === 'caption' || !hasCountLine) return { ...layout, freeLines: [] };
  if (tallies === null && firstLine === 'counts' && countLines === 0)
    return { ...layout, freeLines: [firstLineY + 3, ...captionYs] };

  return { ...layout, freeLines: captionYs.slice(tallies !== null || hasSecondCountLine ? 1 : 0) };
}
