import { Button } from '#page/controls/button.tsx';
import { ModalDialog } from '#page/controls/modal-dialog.tsx';
import { useSceneTitle } from '#page/scene/playlist-schedule.ts';
import { persistedUserPlaylist } from '#page/scene/user-playlist.ts';
import { useFeatureTexts } from '#page/store/texts.ts';
import { closeDialog } from '#page/store/view/open-dialog.ts';
import type { DialogParams } from '#page/store/view/view-types.ts';
import { formatSceneRef, getItemName, type SceneRef } from '#scenario/library/playlist.ts';
import { getLectureLabels } from './texts/labels.ts';
import { loadEditing } from './with-editor.ts';

function openChanges(scene: SceneRef): void {
  closeDialog();
  const list = persistedUserPlaylist.get();
  const index = list.findIndex((item) => getItemName(item) === formatSceneRef(scene));
  void loadEditing().then((editing) => editing.editPlaylistScene(list, index));
}

/** Asks before a playlist is presented without the changes that the user has made to its scenes. */
export default function UnsavedScenesDialog({ request }: { readonly request: DialogParams['unsavedScenes'] }) {
  const { unsaved } = useFeatureTexts(getLectureLabels);
  const getTitle = useSceneTitle();
  const presentSaved = (): void => {
    closeDialog();
    request.present();
  };

  return (
    <ModalDialog title={unsaved.title}>
      <div className="window-options" data-first>
        <p>{unsaved.about}</p>
        {request.scenes.map((scene) => (
          <Button key={formatSceneRef(scene)} variant="secondary" onClick={() => openChanges(scene)}>
            {unsaved.open(getTitle(scene))}
          </Button>
        ))}
        <Button variant="secondary" onClick={presentSaved}>
          {unsaved.present}
        </Button>
      </div>
    </ModalDialog>
  );
}
