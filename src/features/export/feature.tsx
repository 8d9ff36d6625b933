import { Button } from '#page/controls/button.tsx';
import { lazyComponent } from '#page/loading/lazy-component.ts';
import { getCurrentRun } from '#page/store/current-run.ts';
import type { Feature, FeatureSlotProps } from '#page/store/feature.ts';
import { useAppState } from '#page/store/hooks.ts';
import { useFeatureTexts, useTexts } from '#page/store/texts.ts';
import { openDialog } from '#page/store/view/open-dialog.ts';
import { getPicturesLabels } from './texts/labels.ts';

declare module '#page/store/view/view-types.ts' {
  interface DialogParams {
    picture: object;
    students: object;
    lecture: FeatureSlotProps['scenes'];
  }
}

const openPictureDialog = (): void => openDialog({ kind: 'picture' });

/** The export feature: pictures, recordings, handouts and course material. */
export const exportFeature: Feature = {
  dialogs: {
    picture: lazyComponent(() => import('./picture-dialog.tsx'), 'dialog'),
    students: lazyComponent(() => import('./students-dialog.tsx'), 'dialog'),
    lecture: lazyComponent(() => import('./lecture-dialog.tsx'), 'dialog'),
  },
  slots: { share: PictureExportSection, scenes: ShareLectureButton },
  commands: ({ kind }, { item }) => (kind === 'cluster' ? [item('picture', openPictureDialog)] : []),
};

function ShareLectureButton({ name, lecture }: FeatureSlotProps['scenes']) {
  const { common, topbar } = useTexts();
  return (
    <Button
      variant="quiet"
      aria-label={topbar.share + common.signs.colon + name}
      onClick={() => openDialog({ kind: 'lecture', name, lecture })}
    >
      {topbar.share}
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
