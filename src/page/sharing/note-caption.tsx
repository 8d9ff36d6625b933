import { usToMs } from '#base/time.ts';
import type { NoteRun } from '../scene/use-note-runs.ts';
import { useAppState } from '../store/hooks.ts';
import { useTextContext } from '../store/texts.ts';
import type { RunNote } from '../store/types.ts';
import { describeNoteMark } from './note-marks.ts';

interface Props {
  readonly note: RunNote;
  /** Undefined while the note's run is being searched for. */
  readonly run: NoteRun | undefined;
}

/** The small line of a note: its run if there are several, its time and what it points at, or that no run has its moment. */
export function NoteCaption({ note: { cursor, mark }, run }: Props) {
  const context = useTextContext();
  const labels = context.texts.dialogs.share.notes;
  const hasSeveralRuns = useAppState(({ branches }) => branches.length > 1);
  if (run?.branch === null) return <small className="note-caption">{labels.withoutMoment}</small>;

  const parts = [`${Math.round(usToMs(cursor.atUs))} ms`];
  if (hasSeveralRuns && run !== undefined) parts.unshift(context.texts.reader.onRun(run.branch.name));
  if (mark !== undefined) {
    const timeline = run?.branch.timeline;
    const world = timeline !== undefined && cursor.step <= timeline.steps ? timeline.worldAt(cursor.step) : null;
    parts.push(labels.marks.pointsAt(describeNoteMark(mark, world, context)));
  }
  return <small className="note-caption">{parts.join(' · ')}</small>;
}
