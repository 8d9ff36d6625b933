import type { Entry } from '#raft/log.ts';
import type { Server } from '#raft/server.ts';
import type { ErasedEntries } from '#story/trail.ts';
import type { EntryLook, Lettering } from './entry-cell.ts';
import { formatConfigurationChange, formatEntryLabel } from './entry-label.ts';
import type { LogCell } from './log-cell.ts';
import type { LogRowData } from './log-facts.ts';
import { getLogCellBox, type LogGridRequirements, listIndexes } from './log-grid.ts';
import type { LogViewOptions, TableContext } from './table-types.ts';

export function listErased({ history }: LogViewOptions): readonly ErasedEntries[] {
  return history?.erased ?? [];
}

export function isRowDimmed({ focus }: LogViewOptions, { address }: LogRowData): boolean {
  return focus !== undefined && focus.servers.length > 0 && !focus.servers.includes(address);
}

/** An answer's evidence decides first, then a stop's focus on servers or entries. Otherwise, settled entries recede. */
function isAside(options: LogViewOptions, rowData: LogRowData, index: number, term: number): boolean {
  const { isEvidence, focus, isNeutral, firstActiveTerm = 0 } = options;
  if (isEvidence !== undefined) return !isEvidence(rowData.member.raft, index);

  const { servers = [], entries = [] } = focus ?? {};
  if (servers.length > 0) return isRowDimmed(options, rowData);
  if (entries.length > 0) return !entries.some((entry) => entry.index === index && (entry.term ?? term) === term);

  // Neutral cells make no claim about commitment.
  return isNeutral !== true && term < firstActiveTerm;
}

/** A focus or an answer may single out some copies of an entry that the text names, but may not dim all of them. */
function isCellDimmed(table: TableContext, rowData: LogRowData, index: number, term: number): boolean {
  if (!isAside(table, rowData, index, term)) return false;
  if (table.isNamed?.(index) !== true) return true;
  return table.rows.some(
    (row) => row.member.raft.log.entryAt(index) !== undefined && !isAside(table, row, index, term),
  );
}

/** Returns a cell's label. If tallies show the members, a configuration shows only its change, such as `+S4`. */
export function labelEntry(
  { timeline, tallies, history, columns, name, texts }: LogViewOptions,
  server: Server,
  index: number,
  entry: Entry,
): string {
  const { spec } = timeline;
  const change =
    tallies && spec.recorded === undefined
      ? formatConfigurationChange(server, spec.configuration, index, entry, name, texts)
      : null;
  const number = columns?.sessions === true ? history?.formatCommandNumber(entry) : null;
  return change ?? number ?? formatEntryLabel(spec, index, entry, name);
}

export function listCells(
  table: TableContext,
  rowData: LogRowData,
  row: number,
  { getLetters }: LogGridRequirements,
  lettering: Lettering,
): LogCell[] {
  const { grid, hidden, isNeutral } = table;
  const { disk } = rowData;
  const { raft } = rowData.member;
  const { log, commitIndex } = raft;
  const removed = listErased(table).filter(({ address }) => address === rowData.address);

  const getLook = (index: number): EntryLook => {
    if (index > log.lastIndex) return 'removed';
    if (hidden.commitment || isNeutral) return 'neutral';
    return index <= commitIndex ? 'committed' : 'uncommitted';
  };

  return listIndexes(grid.first, grid.last)
    .filter((index) => index > log.baseIndex)
    .map((index) => {
      const erased = removed.flatMap(({ fromIndex, entries }) => entries[index - fromIndex] ?? [])[0];
      const entry = log.entryAt(index) ?? erased;
      const term = entry?.term ?? 0;
      const command = entry === undefined ? '' : labelEntry(table, raft, index, entry);
      const isConfiguration = entry?.command.kind === 'configuration';
      const box = getLogCellBox(grid, row, index);
      const cell = {
        ...box,
        server: rowData.address,
        index,
        term,
        command,
        isConfiguration,
        ...lettering,
        letters: getLetters(index),
        look: getLook(index),
        isUnwritten: index <= log.lastIndex && index > disk.baseIndex && disk.termAt(index) !== term,
        isDimmed: isCellDimmed(table, rowData, index, term),
      };

      if (erased === undefined || erased.term === term) return cell;
      return {
        ...cell,
        replacedTerm: erased.term,
        replacedCommand: labelEntry(table, raft, index, erased),
      };
    });
}
