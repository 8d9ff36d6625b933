import { groupBy } from '#base/arrays.ts';
import { at } from '#base/assert.ts';
import type { ClusterSpec } from '#engine/cluster/types.ts';
import { type Change, formatLines, type Line } from '#languages/code/model/language/lines.ts';
import { type LineOrigin, parseSourceText } from '#languages/code/model/language/source-text.ts';
import { isAlternative, listAssignedPlaces } from '#languages/code/model/language/syntax.ts';
import { getListing, type Listing } from '#languages/code/model/listing.ts';
import type { SnapshotSources } from '#languages/code/model/snapshot-use.ts';

/** Turns a click on a line of the listing into a new text. All other rows stay as the user wrote them. */

type Rules = Pick<ClusterSpec, 'raft' | 'broken' | 'code'> & SnapshotSources;

/** Returns the text that an edit starts from. It includes the diffs of broken rules. */
export function getProgramText(rules: Rules): string {
  return rules.code?.text.replace(/\r\n?/g, '\n') ?? formatLines(getListing(rules.raft, rules).lines);
}

export function getRaftText(rules: Rules): string {
  const { hasSnapshots } = getListing(rules.raft, rules);
  return formatLines(getListing({ ...rules.raft, snapshots: hasSnapshots }).lines);
}

/** Names a program, valid or not, by the comment at its top, or else by its first difference from the listing. */
export function getProgramTitle(text: string, raftText: string): string {
  const unfenced = text.replace(/^\s*```.*/gm, '');
  const comment = /^\s*#+ *(.+)/.exec(unfenced)?.[1];
  if (comment !== undefined) return comment;

  const listRows = (program: string): string[] =>
    program
      .split('\n')
      .map((row) => row.replace(/#.*/, '').trim())
      .filter(Boolean);
  const own = listRows(unfenced);
  const raft = listRows(raftText);
  const added = own.find((row) => !raft.includes(row));
  if (added !== undefined) return added;

  const removed = raft.find((row, position) => row !== own[position]);
  return removed === undefined ? '' : `− ${removed}`;
}

/** Ignores empty rows and trailing spaces. */
export function equalsIgnoringBlankLines(one: string, other: string): boolean {
  const normalize = (text: string): string => text.replace(/\s*\n/g, '\n').trim();
  return normalize(one) === normalize(other);
}

type PlacedLine = Line & Pick<LineOrigin, 'firstRow' | 'lastRow'>;

/** A removed line has an empty range of rows, right after the line before it. */
export function placeLines(rules: Rules, text = getProgramText(rules)): PlacedLine[] {
  const written = parseSourceText(text);
  let keptCount = 0;

  return getListing(rules.raft, rules).lines.map((line) => {
    if (line.removedBy === undefined) return { ...line, ...at(written, keptCount++).origin };

    const lastRow = written[keptCount - 1]?.origin.lastRow ?? 0;
    return { ...line, firstRow: lastRow + 1, lastRow };
  });
}

/** Edits replace whole rows, so an `if done: return` at or just before an edited line is first split into two. */
function splitInlineBodies(rules: Rules, isEdited: (line: Line) => boolean): string {
  const text = getProgramText(rules);
  const rows = text.split('\n');
  const { lines } = getListing(rules.raft, rules);

  for (const [position, { code, origin }] of [...lines.entries()].toReversed()) {
    if (origin?.isInline !== true) continue;

    const headerPosition = lines.findLastIndex((line, index) => index < position && line.removedBy === undefined);
    const getsNextLine = lines[position + 1]?.removedBy !== undefined;
    if (!lines.slice(headerPosition, position + (getsNextLine ? 2 : 1)).some(isEdited)) continue;

    const header = at(lines, headerPosition);
    const start = (header.origin ?? origin).firstRow - 1;
    const indent = at(rows, start).replace(/\S.*/, '');
    const step = header.depth === 0 ? '  ' : indent.slice(-Math.ceil(indent.length / header.depth));
    const comment = origin.comment === '' ? '' : `  # ${origin.comment}`;
    rows.splice(start, origin.lastRow - start, indent + header.code, indent + step + code + comment);
  }
  return rows.join('\n');
}

/** Returns a line's row in the source text. For a removed line, returns the row where it was removed. */
export function findRow(rules: Rules, id: string): number {
  return placeLines(rules).findLast((line) => line.id === id)?.firstRow ?? 1;
}

/** Returns the first row of each of the user's changes, in ascending order. */
export function listEditedRows(rules: Rules): number[] {
  const edited = placeLines(rules).filter(({ addedBy, removedBy }) => (removedBy ?? addedBy)?.kind === 'edit');
  return groupBy(edited, ({ addedBy, removedBy }) => removedBy ?? addedBy).map(([first]) => first.firstRow);
}

/** Whether a line introduces a name, so that the program may not compile without it. */
export function definesName({ statement, depth, code }: Line, { variables }: Listing): boolean {
  if (statement.kind === 'assignment' || statement.kind === 'unpacking')
    return listAssignedPlaces(statement).some((place) => !variables.some(({ name }) => name === place.name));
  return statement.kind === 'declaration' || (depth === 0 && !code.startsWith('on '));
}

/** Removes a line with its block. An `if` takes its `elif` and `else` along. */
export function removeLine(rules: Rules, id: string): string {
  const text = splitInlineBodies(rules, (line) => line.id === id);
  const lines = placeLines(rules, text).filter(({ removedBy }) => removedBy === undefined);
  const position = lines.findIndex((line) => line.id === id);
  const first = at(lines, position);

  let { lastRow } = first;
  for (const line of lines.slice(position + 1)) {
    const isOwnBranch = line.depth === first.depth && isAlternative(line.statement) && !isAlternative(first.statement);
    if (line.depth <= first.depth && !isOwnBranch) break;
    lastRow = line.lastRow;
  }

  const rows = text.split('\n');
  const hasEmptyRowAbove = first.depth === 0 && rows[first.firstRow - 2] === '';
  const keptAbove = first.firstRow - (hasEmptyRowAbove ? 2 : 1);
  return [...rows.slice(0, keptAbove), ...rows.slice(lastRow)].join('\n');
}

/** Puts Raft's lines in place of one change, indented like the lines around them. */
export function restoreChange(rules: Rules, change: Change): string {
  const text = splitInlineBodies(rules, ({ addedBy, removedBy }) => addedBy === change || removedBy === change);
  const rows = text.split('\n');
  const lines = placeLines(rules, text);
  const indents = listIndents(lines, rows, change);

  for (const [position, { addedBy, removedBy, depth, code, firstRow, lastRow }] of [...lines.entries()].toReversed()) {
    if (addedBy === change) rows.splice(firstRow - 1, lastRow - firstRow + 1);
    if (removedBy !== change) continue;

    rows.splice(lastRow, 0, at(indents, position) + code);
    if (depth === 0 && lastRow > 0) rows.splice(lastRow, 0, '');
  }
  return rows.join('\n');
}

/** Returns each line's indentation once a change is restored. Every block can have its own, as in Python. */
function listIndents(lines: readonly PlacedLine[], rows: readonly string[], change: Change): string[] {
  const readIndent = ({ firstRow }: PlacedLine): string => at(rows, firstRow - 1).replace(/\S.*/, '');
  const stays = ({ addedBy, removedBy }: Line): boolean => removedBy === undefined && addedBy !== change;
  const usualStep = /^([ \t]+)\w/m.exec(rows.join('\n'))?.[1] ?? '  ';

  // The indentation of each block that is open, by depth.
  const open = [''];
  return lines.map((line, position) => {
    if (!stays(line) && line.removedBy !== change) return '';

    const { depth } = line;
    open.splice(depth + 1);
    const rest = lines.slice(position).filter((other) => stays(other) || other.removedBy === change);
    const next = rest.find((other) => other.depth < depth || (other.depth === depth && stays(other)));
    open[depth] ??= next?.depth === depth ? readIndent(next) : (open.at(-1) ?? '') + (open[1] ?? usualStep);
    return open[depth];
  });
}
