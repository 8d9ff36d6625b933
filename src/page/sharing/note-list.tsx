import { type ReactNode, useCallback } from 'react';
import { usToMs } from '#base/time.ts';
import type { NoteMark } from '#scenario/links/link-screen.ts';
import { compareCursors } from '#timeline/stop-finder.ts';
import { Button } from '../controls/button.tsx';
import { useWork } from '../hooks/use-work.ts';
import { goToNote, locateNotes } from '../scene/note-moments.ts';
import { listLineage } from '../store/current-run.ts';
import { useAppState, useAppStateShallow } from '../store/hooks.ts';
import { useTextContext, useTexts } from '../store/texts.ts';
import type { AppState, Branch, RunNote } from '../store/types.ts';
import { describeNoteMark } from './note-marks.ts';

interface NoteListProps {
  /** Must be memoized. */
  readonly notes: readonly RunNote[];
  readonly renderActions?: (note: RunNote, index: number) => ReactNode;
  /** Called when the user goes to a note's moment, which the list may cover. */
  readonly onGo?: (() => void) | undefined;
}

/** The current run comes first, so that going to a note leaves it only if it must. */
function listBranchesByDistance(state: AppState): readonly Branch[] {
  return [...new Set([...listLineage(state), ...state.branches.toReversed()])];
}

/** Quotes notes as plain text, each with its author and the way to its moment. */
export function NoteList({ notes, renderActions, onGo }: NoteListProps) {
  const labels = useTexts().dialogs.share.notes;
  const branches = useAppStateShallow(listBranchesByDistance);
  const branchIds = useWork(useCallback(() => locateNotes(notes, branches), [notes, branches]));
  const latestReceived = useAppState((state) => state.notes.findLast(({ isOwn }) => isOwn !== true));

  const getAuthor = (note: RunNote): string => {
    if (note.isOwn === true) return labels.own;
    return note === latestReceived ? labels.latest : labels.earlier;
  };

  return (
    <ol className="notes">
      {notes.map((note, index) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: notes have no identity, and their rows have no state
        <li key={index}>
          <b className="note-author">{getAuthor(note)}</b>
          <div className="note-text">
            <blockquote dir="auto">{note.text}</blockquote>
            {note.mark !== undefined && (
              <MarkName mark={note.mark} step={note.cursor.step} branchId={branchIds?.[index] ?? null} />
            )}
          </div>
          <div className="note-actions">
            {branchIds !== null && <MomentLink note={note} branchId={branchIds[index] ?? null} onGo={onGo} />}
            {renderActions?.(note, index)}
          </div>
        </li>
      ))}
    </ol>
  );
}

interface MarkNameProps {
  readonly mark: NoteMark;
  readonly step: number;
  readonly branchId: number | null;
}

function MarkName({ mark, step, branchId }: MarkNameProps) {
  const context = useTextContext();
  const timeline = useAppState(({ branches }) => branches.find(({ id }) => id === branchId)?.timeline);
  const world = timeline !== undefined && step <= timeline.steps ? timeline.worldAt(step) : null;
  const { pointsAt } = context.texts.dialogs.share.notes.marks;
  return <p className="note-mark">{pointsAt(describeNoteMark(mark, world, context))}</p>;
}

interface MomentLinkProps extends Pick<NoteListProps, 'onGo'> {
  readonly note: RunNote;
  readonly branchId: number | null;
}

function MomentLink({ note, branchId, onGo }: MomentLinkProps) {
  const labels = useTexts().dialogs.share.notes;
  const isThere = useAppState(
    (state) => !state.playing && state.branchId === branchId && compareCursors(state.cursor, note.cursor) === 0,
  );
  if (branchId === null) return <span>{labels.elsewhere}</span>;

  const go = (): void => {
    onGo?.();
    goToNote(note, branchId);
  };

  // The button stays, so that it keeps the focus and nothing moves.
  return (
    <Button variant="quiet" className="note-moment" aria-disabled={isThere} onClick={go}>
      {isThere ? labels.here : labels.goTo(Math.floor(usToMs(note.cursor.atUs)))}
    </Button>
  );
}
