import { defaultScenario } from '#scenario/defaults.ts';
import { MAX_NOTES, MAX_TITLE_LENGTH, type NoteMark } from '#scenario/links/link-screen.ts';
import { getTexts } from '#texts/index.ts';
import { isNarrated, narrator } from '../scene/narration.ts';
import { createNoteAtCursor, findEditableNote } from '../scene/note-moments.ts';
import { savedNotes, savePiece } from '../store/saved-work.ts';
import { appStore, currentTimeline } from '../store/store.ts';
import { getCurrentNamer, getScenarioTitle } from '../store/texts.ts';
import type { AppState, RunNote } from '../store/types.ts';
import { editShareDraft } from '../store/view/view-actions.ts';
import { findTitleAtCursor } from './link-moment.ts';
import { listNoteMarks, toMarkKey } from './note-marks.ts';

/** What the user types in *Share* is a draft. It is in no link but the dialog's own, until they copy that. */

export function getNoteText(state: AppState): string {
  return state.noteDraft ?? findEditableNote(state)?.text ?? '';
}

function forgetSavedNote(text: string | null): void {
  savedNotes.update((notes) => notes.filter((note) => note.text !== text));
}

/** "Your work" has the draft too, since a history entry can be dropped, and ends with its tab. */
export function writeNoteDraft(text: string): void {
  const { noteDraft: before } = appStore.getState();
  if (text.trim() === '') forgetSavedNote(before);
  else savePiece(savedNotes, { text, title: text, link: location.hash }, before ?? '');
  editShareDraft({ noteDraft: text === '' ? null : text });
}

/** Returns the mark that the note points at: the chosen one if this moment has it, or else what is selected. */
export function findNoteMark(state: AppState): NoteMark | undefined {
  const earlier = findEditableNote(state);
  const key = state.markDraft ?? toMarkKey(earlier === null ? state.selection : earlier.mark);
  return listNoteMarks(state).find((mark) => toMarkKey(mark) === key);
}

/** Returns the notes that were written before the one in the field. */
export function listOtherNotes(state: AppState): readonly RunNote[] {
  return findEditableNote(state) === null ? state.notes : state.notes.slice(0, -1);
}

/** A run with a title of its own needs no other. */
function suggestTitle(state: AppState): string {
  const title = getScenarioTitle(state);
  if ((title !== undefined && title !== defaultScenario.title) || !isNarrated(state)) return '';

  const moment = { timeline: currentTimeline(state), step: state.cursor.step };
  const fact = narrator.peek()?.describeCurrentFact(moment, getTexts(state.language), getCurrentNamer(state), -1);
  return fact?.main.replace(/[.。]$/, '').slice(0, MAX_TITLE_LENGTH) ?? '';
}

export function getTitleText(state: AppState): string {
  return state.titleDraft ?? findTitleAtCursor(state) ?? suggestTitle(state);
}

/** Returns the notes and the title as they will be once the link has been copied. */
export function withSentDraft(state: AppState): Pick<AppState, 'notes' | 'sharedMoment'> {
  const { branchId, cursor } = state;
  const others = listOtherNotes(state);
  const text = getNoteText(state).trim();
  const hasNote = text !== '' && others.length < MAX_NOTES;

  return {
    notes: hasNote ? [...others, createNoteAtCursor(state, text, findNoteMark(state))] : others,
    sharedMoment: { title: getTitleText(state).trim() || null, branchId, cursor },
  };
}

/** Adds the draft to the run, as one undo step. A title that was only suggested stays in the link. */
export function markDraftAsSent(): void {
  const state = appStore.getState();
  const { noteDraft, markDraft, titleDraft } = state;
  if (noteDraft === null && markDraft === null && titleDraft === null) return;

  const { notes, sharedMoment } = withSentDraft(state);
  // At the limit, the link has no room for the note.
  const isKept = listOtherNotes(state).length >= MAX_NOTES;
  state.editRemarks({ notes, ...(titleDraft !== null && { sharedMoment }) });
  if (!isKept) forgetSavedNote(noteDraft);
  editShareDraft({ noteDraft: isKept ? noteDraft : null, markDraft: null, titleDraft: null });
}
