import type { Job } from '#base/job.ts';
import type { NoteMark } from '#scenario/links/link-screen.ts';
import { compareCursors } from '#timeline/stop-finder.ts';
import { choosePaneForMark } from '../layout/picture-split.ts';
import { locateNote } from '../scene/note-moments.ts';
import { withCurrentBranch } from '../store/branches/branching.ts';
import { isPlainRun, isShownToOthers } from '../store/current-run.ts';
import type { Place } from '../store/types.ts';

export interface ReaderOptions {
  /** The index of the note at which the link asks the reader to open. */
  readonly openingNote: number | undefined;
  readonly isPhone: boolean;
}

/** Whether a link has notes or, on a phone, a moment to read. One that only sets up a cluster has neither. */
function hasSomethingToRead({ notes, cursor, panes }: Place, isPhone: boolean): boolean {
  return notes.length > 0 || (isPhone && (cursor.step > 0 || panes?.isDebuggerOpen === true));
}

/**
 * Returns the place with the pane of a note's mark in sight. Outside the reader, the table may be folded, and a phone
 * shows only one pane at a time.
 */
function revealMark(place: Place, mark: NoteMark | undefined, isPhone: boolean): Place {
  if (mark === undefined) return place;

  const isInTable = choosePaneForMark(mark) === 'logs';
  const unfolded: Place = isInTable ? { ...place, table: 'unfolded' } : place;
  if (!isPhone) return unfolded;

  // Where the table is no tab of its own, it stands below the cluster.
  const front = isInTable ? ['logs', 'cluster'] : ['cluster'];
  return { ...unfolded, tabs: [...new Set([...front, ...place.tabs])] };
}

/** Returns a link's place as it opens for its recipient. The place comes with its sender's moment and panes. */
export function* enterReader(sent: Place, { openingNote, isPhone }: ReaderOptions): Job<Place, number> {
  if (isShownToOthers(sent)) return sent;

  const isRead = isPlainRun(sent) && sent.besideId === null && hasSomethingToRead(sent, isPhone);
  const { notes, sharedMoment } = sent;
  if (notes.length === 0) return { ...sent, arePanesCovered: isRead };

  // A link that names no note opens at its moment, and its sender has added the last note.
  const opening = notes[openingNote ?? -1];
  const atMoment = notes.findLastIndex(({ cursor }) => compareCursors(cursor, sent.cursor) === 0);
  const firstNote = opening === undefined ? notes.length - 1 : notes.indexOf(opening);
  const openNote = opening === undefined && atMoment >= 0 ? atMoment : firstNote;
  const read = {
    ...sent,
    arePanesCovered: isRead,
    openNote,
    sharedMoment: sharedMoment && { ...sharedMoment, firstNote },
  };
  const place = isRead ? read : revealMark(read, notes[openNote]?.mark, isPhone);
  if (opening === undefined) return place;

  const branch = yield* locateNote(place, opening);
  if (branch === null) return place;
  return { ...place, ...withCurrentBranch(place, branch.id), cursor: opening.cursor };
}
