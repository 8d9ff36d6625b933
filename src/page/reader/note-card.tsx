import { Sentence } from '../headline/sentence.tsx';
import type { NoteRun } from '../scene/use-note-runs.ts';
import { NoteCaption } from '../sharing/note-caption.tsx';
import { useAppState } from '../store/hooks.ts';
import { useTexts } from '../store/texts.ts';

interface Props {
  readonly index: number;
  readonly run: NoteRun | undefined;
  /** An invisible copy, which only reserves the note's room. */
  readonly isSpacer?: boolean;
}

/** One note, whole. Its tint and its heading keep anybody from taking it for the page's own words. */
export function NoteCard({ index, run, isSpacer = false }: Props) {
  const { reader } = useTexts();
  const note = useAppState(({ notes }) => notes[index]);
  const count = useAppState(({ notes }) => notes.length);
  const firstNote = useAppState(({ sharedMoment }) => sharedMoment?.firstNote ?? 0);
  if (note === undefined) return null;

  const sent = firstNote > 0 ? 'reply' : 'sender';
  const received = index < firstNote ? 'earlier' : sent;
  const author = note.isOwn === true ? 'own' : received;
  return (
    <div className="note-card" aria-hidden={isSpacer || undefined}>
      <p className="note-heading">
        <b>{reader.headings[author](count === 1 ? '' : reader.position(index + 1, count))}</b>{' '}
        <NoteCaption note={note} run={run} />
      </p>
      <blockquote className="note-text" dir="auto">
        <Sentence>{note.text}</Sentence>
      </blockquote>
    </div>
  );
}
