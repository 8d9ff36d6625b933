import '#page/styles/controls.css';
import './editor.css';
import { useSyncExternalStore } from 'react';
import { Button } from '#page/controls/button.tsx';
import { usePlaylistSchedule } from '#page/scene/playlist-schedule.ts';
import { openShare } from '#page/sharing/open-share.ts';
import { RouteLink } from '#page/shell/top-bar.tsx';
import { useAppState } from '#page/store/hooks.ts';
import { hasUnsavedWork, subscribeToUnsavedWork } from '#page/store/persisted-work.ts';
import { appStore } from '#page/store/store.ts';
import { useFeatureTexts } from '#page/store/texts.ts';
import { openDialog } from '#page/store/view/open-dialog.ts';
import { Icon } from '#picture/svg/icons.tsx';
import { saveBackup, useNeedsBackup } from '../backups.ts';
import { closeSceneEditor } from '../editor-state.ts';
import { usePastedSlides } from '../import/use-pasted-slides.ts';
import { getLectureName } from '../lecture-names.ts';
import { findSavedLecture, lectureStore, type SavedLecture, toLecture } from '../saved-lectures.ts';
import { ScreenBar } from '../screen-bar.tsx';
import { getLectureTexts } from '../texts/index.ts';
import { Filmstrip, FirstItemChoices } from './filmstrip.tsx';
import { writeLectureTitle } from './item-edits.ts';
import { addToLecture, toOwnItem } from './lectures.ts';
import { getOpenScenario } from './open-scene.ts';
import { Outline } from './outline.tsx';
import { Preview } from './preview.tsx';
import { useRequestedFocus } from './text-field.tsx';

/** The one editor: a lecture's filmstrip, the open item's stops, and a preview to type into. A scene may also be alone in it. */
export default function EditorScreen() {
  const { lectures } = useFeatureTexts(getLectureTexts);
  const lectureId = useAppState((state) => state.sceneEditor?.lectureId);
  const itemKey = useAppState((state) => state.sceneEditor?.itemKey);
  const runId = useAppState((state) => state.runId);
  const lecture = useSyncExternalStore(lectureStore.subscribe, () => findSavedLecture(lectureId));
  const entry = lecture?.entries.find(({ key }) => key === itemKey);
  const hasItem = lectureId === undefined || entry !== undefined;

  return (
    <>
      {lecture === undefined ? <SceneBar /> : <LectureBar lecture={lecture} />}
      <main className="author lecture-editor">
        {lecture?.unreadable !== undefined && <mark>{lectures.unreadable(lecture.unreadable.length)}</mark>}
        {lecture !== undefined && lecture.entries.length > 0 && <Filmstrip lecture={lecture} openKey={itemKey} />}
        {lecture?.entries.length === 0 && <FirstItemChoices />}
        {hasItem && (
          <div key={runId} className="editor-item">
            <Outline lecture={lecture} entry={entry} />
            <Preview entry={entry} />
          </div>
        )}
      </main>
    </>
  );
}

function UndoButton() {
  const { author } = useFeatureTexts(getLectureTexts);
  return (
    <Button variant="quiet" className="editor-undo" onClick={() => appStore.getState().undo()}>
      {author.undo}
    </Button>
  );
}

function LectureBar({ lecture: saved }: { readonly lecture: SavedLecture }) {
  const { author, lectures, topbar } = useFeatureTexts(getLectureTexts);
  const lecture = toLecture(saved);
  const minutes = usePlaylistSchedule(lecture.list).at(-1)?.to ?? 0;
  const isEmpty = lecture.list.length === 0;
  // A new lecture asks for its name first.
  const titleField = useRequestedFocus<HTMLInputElement>(isEmpty);
  usePastedSlides();
  const share = (): void =>
    openDialog({ kind: 'lecture', name: getLectureName(lecture, appStore.getState().language), lecture });

  const start = (
    <>
      <RouteLink route="teach">{topbar.places.teach}</RouteLink>
      <h1 className="visually-hidden">{saved.title || lectures.untitled}</h1>
      <input
        ref={titleField}
        className="editor-title"
        aria-label={author.lectureTitle}
        placeholder={lectures.untitled}
        value={saved.title}
        onChange={({ target }) => writeLectureTitle(target.value)}
      />
      {!isEmpty && <span role="status">{author.minutes(minutes)}</span>}
      {!isEmpty && <SavedNote />}
    </>
  );

  return (
    <ScreenBar start={start}>
      <div className="editor-actions">
        <UndoButton />
        {!isEmpty && <BackupButton lecture={saved} />}
        <Button variant="secondary" disabled={isEmpty} onClick={share}>
          <Icon name="share" size={15} /> {topbar.share}
        </Button>
        <Button variant="primary" disabled={isEmpty} onClick={() => openDialog({ kind: 'present' })}>
          {lectures.present}
        </Button>
      </div>
    </ScreenBar>
  );
}

/** The top bar for a scene that is in no lecture. Such a scene is shared as a moment, and stays in "Your work". */
function SceneBar() {
  const { author, topbar } = useFeatureTexts(getLectureTexts);
  const add = (): void => addToLecture(toOwnItem(getOpenScenario(appStore.getState())), true);

  return (
    <ScreenBar start={<h1 className="topbar-title">{author.title}</h1>}>
      <div className="editor-actions">
        <UndoButton />
        <Button variant="secondary" onClick={openShare}>
          <Icon name="share" size={15} /> {topbar.share}
        </Button>
        <Button variant="secondary" onClick={closeSceneEditor}>
          {author.closeEditor}
        </Button>
        <Button variant="primary" onClick={add}>
          {author.addToLecture}
        </Button>
      </div>
    </ScreenBar>
  );
}

/** Asks the browser to keep the lecture. Where it makes no such promise, this is shown until a backup has every change. */
function BackupButton({ lecture }: { readonly lecture: SavedLecture }) {
  const { backup } = useFeatureTexts(getLectureTexts).lectures;
  return (
    useNeedsBackup(lecture, true) && (
      <Button variant="tinted" title={backup.why} onClick={() => void saveBackup(lecture)}>
        {backup.short}
      </Button>
    )
  );
}

/** Says that the work is saved. If saving fails, the page's own warning takes its place. */
function SavedNote() {
  const { author } = useFeatureTexts(getLectureTexts);
  const isUnsaved = useSyncExternalStore(subscribeToUnsavedWork, hasUnsavedWork);
  return !isUnsaved && <span className="editor-saved">{author.saved}</span>;
}
