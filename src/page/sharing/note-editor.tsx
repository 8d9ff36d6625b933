import { useId } from 'react';
import { groupToMap } from '#base/arrays.ts';
import { MAX_NOTE_LENGTH, MAX_NOTES, MAX_TITLE_LENGTH } from '#scenario/links/link-screen.ts';
import { Button } from '../controls/button.tsx';
import { TextField } from '../controls/fields.tsx';
import { findEditableNote } from '../scene/note-moments.ts';
import { getWorldAtCursor, useAppState, useAppStateShallow } from '../store/hooks.ts';
import { appStore } from '../store/store.ts';
import { useScenarioTitle, useTextContext, useTexts } from '../store/texts.ts';
import type { RunNote } from '../store/types.ts';
import { closeDialog } from '../store/view/open-dialog.ts';
import { editShareDraft } from '../store/view/view-actions.ts';
import { NoteList } from './note-list.tsx';
import { describeNoteMark, listNoteMarks, toMarkKey } from './note-marks.ts';
import { findNoteMark, getNoteText, getTitleText, listOtherNotes, writeNoteDraft } from './share-draft.ts';

/** A link may not contain control characters, which pasted text can have. */
function toPlainText(typed: string, maxLength: number): string {
  return typed.replace(/[^\P{Cc}\n\t]/gu, ' ').slice(0, maxLength);
}

function removeNote(note: RunNote): void {
  const { notes, editRemarks } = appStore.getState();
  editRemarks({ notes: notes.filter((other) => other !== note) });
}

/** Emptying the field removes a note that has been sent, which needs no further sending. */
function writeNote(typed: string): void {
  const sent = findEditableNote(appStore.getState());
  if (typed === '' && sent !== null) removeNote(sent);
  writeNoteDraft(toPlainText(typed, MAX_NOTE_LENGTH));
}

/** The part of the share dialog that names the moment, lists the link's notes, and adds one about the current moment. */
export function NoteEditor({ takesFocus }: { readonly takesFocus: boolean }) {
  const { notes: labels, momentTitle } = useTexts().dialogs.share;
  const id = useId();
  const title = useAppState(getTitleText);
  const runTitle = useScenarioTitle();
  const text = useAppState(getNoteText);
  const others = useAppStateShallow(listOtherNotes);

  const renderRemove = (note: RunNote, index: number) => (
    <Button variant="quiet" aria-label={labels.removeNote(index + 1)} onClick={() => removeNote(note)}>
      {labels.remove}
    </Button>
  );

  return (
    <div className="note-editor">
      <TextField
        label={momentTitle}
        dir="auto"
        maxLength={MAX_TITLE_LENGTH}
        placeholder={runTitle}
        value={title}
        onChange={(typed) => editShareDraft({ titleDraft: toPlainText(typed, MAX_TITLE_LENGTH) })}
      />
      {others.length > 0 && <NoteList notes={others} renderActions={renderRemove} onGo={closeDialog} />}
      {others.length >= MAX_NOTES ? (
        <p className="window-note">{labels.atCountLimit(MAX_NOTES)}</p>
      ) : (
        <>
          <label htmlFor={id}>{others.some(({ isOwn }) => isOwn !== true) ? labels.addReply : labels.add}</label>
          <textarea
            id={id}
            dir="auto"
            data-autofocus={takesFocus || undefined}
            rows={2}
            maxLength={MAX_NOTE_LENGTH}
            placeholder={labels.example}
            value={text}
            onChange={(event) => writeNote(event.target.value)}
          />
          {text.length >= MAX_NOTE_LENGTH && (
            <p className="window-note" role="alert">
              {labels.atLengthLimit(MAX_NOTE_LENGTH)}
            </p>
          )}
          {text !== '' && <MarkField />}
        </>
      )}
    </div>
  );
}

function MarkField() {
  const context = useTextContext();
  const labels = context.texts.dialogs.share.notes.marks;
  const id = useId();
  const state = useAppState((current) => current);
  const marks = listNoteMarks(state);
  if (marks.length === 0) return null;

  return (
    <div className="field">
      <label htmlFor={id}>{labels.choose}</label>
      <select
        id={id}
        value={toMarkKey(findNoteMark(state))}
        onChange={(event) => editShareDraft({ markDraft: event.target.value })}
      >
        <option value="">{labels.none}</option>
        {[...groupToMap(marks, ({ kind }) => kind)].map(([kind, group]) => (
          <optgroup key={kind} label={labels.kinds[kind]}>
            {group.map((mark) => (
              <option key={toMarkKey(mark)} value={toMarkKey(mark)}>
                {describeNoteMark(mark, getWorldAtCursor(state), context)}
              </option>
            ))}
          </optgroup>
        ))}
      </select>
    </div>
  );
}
