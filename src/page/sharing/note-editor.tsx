import { useEffect, useId, useRef } from 'react';
import { isDeepEqual } from '#base/deep-equal.ts';
import { usToMs } from '#base/time.ts';
import { Icon } from '#picture/svg/icons.tsx';
import {
  type LinkNote,
  MAX_NOTE_LENGTH,
  MAX_NOTES,
  MAX_TITLE_LENGTH,
  type NoteMark,
} from '#scenario/links/link-screen.ts';
import { isSmallProtocol } from '#scenario/types.ts';
import { Button } from '../controls/button.tsx';
import { TextField } from '../controls/fields.tsx';
import { interceptSelectionClicks } from '../input/pointing.ts';
import { focusInSight } from '../input/scrolling.ts';
import { listNotesWithDrafts } from '../scene/note-moments.ts';
import { goToNote } from '../scene/note-navigation.ts';
import { useNoteRuns } from '../scene/use-note-runs.ts';
import { hasReceivedNotes } from '../store/current-run.ts';
import { getWorldAtCursor, useAppState, useAppStateShallow } from '../store/hooks.ts';
import { appStore } from '../store/store.ts';
import { useScenarioTitle, useTextContext, useTexts } from '../store/texts.ts';
import { clearFocusRequest } from '../store/view/view-actions.ts';
import { NoteCaption } from './note-caption.tsx';
import { describeNoteMark, listServerMarks, toNoteMark } from './note-marks.ts';
import { discardNote, findOwnNoteAtCursor, getTitleText, pointNoteAt, writeNote, writeTitle } from './share-draft.ts';

/** Replaces control characters by spaces, and truncates the text. Pasted text can have them, and a link may not. */
function toPlainText(typed: string, maxLength: number): string {
  return typed.replace(/[^\P{Cc}\n\t]/gu, ' ').slice(0, maxLength);
}

interface Props {
  /** Whether the picture and the timeline can be used while this is open. */
  readonly isDocked: boolean;
}

/** The part of *Share* that names the link, lists its notes, and writes the one about the current moment. */
export function NoteEditor({ isDocked }: Props) {
  const { notes: labels, momentTitle } = useTexts().dialogs.share;
  const title = useAppState(getTitleText);
  const runTitle = useScenarioTitle();
  const notes = useAppStateShallow(listNotesWithDrafts);
  const own = useAppState(findOwnNoteAtCursor);
  const runs = useNoteRuns(notes);

  const rows = notes.map((note, index) => (
    // biome-ignore lint/suspicious/noArrayIndexKey: notes have no identity, and their rows have no state
    <li key={index}>
      <span className="note-number">{index + 1}</span>
      <Button className="note-open" onClick={() => goToNote(note)}>
        <span className="note-text" dir="auto">
          {note.text}
        </span>
        <NoteCaption note={note} run={runs?.[index]} />
      </Button>
      <Button variant="icon" aria-label={labels.removeNote(index + 1)} onClick={() => discardNote(note)}>
        <Icon name="close" size={14} />
      </Button>
    </li>
  ));

  // The field keeps its key wherever it stands, and with it the focus.
  const position = own === undefined ? notes.length : notes.indexOf(own);
  if (position < MAX_NOTES)
    rows[position] = <NoteField key="field" number={position + 1} note={own} isDocked={isDocked} />;

  return (
    <div className="note-editor">
      <TextField
        label={momentTitle}
        dir="auto"
        maxLength={MAX_TITLE_LENGTH}
        placeholder={runTitle}
        value={title}
        onChange={(typed) => writeTitle(toPlainText(typed, MAX_TITLE_LENGTH))}
      />
      <ol className="notes" aria-label={labels.region}>
        {rows}
      </ol>
      {position >= MAX_NOTES && <p className="window-note">{labels.atCountLimit(MAX_NOTES)}</p>}
    </div>
  );
}

/** Lets a click or Enter in the picture choose what the note points at, once the note has a text. */
function usePointing(isWriting: boolean): void {
  useEffect(() => {
    if (!isWriting) return;
    return interceptSelectionClicks((target) => {
      const mark = toNoteMark(target, appStore.getState());
      if (mark !== undefined) pointNoteAt(mark);
      return mark !== undefined;
    });
  }, [isWriting]);
}

interface NoteFieldProps extends Props {
  readonly number: number;
  /** Undefined until the user has written something about this moment. */
  readonly note: LinkNote | undefined;
}

function NoteField({ number, note, isDocked }: NoteFieldProps) {
  const labels = useTexts().dialogs.share.notes;
  const id = useId();
  const field = useRef<HTMLTextAreaElement>(null);
  const isReply = useAppState(hasReceivedNotes);
  const canPoint = useAppState(({ scenario }) => !isSmallProtocol(scenario));
  const atMs = useAppState(({ cursor, playing }) => (playing ? null : Math.round(usToMs(cursor.atUs))));
  const isFocusRequested = useAppState(({ requestedField }) => requestedField === 'note');
  const text = note?.text ?? '';
  usePointing(note !== undefined);

  useEffect(() => {
    if (!isFocusRequested) return;
    focusInSight(field.current);
    clearFocusRequest();
  }, [isFocusRequested]);

  const hints = isDocked ? labels.hints.docked : labels.hints.dialog;
  return (
    <li className="note-field" aria-current>
      <span className="note-number">{number}</span>
      <div>
        <label htmlFor={id}>
          {isReply ? labels.addReply : labels.add} {atMs !== null && <small>{labels.at(atMs)}</small>}
        </label>
        <textarea
          ref={field}
          id={id}
          dir="auto"
          rows={3}
          maxLength={MAX_NOTE_LENGTH}
          placeholder={labels.example}
          value={text}
          onChange={(event) => writeNote(toPlainText(event.target.value, MAX_NOTE_LENGTH))}
        />
        {text.length >= MAX_NOTE_LENGTH && (
          <p className="window-note" role="alert">
            {labels.atLengthLimit(MAX_NOTE_LENGTH)}
          </p>
        )}
        {note?.mark !== undefined && <PointedMark mark={note.mark} />}
        {note !== undefined && (
          <p className="window-note">
            {canPoint && note.mark === undefined && hints.point} {hints.next}
          </p>
        )}
      </div>
    </li>
  );
}

/** Names what the note points at. A server offers its values too. */
function PointedMark({ mark }: { readonly mark: NoteMark }) {
  const context = useTextContext();
  const labels = context.texts.dialogs.share.notes.marks;
  const world = useAppState(getWorldAtCursor);
  const describe = (each: NoteMark): string => labels.pointsAt(describeNoteMark(each, world, context));

  const server = (mark.kind === 'server' && mark.id) || (mark.kind === 'value' && mark.server);
  const choices = server === false ? [] : listServerMarks(server, world);
  const chosen = choices.findIndex((choice) => isDeepEqual(choice, mark));

  return (
    <div className="note-pointer">
      {chosen < 0 ? (
        <span>{describe(mark)}</span>
      ) : (
        <select
          aria-label={labels.choose}
          value={chosen}
          onChange={({ target }) => pointNoteAt(choices[target.selectedIndex])}
        >
          {choices.map((choice, index) => (
            <option key={describe(choice)} value={index}>
              {describe(choice)}
            </option>
          ))}
        </select>
      )}
      <Button variant="icon" aria-label={labels.remove} onClick={() => pointNoteAt(undefined)}>
        <Icon name="close" size={14} />
      </Button>
    </div>
  );
}
