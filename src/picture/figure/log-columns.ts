import type { Messages } from '../../texts/index.ts';
import type { HostNamer } from '../../texts/types.ts';
import { getRowMiddleY, type LogGrid, MONO_LETTER_WIDTH, type SideColumn } from '../layout/log-grid.ts';
import {
  countDisplayColumns,
  estimateMaxTextWidth,
  estimateTextWidth,
  truncateWithEllipsis,
} from '../layout/text-metrics.ts';
import { getDiscStyle, getRoleWord } from './hosts.ts';
import { formatStateMachine, type LogRowData } from './log-facts.ts';
import type { FigureMark, TextMark } from './mark.ts';
import { captionAt } from './subject.ts';

/** What the columns beside the logs need to know, besides the rows. */
export interface ColumnContext {
  readonly name: HostNamer;
  readonly text: Messages;
  readonly width: number;
  readonly isCommitmentHidden: boolean;
  readonly isVoteHidden: boolean;
  /** Whether the disk column shows the vote instead of the log's length. */
  readonly showsDiskVote: boolean;
  readonly hasPreVote: boolean;
  readonly hasLongLogs: boolean;
}

/** A table narrower than this uses short headings and captions. */
export const NARROW_TABLE_WIDTH = 440;

export function formatRole({ isUp, isPaused, member }: LogRowData, text: Messages): string {
  if (isUp && isPaused) return text.common.paused;
  return getRoleWord(isUp ? getDiscStyle(member.raft) : 'down', text);
}

function getHeading(column: SideColumn, { text, width, hasLongLogs }: ColumnContext): string {
  if (column === 'name' || column === 'role' || column === 'flow') return '';
  if (column === 'commitIndex')
    return width < (hasLongLogs ? NARROW_TABLE_WIDTH : 300) ? text.table.commitShort : column;
  if (column === 'lastApplied' && width < NARROW_TABLE_WIDTH) return text.table.appliedShort;
  return text.table.columns[column];
}

/** Returns the width of every column. Widths are rounded up generously, so that the logs rarely shift. */
export function measureSideColumns(
  rows: readonly LogRowData[],
  fontSize: number,
  context: ColumnContext,
): { readonly [C in SideColumn]: number } {
  const { name, text, width, hasPreVote } = context;
  const widest = (values: readonly string[], size: number): number =>
    Math.max(...values.map((value) => estimateMaxTextWidth(value, size)));
  const fitHeading = (column: SideColumn): number => estimateTextWidth(getHeading(column, context), 12) + 12;
  const names = rows.map(({ address }) => name(address));
  const roles = [
    text.common.roles[hasPreVote ? 'pre-candidate' : 'candidate'],
    text.common.down,
    ...rows.map((row) => formatRole(row, text)),
  ];
  const letters = Math.max(7, ...rows.map(({ member }) => countDisplayColumns(formatStateMachine(member.machine))));
  return {
    name: widest(names, fontSize + 2) + 13,
    role: Math.max(...roles.map((role) => estimateTextWidth(role, fontSize))) + 4,
    term: fitHeading('term'),
    votedFor: Math.max(fitHeading('votedFor'), widest(names, fontSize) + 10),
    commitIndex: Math.max(fitHeading('commitIndex'), 62),
    lastApplied: fitHeading('lastApplied'),
    state: Math.min((Math.ceil((letters + 1) / 4) * 4 - 1) * MONO_LETTER_WIDTH + 14, Math.max(66, width / 4)),
    disk: Math.max(
      fitHeading('disk'),
      widest(
        rows.map((row) => formatDisk(row, context)),
        12,
      ) + 8,
    ),
    flow: width < NARROW_TABLE_WIDTH ? 52 : 92,
  };
}

function formatVote(votedFor: number | null, { name, isVoteHidden }: ColumnContext): string {
  return isVoteHidden ? '?' : votedFor === null ? '–' : name(votedFor);
}

function formatDisk({ disk, diskTerm, diskVote }: LogRowData, context: ColumnContext): string {
  const { onDisk, voteOnDisk } = context.text.table;
  return context.showsDiskVote ? voteOnDisk(diskTerm, formatVote(diskVote, context)) : onDisk(diskTerm, disk.lastIndex);
}

/** Draws a server's values in the columns beside its log. Each text has the class `column-<id>`. */
export function drawSideCells(
  grid: LogGrid,
  rowData: LogRowData,
  row: number,
  isDimmed: boolean,
  context: ColumnContext,
): TextMark[] {
  const { name, text, isCommitmentHidden } = context;
  const { address, isUp, member } = rowData;
  const { role, currentTerm, votedFor, commitIndex, lastApplied } = member.raft;
  const ink = isUp && !isDimmed ? 'text' : 'text-2';
  const size = grid.fontSize;
  return grid.sideColumns.flatMap(({ id, x, width }) => {
    const y = getRowMiddleY(grid, row);
    const base = { ink, size, className: `column-${id}` } as const;
    const centred = (value: string | number, style: Partial<TextMark> = {}): TextMark =>
      captionAt(x + width / 2, y, String(value), { ...base, anchor: 'middle', ...style });
    const small = (value: string, style: Partial<TextMark> = {}): TextMark =>
      captionAt(x + 6, y, value, { ...base, size: 12, ink: 'text-2', ...style });
    switch (id) {
      case 'name':
        return captionAt(x + 5, y, name(address), { ...base, size: size + 2, isStrong: true, className: 'row-name' });
      case 'role': {
        const style = isUp && role === 'leader' ? { isStrong: true } : ({ ink: 'text-2' } as const);
        return captionAt(x, y, formatRole(rowData, text), { ...base, ...style });
      }
      case 'term':
        return centred(currentTerm);
      case 'votedFor':
        return centred(formatVote(votedFor, context));
      case 'commitIndex':
        return centred(isCommitmentHidden ? '?' : commitIndex, { size: size + 2, isStrong: true });
      case 'lastApplied':
        return centred(isCommitmentHidden ? '?' : lastApplied);
      case 'state': {
        const contents = isCommitmentHidden ? '?' : formatStateMachine(member.machine);
        return small(truncateWithEllipsis(contents, (width - 7) / MONO_LETTER_WIDTH), { isCode: true });
      }
      case 'disk':
        return small(formatDisk(rowData, context));
      default:
        return [];
    }
  });
}

/** Draws the headings of the columns beside the logs, at the height `y`. */
export function drawSideHeadings(grid: LogGrid, y: number, context: ColumnContext): FigureMark[] {
  return grid.sideColumns.flatMap(({ id, x, width }) => {
    const heading = getHeading(id, context);
    if (heading === '') return [];
    const isText = id === 'state' || id === 'disk';
    const anchor = isText ? 'start' : 'middle';
    return captionAt(x + (isText ? 6 : width / 2), y, heading, { anchor, className: `heading-${id}` });
  });
}
