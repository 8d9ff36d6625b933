import './adopt-playlist.ts';
import './prepare-neighbours.ts';
import './progress.ts';
import './what-ifs/watch-presentation.ts';
import { lazyModule } from '#base/lazy-module.ts';
import { Button } from '#page/controls/button.tsx';
import { useLayout } from '#page/layout/use-layout.ts';
import { lazyComponent, preload } from '#page/loading/lazy-component.ts';
import { getActiveLecture, getOriginalPosition } from '#page/scene/playlist.ts';
import { confirmPresenting, startPresenting } from '#page/scene/presenting.ts';
import { getDisplayedQuestion } from '#page/scene/quiz.ts';
import { withScriptRuntime } from '#page/script/open.ts';
import { toScenarioWithActions } from '#page/store/branches/scenario-actions.ts';
import { replayBlockedReason } from '#page/store/command.ts';
import { getCurrentRun, isShownToOthers } from '#page/store/current-run.ts';
import type { Feature, FeatureSlotProps } from '#page/store/feature.ts';
import { useAppState } from '#page/store/hooks.ts';
import { currentTimeline, isEmbedded, isPresentationMode } from '#page/store/selectors.ts';
import { appStore } from '#page/store/store.ts';
import { useFeatureTexts, useTexts } from '#page/store/texts.ts';
import type { AppState, Place } from '#page/store/types.ts';
import { findSavedLectureElement } from '#page/store/view/page-url.ts';
import { showContents } from '#page/store/view/view-actions.ts';
import { isCoursePlaylist } from '#scenario/library/course.ts';
import { isSelfStudyPlaylist } from '#scenario/library/playlist.ts';
import { getStops, type Scenario } from '#scenario/types.ts';
import { isEditorScreenShown } from './editor-state.ts';
import { openSlides } from './import/slide-files.ts';
import { findStoredVersion } from './saved-lectures.ts';
import { getLectureLabels } from './texts/labels.ts';
import { getWhatIfHeadline } from './what-ifs/open-what-if.ts';
import { EditorScreen, withEditor } from './with-editor.ts';

declare module '#page/store/view/view-types.ts' {
  interface DialogParams {
    /** `add` gets the ID of the chosen lecture, or none for a new one. */
    addToLecture: { readonly add: (lectureId?: string) => void };
    library: object;
    importSlides: { readonly files: readonly File[] };
    lectureProblems: {
      readonly problems: readonly { readonly text: string; readonly fix: () => void }[];
      readonly present: () => void;
    };
  }
}

const Nothing = () => null;
const TeachPage = preload(lazyComponent(() => import('./teach-page.tsx')));
const BackToEditor = lazyComponent(() => import('./editor/back-to-editor.tsx'), 'rest', Nothing);
const ContentsScreen = lazyComponent(() => import('./contents.tsx'));
const LecturePosition = lazyComponent(() => import('./lecture-position.tsx'), 'rest', Nothing);
const WhatIfButtons = lazyComponent(() => import('./what-ifs/what-if-buttons.tsx'), 'rest', Nothing);

const pageOpener = lazyModule(() => import('./web-page/open-page.ts'));

function askHere(): void {
  if (getCurrentRun(appStore.getState()).kind === 'script' && !isEditorScreenShown(appStore.getState())) {
    withScriptRuntime(({ addQuestionLine }) => addQuestionLine());
    return;
  }

  // The question belongs to this moment, however long the editor takes to load.
  appStore.getState().pause();
  void withEditor((editor) => editor.addStopAtCursor(true));
}

function ScreenSlot() {
  return useAppState(isEditorScreenShown) ? <EditorScreen /> : <ContentsScreen />;
}

/** The lecture feature: the Teach page, the editor, a student's contents, what-ifs from class and the speaker's window. */
export const lectureFeature: Feature = {
  slots: {
    teach: ({ part }) => part === '' && <TeachPage />,
    speaker: lazyComponent(() => import('./speaker-shell.tsx')),
    screen: ScreenSlot,
    title: TitleSlot,
    event: EventSlot,
    lecturePage: lazyComponent(() => import('./web-page/page-section.tsx')),
    closing: lazyComponent(() => import('./web-page/closing-address.tsx'), 'rest', Nothing),
    slideFoot: KeptWhatIfs,
    speakerTools: KeptWhatIfs,
    aboveShareLink: PicturesNote,
    share: ShareLectureRow,
    sceneCard: AddSceneButton,
    scriptEnd: AddScriptButton,
    counterexample: AddCounterexampleButton,
  },
  getLayoutNeeds: (state) => (isEditorScreenShown(state) || areContentsShown(state) ? { hasOwnScreen: true } : null),
  dialogs: {
    addToLecture: lazyComponent(() => import('./add-dialog.tsx'), 'dialog'),
    library: lazyComponent(() => import('./editor/library-dialog.tsx'), 'dialog'),
    importSlides: lazyComponent(() => import('./import/import-dialog.tsx'), 'dialog'),
    lectureProblems: lazyComponent(() => import('./editor/problems-dialog.tsx'), 'dialog'),
  },
  headline: getWhatIfHeadline,
  openSlides,
  openAddress: (open, isHome) =>
    findSavedLectureElement() === null ? null : pageOpener.load().then((page) => page.openPageAddress(open, isHome)),
  openLink: (place, { afterOpen }) => {
    const opensContents = isLectureOpening(place);
    if (opensContents || appStore.getState().areContentsOpen) afterOpen(() => showContents(opensContents));
    return place;
  },
  onArrowKey: (direction) => {
    const state = appStore.getState();
    const hasStopsToEdit = isEditorScreenShown(state) && getCurrentRun(state).kind === 'scene';
    if (hasStopsToEdit) state.jumpToStop(direction);
    return hasStopsToEdit;
  },
  askBeforePresenting: (present) => {
    const state = appStore.getState();
    const hasLostMoment = getActiveLecture(state).list.some(
      ({ own }) => own !== undefined && getStops(own.scenario).some(({ momentLost }) => momentLost),
    );
    const needsCheck = state.sceneEditor?.lectureId !== undefined || hasLostMoment || isOwnLectureActive(state);
    if (needsCheck) void withEditor((editor) => editor.checkBeforePresenting(present));
    return needsCheck;
  },
  openWork: {
    scenes: (text, id) => void withEditor((editor) => editor.editSavedScene(text, id)),
    playlists: (text) => void withEditor((editor) => editor.editFormerLecture(text)),
  },
  commands: ({ kind }, { item, store, texts, why }) => {
    if (kind !== 'cluster') return [];
    const reasonIfNot = replayBlockedReason({ store, why });
    const speaker = item('speaker', () => confirmPresenting(() => startPresenting('speaker')), { reasonIfNot });
    // An embed never shows the editor.
    if (isEmbedded(store)) return [speaker];

    return [
      speaker,
      item('askHere', askHere, { reasonIfNot, mainMenu: ['run', 5] }),
      item('author', () => void withEditor((editor) => editor.openSceneEditor()), {
        reasonIfNot,
        mainMenu: ['run', 6],
        description: texts.menus.descriptions.author,
      }),
    ];
  },
};

/** Whether a playlist other than the course is active. The course has its own page in place of contents. */
function hasLecture({ linkOptions }: Pick<AppState, 'linkOptions'>): boolean {
  return linkOptions.list !== undefined && !isCoursePlaylist(linkOptions.list);
}

function isOwnLectureActive(state: AppState): boolean {
  return findStoredVersion(getActiveLecture(state)) !== undefined;
}

/** Whether a link leads to a whole lecture, and not to one of its moments. */
function isLectureOpening(place: Place): boolean {
  const { linkOptions, cursor, branches } = place;
  const position = hasLecture(place) ? getOriginalPosition(place, linkOptions) : null;
  if (position?.index !== 0 || (position.list.length === 1 && position.id === undefined)) return false;

  const isAtStart = cursor.step === 0 || position.item.selection?.from !== undefined;
  return isAtStart && branches.length === 1 && linkOptions.mode === undefined && linkOptions.panels === undefined;
}

function areContentsShown(state: AppState): boolean {
  return state.areContentsOpen && hasLecture(state) && !isShownToOthers(state);
}

function TitleSlot() {
  const isEditing = useAppState((state) => state.sceneEditor !== undefined);
  const isInLecture = useAppState(hasLecture);
  if (isEditing) return <BackToEditor />;
  return isInLecture && <LecturePosition />;
}

/**
 * Whether the command that adds a question here gets a button. Students meet scenes, tasks, the first visit and other
 * people's lectures, and there it is only in the menu.
 */
function isAskOffered(state: AppState): boolean {
  if (state.playing || isEmbedded(state) || getDisplayedQuestion(state) !== null) return false;
  if (['custom', 'file'].includes(state.source.kind)) return true;
  return (
    isPresentationMode(state) && state.linkOptions.list !== undefined && !isSelfStudyPlaylist(state.linkOptions.list)
  );
}

function EventSlot() {
  const { menus } = useTexts();
  return (
    <>
      <KeptWhatIfs />
      {useAppState(isAskOffered) && (
        <Button variant="quiet" className="large-screen-only" onClick={askHere}>
          {menus.askHere}
        </Button>
      )}
    </>
  );
}

function KeptWhatIfs() {
  return (
    useAppState((state) => getOriginalPosition(state, state.linkOptions)?.item.whatIfs !== undefined) && (
      <WhatIfButtons />
    )
  );
}

function PicturesNote() {
  const { noPictures } = useFeatureTexts(getLectureLabels);
  const hasPictures = useAppState((state) => getActiveLecture(state).list.some(({ slide }) => slide?.picture));
  // A link to a lecture's web page finds the pictures there.
  return hasPictures && findSavedLectureElement() === null && <p className="window-note">{noPictures}</p>;
}

function ShareLectureRow() {
  const { shareLecture } = useFeatureTexts(getLectureLabels);
  const isOffered = useAppState((state) => hasLecture(state) && getActiveLecture(state).list.length > 1);
  return (
    isOffered && (
      <Button className="share-option" onClick={() => void withEditor((editor) => editor.shareActiveLecture())}>
        {shareLecture}
      </Button>
    )
  );
}

function AddSceneButton({ scene, title }: FeatureSlotProps['sceneCard']) {
  const { addToLecture } = useFeatureTexts(getLectureLabels);
  return (
    <Button
      variant="quiet"
      aria-label={addToLecture + useTexts().common.signs.colon + title}
      onClick={() => void withEditor((editor) => editor.addToLecture(scene))}
    >
      {addToLecture}
    </Button>
  );
}

function addRun(scenario: Scenario): void {
  void withEditor((editor) => editor.addToLecture(editor.toOwnItem(scenario)));
}

function addOpenScript(): void {
  const state = appStore.getState();
  addRun(toScenarioWithActions(state.scenario, currentTimeline(state)));
}

/**
 * Adds the script to a lecture. It is absent for a script that is edited in a lecture, which saves itself, and on a
 * phone, whose editor has no line to spare.
 */
function AddScriptButton() {
  const { addToLecture } = useFeatureTexts(getLectureLabels);
  const isOffered = useAppState(
    (state) =>
      getCurrentRun(state).kind === 'script' &&
      !isPresentationMode(state) &&
      state.sceneEditor?.lectureId === undefined,
  );
  const isPhone = ['phone', 'sideways'].includes(useLayout().screen);
  if (!isOffered || isPhone) return null;

  return (
    <div className="live-buttons">
      <Button variant="quiet" onClick={addOpenScript}>
        {addToLecture}
      </Button>
    </div>
  );
}

function AddCounterexampleButton({ className, getScenario }: FeatureSlotProps['counterexample']) {
  return (
    <Button className={className} onClick={() => addRun(getScenario())}>
      {useFeatureTexts(getLectureLabels).addToLecture}
    </Button>
  );
}
