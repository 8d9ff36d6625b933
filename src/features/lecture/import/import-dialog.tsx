import './import.css';
import { useEffect, useMemo, useState } from 'react';
import { at } from '#base/assert.ts';
import { Button } from '#page/controls/button.tsx';
import { ModalDialog, ValidationErrorList } from '#page/controls/modal-dialog.tsx';
import { useAppState } from '#page/store/hooks.ts';
import { useFeatureTexts } from '#page/store/texts.ts';
import { closeDialog } from '#page/store/view/open-dialog.ts';
import type { DialogParams } from '#page/store/view/view-types.ts';
import { whileBusy } from '#scheduler/busy.ts';
import { getLectureName } from '../lecture-names.ts';
import { listOwnLectures, type SavedLecture, toLecture } from '../saved-lectures.ts';
import { getLectureTexts } from '../texts/index.ts';
import { getImportTexts, ImportProblem } from './import-problem.ts';
import { addSlides, getLectureInSight, type ImportedPdf, replacePdf } from './import-slides.ts';
import type { ImportProgress } from './read-slides.ts';
import { listPdfFiles } from './replace-pages.ts';
import { isPdf } from './slide-files.ts';

interface Choice {
  readonly files: readonly File[];
  /** Null to add the pages. */
  readonly replaced: ImportedPdf | null;
}

/** Returns what a single PDF could be the revision of: a PDF in the editor's lecture, or else in any. */
function listReplaceable([file, ...others]: readonly File[]): (ImportedPdf & { readonly lecture: SavedLecture })[] {
  if (file === undefined || others.length > 0 || !isPdf(file)) return [];
  const inSight = getLectureInSight();
  return (inSight === undefined ? listOwnLectures() : [inSight]).flatMap((lecture) =>
    listPdfFiles(lecture.entries).map((name) => ({ lectureId: lecture.id, file: name, lecture })),
  );
}

/** Makes slides of files. Closing it cancels that. */
export default function ImportDialog({ request: { files } }: { readonly request: DialogParams['importSlides'] }) {
  const { importing } = useFeatureTexts(getLectureTexts);
  const language = useAppState((state) => state.language);
  const replaceable = useMemo(() => listReplaceable(files), [files]);
  const [choice, setChoice] = useState<Choice | null>(null);
  // Another file may be dropped while the dialog is open.
  const hasChosen = choice?.files === files;

  return (
    <ModalDialog title={importing.title}>
      {replaceable.length === 0 || hasChosen ? (
        <RunningImport files={files} replaced={hasChosen ? choice.replaced : null} />
      ) : (
        <div className="window-options import-choices" data-first>
          {replaceable.map((pdf) => (
            <Button
              key={`${pdf.lectureId} ${pdf.file}`}
              variant="secondary"
              onClick={() => setChoice({ files, replaced: pdf })}
            >
              <b>{importing.replace(pdf.file, getLectureName(toLecture(pdf.lecture), language))}</b>{' '}
              <span>{importing.aboutReplace}</span>
            </Button>
          ))}
          <Button variant="secondary" onClick={() => setChoice({ files, replaced: null })}>
            <b>{getLectureInSight() === undefined ? importing.asNewLecture : importing.addHere}</b>
          </Button>
        </div>
      )}
    </ModalDialog>
  );
}

function describeFailure(error: unknown): string {
  return error instanceof ImportProblem ? error.message : getImportTexts().failed(String(error));
}

/** It names its files, because others may be dropped while it is shown. */
interface ImportStatus {
  readonly files: readonly File[];
  readonly progress?: ImportProgress;
  readonly problem?: string;
}

function RunningImport({ files, replaced }: Choice) {
  const { importing, dialogs } = useFeatureTexts(getLectureTexts);
  const [latest, setLatest] = useState<ImportStatus>({ files });
  const { progress, problem } = latest.files === files ? latest : {};

  useEffect(() => {
    const cancelling = new AbortController();
    const { signal } = cancelling;
    const options = { signal, onProgress: (reached: ImportProgress) => setLatest({ files, progress: reached }) };
    const running = replaced === null ? addSlides(files, options) : replacePdf(replaced, at(files, 0), options);
    // pdf.js may never answer once it has been stopped.
    const cancelled = new Promise((resolve) => signal.addEventListener('abort', resolve));
    whileBusy(Promise.race([running, cancelled])).then(
      () => signal.aborted || closeDialog(),
      (error: unknown) => signal.aborted || setLatest({ files, problem: describeFailure(error) }),
    );
    return () => cancelling.abort();
  }, [files, replaced]);

  const status =
    progress === undefined ? importing.opening : importing.read(progress.file, progress.done, progress.pageCount);
  return (
    <>
      {problem === undefined && (
        <label className="import-progress">
          {status}
          <progress value={progress?.done} max={progress?.pageCount} />
        </label>
      )}
      <ValidationErrorList problems={problem === undefined ? [] : [problem]} />
      <footer>
        <Button variant="secondary" onClick={closeDialog}>
          {problem === undefined ? dialogs.cancel : dialogs.close}
        </Button>
      </footer>
    </>
  );
}
