import { useStore } from 'zustand';
import { SelectField } from '#page/controls/fields.tsx';
import { useFeatureTexts } from '#page/store/texts.ts';
import { LAST_STEP } from '../model/step-numbers.ts';
import { BUILD_STEPS } from '../model/steps.ts';
import { assignmentStore, assignStep } from '../state/assignment.ts';
import { getBuildTexts } from '../texts/index.ts';

/** Lets a lecturer choose the last step that is due. */
export function DueStepField() {
  const { build } = useFeatureTexts(getBuildTexts);
  const dueStep = useStore(assignmentStore, (assignment) => assignment.dueStep ?? LAST_STEP);

  const options = BUILD_STEPS.map(({ name }, index) => ({
    value: String(index + 1),
    label: build.heading(index + 1, build.steps[name].title),
  }));

  return (
    <SelectField
      label={build.homework.dueStep}
      value={String(dueStep)}
      options={options}
      onChange={(value) => assignStep(Number(value))}
    />
  );
}
