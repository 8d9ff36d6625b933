import {
  getCurrentRun,
  openDialog,
  type ToolPlugin,
  type ToolSlotProps,
  useAppState,
  useTexts,
  useToolTexts,
} from '#page/api/state.ts';
import { Button, lazyComponent } from '#page/api/ui.ts';
import { getPicturesLabels } from './texts/labels.ts';

declare module '#page/api/state.ts' {
  interface DialogParams {
    picture: object;
    students: object;
    course: ToolSlotProps['scenes'];
  }
}

const openPictureDialog = (): void => openDialog({ kind: 'picture' });

/** The pictures tool, which exports pictures, recordings, handouts and course material. */
export const picturesTool: ToolPlugin = {
  windows: {
    picture: lazyComponent(() => import('./picture-dialog.tsx'), 'window'),
    students: lazyComponent(() => import('./students-dialog.tsx'), 'window'),
    course: lazyComponent(() => import('./course-dialog.tsx'), 'window'),
  },
  parts: { share: PictureExportSection, scenes: CourseExportButton },
  commands: ({ kind }, { item }) => (kind === 'cluster' ? [item('picture', openPictureDialog)] : []),
};

function CourseExportButton({ name, list }: ToolSlotProps['scenes']) {
  const { common } = useTexts();
  const labels = useToolTexts(getPicturesLabels);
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
  const labels = useToolTexts(getPicturesLabels);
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
