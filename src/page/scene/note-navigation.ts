import type { Job } from '#base/job.ts';
import type { LinkNote } from '#scenario/links/link-screen.ts';
import { compareCursors } from '#timeline/stop-finder.ts';
import { isInOwnWhatIf } from '../store/current-run.ts';
import { extendTimeline } from '../store/playback/playhead.ts';
import { currentTimeline } from '../store/selectors.ts';
import { appStore, seekToCursor } from '../store/store.ts';
import type { AppState, Branch } from '../store/types.ts';
import { chooseOpenNote } from '../store/view/view-actions.ts';
import { findNoteAtCursor, isMomentMissing, locateNote, peekMoment } from './note-moments.ts';
import { playStep } from './played-step.ts';

/** Moves from note to note. Notes are no stops of the run, so none of this touches the scenario. */

/** Returns the index of the note that is being read: the one about this moment, or an open one that has no moment. */
export function findShownNote(state: AppState): number | null {
  const open = state.notes[state.openNote ?? -1];
  if (open !== undefined && !state.playing && isMomentMissing(state, open)) return state.openNote;
  return findNoteAtCursor(state);
}

function* prepareNote(note: LinkNote): Job<Branch | null, number> {
  const branch = yield* locateNote(appStore.getState(), note);
  if (branch !== null) yield* extendTimeline(branch.timeline, { steps: note.cursor.step });
  return branch;
}

/** Goes to the moment of a note or a draft. The way there is played if it leads forwards within the run. */
export function goToNote(note: LinkNote): void {
  appStore.getState().pause();
  appStore.playhead.runTask(prepareNote(note), (branch) => {
    const { notes, branchId, cursor, switchBranch } = appStore.getState();
    if (notes.includes(note)) chooseOpenNote(notes.indexOf(note));
    if (branch === null) return;

    if (branch.id === branchId && compareCursors(cursor, note.cursor) < 0)
      return playStep(() => seekToCursor(note.cursor));
    switchBranch(branch.id);
    seekToCursor(note.cursor);
  });
}

/** Returns the note to which Back or Next leads: the neighbour of the shown one, or else the nearest in this run. */
export function findAdjacentNote(state: AppState, direction: 1 | -1): LinkNote | null {
  const shown = findShownNote(state);
  if (shown !== null) return state.notes[shown + direction] ?? null;
  if (isInOwnWhatIf(state)) return null;

  const [nearest] = state.notes
    .filter((note) => peekMoment(currentTimeline(state), note) === true)
    .filter(({ cursor }) => direction * compareCursors(cursor, state.cursor) > 0)
    .toSorted((a, b) => direction * compareCursors(a.cursor, b.cursor));
  return nearest ?? null;
}
