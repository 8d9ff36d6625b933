import { useMemo, useState } from 'react';
import { Icon } from '#picture/svg/icons.tsx';
import { isSmallProtocol } from '#scenario/types.ts';
import { Button } from '../controls/button.tsx';
import { lazyComponent } from '../loading/lazy-component.ts';
import { hasStops } from '../store/current-run.ts';
import { useAppState } from '../store/hooks.ts';
import { useTexts } from '../store/texts.ts';
import type { AppState, Branch, RunNote } from '../store/types.ts';
import { openDialog } from '../store/view/open-dialog.ts';
import { NoteList } from './note-list.tsx';

const LeadUp = lazyComponent(() => import('./lead-up.tsx'));

/** Returns the run that has the received moment, if its story can be told. A scene's stops tell their own. */
function findLeadUpBranch(state: AppState): Branch | undefined {
  const { sharedMoment, branches, scenario } = state;
  const hasStory = sharedMoment?.isReceived === true && sharedMoment.cursor.step > 0 && !isSmallProtocol(scenario);
  return hasStory && !hasStops(state) ? branches.find(({ id }) => id === sharedMoment.branchId) : undefined;
}

/**
 * Shows what a link has brought above the picture: its latest note, or else its title. On request it adds how the run got
 * there, and the earlier notes. *Share* lists the notes after this is hidden.
 */
export default function NoteStrip() {
  const { notes: labels, leadUp } = useTexts().dialogs.share;
  const notes = useAppState((state) => state.notes);
  const moment = useAppState((state) => state.sharedMoment);
  const branch = useAppState(findLeadUpBranch);
  const runId = useAppState((state) => state.runId);
  const [hidden, setHidden] = useState<{ readonly runId: number; readonly notes: readonly RunNote[] } | null>(null);
  const [isUnfolded, setUnfolded] = useState(false);
  const [latest, earlier] = useMemo(() => [notes.slice(-1), notes.slice(0, -1).reverse()], [notes]);
  if (hidden?.runId === runId && hidden.notes === notes) return null;
  if (notes.length === 0 && branch === undefined) return null;

  const fold = (): void => setUnfolded(false);
  const hasMore = branch !== undefined || earlier.length > 0;
  const moreLabel = branch === undefined ? labels.showEarlier(earlier.length) : leadUp.show;
  const toggle = (
    <Button
      variant="quiet"
      className={hasMore ? undefined : 'note-unfold'}
      aria-expanded={isUnfolded}
      onClick={() => setUnfolded(!isUnfolded)}
    >
      {hasMore ? moreLabel : labels.readAll}
    </Button>
  );

  const renderActions = ({ isOwn }: RunNote) => (
    <>
      {toggle}
      {isOwn !== true && (
        <Button variant="quiet" onClick={() => openDialog({ kind: 'share', isReply: true })}>
          {labels.reply}
        </Button>
      )}
    </>
  );

  return (
    <aside className="note-strip" aria-label={labels.region} data-unfolded={isUnfolded || undefined}>
      {notes.length > 0 ? (
        <NoteList notes={latest} renderActions={renderActions} />
      ) : (
        <div className="moment-title">
          <b dir="auto">{moment?.title}</b>
          {toggle}
        </div>
      )}
      <Button variant="icon" aria-label={labels.hide} onClick={() => setHidden({ runId, notes })}>
        <Icon name="close" size={16} />
      </Button>
      {isUnfolded && (
        <div className="note-details">
          {notes.length > 0 && (
            <blockquote className="note-whole" dir="auto">
              {latest[0]?.text}
            </blockquote>
          )}
          {branch !== undefined && moment !== null && <LeadUp branch={branch} cursor={moment.cursor} onPlay={fold} />}
          {earlier.length > 0 && <NoteList notes={earlier} onGo={fold} />}
        </div>
      )}
    </aside>
  );
}
