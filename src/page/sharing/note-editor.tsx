import { type RefObject, useEffect, useEffectEvent, useId, useMemo, useRef, useState } from 'react';
import { MAX_NOTE_LENGTH, MAX_NOTES } from '#scenario/links/link-screen.ts';
import { Button } from '../controls/button.tsx';
import { useAppState } from '../store/hooks.ts';
import { appStore } from '../store/store.ts';
import { useTexts } from '../store/texts.ts';
import type { RunNote } from '../store/types.ts';
import { closeDialog } from '../store/view/open-dialog.ts';
import { setNoteDraft } from '../store/view/view-actions.ts';
import { NoteList } from './note-list.tsx';
import { createNoteAtCursor, findEditableNote } from './note-moments.ts';

/** A link may not contain control characters, which pasted text can have. */
function toPlainText(typed: string): string {
  return typed.replace(/[^\P{Cc}\n\t]/gu, ' ').slice(0, MAX_NOTE_LENGTH);
}

interface Props {
  readonly takesFocus: boolean;
  /** Whether the user has copied the link. Without that, closing the dialog turns the typed note back into a draft. */
  readonly isSent: RefObject<boolean>;
}

/** The part of the share dialog that lists the link's notes, and adds one about the current moment. */
export function NoteEditor({ takesFocus, isSent }: Props) {
  const labels = useTexts().dialogs.share.notes;
  const id = useId();
  const notes = useAppState((state) => state.notes);
  const draft = useAppState(findEditableNote);
  const [sentNote] = useState(draft);
  const [text, setText] = useState(() => appStore.getState().noteDraft ?? draft?.text ?? '');
  const others = useMemo(() => notes.filter((note) => note !== draft), [notes, draft]);
  /** The store's `editId` after the latest keystroke. All the typing is one undo step. */
  const typingEditId = useRef<number | null>(null);

  const writeNote = (plain: string): void => {
    const note = plain.trim() === '' ? null : createNoteAtCursor(plain.trim());
    const { editNotes, editId } = appStore.getState();
    editNotes(note === null ? others : [...others, note], editId === typingEditId.current);
    typingEditId.current = appStore.getState().editId;
  };

  const write = (typed: string): void => {
    const plain = toPlainText(typed);
    setText(plain);
    writeNote(plain);
  };

  const resumeDraft = useEffectEvent((): void => {
    const { noteDraft } = appStore.getState();
    if (noteDraft !== null && others.length < MAX_NOTES) writeNote(noteDraft);
  });

  const keepUnsentDraft = useEffectEvent((): void => {
    if (typingEditId.current === null) return;
    setNoteDraft(isSent.current || draft === null ? null : text);

    // Emptying the field removes the note, which needs no sending.
    const { notes: current, editNotes, editId } = appStore.getState();
    if (isSent.current || draft === null || !current.includes(draft)) return;
    editNotes(sentNote === null ? others : [...others, sentNote], editId === typingEditId.current);
  });

  useEffect(() => {
    resumeDraft();
    return () => keepUnsentDraft();
  }, []);

  const remove = (note: RunNote): void => {
    appStore.getState().editNotes(notes.toSpliced(notes.indexOf(note), 1), false);
  };

  const renderRemove = (note: RunNote, index: number) => (
    <Button variant="quiet" aria-label={labels.removeNote(index + 1)} onClick={() => remove(note)}>
      {labels.remove}
    </Button>
  );

  return (
    <div className="note-editor">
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
            onChange={(event) => write(event.target.value)}
          />
          {text.length >= MAX_NOTE_LENGTH && (
            <p className="window-note" role="alert">
              {labels.atLengthLimit(MAX_NOTE_LENGTH)}
            </p>
          )}
        </>
      )}
    </div>
  );
}
