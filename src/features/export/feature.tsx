import {
  type Feature,
  type FeatureSlotProps,
  getCurrentRun,
  openDialog,
  useAppState,
  useFeatureTexts,
  useTexts,
} from '#page/api/state.ts';
import { Button, lazyComponent } from '#page/api/ui.ts';
import { getPicturesLabels } from './texts/labels.ts';

declare module '#page/api/state.ts' {
  interface DialogParams {
    picture: object;
    students: object;
    course: FeatureSlotProps['scenes'];
  }
}

const openPictureDialog = (): void => openDialog({ kind: 'picture' });

/** The pictures feature, which exports pictures, recordings, handouts and course material. */
export const exportFeature: Feature = {
  dialogs: {
    picture: lazyComponent(() => import('./picture-dialog.tsx'), 'window'),
    students: lazyComponent(() => import('./students-dialog.tsx'), 'window'),
    course: lazyComponent(() => import('./course-dialog.tsx'), 'window'),
  },
  slots: { share: PictureExportSection, scenes: CourseExportButton },
  commands: ({ kind }, { item }) => (kind === 'cluster' ? [item('picture', openPictureDialog)] : []),
};

function CourseExportButton({ name, list }: FeatureSlotProps['scenes']) {
  const { common } = useTexts();
  const labels = useFeatureTexts(getPicturesLabels);
  return (
    <Button
      className="place-link"
      aria-label={labels.course + common.signs.colon + name}
      onClick={() => openDialog({ kind: 'course', name, list })}
    >
      {labels.course}
    </Button>
  );
}

function PictureExportSection() {
  const labels = useFeatureTexts(getPicturesLabels);
  const hasMaterial = useAppState((state) => {
    const { kind, base, original } = getCurrentRun(state);
    return (base === 'scene' || base === 'script') && (kind !== 'whatIf' || original !== null);
  });
  return (
    <>
      {hasMaterial && (
        <Button className="share-option" onClick={() => openDialog({ kind: 'students' })}>
          {labels.students}
        </Button>
      )}
      <Button className="share-option" onClick={openPictureDialog}>
        {labels.open}
      </Button>
    </>
  );
}
