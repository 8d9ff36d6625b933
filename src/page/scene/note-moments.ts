import type { Job } from '#base/job.ts';
import { createWeakCache, weakMemoize } from '#base/memoize.ts';
import { stateHash, stateHashIncrementally } from '#engine/cluster/encode.ts';
import type { World } from '#engine/cluster/types.ts';
import type { LinkNote, NoteMark } from '#scenario/links/link-screen.ts';
import { compareCursors } from '#timeline/stop-finder.ts';
import { Timeline } from '#timeline/timeline.ts';
import { listLineage } from '../store/current-run.ts';
import { getWorldAtCursor } from '../store/hooks.ts';
import { clampCursorToRun, extendTimeline } from '../store/playback/playhead.ts';
import type { AppState, Branch, RunDocument, RunNote } from '../store/types.ts';

/**
 * Attaches a note to its moment. A note names no branch, since a reply may add a what-if or lose one. Any run with
 * the same state at the same event and time will do.
 */

export type NoteMoment = Pick<LinkNote, 'cursor' | 'fingerprint'>;

const cacheHash = createWeakCache<World, string>();

/** A cached `stateHash`. Selectors ask on every change, and long logs are slow to hash. */
function hashWorld(world: World): string {
  return cacheHash(world, [], () => stateHash(world));
}

export function getMomentAtCursor(state: AppState): NoteMoment {
  return { cursor: state.cursor, fingerprint: hashWorld(getWorldAtCursor(state)) };
}

function isSameMoment(one: NoteMoment, other: NoteMoment): boolean {
  return compareCursors(one.cursor, other.cursor) === 0 && one.fingerprint === other.fingerprint;
}

export function isAtNote(state: AppState, { cursor, fingerprint }: NoteMoment): boolean {
  if (state.playing || compareCursors(cursor, state.cursor) !== 0) return false;
  return hashWorld(getWorldAtCursor(state)).startsWith(fingerprint);
}

/** Returns the note of the user's own that a draft replaces. */
export function findEditedNote(notes: readonly RunNote[], draft: LinkNote): RunNote | undefined {
  return notes.find((note) => note.isOwn === true && isSameMoment(note, draft));
}

/** Returns the run's notes with the drafts among them, in the order of writing. */
export function listNotesWithDrafts({ notes, noteDrafts }: AppState): readonly RunNote[] {
  const edited = notes.map((note) => noteDrafts.find((draft) => findEditedNote(notes, draft) === note) ?? note);
  return [...edited, ...noteDrafts.filter((draft) => !edited.includes(draft))];
}

/** Returns the index of the note about the current moment: the open one if it is among them, or else the first. */
export function findNoteAtCursor(state: AppState): number | null {
  const { notes, openNote } = state;
  const open = notes[openNote ?? -1];
  if (open !== undefined && isAtNote(state, open)) return openNote;

  const index = notes.findIndex((note) => isAtNote(state, note));
  return index < 0 ? null : index;
}

/** Returns what the note about the current moment points at. While *Share* is docked, a draft comes first. */
export function findPointedMark(state: AppState): NoteMark | undefined {
  const draft = state.isShareDocked ? state.noteDrafts.find((note) => isAtNote(state, note)) : undefined;
  return (draft ?? state.notes[findNoteAtCursor(state) ?? -1])?.mark;
}

/** Caches whether a run has a note's moment. A spec determines its run, so what was found in one holds for good. */
const getKnownMoments = weakMemoize((_: Timeline['spec']) => new Map<string, boolean>());

/**
 * Returns a separate timeline for looking ahead. Doing so in the run itself would show its future on the timeline bar.
 */
const getRunCopy = weakMemoize((spec: Timeline['spec']) => Timeline.of(spec));

function toKey({ cursor, fingerprint }: NoteMoment): string {
  return `${cursor.step} ${cursor.atUs} ${fingerprint}`;
}

/** Returns whether a run has a moment. Undefined until `hasMoment` has searched for it there. */
export function peekMoment({ spec }: Timeline, moment: NoteMoment): boolean | undefined {
  return getKnownMoments(spec).get(toKey(moment));
}

export function* hasMoment(timeline: Timeline, moment: NoteMoment): Job<boolean, number> {
  const known = peekMoment(timeline, moment);
  if (known !== undefined) return known;

  const { spec } = timeline;
  const { step, atUs } = moment.cursor;
  const run = step <= timeline.steps ? timeline : getRunCopy(spec);
  if (step > run.steps) yield* extendTimeline(run, { steps: step, atUs });

  const reached = clampCursorToRun(run, moment.cursor);
  let isFound = reached.step === step && reached.atUs === atUs;
  if (isFound) {
    const hashing = stateHashIncrementally(run.worldAt(step));
    let next = hashing.next();
    for (; next.done !== true; next = hashing.next()) yield 1;
    isFound = next.value.startsWith(moment.fingerprint);
  }
  getKnownMoments(spec).set(toKey(moment), isFound);
  return isFound;
}

type NotedRuns = Pick<RunDocument, 'scenario' | 'source' | 'branches' | 'branchId' | 'notes' | 'sharedMoment'>;

/**
 * Returns the runs in the order in which a note looks for its moment. Runs share their past, so several may have it, and
 * the one in which the note was written comes first.
 */
function listRunsForNote(runs: NotedRuns, note: LinkNote): readonly Branch[] {
  const { branches, notes, sharedMoment } = runs;
  const index = notes.indexOf(note);
  const isOwn = index < 0 || notes[index]?.isOwn === true;
  if (isOwn) return [...new Set([...listLineage(runs), ...branches.toReversed()])];

  const isFromEarlierLink = index < (sharedMoment?.firstNote ?? 0);
  const received = isFromEarlierLink ? [] : branches.filter(({ isReceived }) => isReceived).toReversed();
  return [...new Set([...received, ...branches])];
}

/** Returns the run that has a note's moment, or null. */
export function* locateNote(runs: NotedRuns, note: LinkNote): Job<Branch | null, number> {
  for (const branch of listRunsForNote(runs, note)) if (yield* hasMoment(branch.timeline, note)) return branch;
  return null;
}

/** Whether a note's moment is known to be in none of the runs. */
export function isMomentMissing({ branches }: Pick<RunDocument, 'branches'>, note: NoteMoment): boolean {
  return branches.every(({ timeline }) => peekMoment(timeline, note) === false);
}

const cacheNoteRun = createWeakCache<NoteMoment, Timeline | undefined>();

/** Returns a run that has reached a note's moment. Unlike `locateNote` it simulates nothing ahead, so a selector may ask. */
export function findReachedRun({ branches }: Pick<RunDocument, 'branches'>, note: NoteMoment): Timeline | undefined {
  const { step } = note.cursor;
  const runs = branches.map(({ timeline }) => timeline).filter(({ steps }) => step <= steps);
  return cacheNoteRun(note, [runs.length, ...runs], () =>
    runs.find((run) => hashWorld(run.worldAt(step)).startsWith(note.fingerprint)),
  );
}
