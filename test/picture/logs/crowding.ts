import { type Box, boxesOverlap, distanceToBox, type Point, segmentCrossesBox } from '#picture/layout/point.ts';
import { countDisplayColumns, estimateTextWidth } from '#picture/layout/text-metrics.ts';
import { drawLogCell, type LogCell } from '#picture/logs/log-cell.ts';
import { getLogRangeBox } from '#picture/logs/log-grid.ts';
import type { LogsDrawing } from '#picture/logs/table-types.ts';
import type { FigureMark, TextMark } from '#picture/marks/mark.ts';

/** Checks the rule for crowded pictures on the marks of a drawn table. */

interface Placed {
  readonly mark: FigureMark;
  readonly origin: Point;
  readonly scale: number;
  /** The classes of the mark and of the groups around it. */
  readonly classes: string;
}

function place(marks: readonly FigureMark[], origin: Point = { x: 0, y: 0 }, scale = 1, outer = ''): Placed[] {
  return marks.flatMap((mark): Placed[] => {
    const classes = `${outer} ${mark.className ?? ''}`;
    const own = { mark, origin, scale, classes };
    if (mark.kind !== 'group') return [own];
    const inner = { x: origin.x + scale * mark.x, y: origin.y + scale * mark.y };
    return [own, ...place(mark.marks, inner, scale * (mark.scale ?? 1), classes)];
  });
}

function getInkBox({ x, y, text, size, anchor, isCode }: TextMark, origin: Point): Box {
  const width = isCode === true ? countDisplayColumns(text) * size * 0.6 : estimateTextWidth(text, size);
  const shift = { start: 0, middle: width / 2, end: width }[anchor ?? 'start'];
  // Letters leave a little of their advance blank.
  return { x: origin.x + x - shift + 0.5, y: origin.y + y - 0.66 * size, width: width - 1, height: 0.66 * size };
}

function listCellTexts(cell: LogCell): { readonly text: string; readonly box: Box; readonly classes: string }[] {
  return place(drawLogCell(cell), cell).flatMap(({ mark, origin, classes }) =>
    mark.kind === 'text' ? { text: mark.text, box: getInkBox(mark, origin), classes } : [],
  );
}

/** Lists the entries at these indexes that are folded away, or whose command is missing or cut short. */
export function findBlankSubjects({ grid, rows }: LogsDrawing, indexes: readonly number[]): string[] {
  return indexes.flatMap((index) => {
    if (!rows.some(({ member }) => member.raft.log.entryAt(index) !== undefined)) return [];
    if (index < grid.first || index > grid.last) return `entry ${index} is folded`;

    const cells = rows.flatMap((row) => row.cells).filter((cell) => cell.index === index && cell.command !== '');
    const blank = cells.find((cell) => {
      const shown = listCellTexts(cell).filter(
        ({ classes }) => /entry-command/.test(classes) && !/replaced/.test(classes),
      );
      return shown.length === 0 || shown.some(({ text }) => text.endsWith('…'));
    });
    return blank === undefined ? [] : `entry ${index} lacks "${blank.command}"`;
  });
}

function covers({ mark, origin, scale }: Placed, box: Box): boolean {
  const toTable = ({ x, y }: Point): Point => ({ x: origin.x + scale * x, y: origin.y + scale * y });
  if (mark.kind === 'text') return boxesOverlap(getInkBox(mark, origin), box);
  if (mark.kind === 'circle') return distanceToBox(toTable(mark), box) < scale * mark.radius - 0.5;
  if (mark.kind === 'path') return mark.fill === 'violation-surface' && distanceToBox(origin, box) < scale * 10 - 0.5;
  if (mark.kind === 'group') return false;
  if (mark.kind === 'rect' && mark.fill !== undefined) return boxesOverlap({ ...mark, ...toTable(mark) }, box);

  const points =
    mark.kind === 'line'
      ? mark.points
      : [0, 1, 2, 3, 0].map((corner) => ({
          x: mark.x + (corner === 1 || corner === 2 ? mark.width : 0),
          y: mark.y + (corner >= 2 ? mark.height : 0),
        }));
  return points.slice(1).some((end, index) => segmentCrossesBox(toTable(points[index] ?? end), toTable(end), box));
}

export function findCoveredTexts({ rows, marks, pointers }: LogsDrawing): string[] {
  const above = place([...marks, ...pointers]);
  return rows
    .flatMap(({ cells }) => cells)
    .flatMap((cell) =>
      listCellTexts(cell).flatMap(({ text, box }) => {
        const cover = above.find((placed) => covers(placed, box));
        return cover === undefined ? [] : `${cover.mark.kind}${cover.classes} covers "${text}" at ${cell.index}`;
      }),
    );
}

interface DrawnCount {
  readonly index: number;
  readonly term: number;
  readonly words: string;
  readonly bar: Box | undefined;
  readonly hasLock: boolean;
  readonly tabColour: string | undefined;
  readonly left: number;
  readonly right: number;
}

function listDrawnCounts({ marks }: LogsDrawing): DrawnCount[] {
  return place(marks).flatMap(({ mark }) => {
    if (mark.kind !== 'group' || mark.className !== 'stored-count' || typeof mark.meaning !== 'object') return [];
    const parts = place(mark.marks);
    const boxes = parts.flatMap(({ mark: part, origin, classes }) => {
      if (part.kind === 'text') return getInkBox(part, origin);
      return part.kind === 'rect' && /lock|tab/.test(classes) ? { ...part, x: origin.x + part.x } : [];
    });
    const tab = parts.find(({ mark: part, classes }) => part.kind === 'rect' && /-tab/.test(classes))?.mark;
    return {
      index: mark.meaning.index ?? 0,
      term: mark.meaning.term ?? 0,
      words: mark.marks.flatMap((part) => (part.kind === 'text' ? part.text : [])).join(', '),
      bar: mark.marks.find((part) => part.kind === 'rect'),
      hasLock: parts.some(({ classes }) => /\block\b/.test(classes)),
      tabColour: tab?.kind === 'rect' ? tab.fill : undefined,
      left: Math.min(...boxes.map(({ x }) => x)),
      right: Math.max(...boxes.map(({ x, width }) => x + width)),
    };
  });
}

/** Lists the counts and locks that a reader could take for those of another entry. */
export function findAmbiguousCounts(drawing: LogsDrawing): string[] {
  const all = listDrawnCounts(drawing);
  const labelled = all.filter(({ left }) => Number.isFinite(left)).sort((a, b) => a.left - b.left);
  const problems: string[] = [];

  for (const [position, count] of labelled.entries()) {
    const { index, term, words, left, right } = count;
    const report = (problem: string): number => problems.push(`"${words}" at ${index} ${problem}`);
    const isBelow = ({ x, width }: Box): boolean => left < x + width && x < right;
    if (all.some((other) => other !== count && other.bar !== undefined && isBelow(other.bar)))
      report('stands below the bar of another entry');
    if (!isBelow(count.bar ?? getLogRangeBox(drawing.grid, 0, index, index))) report('does not touch its entry');

    const column = drawing.rows
      .flatMap(({ cells }) => cells)
      .filter((cell) => cell.index === index && cell.look !== 'removed');
    if (column.some((cell) => cell.term !== term) && count.tabColour !== `term-${term}`)
      report('does not say which of the entries it counts');

    const copies = column.filter((cell) => cell.term === term && cell.isUnwritten !== true).length;
    const [, voters] = /^\d+(?: of |\/)(\d+)$/.exec(words) ?? [];
    if (Number(voters) < copies) report(`stands below ${copies} copies`);

    const previous = labelled[position - 1];
    const isAfterBareLock = previous?.hasLock === true && previous.words === '' && !count.hasLock;
    if (previous !== undefined && left - previous.right < (isAfterBareLock ? 13 : 0)) report('joins its neighbour');
  }
  return problems;
}
