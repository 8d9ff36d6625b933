import './import.css';
import { useEffect, useState } from 'react';
import { Button } from '#page/controls/button.tsx';
import { ModalDialog, ValidationErrorList } from '#page/controls/modal-dialog.tsx';
import { useFeatureTexts } from '#page/store/texts.ts';
import { closeDialog } from '#page/store/view/open-dialog.ts';
import type { DialogParams } from '#page/store/view/view-types.ts';
import { whileBusy } from '#scheduler/busy.ts';
import { getLectureTexts } from '../texts/index.ts';
import { getImportTexts, ImportProblem } from './import-problem.ts';
import { addSlides } from './import-slides.ts';
import type { ImportProgress } from './read-slides.ts';

/** Makes slides of files. Closing it cancels that. */
export default function ImportDialog({ request: { files } }: { readonly request: DialogParams['importSlides'] }) {
  const { importing } = useFeatureTexts(getLectureTexts);
  return (
    <ModalDialog title={importing.title}>
      <RunningImport files={files} />
    </ModalDialog>
  );
}

function describeFailure(error: unknown): string {
  return error instanceof ImportProblem ? error.message : getImportTexts().failed(String(error));
}

function RunningImport({ files }: { readonly files: readonly File[] }) {
  const { importing, dialogs } = useFeatureTexts(getLectureTexts);
  const [progress, setProgress] = useState<ImportProgress | null>(null);
  const [problem, setProblem] = useState<string | null>(null);

  useEffect(() => {
    const cancelling = new AbortController();
    const { signal } = cancelling;
    setProgress(null);
    setProblem(null);
    whileBusy(addSlides(files, { signal, onProgress: setProgress })).then(
      () => signal.aborted || closeDialog(),
      (error: unknown) => signal.aborted || setProblem(describeFailure(error)),
    );
    return () => cancelling.abort();
  }, [files]);

  const status =
    progress === null ? importing.opening : importing.read(progress.file, progress.done, progress.pageCount);
  return (
    <>
      {problem === null && (
        <label className="import-progress">
          {status}
          <progress value={progress?.done} max={progress?.pageCount} />
        </label>
      )}
      <ValidationErrorList problems={problem === null ? [] : [problem]} />
      <footer>
        <Button variant="secondary" onClick={closeDialog}>
          {problem === null ? dialogs.cancel : dialogs.close}
        </Button>
      </footer>
    </>
  );
}
