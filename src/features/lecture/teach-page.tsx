import './lectures.css';
import { useEffect, useSyncExternalStore } from 'react';
import { at } from '#base/assert.ts';
import { hash64 } from '#base/hash.ts';
import { CardMenu } from '#features/learn/card-menu.tsx';
import { getLearnLabels } from '#features/learn/texts/labels.ts';
import { startWritingExercise } from '#features/learn/write-exercise.ts';
import { Button } from '#page/controls/button.tsx';
import { PopoverMenu } from '#page/controls/popover-menu.tsx';
import { FeatureSlot } from '#page/loading/feature-slot.tsx';
import { getActiveLecture, openLecture } from '#page/scene/playlist.ts';
import { useSceneTitle } from '#page/scene/playlist-schedule.ts';
import { OpenFileButton } from '#page/sharing/open-file-button.tsx';
import { RouteCard } from '#page/shell/route-card.tsx';
import { LazySceneThumbnail, RoutePageHeader } from '#page/shell/route-page.tsx';
import { RouteLink } from '#page/shell/top-bar.tsx';
import { useAppState } from '#page/store/hooks.ts';
import { deleteUnusedPictures } from '#page/store/picture-store.ts';
import { appStore } from '#page/store/store.ts';
import { useFeatureTexts } from '#page/store/texts.ts';
import { openDialog } from '#page/store/view/open-dialog.ts';
import { LIBRARY_PART } from '#page/store/view/route.ts';
import { showContents } from '#page/store/view/view-actions.ts';
import { COURSE_PARTS } from '#scenario/library/course.ts';
import { groupItems } from '#scenario/library/overlays.ts';
import { isSelfStudyPlaylist, type Lecture, NAMED_PLAYLISTS } from '#scenario/library/playlist.ts';
import { saveBackup, useNeedsBackup } from './backups.ts';
import { chooseSlideFiles } from './import/choose-files.ts';
import { ItemPicture } from './item-picture.tsx';
import { findReadyMade, getLectureName, READY_MADE, useLectureSummary } from './lecture-names.ts';
import { NewLectureButton } from './new-lecture-button.tsx';
import {
  countWaitingWhatIfs,
  findSameLecture,
  findStoredVersion,
  getSavedLectures,
  isBlank,
  lectureStore,
  type SavedLecture,
  toLecture,
} from './saved-lectures.ts';
import { getLectureTexts } from './texts/index.ts';
import { reviewWhatIfs } from './what-ifs/review.ts';
import { withEditor } from './with-editor.ts';

const MAX_CARD_PICTURES = 8;

/** The user's lectures, the ready-made ones, and the ways to everything else that a lecturer needs. */
export default function TeachPage() {
  const { lectures: texts } = useFeatureTexts(getLectureTexts);
  const saved = useSyncExternalStore(lectureStore.subscribe, getSavedLectures).filter((lecture) => !isBlank(lecture));
  const active = useAppState(getActiveLecture);
  const activeText = useAppState(({ linkOptions }) => linkOptions.list);

  useEffect(() => void deleteUnusedPictures(), []);

  const findBorrowed = (text: string) => saved.find(({ borrowedFrom }) => borrowedFrom === hash64(text));
  const readyMade = READY_MADE.map((lecture) => ({ ...lecture, borrowed: findBorrowed(lecture.name) }));
  const listed = saved.filter((lecture) => readyMade.every(({ borrowed }) => borrowed !== lecture));
  const isReceived =
    activeText !== undefined &&
    !isSelfStudyPlaylist(activeText) &&
    (findReadyMade(active) ?? findBorrowed(activeText) ?? findSameLecture(active)) === undefined;
  const hasLectures = listed.length > 0 || isReceived;

  return (
    <>
      <RoutePageHeader title={texts.teach} about={hasLectures ? undefined : texts.aboutTeach}>
        <div className="place-actions teach-new">
          <RouteLink className="quiet" route="teach" part={LIBRARY_PART}>
            {texts.browse}
          </RouteLink>
          <OpenFileButton
            className="quiet"
            onProblem={(text) => appStore.getState().setNotice({ kind: 'problem', text })}
          />
          <Button variant="secondary" onClick={chooseSlideFiles}>
            {texts.importPdf}
          </Button>
          <NewLectureButton />
        </div>
      </RoutePageHeader>
      {hasLectures && (
        <>
          <h2>
            {texts.yours} <small>{texts.keptHere}</small>
          </h2>
          <ul className="teach-lectures">
            {isReceived && <LectureCard lecture={active} isPrimary />}
            {listed.map((lecture, index) => (
              <LectureCard
                key={lecture.id}
                lecture={toLecture(lecture)}
                saved={lecture}
                isPrimary={!isReceived && index === 0}
              />
            ))}
          </ul>
          <h2>{texts.readyMadeHeading}</h2>
        </>
      )}
      <ul className="place-tiles teach-ready" data-compact={hasLectures}>
        {readyMade.map((lecture, index) => (
          <ReadyMadeCard key={lecture.name} {...lecture} isPrimary={!hasLectures && index === 0} />
        ))}
      </ul>
      <ul className="teach-links">
        <FeatureSlot at="forLecturers" />
        <HomeworkCard />
      </ul>
    </>
  );
}

interface ButtonProps {
  readonly lecture: Lecture;
  readonly name: string;
}

function PresentButton({ lecture, name, isPrimary }: ButtonProps & { readonly isPrimary: boolean }) {
  const { lectures, common } = useFeatureTexts(getLectureTexts);
  return (
    <Button
      variant={isPrimary ? 'primary' : 'secondary'}
      aria-label={lectures.present + common.signs.colon + name}
      disabled={lecture.list.length === 0}
      onClick={() => void openLecture(lecture, 0, () => openDialog({ kind: 'present' }))}
    >
      {lectures.present}
    </Button>
  );
}

function EditCopyButton({ lecture, name }: ButtonProps) {
  const { lectures, common } = useFeatureTexts(getLectureTexts);
  return (
    <Button
      variant="quiet"
      aria-label={lectures.editCopy + common.signs.colon + name}
      onClick={() => void withEditor((editor) => editor.editCopy(lecture))}
    >
      {lectures.editCopy}
    </Button>
  );
}

function ReadingButtons({ lecture, name }: ButtonProps) {
  const { lectures } = useFeatureTexts(getLectureTexts);
  return (
    <>
      <Button variant="quiet" onClick={() => void openLecture(lecture, 0, () => showContents(true))}>
        {lectures.read}
      </Button>
      <FeatureSlot at="scenes" name={name} lecture={lecture} />
    </>
  );
}

function WaitingButton({ saved }: { readonly saved: SavedLecture | undefined }) {
  const { lectures } = useFeatureTexts(getLectureTexts);
  const count = saved === undefined ? 0 : countWaitingWhatIfs(saved);
  if (saved === undefined || count === 0) return null;
  return (
    <Button variant="quiet" onClick={() => reviewWhatIfs(saved)}>
      {lectures.waiting(count)}
    </Button>
  );
}

function BackupLine({ lecture, name }: { readonly lecture: SavedLecture; readonly name: string }) {
  const { lectures, common } = useFeatureTexts(getLectureTexts);
  const { backup } = lectures;
  if (!useNeedsBackup(lecture)) return null;
  return (
    <p title={backup.why}>
      {backup.needed}{' '}
      <Button
        variant="quiet"
        aria-label={backup.save + common.signs.colon + name}
        onClick={() => void saveBackup(lecture)}
      >
        {backup.save}
      </Button>
    </p>
  );
}

/** Tells a stored lecture apart from its other versions, if it has come after one of them. */
function VersionMark({ saved }: { readonly saved: SavedLecture }) {
  const { lectures } = useFeatureTexts(getLectureTexts);
  const language = useAppState((state) => state.language);
  const { id, version } = saved;
  const hasOthers = getSavedLectures().some(
    (other) => other.id !== id && !isBlank(other) && toLecture(other).id === version?.of,
  );
  if (version === undefined || !hasOthers) return null;

  const time = new Date(version.addedAtMs).toLocaleString(language, { dateStyle: 'medium', timeStyle: 'short' });
  return <mark>{lectures.version.added(time)}</mark>;
}

interface LectureCardProps {
  readonly lecture: Lecture;
  readonly saved?: SavedLecture;
  /** Whether its *Present* is the page's one primary button. */
  readonly isPrimary: boolean;
}

/** A lecture of the user's own, or one that has come as a link or a file. */
function LectureCard({ lecture, saved, isPrimary }: LectureCardProps) {
  const { lectures, common } = useFeatureTexts(getLectureTexts);
  const name = useAppState(({ language }) => getLectureName(lecture, language));
  const summary = useLectureSummary(lecture.list);
  const getTitle = useSceneTitle();
  const own = saved?.borrowedFrom === undefined ? saved : undefined;
  const isOtherVersion = saved === undefined && findStoredVersion(lecture) !== undefined;
  const describeReceived = isOtherVersion ? lectures.version.open : lectures.received;
  const hasLostMoment = lecture.list.some((item) => item.own?.scenario.beats?.some(({ momentLost }) => momentLost));
  const hasLostPage = lecture.list.some(({ slide }) => slide?.pdf?.pageLost);
  const pictures = groupItems(lecture.list)
    .slice(0, MAX_CARD_PICTURES)
    .map(({ end }) => ({ item: at(lecture.list, end - 1), index: end - 1 }));

  return (
    <li className="pane teach-lecture" aria-label={name}>
      <header>
        <div>
          <h3>{name}</h3>
          <p>
            {own === undefined ? describeReceived(summary) : summary} <WaitingButton saved={saved} />
            {hasLostMoment && <mark>{lectures.hasLostMoment}</mark>}
            {hasLostPage && <mark>{lectures.hasLostPage}</mark>}
            {saved?.unreadable !== undefined && <mark>{lectures.unreadable(saved.unreadable.length)}</mark>}
            {saved !== undefined && <VersionMark saved={saved} />}
          </p>
          {own !== undefined && <BackupLine lecture={own} name={name} />}
        </div>
        {own === undefined ? (
          <EditCopyButton lecture={lecture} name={name} />
        ) : (
          <Button
            variant="secondary"
            aria-label={lectures.edit + common.signs.colon + name}
            onClick={() => void withEditor((editor) => editor.openEntry(own.id))}
          >
            {lectures.edit}
          </Button>
        )}
        <PresentButton lecture={lecture} name={name} isPrimary={isPrimary} />
        <CardMenu name={name}>
          {lecture.list.length > 0 && <ReadingButtons lecture={lecture} name={name} />}
          {own !== undefined && (
            <>
              <EditCopyButton lecture={lecture} name={name} />
              <Button variant="quiet" onClick={() => void saveBackup(own)}>
                {lectures.backup.save}
              </Button>
              <Button variant="quiet" onClick={() => void withEditor((editor) => editor.deleteLecture(own))}>
                {lectures.delete}
              </Button>
            </>
          )}
        </CardMenu>
      </header>
      <ol aria-hidden="true">
        {pictures.map(({ item, index }) => (
          <li key={index}>
            <ItemPicture item={item} />
            {getTitle(item)}
          </li>
        ))}
      </ol>
    </li>
  );
}

type ReadyMadeProps = (typeof READY_MADE)[number] & {
  readonly borrowed: SavedLecture | undefined;
  readonly isPrimary: boolean;
};

function ReadyMadeCard({ name, picture, borrowed, isPrimary }: ReadyMadeProps) {
  const { title, topics } = useFeatureTexts(getLectureTexts).lectures.readyMade[name];
  const lecture = { list: NAMED_PLAYLISTS[name] };

  return (
    <li className="pane place-tile" aria-label={title}>
      <LazySceneThumbnail scene={picture} />
      <div>
        <h3>{title}</h3>
        <p>{topics}</p>
        <p>{useLectureSummary(lecture.list)}</p>
        <WaitingButton saved={borrowed} />
        <div className="place-actions">
          <PresentButton lecture={lecture} name={title} isPrimary={isPrimary} />
          <EditCopyButton lecture={lecture} name={title} />
          <CardMenu name={title}>
            <ReadingButtons lecture={lecture} name={title} />
          </CardMenu>
        </div>
      </div>
    </li>
  );
}

function HomeworkCard() {
  const { homework } = useFeatureTexts(getLectureTexts).lectures;
  const { writeExercise } = useFeatureTexts(getLearnLabels);
  return (
    <RouteCard about={homework.about}>
      <PopoverMenu label={homework.set} button={{ variant: 'quiet', children: homework.set }}>
        {COURSE_PARTS.map(({ playlist }) => (
          <span key={playlist}>
            {homework.parts[playlist]}
            <FeatureSlot at="scenes" name={homework.names[playlist]} lecture={{ list: NAMED_PLAYLISTS[playlist] }} />
          </span>
        ))}
        <FeatureSlot at="homework" />
        <Button onClick={startWritingExercise}>{writeExercise}</Button>
      </PopoverMenu>
    </RouteCard>
  );
}
