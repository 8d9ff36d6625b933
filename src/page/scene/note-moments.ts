import { createWeakCache } from '#base/memoize.ts';
import type { Work } from '#base/work.ts';
import { stateHash, stateHashIncrementally } from '#engine/cluster/encode.ts';
import type { World } from '#engine/cluster/types.ts';
import type { LinkNote, NoteMark } from '#scenario/links/link-screen.ts';
import { compareCursors } from '#timeline/stop-finder.ts';
import { Timeline } from '#timeline/timeline.ts';
import { getWorldAtCursor } from '../store/hooks.ts';
import { clampCursorToRun, extendTimeline } from '../store/playback/playhead.ts';
import { appStore, currentTimeline, seekToCursor } from '../store/store.ts';
import type { AppState, Branch, RunNote } from '../store/types.ts';

/**
 * Attaches a note to its moment. A note names no branch, since a reply may add a what-if or lose one. Any run with
 * the same state at the same event and time will do.
 */

const cacheHash = createWeakCache<World, string>();

/** Each keystroke makes a new note, and long logs are slow to hash. */
function hashWorld(world: World): string {
  return cacheHash(world, [], () => stateHash(world));
}

export function createNoteAtCursor(state: AppState, text: string, mark?: NoteMark): RunNote {
  const fingerprint = hashWorld(getWorldAtCursor(state));
  return { text, cursor: state.cursor, fingerprint, ...(mark && { mark }), isOwn: true };
}

function isAtNote(state: AppState, { cursor, fingerprint }: LinkNote): boolean {
  if (state.playing || compareCursors(cursor, state.cursor) !== 0) return false;
  return fingerprint === hashWorld(getWorldAtCursor(state));
}

/** The user's latest note can be edited for as long as the run stays at its moment. */
export function findEditableNote(state: AppState): RunNote | null {
  const note = state.notes.at(-1);
  return note?.isOwn === true && isAtNote(state, note) ? note : null;
}

/** Returns what the latest note about the current moment points at. */
export function findPointedMark(state: AppState): NoteMark | undefined {
  return state.notes.findLast((note) => isAtNote(state, note))?.mark;
}

/** Returns for each note the id of the first of these branches that has its moment, or null. */
export function* locateNotes(notes: readonly LinkNote[], branches: readonly Branch[]): Work<(number | null)[]> {
  const found: (number | null)[] = notes.map(() => null);
  for (const { id, timeline } of branches) {
    // Looking ahead in the run itself would show its future on the timeline.
    const copy = Timeline.of(timeline.spec);
    for (const [index, note] of notes.entries()) {
      const run = note.cursor.step <= timeline.steps ? timeline : copy;
      if (found[index] === null && (yield* hasMoment(run, note))) found[index] = id;
    }
  }
  return found;
}

function* hasMoment(run: Timeline, { cursor, fingerprint }: LinkNote): Work<boolean> {
  const { step, atUs } = cursor;
  if (step > run.steps) yield* extendTimeline(run, { steps: step, atUs });

  const reached = clampCursorToRun(run, cursor);
  if (reached.step !== step || reached.atUs !== atUs) return false;
  return (yield* stateHashIncrementally(run.worldAt(step))) === fingerprint;
}

export function goToNote({ cursor }: LinkNote, branchId: number): void {
  appStore.getState().switchBranch(branchId);

  const timeline = currentTimeline(appStore.getState());
  appStore.playhead.runTask(extendTimeline(timeline, { steps: cursor.step }), () => seekToCursor(cursor));
}
