import { Button } from '#page/controls/button.tsx';
import { useSceneTitle } from '#page/scene/playlist-schedule.ts';
import type { FeatureSlotProps } from '#page/store/feature.ts';
import { useFeatureTexts } from '#page/store/texts.ts';
import { getLectureLabels } from './texts/labels.ts';
import { findUnsavedEdit } from './unsaved-edits.ts';
import { loadEditing } from './with-editor.ts';

export default function EditPlaylistButton({ list, index }: FeatureSlotProps['ownPlaylist']) {
  const labels = useFeatureTexts(getLectureLabels);
  const getTitle = useSceneTitle();
  const scene = list[index];
  if (scene?.id === undefined) return null;

  const edit = (): void => void loadEditing().then((editing) => editing.editPlaylistScene(list, index));
  const hasUnsavedEdit = findUnsavedEdit(scene) !== null;
  const getName = hasUnsavedEdit ? labels.editUnsavedScene : labels.editScene;
  return (
    <Button variant="quiet" aria-label={getName(getTitle(scene))} onClick={edit}>
      {hasUnsavedEdit ? labels.editUnsaved : labels.edit}
    </Button>
  );
}
