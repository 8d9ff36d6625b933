import { machineFromSnapshotData } from '../../engine/cluster/machine.ts';
import type { Server } from '../../raft/server.ts';
import type { Messages } from '../../texts/index.ts';
import { FontSize } from '../layout/font-size.ts';
import { getColumnEndX, getLogCellBox, getRowMiddleY, type LogGrid } from '../layout/log-grid.ts';
import type { Box, Size } from '../layout/point.ts';
import { estimateMaxTextWidth } from '../layout/text-metrics.ts';
import { formatStateMachine } from './log-facts.ts';
import { type FigureMark, type GroupMark, groupAt } from './mark.ts';
import { captionAt } from './subject.ts';

const MIN_HATCHED_SHARE = 0.3;
const CARD_TITLE_HEIGHT = 14;

/** Draws the slot for an index at which a log has no entry. */
export function drawEmptyLogCell({ width, height }: Size): FigureMark[] {
  return [{ kind: 'rect', x: 0, y: 0, width, height, radius: Math.min(4, height / 5), fill: 'region' }];
}

/**
 * Draws cards for entries without cells: the snapshot, and the collapsed entries before and after the visible range.
 */
export function drawLogSummaryCards(
  grid: LogGrid,
  row: number,
  { log, snapshot }: Server,
  text: Messages,
): FigureMark[] {
  const { baseIndex, baseTerm, lastIndex } = log;
  const folded = Math.min(grid.first - 1, lastIndex);
  const start = getLogCellBox(grid, row, 1);
  const after = lastIndex > Math.max(grid.last, baseIndex) && baseIndex <= grid.last;
  const marks = after ? drawCard(getLogCellBox(grid, row, lastIndex), [`+${lastIndex - grid.last}`]) : [];
  if (folded > baseIndex) {
    // The snapshot's share of the collapsed entries is hatched.
    const share = baseIndex === 0 ? 0 : Math.max(MIN_HATCHED_SHARE, baseIndex / folded);
    return [...marks, ...drawCard(start, [text.logs.folded(folded)], share)];
  }
  if (baseIndex === 0) return marks;

  const end = getLogCellBox(grid, row, baseIndex);
  const contents = snapshot === null ? '' : formatStateMachine(machineFromSnapshotData(snapshot.data));
  const long = text.logs.snapshot(baseIndex, baseTerm);
  const short = text.logs.snapshotShort(baseIndex);
  const titles = contents === '' ? [] : [long, short].map((title) => title + text.common.signs.colon + contents);

  const inside = drawCard(
    { ...start, width: end.x + end.width - start.x },
    [...titles, long, short, String(baseIndex)],
    1,
  );
  const attributes = { role: 'img', 'aria-label': titles[0] ?? long };
  return [...marks, { kind: 'group', x: 0, y: 0, marks: inside, className: 'snapshot-card', attributes }];
}

/** Draws a card in place of a log that an open question asks about. */
export function drawHiddenLog(grid: LogGrid, row: number): FigureMark[] {
  const start = getLogCellBox(grid, row, 1);
  const end = getLogCellBox(grid, row, grid.last);
  return drawCard({ ...start, width: end.x + end.width - start.x }, ['?']);
}

/** Draws a card labelled with the first title that fits. */
function drawCard(box: Box, titles: readonly string[], hatchedShare = 0): FigureMark[] {
  const title = titles.find((candidate) => estimateMaxTextWidth(candidate, FontSize.caption) <= box.width) ?? '';
  const x = box.x + box.width / 2;
  const y = box.y + box.height / 2;
  const width = Math.min(box.width - 2, estimateMaxTextWidth(title, FontSize.caption) + 4);
  const background: FigureMark = {
    kind: 'rect',
    x: x - width / 2,
    y: y - CARD_TITLE_HEIGHT / 2,
    width,
    height: CARD_TITLE_HEIGHT,
    fill: 'paper',
  };
  const frame: FigureMark = { kind: 'rect', ...box, radius: 4, stroke: 'line-strong' };
  const titleMark = captionAt(x, y, title, { anchor: 'middle' });
  if (hatchedShare === 0) return [frame, titleMark];
  const hatching: FigureMark = { ...frame, width: hatchedShare * box.width, pattern: 'hatch' };
  return [frame, hatching, background, titleMark];
}

export function drawSnapshotSymbol(box: Box, title: string): FigureMark[] {
  return drawCard(box, [title], 1);
}

export function drawCommitBarSymbol(height: number): FigureMark {
  return { kind: 'rect', x: -1.5, y: -height / 2, width: 3, height, fill: 'text' };
}

/** Draws the bar after the last entry that a server knows to be committed. In a collapsed range, it passes behind the title. */
export function drawCommitBar(grid: LogGrid, row: number, { id, commitIndex, log }: Server): GroupMark[] {
  const height = Math.min(grid.rowHeight - 1, grid.cellHeight + 6);
  const y = getRowMiddleY(grid, row);
  const identity = { key: `commit ${id}`, className: 'commit-bar' };
  const endX = getColumnEndX(grid, commitIndex);
  const rangeEnd = commitIndex > grid.last ? log.lastIndex : Math.min(grid.first - 1, log.lastIndex);
  if (commitIndex === 0 || commitIndex >= rangeEnd)
    return [groupAt({ x: endX, y }, [drawCommitBarSymbol(height)], identity)];

  const length = Math.max(2, (height - CARD_TITLE_HEIGHT) / 2);
  const ends = [-1, 1].map((side) =>
    groupAt({ x: 0, y: (side * (height - length)) / 2 }, [drawCommitBarSymbol(length)]),
  );
  return [groupAt({ x: endX - grid.foldWidth / 2, y }, ends, identity)];
}
