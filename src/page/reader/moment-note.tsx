import { Icon } from '#picture/svg/icons.tsx';
import { Button } from '../controls/button.tsx';
import { findShownNote, goToNote } from '../scene/note-navigation.ts';
import { useNoteRuns } from '../scene/use-note-runs.ts';
import { openShareAtNote } from '../sharing/open-share.ts';
import { useAppState } from '../store/hooks.ts';
import { useTexts } from '../store/texts.ts';
import { NoteCard } from './note-card.tsx';

/** Shows a note at its moment above a scene, a script or a tool, which keep their own Back and Next. */
export default function MomentNote() {
  const { reader, dialogs } = useTexts();
  const notes = useAppState((state) => state.notes);
  const runs = useNoteRuns(notes);
  const index = useAppState(findShownNote);
  if (index === null) return null;

  const previous = notes[index - 1];
  const next = notes[index + 1];
  return (
    <aside className="moment-note" aria-label={dialogs.share.notes.region}>
      <NoteCard index={index} run={runs?.[index]} />
      <div>
        {previous !== undefined && (
          <Button variant="icon" aria-label={reader.previousNote} onClick={() => goToNote(previous)}>
            <Icon name="previous" size={16} />
          </Button>
        )}
        <Button variant="quiet" onClick={() => (next === undefined ? openShareAtNote() : goToNote(next))}>
          {next === undefined ? reader.reply : reader.nextNote}
        </Button>
      </div>
    </aside>
  );
}
