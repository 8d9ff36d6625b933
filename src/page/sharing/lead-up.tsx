import { useMemo } from 'react';
import { at } from '#base/assert.ts';
import { usToMs } from '#base/time.ts';
import type { NoteMark } from '#scenario/links/link-screen.ts';
import { listLeadUpRows } from '#story/lead-up.ts';
import { getFirstStep } from '#story/rows.ts';
import type { StorySubject } from '#story/subject.ts';
import { describeStoryItem, toPlainText } from '#texts/describe/story/story.ts';
import { compareCursors } from '#timeline/stop-finder.ts';
import { Button } from '../controls/button.tsx';
import { useAppState } from '../store/hooks.ts';
import { schedulePause } from '../store/scene/scene-actions.ts';
import { appStore } from '../store/store.ts';
import { useTextContext } from '../store/texts.ts';
import type { Branch, RunCursor } from '../store/types.ts';

interface Props {
  readonly branch: Branch;
  readonly cursor: RunCursor;
  /** Called when the rows start to play, since the list may cover the picture. */
  readonly onPlay: () => void;
}

function toSubject(mark: NoteMark | undefined, step: number): StorySubject {
  if (mark?.kind === 'entry') return { kind: 'entry', index: mark.index };
  if (mark?.kind === 'server') return { kind: 'host', address: mark.id };
  if (mark?.kind === 'value') return { kind: 'host', address: mark.server };
  return { kind: 'event', step };
}

/** Tells a link's recipient how the run got to its moment, with the subject that its note points at. */
export default function LeadUp({ branch: { id, timeline }, cursor, onPlay }: Props) {
  const { texts, name } = useTextContext();
  const labels = texts.dialogs.share.leadUp;
  const mark = useAppState(({ notes }) => notes.findLast((note) => compareCursors(note.cursor, cursor) === 0)?.mark);
  const rows = useMemo(() => {
    // After a reload, a branch is simulated only as far as the cursor.
    timeline.extendTo({ steps: cursor.step });
    return listLeadUpRows(timeline, cursor.step, toSubject(mark, cursor.step));
  }, [timeline, cursor, mark]);
  if (rows.length === 0) return <p className="lead-up">{labels.empty}</p>;

  const play = (): void => {
    const state = appStore.getState();
    onPlay();
    state.switchBranch(id);
    state.seekStep(getFirstStep(at(rows, 0)).step - 1);
    state.play();
    schedulePause(cursor);
  };

  const context = { timeline, name, texts };
  return (
    <div className="lead-up">
      <ol aria-label={labels.show}>
        {rows.map((row) => {
          const { step } = getFirstStep(row);
          return (
            <li key={step}>
              <time>{Math.floor(usToMs(timeline.index.atUs(step)))} ms</time>
              <span>{toPlainText(describeStoryItem(row, context), context)}</span>
            </li>
          );
        })}
      </ol>
      <Button variant="secondary" onClick={play}>
        {labels.play}
      </Button>
    </div>
  );
}
