import { captionAt } from '../figure-input.ts';
import { FontSize } from '../layout/font-size.ts';
import { estimateTextWidth } from '../layout/text-metrics.ts';
import { type FigureMark, groupAt } from '../marks/mark.ts';
import { drawEntryCell } from './entry-cell.ts';
import { drawLock } from './log-counts.ts';
import type { LogsDrawing, TableContext } from './table-types.ts';

const KEY_SYMBOL_X = 13;
const KEY_LABEL_OFFSET = 14;
const KEY_ITEM_GAP = 12;
const KEY_SYMBOL_WIDTH = 27;

/** Draws the key's sample of a committed cell, in the colour of the last visible committed entry. */
function drawCommittedSymbol({ counts, rows }: TableContext, isDimmed: boolean): FigureMark {
  const commitIndex = Math.max(0, ...rows.filter(({ isUp }) => isUp).map(({ member }) => member.raft.commitIndex));
  const term = (counts.findLast(({ index }) => index <= commitIndex) ?? counts[0])?.term ?? 0;
  const cell = drawEntryCell({ width: 16, height: 12, term, command: '', look: 'committed', isDimmed });
  return groupAt(
    { x: -8, y: -6 },
    cell.filter(({ kind }) => kind !== 'text'),
  );
}

/** Draws the key for the tinted cells and locks that are visible. Draws nothing unless the whole key fits. */
export function drawKey(table: TableContext, drawnRows: LogsDrawing['rows'], lines: readonly number[]): FigureMark[] {
  const { counts, texts, width } = table;
  // The key is for beginners, so it is omitted once logs are folded or a configuration is joint.
  const isAdvanced = table.grid.first > 1 || counts.some(({ tally }) => tally.halves.length > 1);
  if (counts.length === 0 || table.omitsKey || isAdvanced) return [];

  const shown: { symbol: FigureMark; label: string }[] = [];
  const committed = drawnRows.flatMap(({ cells }) => cells).filter(({ look }) => look === 'committed');
  const areAllDimmed = committed.every(({ isDimmed }) => isDimmed);
  if (committed.length > 0)
    shown.push({ symbol: drawCommittedSymbol(table, areAllDimmed), label: texts.table.key.tinted });
  if (counts.some(({ isLocked }) => isLocked))
    shown.push({ symbol: drawLock(0, 0, 'text-2'), label: describeLock(table) });

  let x = 0;
  let line = 0;
  const items = shown.flatMap(({ symbol, label }) => {
    const itemWidth = estimateTextWidth(label, FontSize.caption) + KEY_SYMBOL_WIDTH;
    if (x + itemWidth > width) {
      x = 0;
      line += itemWidth > width ? lines.length : 1;
    }
    const position = { x: x + KEY_SYMBOL_X, y: lines[line] ?? 0 };
    x += itemWidth + KEY_ITEM_GAP;
    return line < lines.length
      ? groupAt(position, [symbol, captionAt(KEY_LABEL_OFFSET, 0, label)], {
          className: 'table-key',
          meaning: 'decoration',
        })
      : [];
  });
  return items.length === shown.length ? items : [];
}

/**
 * Returns the key's text for the lock. If a server's commitIndex is below a lock, the text explains how that can be.
 */
function describeLock({ counts, rows, isCommitFinal, texts: { table } }: TableContext): string {
  const lastLocked = counts.findLast(({ isLocked }) => isLocked)?.index ?? 0;
  if (rows.some(({ member }) => member.raft.commitIndex < lastLocked)) return table.key.lockNotKnown;
  return isCommitFinal ? table.key.lock : table.key.lockWithoutGuarantee;
}
