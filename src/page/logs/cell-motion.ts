import { drawLogCell, type LogCell } from '#picture/logs/log-cell.ts';
import { getLogCellBox } from '#picture/logs/log-grid.ts';
import type { LogsDrawing } from '#picture/logs/table-types.ts';
import { groupAt } from '#picture/marks/mark.ts';
import { createSvgElement, patchMarksIntoElement } from '#picture/svg/drawing.tsx';
import type { Easer } from '../hooks/motion.ts';

/** The most cell changes that are animated at once. More are a distant jump or a flood, which nobody can follow. */
const MAX_EASED_CELLS = 18;

const FALLEN = 'translateY(26px)';
const SHRUNK = 'scale(0.6)';

interface CellChange {
  readonly kind: 'entered' | 'left' | 'committed';
  readonly row: number;
  readonly cell: LogCell;
}

function listCellChanges(before: LogsDrawing, after: LogsDrawing): CellChange[] {
  return after.rows.flatMap(({ cells }, row) => {
    const oldRow = before.rows[row];
    if (oldRow === undefined) return [];

    return cells.flatMap((cell): CellChange | [] => {
      const old = oldRow.cells.find(({ index, look }) => index === cell.index && look !== 'removed');
      const isStored = cell.look !== 'removed';
      if (old !== undefined && (!isStored || old.term !== cell.term)) return { kind: 'left', row, cell: old };
      if (old?.look === 'uncommitted' && cell.look === 'committed') return { kind: 'committed', row, cell };
      return isStored && cell.index > oldRow.member.raft.log.lastIndex ? { kind: 'entered', row, cell } : [];
    });
  });
}

/**
 * Animates the cells that have changed. An appended entry grows in its cell, and an erased one falls out. Going
 * backwards, they shrink and rise again.
 */
export function easeCells(
  container: Element,
  before: LogsDrawing,
  after: LogsDrawing,
  isForward: boolean,
  easer: Easer,
): void {
  const changes = listCellChanges(before, after);
  if (changes.length > MAX_EASED_CELLS) return;

  for (const { kind, row, cell } of changes) {
    const findInCell = (selector: string): Element[] => [
      ...container.querySelectorAll(`[data-cell="${row} ${cell.index}"] ${selector}`),
    ];

    if (kind === 'committed') {
      easer.play(findInCell('.entry-fill'), { opacity: [0.3, 1] }, 'change');
    } else if (kind === 'entered') {
      const transform = isForward ? [SHRUNK, 'scale(1.06)', 'none'] : [FALLEN, 'none'];
      easer.play(findInCell('> g'), { transform, opacity: [0, 1, 1] }, 'change');
    } else {
      // The table already shows the new state, so a copy of the entry leaves.
      const box = getLogCellBox(after.grid, row, cell.index);
      const copy = createSvgElement('g', { class: 'leaving-entry', 'aria-hidden': true });
      patchMarksIntoElement(copy, [groupAt(box, drawLogCell({ ...cell, ...box, replacedTerm: undefined }))]);
      container.querySelector('[data-leaving]')?.append(copy);

      const keyframes = { transform: ['none', isForward ? FALLEN : SHRUNK], opacity: [1, 0] };
      easer.play([copy], keyframes, isForward ? 'move' : 'fade', { ease: 'easeIn', onEnd: () => copy.remove() });
    }
  }
}
