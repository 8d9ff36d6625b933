import type { Address } from '#engine/simulation/types.ts';
import type { Trail } from '#story/trail.ts';
import type { TextContext } from '#texts/types.ts';
import { findSessionHistory, readSessionOwners } from '#timeline/history/session-history.ts';
import type { FigureInput } from '../figure-input.ts';
import { FontSize } from '../layout/font-size.ts';
import { estimateTextWidth } from '../layout/text-metrics.ts';
import type { HistoryLayer } from './history-types.ts';
import { CAPTION_INSET, type TableNote } from './table-note.ts';
import { alignWith } from './table-part.ts';
import {
  drawEviction,
  drawSessionColumn,
  drawSkippedEntries,
  formatCommandNumber,
  measureSessionColumn,
} from './table-sessions.ts';
import { drawCatchUp, drawReplacedEntries, drawSearch, getCardGrid } from './table-trail.ts';

/** Puts the trail and the sessions together as a layer of the server table. */

type Moment = Pick<FigureInput, 'timeline' | 'step' | 'hidden'>;

interface HistoryOptions {
  /** Draws the sessions from the state alone, since reading the trace would slow fast playback. */
  readonly isHurried?: boolean | undefined;
  /** The server whose sessions are the subject. */
  readonly sessionUser?: Address | null;
}

export function createHistoryLayer(
  subject: Moment & TextContext,
  trail: Trail,
  options: HistoryOptions = {},
): HistoryLayer {
  const { isHurried = false, sessionUser = null } = options;
  const { timeline, step } = subject;
  const { spec } = timeline;
  const hasSessions = spec.raft.sessions === 'sessions';
  const history =
    hasSessions && !isHurried ? findSessionHistory(timeline, step) : readSessionOwners(timeline.worldAt(step));
  const view = { ...subject, spec, history, sessionUser };
  const catchUp = trail.snapshots.at(-1);

  return {
    erased: trail.erased,
    markedIndexes: [
      ...trail.erased.map(({ fromIndex }) => fromIndex),
      ...trail.searches.flatMap(({ rejected, matched }) => matched ?? rejected),
      ...trail.snapshots.map(({ oldLog }) => oldLog.lastIndex + 1),
      ...history.skipped.map(({ index, originalIndex }) => originalIndex ?? index),
    ],
    measureSessions: (tableWidth) => (hasSessions ? measureSessionColumn(spec, tableWidth) : 0),
    formatCommandNumber: (entry) => formatCommandNumber(entry, view),
    getCardGrid: (grid, address) => getCardGrid(catchUp, grid, address),
    drawReplacedEntries: (row, rows, grid) => drawReplacedEntries(row, rows, grid, subject),
    draw: (grid, rows, hasTwoTallies) => {
      // Two tallies are the point of their moment, and have crosses and connectors of their own.
      const searches = hasTwoTallies ? [] : trail.searches.filter(({ follower }) => follower !== catchUp?.envelope.to);

      const atSessions: TableNote[] = [drawSessionColumn(grid, rows, view), drawEviction(grid, rows, view)];
      const atEntries: TableNote[] = [
        drawSkippedEntries(grid, rows, view),
        ...searches.map((search) => drawSearch(search, grid, rows, subject)),
      ];
      if (catchUp !== undefined) atEntries.push(drawCatchUp(catchUp, grid, rows, subject));

      // The last note that wants a line below the logs gets it.
      const notes = [...atSessions, ...atEntries];
      const drawFoot = notes.findLast((note) => note.drawFoot !== undefined)?.drawFoot;
      const marks = [
        alignWith(
          'sessions',
          atSessions.flatMap((note) => note.marks),
        ),
        alignWith(
          'entries',
          atEntries.flatMap((note) => note.marks),
        ),
      ];

      const fits = (line: string): boolean => estimateTextWidth(line, FontSize.caption) + CAPTION_INSET <= grid.width;
      const caption = notes.flatMap((note) => note.caption ?? []).findLast(fits);
      return { marks, drawFoot, caption };
    },
  };
}
