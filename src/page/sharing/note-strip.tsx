import { useMemo, useState } from 'react';
import { Icon } from '#picture/svg/icons.tsx';
import { Button } from '../controls/button.tsx';
import { useAppState } from '../store/hooks.ts';
import { useTexts } from '../store/texts.ts';
import type { RunNote } from '../store/types.ts';
import { openDialog } from '../store/view/open-dialog.ts';
import { NoteList } from './note-list.tsx';

/** Shows the latest note above the picture, and the earlier ones on request. *Share* lists them after this is hidden. */
export default function NoteStrip() {
  const labels = useTexts().dialogs.share.notes;
  const notes = useAppState((state) => state.notes);
  const [hiddenNotes, setHiddenNotes] = useState<readonly RunNote[] | null>(null);
  const [showsEarlier, setShowsEarlier] = useState(false);
  const [latest, earlier] = useMemo(() => [notes.slice(-1), notes.slice(0, -1).reverse()], [notes]);
  if (notes === hiddenNotes) return null;

  const renderActions = ({ isOwn }: RunNote) => (
    <>
      {earlier.length > 0 && (
        <Button variant="quiet" aria-expanded={showsEarlier} onClick={() => setShowsEarlier(!showsEarlier)}>
          {labels.showEarlier(earlier.length)}
        </Button>
      )}
      {isOwn !== true && (
        <Button variant="quiet" onClick={() => openDialog({ kind: 'share', isReply: true })}>
          {labels.reply}
        </Button>
      )}
    </>
  );

  return (
    <aside className="note-strip" aria-label={labels.region}>
      <NoteList notes={latest} renderActions={renderActions} />
      <Button variant="icon" aria-label={labels.hide} onClick={() => setHiddenNotes(notes)}>
        <Icon name="close" size={16} />
      </Button>
      {showsEarlier && earlier.length > 0 && <NoteList notes={earlier} onGo={() => setShowsEarlier(false)} />}
    </aside>
  );
}
