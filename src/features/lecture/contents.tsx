import './lectures.css';
import { type CSSProperties, useEffect, useSyncExternalStore } from 'react';
import { at } from '#base/assert.ts';
import { CardMenu } from '#features/learn/card-menu.tsx';
import { returnToOriginal } from '#page/commands/arrow-keys.ts';
import { Button } from '#page/controls/button.tsx';
import { scrollIntoSight } from '#page/input/scrolling.ts';
import { isSmallScreen } from '#page/layout/viewport.ts';
import { FeatureSlot } from '#page/loading/feature-slot.tsx';
import { getActiveLecture, getOriginalPosition, openItem, openLecture } from '#page/scene/playlist.ts';
import { useSceneTitle } from '#page/scene/playlist-schedule.ts';
import { advanceScene, seekToStop } from '#page/scene/presenting.ts';
import { getCurrentRun, getOpenSlide } from '#page/store/current-run.ts';
import { useAppState } from '#page/store/hooks.ts';
import { getStopAtCursor } from '#page/store/scene/scene-stops.ts';
import { appStore } from '#page/store/store.ts';
import { useFeatureTexts } from '#page/store/texts.ts';
import type { AppState } from '#page/store/types.ts';
import { openDialog } from '#page/store/view/open-dialog.ts';
import { leavePlaylist } from '#page/store/view/page-actions.ts';
import { showContents } from '#page/store/view/view-actions.ts';
import { Icon } from '#picture/svg/icons.tsx';
import { groupItems } from '#scenario/library/overlays.ts';
import type { ClassWhatIf, PlaylistItem } from '#scenario/library/playlist.ts';
import { ItemPicture } from './item-picture.tsx';
import { listProgressKeys } from './item-progress.ts';
import { getLectureName } from './lecture-names.ts';
import { type ItemProgress, persistedProgress } from './progress.ts';
import { findSameLecture, findStoredVersion, lectureStore } from './saved-lectures.ts';
import { ScreenBar } from './screen-bar.tsx';
import { getLectureTexts } from './texts/index.ts';
import { goToWhatIf } from './what-ifs/detours.ts';
import { withEditor } from './with-editor.ts';

interface Row {
  readonly item: PlaylistItem;
  readonly index: number;
  readonly progress: ItemProgress | undefined;
}

const isUnread = ({ progress }: Row): boolean => progress?.isDone !== true;

/** Closes the contents, and opens an item where the student has left it, or else at one of its what-ifs. */
async function read({ item, index, progress }: Row, whatIf?: ClassWhatIf): Promise<void> {
  const state = appStore.getState();
  if (getOriginalPosition(state, state.linkOptions)?.index !== index) {
    await openItem({ item, index });
    if (whatIf === undefined && progress?.isDone === false && progress.stop > 0) seekToStop(progress.stop - 1);
  } else if (getCurrentRun(state).kind === 'whatIf') {
    returnToOriginal();
  } else if (whatIf === undefined && state.cursor.step === 0 && progress?.isDone === false && progress.stop > 0) {
    seekToStop(progress.stop - 1);
  }

  showContents(false);
  if (whatIf !== undefined) await goToWhatIf(whatIf);
}

/** Opens an item. A scene plays to its first stop, so that the student need not press a second *Start*. */
async function start(row: Row): Promise<void> {
  await read(row);
  const state = appStore.getState();
  if (state.cursor.step === 0 && getOpenSlide(state) === null && getStopAtCursor(state) === null) await advanceScene();
}

/** Whether a key or a command has done something that the contents would hide. */
function hasUsedRun(state: AppState, before: AppState): boolean {
  return (
    state.cursor.step !== before.cursor.step ||
    (state.playing && !before.playing) ||
    state.panes !== before.panes ||
    state.scriptDraft !== before.scriptDraft ||
    state.linkOptions.mode !== before.linkOptions.mode
  );
}

/** A lecture's title page, in place of the run. */
export default function ContentsScreen() {
  useEffect(() => appStore.subscribe((state, before) => hasUsedRun(state, before) && showContents(false)), []);

  return (
    <>
      <ScreenBar start="Raftlight" />
      <main className="contents-screen">
        <Contents />
      </main>
    </>
  );
}

/** The items of the open lecture, with the student's ticks and the what-ifs from class. */
function Contents() {
  const { lectures, dialogs, playlists, scenePlayback } = useFeatureTexts(getLectureTexts);
  const lecture = useAppState(getActiveLecture);
  const name = useAppState(({ language }) => getLectureName(lecture, language));
  const openIndex = useAppState((state) => getOriginalPosition(state, state.linkOptions)?.index);
  const all = useSyncExternalStore(persistedProgress.subscribe, persistedProgress.get);
  const isOwn = useSyncExternalStore(lectureStore.subscribe, () => findStoredVersion(lecture)) !== undefined;
  // A lecture hall's computer opens the link without having the lecture.
  const offersPresenting = useAppState(({ viewport }) => !isSmallScreen(viewport.screen)) || isOwn;

  const keys = listProgressKeys(lecture);
  const rows = lecture.list.map((item, index): Row => ({ item, index, progress: all[keys[index] ?? ''] }));
  const doneCount = rows.filter(({ progress }) => progress?.isDone).length;
  const hasBegun = rows.some(({ progress }) => progress !== undefined && (progress.isDone || progress.stop > 0));
  const unread = rows.filter(isUnread);
  // A student who has skipped ahead goes on from there.
  const next = unread.find(({ index }) => index >= (openIndex ?? 0)) ?? unread[0] ?? rows[0];
  const slides = lecture.list.filter(({ slide }) => slide !== undefined).length;
  const whatIfs = lecture.list.flatMap((item) => item.whatIfs ?? []).length;
  const current = next?.index ?? -1;

  return (
    <nav className="pane lecture-contents" aria-label={lectures.contents}>
      <header>
        <h1>{name}</h1>
        <CardMenu name={name}>
          <FeatureSlot at="scenes" name={name} lecture={lecture} />
          <Button variant="quiet" onClick={() => void withEditor((editor) => editor.editCopy(lecture))}>
            {lectures.editCopy}
          </Button>
          <Button variant="quiet" onClick={leavePlaylist}>
            {playlists.leave}
          </Button>
        </CardMenu>
        <Button variant="icon" aria-label={dialogs.close} onClick={() => showContents(false)}>
          <Icon name="close" size={16} />
        </Button>
      </header>
      <p>
        {hasBegun ? lectures.readCount(doneCount, rows.length) : lectures.holds(rows.length - slides, slides, whatIfs)}
      </p>
      {hasBegun && (
        <div className="contents-progress" style={{ '--count': rows.length } as CSSProperties} aria-hidden="true">
          {rows.map(({ index, progress }) => (
            <span key={index} style={{ '--read': `${100 * getReadShare(progress)}%` } as CSSProperties} />
          ))}
        </div>
      )}
      {isOwn && findSameLecture(lecture) === undefined && <p>{lectures.version.inContents}</p>}
      <div className="contents-buttons">
        {next !== undefined && (
          <Button variant="primary" onClick={() => void start(next)}>
            {hasBegun || next.index > 0 ? scenePlayback.goOn : scenePlayback.start}
          </Button>
        )}
        {offersPresenting && (
          <Button
            variant="secondary"
            onClick={() => void openLecture(lecture, 0, () => openDialog({ kind: 'present' }))}
          >
            {lectures.present}
          </Button>
        )}
      </div>
      <ol>
        {groupItems(lecture.list).map(({ start, end }) => (
          <ContentsRow key={start} pages={rows.slice(start, end)} isCurrent={current >= start && current < end} />
        ))}
      </ol>
    </nav>
  );
}

function getReadShare(progress: ItemProgress | undefined): number {
  if (progress === undefined) return 0;
  return progress.isDone ? 1 : progress.stop / (progress.count + 1);
}

function showRow(row: HTMLElement | null): void {
  if (row !== null) scrollIntoSight(row);
}

/** An item, or the pages of one slide. Those open at the first that is unread. */
function ContentsRow({ pages, isCurrent }: { readonly pages: readonly Row[]; readonly isCurrent: boolean }) {
  const { lectures, speaker } = useFeatureTexts(getLectureTexts);
  const getTitle = useSceneTitle();
  const first = at(pages, 0);
  const row = pages.find(isUnread) ?? first;
  const { item, progress } = row;

  return (
    <li>
      <Button
        ref={isCurrent ? showRow : null}
        className="contents-item"
        aria-current={isCurrent ? 'step' : undefined}
        onClick={() => void read(row)}
      >
        {progress?.isDone === true ? (
          <span className="contents-tick" role="img" aria-label={lectures.isRead}>
            ✓
          </span>
        ) : (
          <span>{first.index + 1}</span>
        )}
        <ItemPicture item={at(pages, pages.length - 1).item} />
        <span>
          {getTitle(item)} {pages.length > 1 && <small>{lectures.pages(pages.length)}</small>}
          {progress?.isDone === false && progress.stop > 0 && (
            <small>{speaker.stopPosition(progress.stop, progress.count)}</small>
          )}
        </span>
      </Button>
      {pages.flatMap((page) =>
        page.item.whatIfs?.map((whatIf) => (
          <Button
            key={`${page.index} ${whatIf.id}`}
            className="contents-what-if"
            onClick={() => void read(page, whatIf)}
          >
            <Icon name="branch" size={16} /> {whatIf.title || lectures.untitledWhatIf}
          </Button>
        )),
      )}
    </li>
  );
}
