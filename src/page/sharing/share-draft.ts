import { omit } from '#base/omit.ts';
import { defaultScenario } from '#scenario/defaults.ts';
import { type LinkNote, MAX_NOTE_LENGTH, MAX_NOTES, type NoteMark, parseNotes } from '#scenario/links/link-screen.ts';
import { getTexts } from '#texts/index.ts';
import { isNarrated, narrator } from '../scene/narration.ts';
import {
  findEditedNote,
  findReachedRun,
  getMomentAtCursor,
  isAtNote,
  listNotesWithDrafts,
} from '../scene/note-moments.ts';
import { editRecord } from '../store/edit-record.ts';
import { type PieceContent, withVersions } from '../store/pieces.ts';
import { getRecordId } from '../store/place.ts';
import { savedNotes } from '../store/saved-work.ts';
import { currentTimeline } from '../store/selectors.ts';
import { appStore } from '../store/store.ts';
import { getCurrentNamer, getScenarioTitle } from '../store/texts.ts';
import type { AppState, RunNote } from '../store/types.ts';
import { editShareDraft } from '../store/view/view-actions.ts';
import { findTitleAtCursor } from './link-moment.ts';
import { toNoteMark } from './note-marks.ts';

/**
 * What the user types in *Share* is a draft: a title, and one note for each moment. It is in no link but that of *Share*,
 * until they copy that. A draft about the moment of a note that they have sent is an edit of that note.
 */

type ShareDraft = Pick<AppState, 'noteDrafts' | 'titleDraft'>;

/** Returns the user's own note about the current moment, sent or not. */
export function findOwnNoteAtCursor(state: AppState): LinkNote | undefined {
  const sent = state.notes.filter(({ isOwn }) => isOwn);
  return [...state.noteDrafts, ...sent].find((note) => isAtNote(state, note));
}

/** Returns a draft as *Your work* keeps it. Its text is its notes or, without any, its title. */
function toDraftContent({ noteDrafts: notes, titleDraft: title }: ShareDraft): PieceContent {
  const texts = notes.map(({ text }) => text);
  return {
    text: texts.join('\n\n') || (title ?? ''),
    title: [title ?? '', ...texts].join(' ').trim(),
    link: location.hash,
    draft: { notes, title },
  };
}

/**
 * Edits the draft of a link, and saves it in *Your work* too, since a history entry can be dropped, and ends with its
 * tab.
 */
function changeDraft(change: Partial<ShareDraft>): void {
  const state = appStore.getState();
  editShareDraft(change);
  const id = getRecordId(state, 'draft');
  editRecord(savedNotes, { id, before: toDraftContent(state), after: toDraftContent({ ...state, ...change }) }, 'skip');
}

/** Makes a draft from *Your work* that of the open run. One that it replaces stays in that list. */
export function resumeDraft(id: string, { text, draft }: PieceContent): void {
  const state = appStore.getState();
  editShareDraft({
    noteDrafts: parseNotes(draft?.notes) ?? [{ text, ...getMomentAtCursor(state) }],
    titleDraft: typeof draft?.title === 'string' ? draft.title : null,
    recordIds: { ...state.recordIds, draft: id },
  });
}

export function writeTitle(titleDraft: string): void {
  changeDraft({ titleDraft });
}

/** Removes a draft, and the note that it edits. Removing a note that has been sent is an undo step. */
function removeNote(removed: LinkNote): void {
  const { notes, noteDrafts, editRemarks } = appStore.getState();
  const sent = notes.includes(removed) ? removed : findEditedNote(notes, removed);
  if (sent !== undefined) editRemarks({ notes: notes.filter((note) => note !== sent) });
  if (noteDrafts.includes(removed)) changeDraft({ noteDrafts: noteDrafts.filter((draft) => draft !== removed) });
}

/** Removes a note at the user's request. A draft is in no undo step, so a notice offers it back. */
export function discardNote(removed: LinkNote): void {
  const { noteDrafts, language, setNotice } = appStore.getState();
  removeNote(removed);
  if (!noteDrafts.includes(removed)) return;

  const remaining = appStore.getState().noteDrafts;
  const { menus, dialogs } = getTexts(language);
  setNotice({
    kind: 'info',
    text: dialogs.share.notes.removed,
    holds: () => appStore.getState().noteDrafts === remaining,
    action: { label: menus.undo, run: () => changeDraft({ noteDrafts }) },
  });
}

function replaceOwnNote(earlier: LinkNote | undefined, note: LinkNote): void {
  const { noteDrafts } = appStore.getState();
  const index = earlier === undefined ? -1 : noteDrafts.indexOf(earlier);
  changeDraft({ noteDrafts: index < 0 ? [...noteDrafts, note] : noteDrafts.with(index, note) });
}

/** Writes the note about the current moment. A new one points at what is selected, and an empty one is removed. */
export function writeNote(text: string): void {
  appStore.getState().pause();
  const state = appStore.getState();
  const earlier = findOwnNoteAtCursor(state);
  if (text === '') return earlier && removeNote(earlier);

  const mark = earlier === undefined ? toNoteMark(state.selection, state) : earlier.mark;
  replaceOwnNote(earlier, { text, ...getMomentAtCursor(state), ...(mark && { mark }) });
}

/** Adds a draft for each of these past steps of the current run. A moment that has a note of the user's keeps it. */
export function writeNotesAtSteps(notes: readonly { readonly step: number; readonly text: string }[]): void {
  const state = appStore.getState();
  const { index } = currentTimeline(state);
  const drafts = notes.flatMap(({ step, text }) => {
    const atStep = { ...state, playing: false, cursor: { step, atUs: index.atUs(step) } };
    if (findOwnNoteAtCursor(atStep) !== undefined) return [];
    return { text: text.slice(0, MAX_NOTE_LENGTH), ...getMomentAtCursor(atStep) };
  });
  changeDraft({ noteDrafts: [...state.noteDrafts, ...drafts] });
}

/** Lets the note about the current moment point at a mark, or at nothing. */
export function pointNoteAt(mark: NoteMark | undefined): void {
  const state = appStore.getState();
  const earlier = findOwnNoteAtCursor(state);
  if (earlier !== undefined)
    replaceOwnNote(earlier, { text: earlier.text, ...getMomentAtCursor(state), ...(mark && { mark }) });
}

/**
 * Suggests a title for the moment of the first note or, without one, of the cursor. A run with a title of its own needs
 * no other, and gets an empty string.
 */
function suggestTitle(state: AppState): string {
  const title = getScenarioTitle(state);
  if ((title !== undefined && title !== defaultScenario.title) || !isNarrated(state)) return '';

  const [first] = listNotesWithDrafts(state);
  const timeline = first === undefined ? currentTimeline(state) : findReachedRun(state, first);
  if (timeline === undefined) return '';

  const moment = { timeline, step: (first ?? state).cursor.step };
  return narrator.peek()?.suggestTitle(moment, getTexts(state.language), getCurrentNamer(state)) ?? '';
}

/** Returns the title that the user has typed or received, or null. */
export function getChosenTitle(state: AppState): string | null {
  return state.titleDraft ?? findTitleAtCursor(state);
}

export function getTitleText(state: AppState): string {
  return getChosenTitle(state) ?? suggestTitle(state);
}

/** Returns the notes and the title as they will be once the link has been copied. */
export function withSentDraft(state: AppState): Pick<AppState, 'notes' | 'sharedMoment'> {
  const { branchId, cursor, noteDrafts, sharedMoment } = state;
  const notes = listNotesWithDrafts(state)
    .slice(0, MAX_NOTES)
    .map((note): RunNote => (noteDrafts.includes(note) ? { ...note, text: note.text.trim(), isOwn: true } : note))
    .filter(({ text }) => text !== '');

  const title = getTitleText(state).trim() || null;
  return { notes, sharedMoment: { ...(sharedMoment && omit(sharedMoment, 'isReceived')), title, branchId, cursor } };
}

/** Adds the draft to the run, as one undo step. A title that was only suggested stays in the link. */
export function markDraftAsSent(): void {
  const state = appStore.getState();
  const { noteDrafts, titleDraft } = state;
  if (noteDrafts.length === 0 && titleDraft === null) return;

  const { notes, sharedMoment } = withSentDraft(state);
  const withoutRoom = listNotesWithDrafts(state).slice(MAX_NOTES);
  state.editRemarks(titleDraft === null ? { notes } : { notes, sharedMoment });

  const saved = savedNotes.find(getRecordId(state, 'draft'));
  // Another tab may have gone on with the draft.
  if (saved?.text === toDraftContent(state).text) savedNotes.update((all) => withVersions(all, saved.id, [], saved));
  changeDraft({ noteDrafts: withoutRoom, titleDraft: null });
}
