import { isDeepEqual } from '#base/deep-equal.ts';
import { omit } from '#base/omit.ts';
import { undoEffects } from '#page/store/change-place.ts';
import { savedPlaylists, savedScenes, savePiece, saveScript } from '#page/store/saved-work.ts';
import { appStore, capturePlace, changePlace } from '#page/store/store.ts';
import type { UndoStep } from '#page/store/types.ts';
import type { Lecture, PlaylistItem } from '#scenario/library/playlist.ts';
import { formatPlaylistFile } from '#scenario/library/playlist-file.ts';
import { getStops, type Scenario } from '#scenario/types.ts';
import { pageState } from '#scheduler/page-lifetime.ts';
import { getLectureName } from '../lecture-names.ts';
import { findSavedLecture, type LectureEntry, type SavedLecture, toLecture, updateLecture } from '../saved-lectures.ts';
import { getLectureTexts } from '../texts/index.ts';

/**
 * Every change that the editor makes to a lecture is saved at once, and belongs to a step of the page's undo. It is kept
 * as the lecture before and after it, so that undoing it leaves alone what another tab has changed meanwhile.
 */

type Change = readonly [from: SavedLecture, to: SavedLecture];

const changesByStep = new WeakMap<UndoStep, Change[]>();

/** The field that was typed into last, and the undo step that this typing continues. */
const typing = pageState<{ field?: string | undefined; step?: UndoStep | undefined }>(() => ({}));

export function getEditedLecture(): SavedLecture | undefined {
  return findSavedLecture(appStore.getState().sceneEditor?.lectureId);
}

/** Edits the open lecture as one undo step. All typing into one `field` in a row is one step. */
export function editLecture(edit: (lecture: SavedLecture) => SavedLecture, field?: string): void {
  const isTyping =
    field !== undefined && field === typing().field && appStore.getState().undoStack.at(-1) === typing().step;
  if (!isTyping) changePlace({ place: capturePlace(), history: 'push' });

  typing().field = field;
  typing().step = appStore.getState().undoStack.at(-1);
  amendLecture(edit);
}

export function editEntry(key: string, edit: (entry: LectureEntry) => LectureEntry, field?: string): void {
  editLecture(
    (lecture) => ({ ...lecture, entries: lecture.entries.map((entry) => (entry.key === key ? edit(entry) : entry)) }),
    field === undefined ? undefined : `${key} ${field}`,
  );
}

/** Edits the open lecture as part of the latest undo step. */
export function amendLecture(edit: (lecture: SavedLecture) => SavedLecture): void {
  const before = getEditedLecture();
  if (before === undefined) return;

  const edited = edit(before);
  const becomesOwn = before.borrowedFrom !== undefined && !isDeepEqual(toLecture(before), toLecture(edited));
  const after = becomesOwn ? omit(edited, 'borrowedFrom') : edited;
  updateLecture(before.id, (stored) => applyChange(stored, [before, after]));

  const { undoStack, language, setNotice } = appStore.getState();
  const step = undoStack.at(-1);
  if (step !== undefined) addToUndoStep(step, [before, after]);
  if (becomesOwn) setNotice({ kind: 'info', text: getLectureTexts(language).author.lectureCopied });
}

function addToUndoStep(step: UndoStep, change: Change): void {
  const known = changesByStep.get(step);
  if (known !== undefined) {
    known.push(change);
    return;
  }

  // A step that was undone and redone is another object, which has taken over the effect.
  const earlier = undoEffects.get(step);
  const changes = [change];
  changesByStep.set(step, changes);
  undoEffects.set(step, (isUndo) => {
    if (!isUndo) earlier?.(false);
    replay(isUndo ? changes.toReversed().map(([from, to]): Change => [to, from]) : changes);
    if (isUndo) earlier?.(true);
  });
}

function replay(changes: readonly Change[]): void {
  const expected = changes[0]?.[0];
  const stored = findSavedLecture(expected?.id);
  if (expected === undefined || stored === undefined) return;

  if (!isDeepEqual(toLecture(stored), toLecture(expected))) keepLecture(toLecture(stored));
  updateLecture(stored.id, (lecture) => changes.reduce(applyChange, lecture));
}

/** Takes from `to` the members in which it differs from `from`, and all others from `stored`. */
function mergeMembers<Value extends object>(stored: Value, from: Value, to: Value): Value {
  const names = Object.keys({ ...stored, ...from, ...to }) as (keyof Value)[];
  const members = names.map((name) => [name, from[name] === to[name] ? stored[name] : to[name]] as const);
  return Object.fromEntries(members.filter(([, value]) => value !== undefined)) as Value;
}

function applyChange(stored: SavedLecture, [from, to]: Change): SavedLecture {
  if (stored === from) return to;

  const find = ({ entries }: SavedLecture, key: string) => entries.find((entry) => entry.key === key);
  const listKeys = ({ entries }: SavedLecture): string[] => entries.map(({ key }) => key);
  const isRearranged = !isDeepEqual(listKeys(from), listKeys(to));

  const keys = listKeys(isRearranged ? to : stored);
  for (const [index, key] of listKeys(stored).entries())
    if (!keys.includes(key) && find(from, key) === undefined) keys.splice(index, 0, key);

  const entries = keys.flatMap((key) => {
    const [current, before, after] = [find(stored, key), find(from, key), find(to, key)];
    if (before === after || after === undefined) return current ?? [];
    return current === undefined || before === undefined ? after : mergeMembers(current, before, after);
  });
  return { ...mergeMembers(stored, from, to), entries };
}

/** Puts a lecture that is about to be deleted or overwritten into "Your work". */
export function keepLecture(lecture: Lecture): void {
  const title = getLectureName(lecture, appStore.getState().language);
  if (lecture.list.length > 0) savePiece(savedPlaylists, { text: formatPlaylistFile(lecture), title }, '');
}

/** Puts what only this item holds into "Your work", because undo does not last. */
export function keepItem(item: PlaylistItem): void {
  const { slide, own, whatIfs } = item;
  const hasSlideText = slide !== undefined && slide.title + slide.text + (slide.markdown ?? '') !== '';
  if (hasSlideText || whatIfs !== undefined) keepLecture({ title: slide?.title ?? whatIfs?.[0]?.title, list: [item] });
  if (own !== undefined) keepScene(own.scenario);
}

/** Saves a scene or its script in Your work. */
export function keepScene(scenario: Scenario): void {
  if (scenario.script !== undefined && getStops(scenario).length === 0) saveScript(scenario.script.text, '');
  else savePiece(savedScenes, { text: JSON.stringify(scenario), title: scenario.title ?? '' }, '');
}
