import { machineFromSnapshotData } from '../../engine/cluster/machine.ts';
import type { Server } from '../../raft/server.ts';
import type { Messages } from '../../texts/index.ts';
import { fitted, lettersOf } from '../layout/letters.ts';
import { cellBox, endOf, LETTER, type LogGrid, TWO_LINES } from '../layout/log-grid.ts';
import { type Box, grown, type Size } from '../layout/point.ts';
import { contentsOf } from './log-facts.ts';
import type { Mark, TextMark } from './mark.ts';
import { levelLine, uprightLine, widthOf, wordsAt } from './subject.ts';
import { patternOver } from './term-pattern.ts';

export interface EntryLook extends Size {
  readonly term: number;
  readonly command: string;
  /** The length of the longest command in the picture, so that all entries are set alike. */
  readonly letters: number;
  /** An `open` entry may still be overwritten. A `plain` one does not tell, because a question is open. */
  readonly state: keyof Messages['logs']['states'];
}

/** An entry with its upper left corner at (0, 0): solid when it is committed, and dashed while it may be overwritten. */
export function entryMarks(look: EntryLook): Mark[] {
  const { width, height, term, state } = look;
  const box = { kind: 'rect', x: 0, y: 0, width, height, radius: Math.min(4, height / 5) } as const;
  const outline = { ...box, ...grown(box, -0.8), dash: [5, 3] };
  if (state === 'removed') {
    const ghost = { ...outline, stroke: 'line-strong', thickness: 1.5, dash: [2, 4] } as const;
    return [ghost, ...entryWords(look, { ink: 'text-3', isStruck: true })];
  }
  const fill = state === 'open' ? (`tint-${term}` as const) : (`term-${term}` as const);
  const pattern = patternOver(term);
  const body: Mark[] = [{ ...box, fill, ...pattern }];
  // Words need a plain ground, so the pattern shows only at the rim.
  if ('pattern' in pattern) body.push({ ...box, ...grown(box, -4, -height / 9), fill });
  if (state !== 'open') return [...body, ...entryWords(look, { ink: `on-term-${term}` })];
  const thickness = height < 20 ? 1 : 1.8;
  body.push(
    { ...outline, stroke: 'casing', thickness: thickness + 0.8 },
    { ...outline, stroke: `term-${term}`, thickness },
  );
  return [...body, ...entryWords(look, { ink: 'text' })];
}

/** The command stands beside the term, or below it, or is left out where a part of it would be read as another one. */
function entryWords({ width, height, term, command, letters }: EntryLook, look: Partial<TextMark>): Mark[] {
  const number = { ...look, isStrong: true, className: 'entry-term' };
  const code = { ...look, isCode: true, className: 'entry-command' };
  const digits = String(term).length;
  const isTall = height >= TWO_LINES;
  const isBelow = isTall && (digits + letters) * LETTER + 18 > width;
  const room = (isBelow ? width - 2 : width - 8 - digits * LETTER) / LETTER;
  const shown = shortened(command, room);
  if (shown === '') {
    const size = Math.max(12, Math.min(18, height * 0.6, width / digits));
    return [wordsAt(width / 2, height / 2, String(term), { ...number, size, anchor: 'middle' })];
  }
  if (isBelow) {
    return [
      wordsAt(width / 2, height * 0.29, String(term), {
        ...number,
        size: Math.max(12, height * 0.44),
        anchor: 'middle',
      }),
      wordsAt(width / 2, height * 0.73, shown, { ...code, anchor: 'middle' }),
    ];
  }
  const longest = Math.max(letters, lettersOf(shown));
  const size = Math.max(12, Math.min(17, height * 0.5, width / (digits * 0.72 + longest * 0.6 + 1.9)));
  const termSize = size > 12 ? size * 1.2 : size;
  const gap = Math.max(3, Math.min(size * 0.65, (width - (digits * termSize + longest * size) * 0.6) / 3));
  const left = wordsAt(gap, height / 2, String(term), { ...number, size: termSize });
  return [left, wordsAt(2 * gap + digits * termSize * 0.6, 0, shown, { ...code, size, y: left.y })];
}

/** A part of a configuration would name other servers, so it has short forms of its own. */
function shortened(command: string, room: number): string {
  if (lettersOf(command) <= room) return command;
  if (!command.startsWith('C ')) return room >= 5 ? fitted(command, room) : '';
  return [command.slice(2), command.includes('|') ? 'joint' : 'C'].find(({ length }) => length <= room) ?? '';
}

/** A place where a log has no entry. */
export function emptyMarks({ width, height }: Size): Mark[] {
  return [{ kind: 'circle', x: width / 2, y: height / 2, radius: 2.2, fill: 'line' }];
}

/** Cards for what has no cells: the snapshot, and the entries that are folded before and after those in sight. */
export function cardMarks(grid: LogGrid, row: number, { log, snapshot }: Server, text: Messages): Mark[] {
  const { baseIndex, baseTerm, lastIndex } = log;
  const folded = Math.min(grid.first - 1, lastIndex);
  const start = cellBox(grid, row, 1);
  const after = lastIndex > Math.max(grid.last, baseIndex) && baseIndex <= grid.last;
  const marks = after ? card(cellBox(grid, row, lastIndex), [`+${lastIndex - grid.last}`], false) : [];
  if (folded > baseIndex) return [...marks, ...card(start, [text.logs.folded(folded)], false)];
  if (baseIndex === 0) return marks;
  const end = cellBox(grid, row, baseIndex);
  const contents = snapshot === null ? '' : contentsOf(machineFromSnapshotData(snapshot.data));
  const [long, short] = [text.logs.snapshot(baseIndex, baseTerm), text.logs.snapshotShort(baseIndex)];
  const titles = contents === '' ? [] : [long, short].map((title) => title + text.common.signs.colon + contents);
  const inside = card(
    { ...start, width: end.x + end.width - start.x },
    [...titles, long, short, String(baseIndex)],
    true,
  );
  const attributes = { role: 'img', 'aria-label': titles[0] ?? long };
  return [...marks, { kind: 'group', x: 0, y: 0, marks: inside, className: 'snapshot-card', attributes }];
}

/** It carries the first of the titles that fits. */
function card(box: Box, titles: readonly string[], isHatched: boolean): Mark[] {
  const title = titles.find((one) => widthOf(one, 12) <= box.width) ?? '';
  const [x, y] = [box.x + box.width / 2, box.y + box.height / 2];
  const width = Math.min(box.width - 2, widthOf(title, 12) + 4);
  const ground: Mark = { kind: 'rect', x: x - width / 2, y: y - 7, width, height: 14, fill: 'paper' };
  const frame: Mark = { kind: 'rect', ...box, radius: 4, stroke: 'line-strong' };
  const words = wordsAt(x, y, title, { anchor: 'middle' });
  return isHatched ? [{ ...frame, pattern: 'hatch' }, ground, words] : [frame, words];
}

/** A line below the row: thick up to `lastApplied`, and thin up to `commitIndex`. */
export function railMarks(grid: LogGrid, row: number, { commitIndex, lastApplied }: Server): Mark[] {
  if (commitIndex === 0 || grid.rowHeight - grid.cellHeight < 5) return [];
  const { x, y, height } = cellBox(grid, row, 1);
  const [below, end] = [y + height + 3, endOf(grid, commitIndex) - 3];
  return [
    levelLine(x, end, below, { className: 'rail' }),
    levelLine(x, Math.max(x, endOf(grid, lastApplied) - 3), below, { thickness: 3 }),
    uprightLine(end, below - 2.5, below + 2.5, { thickness: 1.5 }),
  ];
}

/** A dot over `matchIndex` and a triangle over `nextIndex`. A long line between them means that the leader knows little. */
export function progressMark(grid: LogGrid, row: number, match: number, next: number, label: string): Mark {
  const over = (index: number): number => {
    const { x, width } = cellBox(grid, row, index);
    return Math.max(grid.left, Math.min(grid.right + 6, x + width / 2));
  };
  const dot = Math.min(-8, over(match) - over(next));
  const marks: Mark[] = [levelLine(dot, 0, 0, { stroke: 'text-2' }), { ...MATCH, x: dot }, NEXT];
  const attributes = { role: 'img', 'aria-label': label };
  return { kind: 'group', x: over(next), y: cellBox(grid, row, 1).y - 4, marks, attributes };
}

export const MATCH = { kind: 'circle', x: 0, y: 0, radius: 3, fill: 'text-2' } as const;
export const NEXT: Mark = { kind: 'path', d: 'M-4 -3h8l-4 6z', fill: 'paper', stroke: 'text-2', thickness: 1.3 };

/** The torn edge before the first entry that differs from the leader's. */
export function tornMark({ x, y, height }: Box, label: string): Mark {
  const points = Array.from({ length: 7 }, (_, nth) => ({ x: x - (nth % 2) * 4, y: y + (nth * height) / 6 }));
  return { kind: 'line', points, stroke: 'text', thickness: 1.8, attributes: { role: 'img', 'aria-label': label } };
}
