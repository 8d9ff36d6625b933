import { type ReactNode, useEffect, useRef } from 'react';
import { Button } from '../controls/button.tsx';
import { Headline } from '../headline/headline.tsx';
import { Sentence } from '../headline/sentence.tsx';
import { scrollIntoSight } from '../input/scrolling.ts';
import { useLayout } from '../layout/use-layout.ts';
import { isLargeScreen } from '../layout/viewport.ts';
import { lazyComponent } from '../loading/lazy-component.ts';
import { findShownNote, goToNote } from '../scene/note-navigation.ts';
import { type NoteRun, useNoteRuns } from '../scene/use-note-runs.ts';
import { NoteCaption } from '../sharing/note-caption.tsx';
import { openShareAtNote } from '../sharing/open-share.ts';
import { useAppState } from '../store/hooks.ts';
import { useTexts } from '../store/texts.ts';
import { NoteCard } from './note-card.tsx';
import { BackButton, NextButton } from './reader-buttons.tsx';

/**
 * Tells what has led up to a note. It is lazy because it needs the story and the comparison of runs, for which the
 * notes should not wait.
 */
const LeadUpLine = lazyComponent(
  () => import('./lead-up-line.tsx'),
  'rest',
  () => null,
);

interface NotesProps {
  /** The index of the note that is being read. Null while the user is at another moment. */
  readonly shown: number | null;
  readonly runs: readonly NoteRun[] | null;
}

/** The words of a link with notes: all of them in a column, or the current one above the picture. */
export default function ReaderWords() {
  const { screen } = useLayout();
  const runs = useNoteRuns(useAppState((state) => state.notes));
  const shown = useAppState(findShownNote);
  const hasMoment = shown !== null && runs !== null && runs[shown]?.branch !== null;
  const leadUp = hasMoment && <LeadUpLine index={shown} runs={runs} />;

  if (isLargeScreen(screen))
    return (
      <>
        <NoteColumn shown={shown} runs={runs} />
        <div className="reader-line">{shown === null ? <Headline /> : leadUp}</div>
      </>
    );

  return (
    <CurrentNote shown={shown} runs={runs}>
      {shown === null ? <WaysBack /> : leadUp}
    </CurrentNote>
  );
}

/**
 * Shows the current note or else the headline, above `children`. The other notes lie beneath as spacers, so that the
 * picture stays still between notes of ordinary length.
 */
function CurrentNote({ shown, runs, children }: NotesProps & { readonly children: ReactNode }) {
  const { region } = useTexts().dialogs.share.notes;
  const count = useAppState(({ notes }) => notes.length);
  const spacers = Array.from({ length: count }, (_, index) => index).filter((index) => index !== shown);

  return (
    <div className="reader-words">
      <div>
        <section aria-label={region} aria-live="polite">
          {shown === null ? <Headline /> : <NoteCard key={shown} index={shown} run={runs?.[shown]} />}
        </section>
        <div className="reader-line">{children}</div>
      </div>
      {spacers.map((index) => (
        <NoteCard key={index} index={index} run={runs?.[index]} isSpacer />
      ))}
    </div>
  );
}

/** Away from the notes, leads back to the one that was read last, or on to a reply. */
function WaysBack() {
  const { reader } = useTexts();
  const notes = useAppState((state) => state.notes);
  const index = useAppState(({ openNote }) => Math.min(openNote ?? 0, notes.length - 1));
  const note = notes[index];

  return (
    <div className="reader-ways">
      <Button variant="quiet" onClick={() => note && goToNote(note)}>
        {reader.toNote(index + 1)}
      </Button>
      <Button variant="quiet" onClick={openShareAtNote}>
        {reader.replyHere}
      </Button>
    </div>
  );
}

function NoteColumn({ shown, runs }: NotesProps) {
  const { reader, dialogs } = useTexts();
  const notes = useAppState((state) => state.notes);
  const firstNote = useAppState(({ sharedMoment }) => sharedMoment?.firstNote ?? 0);
  const list = useRef<HTMLOListElement>(null);
  useEffect(() => scrollIntoSight(list.current?.children[shown ?? -1] ?? null), [shown]);

  const getHeading = (index: number): string | null => {
    if (notes[index]?.isOwn === true) return notes[index - 1]?.isOwn === true ? null : reader.groups.own;
    if (index === firstNote) return firstNote > 0 ? reader.groups.reply : reader.groups.sender;
    return index === 0 ? reader.groups.earlier : null;
  };

  return (
    <section className="pane note-column" aria-label={dialogs.share.notes.region}>
      <ol ref={list} className="notes">
        {notes.map((note, index) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: notes have no identity, and their rows have no state
          <li key={index} aria-current={index === shown} data-heading={getHeading(index)}>
            <span className="note-number">{index + 1}</span>
            <Button className="note-open" onClick={() => goToNote(note)}>
              <span className="note-text" dir="auto">
                {index === shown ? <Sentence>{note.text}</Sentence> : note.text}
              </span>
              <NoteCaption note={note} run={runs?.[index]} />
            </Button>
          </li>
        ))}
      </ol>
      <div className="live-buttons">
        <BackButton hasLabel />
        <NextButton />
        {shown !== notes.length - 1 && (
          <Button variant="quiet" onClick={openShareAtNote}>
            {reader.replyHere}
          </Button>
        )}
      </div>
      <p className="visually-hidden" role="status">
        {notes[shown ?? -1]?.text}
      </p>
    </section>
  );
}
