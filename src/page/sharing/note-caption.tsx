import { usToMs } from '#base/time.ts';
import type { NoteRun } from '../scene/use-note-runs.ts';
import { useTextContext } from '../store/texts.ts';
import type { RunNote } from '../store/types.ts';
import { describeNoteMark } from './note-marks.ts';

interface Props {
  readonly note: RunNote;
  /** Undefined while the note's run is being searched for. */
  readonly run: NoteRun | undefined;
}

/** The small line of a note: its time and what it points at, or that no run has its moment. */
export function NoteCaption({ note: { cursor, mark }, run }: Props) {
  const context = useTextContext();
  const labels = context.texts.dialogs.share.notes;
  if (run?.branch === null) return <small className="note-caption">{labels.withoutMoment}</small>;

  const parts = [`${Math.round(usToMs(cursor.atUs))} ms`];
  if (mark !== undefined) {
    const timeline = run?.branch.timeline;
    const world = timeline !== undefined && cursor.step <= timeline.steps ? timeline.worldAt(cursor.step) : null;
    parts.push(labels.marks.pointsAt(describeNoteMark(mark, world, context)));
  }
  return <small className="note-caption">{parts.join(' · ')}</small>;
}
