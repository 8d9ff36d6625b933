import { useMemo } from 'react';
import type { LinkNote } from '#scenario/links/link-screen.ts';
import { compareCursors } from '#timeline/stop-finder.ts';
import { findNoteAtCursor, isAtNote, listNotesWithDrafts } from '../scene/note-moments.ts';
import { useNoteRuns } from '../scene/use-note-runs.ts';
import { isShownToOthers } from '../store/current-run.ts';
import { useAppStateShallow } from '../store/hooks.ts';
import type { AppState } from '../store/types.ts';

export interface NotePin {
  readonly note: LinkNote;
  /** Notes are numbered in the order of writing. */
  readonly number: number;
}

/** Returns the notes and drafts whose moment the current run has, in the order of time. An audience sees none. */
export function useNotePins(): readonly NotePin[] {
  const notes = useAppStateShallow((state) => (isShownToOthers(state) ? [] : listNotesWithDrafts(state)));
  const runs = useNoteRuns(notes);
  return useMemo(
    () =>
      notes
        .map((note, index) => ({ note, number: index + 1 }))
        .filter((_, index) => runs?.[index]?.isInCurrentRun === true)
        .toSorted((a, b) => compareCursors(a.note.cursor, b.note.cursor)),
    [notes, runs],
  );
}

export function findCurrentPin(state: AppState): LinkNote | undefined {
  return state.noteDrafts.find((draft) => isAtNote(state, draft)) ?? state.notes[findNoteAtCursor(state) ?? -1];
}
