import { isChangedLine, type Line } from '#languages/code/model/language/lines.ts';
import type { Listing } from '#languages/code/model/listing.ts';

interface DiffRow {
  readonly line: Line;
  /** Whether lines of the same function are left out above this one. */
  readonly followsGap: boolean;
}

/** Lists the changed lines of a listing, with the lines that enclose them and their plain neighbours. */
export function listDiffRows({ lines }: Listing): DiffRow[] {
  const shown = new Set<Line | undefined>();
  const enclosing: Line[] = [];

  for (const [position, line] of lines.entries()) {
    enclosing.splice(line.depth, Infinity, line);
    if (!isChangedLine(line)) continue;

    for (const outer of enclosing) shown.add(outer);

    const previous = lines[position - 1];
    if (previous?.depth === line.depth) shown.add(previous);

    const next = lines[position + 1];
    const isUsefulContext = next !== undefined && next.depth > 0 && !next.code.endsWith(':');
    if (isUsefulContext) shown.add(next);
  }

  return lines.flatMap((line, position) =>
    shown.has(line) ? { line, followsGap: line.depth > 0 && !shown.has(lines[position - 1]) } : [],
  );
}
