import { Button } from '../controls/button.tsx';
import { Headline } from '../headline/headline.tsx';
import { useLayout } from '../layout/use-layout.ts';
import { isLargeScreen } from '../layout/viewport.ts';
import { ErrorBoundary } from '../loading/error-boundary.tsx';
import { FeaturePane } from '../loading/feature-slot.tsx';
import { lazyComponent } from '../loading/lazy-component.ts';
import { findShownNote, goToNote } from '../scene/note-navigation.ts';
import { useNoteRuns } from '../scene/use-note-runs.ts';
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

/** The words of a link with notes: the current one above the picture and, on a large screen, the story with all. */
export default function ReaderWords() {
  const hasStory = isLargeScreen(useLayout().screen);

  return (
    <>
      <CurrentNote />
      {hasStory && <StoryColumn />}
    </>
  );
}

/**
 * Shows the current note with its grey line, or else the headline. The other notes lie beneath as spacers, so that the
 * picture stays still between notes of ordinary length.
 */
function CurrentNote() {
  const { region } = useTexts().dialogs.share.notes;
  const notes = useAppState((state) => state.notes);
  const runs = useNoteRuns(notes);
  const shown = useAppState(findShownNote);
  const hasMoment = shown !== null && runs !== null && runs[shown]?.branch !== null;
  const spacers = [...notes.keys()].filter((index) => index !== shown);

  return (
    <div className="reader-words">
      <div>
        <section aria-label={region} aria-live="polite">
          {shown === null ? <Headline /> : <NoteCard key={shown} index={shown} run={runs?.[shown]} />}
        </section>
        <div className="reader-line">
          {shown === null && <WaysBack />}
          {hasMoment && <LeadUpLine index={shown} runs={runs} />}
        </div>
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

function StoryColumn() {
  const { reader, shell } = useTexts();
  const hasLaterNote = useAppState((state) => (findShownNote(state) ?? Infinity) < state.notes.length - 1);

  return (
    <section className="pane note-column" aria-label={shell.story}>
      <div>
        <ErrorBoundary>
          <FeaturePane id="story" />
        </ErrorBoundary>
      </div>
      <div className="live-buttons">
        <BackButton hasLabel />
        <NextButton />
        {hasLaterNote && (
          <Button variant="quiet" onClick={openShareAtNote}>
            {reader.replyHere}
          </Button>
        )}
      </div>
    </section>
  );
}
