import { isDeepEqual } from '#base/deep-equal.ts';
import { Button } from '#page/controls/button.tsx';
import { useLayout } from '#page/layout/use-layout.ts';
import { lazyComponent } from '#page/loading/lazy-component.ts';
import { getActivePlaylist, getPlaylistPosition } from '#page/scene/playlist.ts';
import { confirmPresenting, startPresenting } from '#page/scene/presenting.ts';
import { getDisplayedQuestion } from '#page/scene/quiz.ts';
import { persistedUserPlaylist } from '#page/scene/user-playlist.ts';
import { withScriptRuntime } from '#page/script/open.ts';
import { RouteCard } from '#page/shell/route-card.tsx';
import { replayBlockedReason } from '#page/store/command.ts';
import { getCurrentRun } from '#page/store/current-run.ts';
import type { Feature, FeatureSlotProps } from '#page/store/feature.ts';
import { useAppState } from '#page/store/hooks.ts';
import { appStore, isEmbedded, isPresentationMode } from '#page/store/store.ts';
import { useFeatureTexts, useTexts } from '#page/store/texts.ts';
import type { AppState } from '#page/store/types.ts';
import { openDialog } from '#page/store/view/open-dialog.ts';
import { isSelfStudyPlaylist, type SceneRef } from '#scenario/library/playlist.ts';
import type * as Editing from './editing.ts';
import { getLectureLabels } from './texts/labels.ts';
import { listUnsavedScenes } from './unsaved-edits.ts';
import { loadEditing, withEditor } from './with-editor.ts';

declare module '#page/store/view/view-types.ts' {
  interface DialogParams {
    unsavedScenes: { readonly scenes: readonly SceneRef[]; readonly present: () => void };
  }
}

const SceneEditorPane = lazyComponent(() => import('./scene-editor-pane.tsx'));

function askHere(): void {
  if (getCurrentRun(appStore.getState()).kind === 'script') {
    withScriptRuntime(({ addQuestionLine }) => addQuestionLine());
    return;
  }

  // The question belongs to this moment, however long the editor takes to load.
  appStore.getState().pause();
  withEditor((editing) => editing.addStopAtCursor(true));
}

/** The lecture feature: the speaker's window and the scene editor. */
export const lectureFeature: Feature = {
  slots: {
    speaker: lazyComponent(() => import('./speaker-shell.tsx')),
    side: SceneEditorSlot,
    event: AskHereButton,
    ownPlaylist: lazyComponent(() => import('./edit-playlist-button.tsx'), 'rest'),
    newScene: NewSceneCard,
    scriptEnd: AddScriptButton,
    counterexample: AddCounterexampleButton,
  },
  getLayoutNeeds: (state) => (isEditorShown(state) ? { side: 'editor' } : null),
  dialogs: { unsavedScenes: lazyComponent(() => import('./unsaved-scenes-dialog.tsx'), 'dialog') },
  askBeforePresenting: (present) => {
    const scenes = listUnsavedScenes(appStore.getState());
    if (scenes.length > 0) openDialog({ kind: 'unsavedScenes', scenes, present });
    return scenes.length > 0;
  },
  openWork: { scenes: (text) => withEditor((editing) => void editing.editSavedScene(text)) },
  commands: ({ kind }, { item, store, texts, why }) => {
    if (kind !== 'cluster') return [];
    const reasonIfNot = replayBlockedReason({ store, why });
    return [
      item('speaker', () => confirmPresenting(() => startPresenting('speaker')), { reasonIfNot }),
      item('askHere', askHere, { reasonIfNot, mainMenu: ['run', 5] }),
      item('author', () => withEditor((editing) => editing.openSceneEditor()), {
        reasonIfNot,
        mainMenu: ['run', 6],
        description: texts.menus.descriptions.author,
      }),
    ];
  },
};

const useIsEditorOpen = (): boolean => useAppState((state) => state.sceneEditor !== undefined);

function isEditorShown(state: AppState): boolean {
  return state.sceneEditor !== undefined && !isPresentationMode(state) && getCurrentRun(state).base !== 'recording';
}

function SceneEditorSlot() {
  return useAppState(isEditorShown) && <SceneEditorPane />;
}

/** Students meet scenes, tasks, the first visit and other people's playlists. There the command is only in the menu. */
function isAskOffered(state: AppState): boolean {
  if (state.playing || isEmbedded(state) || getDisplayedQuestion(state) !== null) return false;
  if (['custom', 'file'].includes(state.source.kind)) return true;
  if (isSelfStudyPlaylist(state.view.list ?? '') || getPlaylistPosition(state) === null) return false;

  return isPresentationMode(state) || isDeepEqual(getActivePlaylist(state), persistedUserPlaylist.get());
}

function AskHereButton() {
  const { menus } = useTexts();
  const isOffered = useAppState(isAskOffered);
  if (useIsEditorOpen() || !isOffered) return null;
  return (
    <Button variant="quiet" className="large-screen-only" onClick={askHere}>
      {menus.askHere}
    </Button>
  );
}

function NewSceneCard() {
  const labels = useFeatureTexts(getLectureLabels);
  return (
    <RouteCard title={labels.ownScene} about={labels.aboutOwnScene}>
      <Button variant="secondary" onClick={() => withEditor((editing) => editing.startOwnRun())}>
        {labels.writeScene}
      </Button>
    </RouteCard>
  );
}

function AddScriptButton() {
  const labels = useFeatureTexts(getLectureLabels);
  const isOffered = useAppState((state) => getCurrentRun(state).kind === 'script' && !isPresentationMode(state));
  const isSaved = useAppState(({ source }) => source.kind === 'own');
  const isEdited = useAppState(({ source }) => source.kind === 'custom' && source.editOf !== undefined);
  // A phone's editor has no line to spare, but a change to a saved scene needs its buttons.
  const isPhone = ['phone', 'sideways'].includes(useLayout().screen);
  if (!isOffered || isSaved || (isPhone && !isEdited)) return null;

  const save = (mode: Editing.SaveMode): void =>
    void loadEditing().then((editing) => editing.saveScriptToPlaylist(mode));
  // The text may be a correction of the saved scene or the author's next example, so the author says which.
  return (
    <div className="live-buttons">
      <Button variant="quiet" onClick={() => save('add')}>
        {isEdited ? labels.addAsNew : labels.addScript}
      </Button>
      {isEdited && (
        <Button variant="quiet" onClick={() => save('replace')}>
          {labels.replaceScript}
        </Button>
      )}
    </div>
  );
}

function AddCounterexampleButton({ className, getScenario }: FeatureSlotProps['counterexample']) {
  const add = (): void => void loadEditing().then((editing) => editing.addToPlaylist(getScenario()));
  return (
    <Button className={className} onClick={add}>
      {useFeatureTexts(getLectureLabels).addScript}
    </Button>
  );
}
