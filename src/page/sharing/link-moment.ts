import { omit } from '#base/omit.ts';
import { runJob } from '#scheduler/run-job.ts';
import { compareCursors } from '#timeline/stop-finder.ts';
import { getCurrentBranch, getCurrentRun } from '../store/current-run.ts';
import { extendTimeline } from '../store/playback/playhead.ts';
import type { Place } from '../store/types.ts';
import { enterReader } from './enter-reader.ts';
import type { FieldReader, FieldWriter } from './link-parts.ts';
import { isPhone } from './link-screen.ts';

/**
 * The `moment` and `notes` parts of a link: how the sender's page named and displayed the moment, and what was said
 * about it.
 */

/** The recipient's timeline reaches at most this many events beyond the link's moment. */
const MAX_STEPS_AHEAD = 20_000;
/**
 * The most steps ahead that are simulated before a link opens. If there are more, that waits until the picture is
 * there.
 */
const MAX_STEPS_BEFORE_OPENING = 200;

/**
 * Returns the title that a link to the cursor carries, or null. A title is true of its moment only, so no other
 * moment's link has it. With notes, it names their conversation.
 */
export function findTitleAtCursor(state: Pick<Place, 'sharedMoment' | 'branchId' | 'cursor' | 'notes'>): string | null {
  const { sharedMoment, branchId, cursor, notes } = state;
  if (notes.length > 0) return sharedMoment?.title ?? null;

  const isThere = sharedMoment?.branchId === branchId && compareCursors(sharedMoment.cursor, cursor) === 0;
  return isThere ? sharedMoment.title : null;
}

export const writeTitle: FieldWriter = ({ state }) => {
  const title = findTitleAtCursor(state);
  return title === null ? {} : { details: { title } };
};

export const readTitle: FieldReader = (place, { details }) => {
  const { branchId, cursor, notes } = place;
  const title = details?.title ?? null;
  if (title === null && notes.length === 0) return place;
  return { ...place, sharedMoment: { title, branchId, cursor, isReceived: true } };
};

export const writeHasNoStops: FieldWriter = ({ state, hasStops, scriptLine }, { mode }) => {
  const isDebuggedScript = getCurrentRun(state).kind === 'script' && !hasStops && scriptLine === null;
  return isDebuggedScript && mode !== 'embed' ? { details: { hasNoStops: true } } : {};
};

export const writeLastStep: FieldWriter = ({ state, hasStops }, { mode }) => {
  // A scene and a script have a length of their own, and an embed starts at its moment.
  if (mode === 'embed' || hasStops || getCurrentRun(state).kind === 'script') return {};

  const { steps: lastStep } = getCurrentBranch(state).timeline;
  return lastStep > state.cursor.step ? { details: { lastStep } } : {};
};

export const readLastStep: FieldReader = (place, { details }, { afterOpen }) => {
  const { timeline } = getCurrentBranch(place);
  const steps = Math.min(details?.lastStep ?? 0, place.cursor.step + MAX_STEPS_AHEAD);
  if (steps > timeline.steps + MAX_STEPS_BEFORE_OPENING) afterOpen(() => runJob(extendTimeline(timeline, { steps })));
  else timeline.extendTo({ steps });
  return place;
};

export const writeNotes: FieldWriter = ({ state: { notes } }) =>
  notes.length === 0 ? {} : { notes: notes.map((note) => omit(note, 'isOwn')) };

export const readNotes: FieldReader = (place, { notes = place.notes }) => ({ ...place, notes });

/**
 * Writes the note at which the reader opens: the first that the sender has added, or else the one that they are
 * reading.
 */
export const writeOpeningNote: FieldWriter = ({ state: { notes, openNote, cursor } }) => {
  const firstOwn = notes.findIndex(({ isOwn }) => isOwn === true);
  if (firstOwn >= 0) return { details: { openingNote: firstOwn } };

  const open = notes[openNote ?? -1];
  const isReading = openNote !== null && open !== undefined && compareCursors(open.cursor, cursor) === 0;
  return isReading ? { details: { openingNote: openNote } } : {};
};

export const readOpeningNote: FieldReader = (place, { details }, { page }) =>
  runJob(enterReader(place, { openingNote: details?.openingNote, isPhone: isPhone(page) }));
