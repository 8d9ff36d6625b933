import './grading.css';
import { type ChangeEvent, useEffect, useRef } from 'react';
import { useStore } from 'zustand';
import { DueStepField } from '#features/build-raft/view/due-step-field.tsx';
import { Button } from '#page/controls/button.tsx';
import { CheckboxField } from '#page/controls/fields.tsx';
import { ValidationErrorList } from '#page/controls/modal-dialog.tsx';
import { RoutePageHeader } from '#page/shell/route-page.tsx';
import { useFeatureTexts } from '#page/store/texts.ts';
import { describeInputProblem } from '../describe/input.ts';
import { cancelReading, gradeFiles, gradingStore, setCanvas } from '../state/grading-store.ts';
import { getGradingTexts } from '../texts/index.ts';
import { getGradingLabels } from '../texts/labels.ts';
import { Grades } from './grades.tsx';
import { listChosenFiles, listDroppedFiles } from './input-files.ts';

/** Takes the submissions of a class, and shows their grades. */
export default function GradingPage() {
  const texts = useFeatureTexts(getGradingTexts);
  const { grading, dialogs } = texts;
  const { title } = useFeatureTexts(getGradingLabels);
  const { graded, readingCount, problem, isCanvas } = useStore(gradingStore);
  const mayBeCanvas = graded?.inputs.some(({ canvasDoubt }) => canvasDoubt === 'possible') === true;
  useEffect(listenForDrops, []);

  return (
    <div className="grading">
      <RoutePageHeader title={title} about={grading.about} />
      <section className="pane place-box">
        <DueStepField />
        <div className="grading-drop">
          <p>
            <b>{grading.drop}</b> {graded === null ? grading.accepted : grading.addsRows}
          </p>
          <ChooseButton label={grading.chooseFiles} isFolder={false} isPrimary={graded === null} />
          <ChooseButton label={grading.chooseFolder} isFolder isPrimary={false} />
        </div>
        {(isCanvas || mayBeCanvas) && (
          <CheckboxField label={grading.isCanvas} checked={isCanvas} onChange={(checked) => void setCanvas(checked)} />
        )}
        {problem !== null && <ValidationErrorList problems={[describeInputProblem(problem, texts)]} />}
      </section>
      {readingCount > 0 && (
        <section className="pane place-box place-row">
          <span role="status">{grading.reading}</span>
          <progress aria-label={grading.reading} />
          <Button variant="secondary" onClick={cancelReading}>
            {dialogs.cancel}
          </Button>
        </section>
      )}
      {graded !== null && <Grades state={graded} />}
    </div>
  );
}

/** Takes a drop anywhere, before the page opens it as a scenario. Returns a function that stops this. */
function listenForDrops(): () => void {
  const onDrop = (event: DragEvent): void => {
    if (event.dataTransfer === null || event.dataTransfer.files.length === 0) return;
    event.preventDefault();
    event.stopPropagation();
    void gradeFiles(listDroppedFiles(event.dataTransfer));
  };

  addEventListener('drop', onDrop, { capture: true });
  return () => removeEventListener('drop', onDrop, { capture: true });
}

interface ChooseButtonProps {
  readonly label: string;
  readonly isFolder: boolean;
  readonly isPrimary: boolean;
}

function ChooseButton({ label, isFolder, isPrimary }: ChooseButtonProps) {
  const input = useRef<HTMLInputElement>(null);

  const choose = (): void => {
    if (input.current === null) return;
    // React has no property for this attribute.
    input.current.webkitdirectory = isFolder;
    input.current.click();
  };

  const onChange = ({ target }: ChangeEvent<HTMLInputElement>): void => {
    const files = listChosenFiles(target.files ?? []);
    // Otherwise, choosing the same file again would fire no event.
    target.value = '';
    void gradeFiles(Promise.resolve(files));
  };

  return (
    <>
      <Button variant={isPrimary ? 'primary' : 'secondary'} onClick={choose}>
        {label}
      </Button>
      <input ref={input} type="file" hidden multiple aria-label={label} onChange={onChange} />
    </>
  );
}
