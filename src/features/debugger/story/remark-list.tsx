import './remarks.css';
import { useLayoutEffect } from 'react';
import { Button } from '#page/controls/button.tsx';
import { useElementSize } from '#page/hooks/use-size.ts';
import { isAtNote } from '#page/scene/note-moments.ts';
import { findShownNote, goToNote } from '#page/scene/note-navigation.ts';
import { NoteCaption } from '#page/sharing/note-caption.tsx';
import { compareWith } from '#page/store/branches/comparison.ts';
import { useAppState } from '#page/store/hooks.ts';
import { appStore } from '#page/store/store.ts';
import { useTexts } from '#page/store/texts.ts';
import type { AppState, Branch } from '#page/store/types.ts';
import { Icon } from '#picture/svg/icons.tsx';
import type { NumberedNote, Remark } from './story-remarks.ts';
import type { PlacedRemark } from './story-sheet.ts';

/** Whether a note is being read, or a draft is about the moment at the cursor. */
export function isCurrentNote(state: AppState, { note, number }: NumberedNote): boolean {
  return state.notes.includes(note) ? findShownNote(state) === number - 1 : isAtNote(state, note);
}

interface PlacedProps {
  readonly remarks: readonly PlacedRemark[];
  /** Reports the height of a remark, which the sheet then leaves free. */
  readonly onMeasure: (key: string, height: number) => void;
}

/** The remarks between the rows of a sheet. They are HTML, so that the browser wraps users' text in any script. */
export function PlacedRemarks({ remarks, onMeasure }: PlacedProps) {
  const { remarksRegion } = useTexts().branches;
  if (remarks.length === 0) return null;

  return (
    <ol className="story-remarks" aria-label={remarksRegion}>
      {remarks.map((remark) => (
        <MeasuredRemark key={remark.key} remark={remark} onMeasure={onMeasure} />
      ))}
    </ol>
  );
}

function MeasuredRemark({ remark, onMeasure }: { readonly remark: PlacedRemark } & Pick<PlacedProps, 'onMeasure'>) {
  const { key, top } = remark;
  const [box, { height }] = useElementSize<HTMLLIElement>();
  useLayoutEffect(() => onMeasure(key, height), [onMeasure, key, height]);

  return (
    <li ref={box} style={{ top }}>
      <RemarkContent remark={remark} hasRow />
    </li>
  );
}

/** The remarks whose rows are before or after the part of the run that is told. */
export function DistantRemarks({ remarks }: { readonly remarks: readonly Remark[] }) {
  if (remarks.length === 0) return null;

  return (
    <ol className="story-remarks">
      {remarks.map((remark) => (
        <li key={remark.key}>
          <RemarkContent remark={remark} hasRow={false} />
        </li>
      ))}
    </ol>
  );
}

function RemarkContent({ remark: { branch, notes }, hasRow }: { readonly remark: Remark; readonly hasRow: boolean }) {
  return (
    <>
      {branch !== null && <Fork branch={branch} />}
      {notes.map((note) => (
        <Note key={note.number} note={note} hasCaption={branch === null && !hasRow} />
      ))}
    </>
  );
}

function Fork({ branch: { id, name } }: { readonly branch: Branch }) {
  const labels = useTexts().branches;

  return (
    <div className="story-fork">
      <Button
        variant="quiet"
        aria-label={labels.switchToName(name)}
        onClick={() => appStore.getState().switchBranch(id)}
      >
        <Icon name="branch" size={16} />
        <span dir="auto">{name}</span>
      </Button>
      <Button variant="quiet" aria-label={labels.compareName(name)} onClick={() => compareWith(id)}>
        {labels.compare}
      </Button>
    </div>
  );
}

function Note({ note: numbered, hasCaption }: { readonly note: NumberedNote; readonly hasCaption: boolean }) {
  const { note, number, run } = numbered;
  const isCurrent = useAppState((state) => isCurrentNote(state, numbered));

  return (
    <Button className="story-note" aria-current={isCurrent} onClick={() => goToNote(note)}>
      <span className="note-number">{number}</span>
      <span className="note-text" dir="auto">
        {note.text}
      </span>
      {hasCaption && <NoteCaption note={note} run={run} />}
    </Button>
  );
}
