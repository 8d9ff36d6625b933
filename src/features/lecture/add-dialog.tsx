import { Button } from '#page/controls/button.tsx';
import { ModalDialog } from '#page/controls/modal-dialog.tsx';
import { useAppState } from '#page/store/hooks.ts';
import { useFeatureTexts } from '#page/store/texts.ts';
import { closeDialog } from '#page/store/view/open-dialog.ts';
import type { DialogParams } from '#page/store/view/view-types.ts';
import { getLectureName } from './lecture-names.ts';
import { listOwnLectures, type SavedLecture, toLecture } from './saved-lectures.ts';
import { getLectureTexts } from './texts/index.ts';
import { getLectureLabels } from './texts/labels.ts';

/** Asks to which lecture a scene is added. */
export default function AddToLectureDialog({ request }: { readonly request: DialogParams['addToLecture'] }) {
  const { lectures } = useFeatureTexts(getLectureTexts);
  const { addToLecture } = useFeatureTexts(getLectureLabels);
  const language = useAppState((state) => state.language);
  const choose = (lecture?: SavedLecture): void => {
    closeDialog();
    request.add(lecture?.id);
  };

  return (
    <ModalDialog title={addToLecture}>
      <div className="window-options" data-first>
        {listOwnLectures().map((lecture) => (
          <Button key={lecture.id} variant="secondary" onClick={() => choose(lecture)}>
            {getLectureName(toLecture(lecture), language)}
          </Button>
        ))}
        <Button variant="quiet" onClick={() => choose()}>
          {lectures.newLecture}
        </Button>
      </div>
    </ModalDialog>
  );
}
